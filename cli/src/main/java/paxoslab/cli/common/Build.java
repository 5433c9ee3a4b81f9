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
 * Builds the project in a checkout; a packaged distribution needs no build. The launchers run this
 * source file directly, before anything is compiled, so it may import only the JDK.
 *
 * <p>The stamp file holds a checksum of the sources of the last complete build. Timestamps can't
 * show what changed, because unpacking an archive of the sources restores old ones.
 */
public final class Build {
  private static final List<String> MODULES =
      List.of("lab-skeleton", "engine", "tests", "course", "cli", "visualizer");

  /** The sources of the command line. Solutions are compiled separately, at run time. */
  private static final List<String> SOURCES =
      Stream.concat(
              Stream.of(
                  "pom.xml", "lab-skeleton/pom.xml", "lab-skeleton/src/main/java/paxoslab/api"),
              MODULES.stream().skip(1).flatMap(m -> Stream.of(m + "/pom.xml", m + "/src/main")))
          .toList();

  /** No tests are compiled, but Maven resolves the modules' test jars only after that phase. */
  private static final String COMPILE =
      "-pl visualizer -am -Dmaven.test.skip test-compile dependency:copy-dependencies"
          + " -DincludeScope=runtime -DexcludeGroupIds=paxoslab";

  /** The fallback if the student's code doesn't compile; the grader reports those errors itself. */
  private static final String COMPILE_WITHOUT_STUDENT = COMPILE + " -Dlab.leaveOut=**/student/**";

  /** Omitted from the jars, because the grader compiles the student's sources itself. */
  private static final String STUDENT = "paxoslab/student/";

  /** The content of the stamp while a build runs, and after a build that failed or was killed. */
  private static final String UNFINISHED = "unfinished";

  private static final Pattern DISK_FULL =
      Pattern.compile("No space left on device|Disk quota exceeded|not enough space on the disk");

  private static final Pattern COMPILER_ERROR =
      Pattern.compile("\\[ERROR] (.+\\.java):\\[(\\d+),\\d+] (.*)");

  private static final Pattern NOISE =
      Pattern.compile("\\[ERROR] *|.*(?:Help 1|[Rr]e-run Maven).*");

  /**
   * An exit status above this (Linux, macOS) or below zero (Windows) means that Maven was killed.
   */
  private static final int KILLED = 128;

  private static final int LAST_LINES = 12;

  private final Path root;
  private final Map<String, String> environment;
  private final PrintStream err;
  private final Path out;
  private final Path libraries;
  private final Path stamp;
  private final Path log;
  private final Path lockFile;

  public Build(Path root, Map<String, String> environment, PrintStream err) {
    this.root = root;
    this.environment = environment;
    this.err = err;
    this.out = root.resolve("target/lab");
    this.libraries = out.resolve("lib");
    this.stamp = out.resolve("build.stamp");
    this.log = out.resolve("build.log");
    this.lockFile = out.resolve("build.lock");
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
      return isFresh(checksum()) ? 0 : 1;
    } catch (Failure | IOException | UncheckedIOException e) {
      // The build that follows hits the same error, and reports it.
      return 1;
    }
  }

  /** Builds the stale parts; returns 0, or 2 after printing the reason why that isn't possible. */
  int run() {
    try {
      if (Files.isWritable(nearestFolder(out))) {
        buildAlone();
      } else if (!isFresh(checksum())) {
        throw new Failure("can't write to " + out + "; copy the project to your own folder");
      }
      return 0;
    } catch (Failure e) {
      err.println("lab: " + e.getMessage());
    } catch (IOException | UncheckedIOException e) {
      String reason = String.valueOf(e.getMessage());
      err.println("lab: the build failed: " + reason + remedy(reason));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return 2;
  }

  private static String remedy(String reason) {
    return DISK_FULL.matcher(reason).find() ? "; free some space, then run the command again" : "";
  }

  /**
   * Fetches JavaFX for every system, for a packaged distribution. Maven downloads it once.
   *
   * @return the folder of the jars
   * @throws IOException if that isn't possible; the message names the cause and the remedy
   */
  public Path toolkit() throws IOException, InterruptedException {
    Path folder = out.resolve("javafx");
    try {
      if (!Files.isDirectory(folder)
          && !succeeds(maven(), "-pl visualizer dependency:copy@toolkit")) {
        delete(folder);
        throw new Failure(reason());
      }
      return folder;
    } catch (Failure e) {
      throw new IOException("JavaFX for other systems can't be fetched: " + e.getMessage(), e);
    }
  }

  private static Path nearestFolder(Path folder) {
    Path parent = folder.getParent();
    return Files.exists(folder) || parent == null ? folder : nearestFolder(parent);
  }

  /** The operating system releases the lock when its owner ends, however that happens. */
  private void buildAlone() throws Failure, IOException, InterruptedException {
    Files.createDirectories(out);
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
      // The clock of the file system may differ from that of the machine.
      lock.write(ByteBuffer.wrap(new byte[1]), 0);
      FileTime begin = Files.getLastModifiedTime(lockFile);
      String checksum = checksum();
      if (!isFresh(checksum)) {
        build();
        Files.writeString(stamp, checksum + "\n");
      }
      // Sources that change from now on are newer than the stamp, so that the launcher notices.
      Files.setLastModifiedTime(stamp, begin);
    }
  }

  private boolean isFresh(String checksum) throws IOException {
    return Files.exists(stamp)
        && Files.readString(stamp).strip().equals(checksum)
        && Files.isDirectory(libraries);
  }

  private String checksum() throws Failure, IOException {
    CRC32 sum = new CRC32();
    for (String source : SOURCES) {
      Path top = root.resolve(source);
      if (!Files.exists(top)) {
        throw new Failure(top + " is missing; put it back, for example with git restore");
      }
      try (Stream<Path> files = Files.walk(top)) {
        for (Path file : files.filter(Build::isSource).sorted().toList()) {
          sum.update(root.relativize(file).toString().getBytes(StandardCharsets.UTF_8));
          sum.update(Files.readAllBytes(file));
        }
      }
    }
    return Long.toHexString(sum.getValue());
  }

  /** Editors put hidden files and copies beside those that they hold open. */
  private static boolean isSource(Path file) {
    String name = file.getFileName().toString();
    return !name.startsWith(".") && !name.endsWith("~") && Files.isRegularFile(file);
  }

  private void build() throws Failure, IOException, InterruptedException {
    Path maven = maven();
    if (Files.exists(stamp)) {
      err.println("building...");
      // Maven compares dates, and would accept a class file that a killed build wrote only in part.
      for (String module : MODULES) {
        delete(classes(module));
      }
    } else {
      err.println(
          "building (the first time Maven downloads libraries; this takes a minute or two)...");
    }
    Files.writeString(stamp, UNFINISHED + "\n");
    delete(libraries);
    if (!succeeds(maven, COMPILE) && !succeeds(maven, COMPILE_WITHOUT_STUDENT)) {
      throw new Failure(reason());
    }
    for (String module : MODULES) {
      pack(classes(module), libraries.resolve(module + ".jar"));
    }
  }

  private Path classes(String module) {
    return root.resolve(module).resolve("target/classes");
  }

  /** Java's class archive holds only classes from jars. They are uncompressed, to load faster. */
  private static void pack(Path classes, Path jar) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar));
        Stream<Path> files = Files.walk(classes)) {
      zip.setLevel(Deflater.NO_COMPRESSION);
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        String name = classes.relativize(file).toString().replace('\\', '/');
        if (!name.startsWith(STUDENT)) {
          ZipEntry entry = new ZipEntry(name);
          // The same sources give the same bytes.
          entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
          zip.putNextEntry(entry);
          Files.copy(file, zip);
        }
      }
    }
  }

  private static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  private Path maven() throws Failure {
    boolean windows = File.separatorChar == '\\';
    List<String> names = windows ? List.of("mvn.cmd", "mvn.bat", "mvn.exe") : List.of("mvn");
    return Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator))
        .map(folder -> folder.replaceAll("^\"|\"$", ""))
        // Windows allows quotes and other characters in PATH for which Path.of would throw.
        .flatMap(
            folder -> names.stream().map(name -> new File(folder.isEmpty() ? "." : folder, name)))
        .filter(File::canExecute)
        .map(File::toPath)
        .findFirst()
        .orElseThrow(() -> new Failure("no mvn found; install Maven, 3.8 or newer"));
  }

  private boolean succeeds(Path maven, String arguments)
      throws Failure, IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of(maven.toString(), "-B", "-q", "-ntp", "-Dstyle.color=never"));
    for (String more :
        List.of(
            environment.getOrDefault("MAVEN_ARGS", ""),
            environment.getOrDefault("LAB_MAVEN_ARGS", ""),
            arguments)) {
      Stream.of(more.split("\\s+")).filter(word -> !word.isEmpty()).forEach(command::add);
    }
    ProcessBuilder builder = new ProcessBuilder(command).directory(root.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.redirectErrorStream(true).redirectOutput(log.toFile());
    Process process = builder.start();
    Thread end = new Thread(() -> end(process));
    Runtime.getRuntime().addShutdownHook(end);
    process.getOutputStream().close();
    int status = process.waitFor();
    if (status < 0 || status > KILLED) {
      throw new Failure("the build was stopped; run the command again to finish it");
    }
    Runtime.getRuntime().removeShutdownHook(end);
    return status == 0;
  }

  private static void end(Process process) {
    process.destroy();
    process.onExit().join();
  }

  /** Summarizes Maven's log as an error message for the user. */
  private String reason() throws IOException {
    String text = new String(Files.readAllBytes(log), Charset.defaultCharset());
    if (DISK_FULL.matcher(text).find()) {
      return "the disk is full" + remedy(text);
    }
    String top = ".*?" + Pattern.quote(root.toString().replace('\\', '/') + "/");
    List<String> errors =
        text.lines()
            .map(COMPILER_ERROR::matcher)
            .filter(Matcher::matches)
            .map(
                error -> {
                  String file = error.group(1).replace('\\', '/').replaceFirst(top, "");
                  return "  %s:%s: %s".formatted(file, error.group(2), error.group(3));
                })
            .distinct()
            .toList();
    if (!errors.isEmpty()) {
      return "this does not compile:\n" + String.join("\n", errors);
    }
    List<String> lines = text.lines().filter(line -> !NOISE.matcher(line).matches()).toList();
    return lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()).stream()
        .map(line -> "\n  " + line)
        .reduce("the build failed; the end of target/lab/build.log:", String::concat);
  }

  /** The build isn't possible; the message names the cause and the remedy. */
  private static final class Failure extends Exception {
    Failure(String message) {
      super(message);
    }
  }
}
