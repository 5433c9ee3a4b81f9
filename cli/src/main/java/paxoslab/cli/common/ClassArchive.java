package paxoslab.cli.common;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import paxoslab.os.HeldFiles;
import paxoslab.util.files.Folders;

/**
 * Manages the class data sharing archive that makes Java start faster. While there is no archive,
 * the launcher script has the JVM write a list of the classes that {@code ./lab test} loads. After
 * that command has ended, a separate process creates the archive from the list.
 */
public final class ClassArchive {
  private static final String FILE = "classes.jsa";

  /** The system property in which the launcher passes the path of this process's class list. */
  private static final String CLASS_LIST_PROPERTY = "lab.classes";

  /**
   * A class list is worth archiving only if it has these, which show that the command compiled a
   * solution and reached its report.
   */
  private static final Set<String> REQUIRED_CLASSES =
      Set.of("com/sun/tools/javac/main/JavaCompiler", "paxoslab/report/Report");

  private ClassArchive() {}

  /**
   * Deletes the archive if Java could not use it, because another JDK made it or the jars changed.
   * Java then shares no classes at all, and starts slowly. A later grading makes a new archive.
   *
   * @param output the output folder
   * @param vmInfo the value of {@code java.vm.info}
   */
  public static void deleteIfUnusable(Path output, String vmInfo) throws IOException {
    if (!vmInfo.contains("sharing") && Files.isWritable(output)) {
      HeldFiles.delete(output.resolve(FILE));
    }
  }

  /** The JVM options with which another process uses the archive, if there is one. */
  static List<String> jvmOptions(Path output) {
    Path file = output.resolve(FILE);
    return Files.exists(file)
        ? List.of("-XX:SharedArchiveFile=" + file, "-Xlog:disable")
        : List.of();
  }

  /**
   * If this JVM is writing a class list, starts a process that makes the archive after this JVM
   * exits.
   */
  public static void makeAfterExit() {
    String classList = System.getProperty(CLASS_LIST_PROPERTY);
    if (classList == null) {
      return;
    }
    String name = ClassArchive.class.getName();
    try {
      // Detach it from the user's terminal, or "./lab test | less" would wait for it.
      new ProcessBuilder(
              "nice",
              javaExecutable(),
              "-cp",
              System.getProperty("java.class.path"),
              name,
              classList)
          .redirectOutput(Redirect.DISCARD)
          .redirectError(Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      // The machine allows no more processes. The report is complete; only later starts are slower.
    }
  }

  /** The path of this process's {@code java} executable. */
  public static String javaExecutable() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  /** Makes the archive from the list that the first argument names. */
  public static void main(String[] args) throws IOException, InterruptedException {
    // Blocks until the parent process ends, because only then is its list complete.
    System.in.readAllBytes();
    make(Path.of(args[0]));
  }

  /** Makes the archive beside a list, unless there is one or another process is making it. */
  static void make(Path classList) throws IOException, InterruptedException {
    Path folder = classList.resolveSibling("");
    try (FileChannel file =
            FileChannel.open(
                folder.resolve("classes.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        FileLock lock = file.tryLock()) {
      if (lock != null && Files.notExists(folder.resolve(FILE)) && hasRequiredClasses(classList)) {
        dump(classList, folder.resolve(FILE));
        // These are the lists of other gradings, whether killed or still running.
        for (Path other : Folders.entries(folder, "classes.[0-9]*")) {
          HeldFiles.delete(other);
        }
      }
    } finally {
      HeldFiles.delete(classList);
    }
  }

  private static boolean hasRequiredClasses(Path classList) throws IOException {
    // A number follows each name.
    return Files.exists(classList)
        && new HashSet<>(List.of(Files.readString(classList).split("\\s+")))
            .containsAll(REQUIRED_CLASSES);
  }

  private static void dump(Path classList, Path archive) throws IOException, InterruptedException {
    Path unfinished = archive.resolveSibling(FILE + ".new");
    Process java =
        new ProcessBuilder(
                javaExecutable(),
                "-XX:+UseSerialGC",
                "-Xshare:dump",
                "-XX:SharedClassListFile=" + classList,
                "-XX:SharedArchiveFile=" + unfinished,
                "-cp",
                System.getProperty("java.class.path"))
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.DISCARD)
            .start();
    if (java.waitFor() == 0) {
      HeldFiles.move(unfinished, archive, StandardCopyOption.REPLACE_EXISTING);
    } else {
      HeldFiles.delete(unfinished);
    }
  }
}
