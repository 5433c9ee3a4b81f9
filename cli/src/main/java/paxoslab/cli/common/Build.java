package paxoslab.cli.common;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Builds the project with Maven when a user runs {@code ./lab} in a checkout; a packaged
 * distribution needs no build. The launcher scripts ({@code lab} and {@code lab.cmd}) run this
 * source file directly, before anything is compiled, so it may import only the JDK.
 *
 * <p>A build takes a file lock, has Maven compile the modules, and packs each module into a jar in
 * {@code target/lab/lib}. It then writes a checksum of the sources to a <i>stamp</i> file, and
 * later builds are skipped while the checksum matches. Timestamps can't replace the checksum,
 * because unpacking an archive of the sources restores old timestamps.
 */
public final class Build {
  private static final List<String> MODULES =
      List.of("lab-skeleton", "engine", "tests", "course", "cli", "visualizer");

  /**
   * The sources of the command line. Of the first module, only the API counts, because the rest is
   * the student's solution, which is compiled at run time.
   */
  private static final List<String> SOURCES =
      Stream.concat(
              Stream.of(
                  "pom.xml", "lab-skeleton/pom.xml", "lab-skeleton/src/main/java/paxoslab/api"),
              MODULES.stream()
                  .skip(1)
                  .flatMap(module -> Stream.of(module + "/pom.xml", module + "/src/main")))
          .toList();

  /**
   * Maven's arguments. They skip the tests but include test-compile, because Maven resolves the
   * modules' test jars only after that phase.
   */
  private static final String COMPILE =
      "-pl visualizer -am -Dmaven.test.skip test-compile dependency:copy-dependencies"
          + " -DincludeScope=runtime -DexcludeGroupIds=paxoslab";

  /** The fallback if the student's code doesn't compile; the grader reports those errors itself. */
  private static final String COMPILE_WITHOUT_STUDENT = COMPILE + " -Dlab.leaveOut=**/student/**";

  /** Omitted from the jars, because the grader compiles the student's sources itself. */
  private static final String STUDENT_CLASSES = "paxoslab/student/";

  /** The content of the stamp while a build runs, and after a build that failed or was killed. */
  private static final String UNFINISHED = "unfinished";

  private static final Pattern DISK_FULL =
      Pattern.compile("No space left on device|Disk quota exceeded|not enough space on the disk");

  /**
   * Matches {@code [ERROR] /src/Main.java:[12,5] message}, and captures the file, line and message.
   */
  private static final Pattern COMPILER_ERROR =
      Pattern.compile("\\[ERROR] (.+\\.java):\\[(\\d+),\\d+] (.*)");

  /** Matches Maven's empty error lines, and its advice on getting more help. */
  private static final Pattern MAVEN_BOILERPLATE =
      Pattern.compile("\\[ERROR] *|.*(?:Help 1|[Rr]e-run Maven).*");

  /**
   * An exit status above this (Linux, macOS) or below zero (Windows) means that Maven was killed.
   */
  private static final int MAX_NORMAL_EXIT_STATUS = 128;

  private static final int MAX_QUOTED_LOG_LINES = 12;

  /** The date of every jar entry. It is fixed, so that the same sources give the same bytes. */
  private static final LocalDateTime JAR_ENTRY_TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

  private final Path root;
  private final Map<String, String> environment;
  private final PrintStream err;
  private final Path outputFolder;

  /** The folder for the jars of the modules and of their dependencies. */
  private final Path libraries;

  /** The file with the checksum of the sources that were last built, or {@link #UNFINISHED}. */
  private final Path stamp;

  /** The file with the output of the last Maven run. */
  private final Path log;

  private final Path lockFile;

  public Build(Path root, Map<String, String> environment, PrintStream err) {
    this.root = root;
    this.environment = environment;
    this.err = err;
    this.outputFolder = root.resolve("target/lab");
    this.libraries = outputFolder.resolve("lib");
    this.stamp = outputFolder.resolve("build.stamp");
    this.log = outputFolder.resolve("build.log");
    this.lockFile = outputFolder.resolve("build.lock");
  }

  /**
   * Builds the project in the current directory if its sources changed. With {@code --check} it
   * builds nothing, and exit status 1 means that a build is due.
   */
  public static void main(String[] args) {
    Build build = new Build(Path.of("").toAbsolutePath(), System.getenv(), System.err);
    System.exit(args.length > 0 && args[0].equals("--check") ? build.check() : build.run());
  }

  private int check() {
    try {
      return isUpToDate(checksum()) ? 0 : 1;
    } catch (BuildException | IOException | UncheckedIOException _) {
      // The build that follows hits the same error, and reports it.
      return 1;
    }
  }

  /**
   * Builds the project if its sources changed. Returns the exit status: 0, or 2 if the build
   * failed.
   */
  int run() {
    try {
      if (Files.isWritable(nearestExistingFolder(outputFolder))) {
        buildUnderLock();
      } else if (!isUpToDate(checksum())) {
        throw new BuildException(
            "can't write to " + outputFolder + "; copy the project to your own folder");
      }
      return 0;
    } catch (BuildException e) {
      err.println("lab: " + e.getMessage());
    } catch (IOException | UncheckedIOException e) {
      String reason = String.valueOf(e.getMessage());
      err.println("lab: the build failed: " + reason + diskFullAdvice(reason));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return 2;
  }

  private static String diskFullAdvice(String reason) {
    return DISK_FULL.matcher(reason).find() ? "; free some space, then run the command again" : "";
  }

  /**
   * Has Maven download JavaFX for every operating system, unless it already has. A packaged
   * distribution includes these jars.
   *
   * @return the folder of the jars
   * @throws IOException if that isn't possible; the message names the cause and the remedy
   */
  public Path fetchJavaFx() throws IOException, InterruptedException {
    Path folder = outputFolder.resolve("javafx");
    try {
      if (!Files.isDirectory(folder)
          && !runMaven(findMaven(), "-pl visualizer dependency:copy@toolkit")) {
        deleteRecursively(folder);
        throw new BuildException(describeMavenFailure());
      }
      return folder;
    } catch (BuildException e) {
      throw new IOException("JavaFX for other systems can't be fetched: " + e.getMessage(), e);
    }
  }

  private static Path nearestExistingFolder(Path folder) {
    Path parent = folder.getParent();
    return Files.exists(folder) || parent == null ? folder : nearestExistingFolder(parent);
  }

  /**
   * Waits for any other build in this checkout, and then builds if necessary. The operating system
   * releases the lock even if this process is killed.
   */
  private void buildUnderLock() throws BuildException, IOException, InterruptedException {
    Files.createDirectories(outputFolder);
    try (FileChannel lock =
        FileChannel.open(
            lockFile,
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE)) {
      if (lock.tryLock() == null) {
        err.println("another command is building here; waiting for it...");
        lock.lock();
      }
      // Touch the lock file to read the file system's clock, which may differ from the machine's.
      lock.write(ByteBuffer.wrap(new byte[1]), 0);
      FileTime startTime = Files.getLastModifiedTime(lockFile);
      String checksum = checksum();
      if (!isUpToDate(checksum)) {
        build();
        Files.writeString(stamp, checksum + "\n");
      }
      // Backdate the stamp, so that the launcher notices sources that were edited during the build.
      Files.setLastModifiedTime(stamp, startTime);
    }
  }

  private boolean isUpToDate(String checksum) throws IOException {
    return Files.exists(stamp)
        && Files.readString(stamp).strip().equals(checksum)
        && Files.isDirectory(libraries);
  }

  private String checksum() throws BuildException, IOException {
    CRC32 sum = new CRC32();
    for (String source : SOURCES) {
      Path sourceRoot = root.resolve(source);
      if (!Files.exists(sourceRoot)) {
        throw new BuildException(
            sourceRoot + " is missing; put it back, for example with git restore");
      }
      try (Stream<Path> files = Files.walk(sourceRoot)) {
        for (Path file : files.filter(Build::isSource).sorted().toList()) {
          sum.update(root.relativize(file).toString().getBytes(StandardCharsets.UTF_8));
          sum.update(Files.readAllBytes(file));
        }
      }
    }
    return Long.toHexString(sum.getValue());
  }

  /** Returns false for directories, and for the hidden files and backups that editors create. */
  private static boolean isSource(Path file) {
    String name = file.getFileName().toString();
    return !name.startsWith(".") && !name.endsWith("~") && Files.isRegularFile(file);
  }

  private void build() throws BuildException, IOException, InterruptedException {
    Path maven = findMaven();
    if (Files.exists(stamp)) {
      err.println("building...");
      // Maven compares dates, and would accept a class file that a killed build wrote only in part.
      for (String module : MODULES) {
        deleteRecursively(classesFolder(module));
      }
    } else {
      err.println(
          "building (the first time Maven downloads libraries; this takes a minute or two)...");
    }
    Files.writeString(stamp, UNFINISHED + "\n");
    deleteRecursively(libraries);
    if (!runMaven(maven, COMPILE) && !runMaven(maven, COMPILE_WITHOUT_STUDENT)) {
      throw new BuildException(describeMavenFailure());
    }
    for (String module : MODULES) {
      writeJar(classesFolder(module), libraries.resolve(module + ".jar"));
    }
  }

  private Path classesFolder(String module) {
    return root.resolve(module).resolve("target/classes");
  }

  /**
   * Packs classes into a jar, because the JVM's class data sharing works only with jars. The jar is
   * uncompressed, to load faster.
   */
  private static void writeJar(Path classes, Path jar) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar));
        Stream<Path> files = Files.walk(classes)) {
      zip.setLevel(Deflater.NO_COMPRESSION);
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        String name = classes.relativize(file).toString().replace('\\', '/');
        if (!name.startsWith(STUDENT_CLASSES)) {
          ZipEntry entry = new ZipEntry(name);
          entry.setTimeLocal(JAR_ENTRY_TIME);
          zip.putNextEntry(entry);
          Files.copy(file, zip);
        }
      }
    }
  }

  private static void deleteRecursively(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  private Path findMaven() throws BuildException {
    boolean windows = File.separatorChar == '\\';
    List<String> names = windows ? List.of("mvn.cmd", "mvn.bat", "mvn.exe") : List.of("mvn");
    for (String pathEntry : environment.getOrDefault("PATH", "").split(File.pathSeparator, 0)) {
      String folder = pathEntry.replaceAll("^\"|\"$", "");
      for (String name : names) {
        // Windows allows quotes and other characters in PATH for which Path.of would throw.
        File candidate = new File(folder.isEmpty() ? "." : folder, name);
        if (candidate.canExecute()) {
          return candidate.toPath();
        }
      }
    }
    throw new BuildException(
        "no mvn found; install Maven, 3.10 or newer (see docs/student/jdk.md)");
  }

  /** Runs Maven with its output redirected to {@link #log}, and returns whether it succeeded. */
  private boolean runMaven(Path maven, String arguments)
      throws BuildException, IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of(maven.toString(), "-B", "-q", "-ntp", "-Dstyle.color=never"));
    for (String argumentLine :
        List.of(
            environment.getOrDefault("MAVEN_ARGS", ""),
            environment.getOrDefault("LAB_MAVEN_ARGS", ""),
            arguments)) {
      Stream.of(argumentLine.split("\\s+"))
          .filter(argument -> !argument.isEmpty())
          .forEach(command::add);
    }
    ProcessBuilder builder = new ProcessBuilder(command).directory(root.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.redirectErrorStream(true).redirectOutput(log.toFile());
    Process process = builder.start();
    Thread stopMavenOnExit = new Thread(() -> destroyAndWait(process));
    Runtime.getRuntime().addShutdownHook(stopMavenOnExit);
    process.getOutputStream().close();
    int status = process.waitFor();
    if (status < 0 || status > MAX_NORMAL_EXIT_STATUS) {
      throw new BuildException("the build was stopped; run the command again to finish it");
    }
    Runtime.getRuntime().removeShutdownHook(stopMavenOnExit);
    return status == 0;
  }

  private static void destroyAndWait(Process process) {
    process.destroy();
    process.onExit().join();
  }

  /** Summarizes Maven's log as an error message for the user. */
  private String describeMavenFailure() throws IOException {
    String text = new String(Files.readAllBytes(log), Charset.defaultCharset());
    if (DISK_FULL.matcher(text).find()) {
      return "the disk is full" + diskFullAdvice(text);
    }
    List<String> errors = compilerErrors(text);
    if (!errors.isEmpty()) {
      return "this does not compile:\n" + String.join("\n", errors);
    }
    List<String> lines =
        text.lines().filter(line -> !MAVEN_BOILERPLATE.matcher(line).matches()).toList();
    return lines.subList(Math.max(0, lines.size() - MAX_QUOTED_LOG_LINES), lines.size()).stream()
        .map(line -> "\n  " + line)
        .reduce("the build failed; the end of target/lab/build.log:", String::concat);
  }

  /** Returns the distinct compiler errors in Maven's output, with paths relative to the project. */
  private List<String> compilerErrors(String mavenOutput) {
    String rootPrefix = ".*?" + Pattern.quote(root.toString().replace('\\', '/') + "/");
    return mavenOutput
        .lines()
        .map(COMPILER_ERROR::matcher)
        .filter(Matcher::matches)
        .map(error -> {
          String file = error.group(1).replace('\\', '/').replaceFirst(rootPrefix, "");
          return "  %s:%s: %s".formatted(file, error.group(2), error.group(3));
        })
        .distinct()
        .toList();
  }

  /** The build isn't possible; the message names the cause and the remedy. */
  private static final class BuildException extends Exception {
    BuildException(String message) {
      super(message);
    }
  }
}
