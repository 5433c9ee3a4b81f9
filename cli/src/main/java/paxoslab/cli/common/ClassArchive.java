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
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.commons.io.file.PathUtils;
import paxoslab.os.HeldFiles;
import paxoslab.util.files.Folders;

/**
 * Manages the class data sharing archives that make Java start faster: one for the window, and one
 * for all other commands. While there is no archive, the launcher script has the JVM write a list
 * of the classes that {@code ./lab view} or {@code ./lab test} loads. After that command has ended,
 * a separate process creates the archive from the list, under the list's base name.
 */
public final class ClassArchive {
  private static final String DEFAULT_NAME = "classes";
  private static final String EXTENSION = ".jsa";

  /** The system property in which the launcher passes the path of this process's class list. */
  private static final String CLASS_LIST_PROPERTY = "lab.classes";

  /**
   * By an archive's name, the classes without which a list isn't worth archiving. They show that
   * the command compiled a solution and reached its report, or that the window drew a run.
   */
  private static final Map<String, Set<String>> REQUIRED_CLASSES =
      Map.of(
          DEFAULT_NAME,
          Set.of("com/sun/tools/javac/main/JavaCompiler", "paxoslab/report/Report"),
          "window",
          Set.of("com/sun/javafx/sg/prism/NGCanvas"));

  private ClassArchive() {}

  /**
   * Deletes the archives if Java could not use one, because another JDK made it or the jars
   * changed. Java then shares no classes at all, and starts slowly. Later commands make new
   * archives.
   *
   * @param output the output folder
   * @param vmInfo the value of {@code java.vm.info}
   */
  public static void deleteIfUnusable(Path output, String vmInfo) throws IOException {
    if (!vmInfo.contains("sharing") && Files.isWritable(output)) {
      for (String name : REQUIRED_CLASSES.keySet()) {
        HeldFiles.delete(output.resolve(name + EXTENSION));
      }
    }
  }

  /** The JVM options with which another process uses the archive, if there is one. */
  static List<String> jvmOptions(Path output) {
    Path file = output.resolve(DEFAULT_NAME + EXTENSION);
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
    } catch (IOException _) {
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
    String name = PathUtils.getBaseName(classList);
    Path archive = folder.resolve(name + EXTENSION);
    try (FileChannel file =
            FileChannel.open(
                folder.resolve(name + ".lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        FileLock lock = file.tryLock()) {
      if (lock != null && Files.notExists(archive) && hasRequiredClasses(classList, name)) {
        dump(classList, archive);
        // These are the lists of other commands, whether killed or still running.
        for (Path other : Folders.entries(folder, name + ".[0-9]*")) {
          HeldFiles.delete(other);
        }
      }
    } finally {
      HeldFiles.delete(classList);
    }
  }

  private static boolean hasRequiredClasses(Path classList, String name) throws IOException {
    // A number follows each name.
    return Files.exists(classList)
        && new HashSet<>(List.of(Files.readString(classList).split("\\s+")))
            .containsAll(Objects.requireNonNull(REQUIRED_CLASSES.get(name), name));
  }

  private static void dump(Path classList, Path archive) throws IOException, InterruptedException {
    Path unfinished = archive.resolveSibling(archive.getFileName() + ".new");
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
