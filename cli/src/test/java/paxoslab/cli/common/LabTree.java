package paxoslab.cli.common;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import paxoslab.config.ProjectRoot;

/**
 * A small project with the real launcher, in which a script stands in for Maven. Where a pipe
 * {@code gate} exists, the script waits until somebody writes to it.
 */
record LabTree(Path root, Path tools, List<Process> started) implements AutoCloseable {
  private static final String BUILD = "cli/src/main/java/paxoslab/cli/common/Build.java";

  private static final String MAVEN =
      """
      #!/bin/sh
      echo build >>builds
      if [ -p gate ]; then read -r open <gate; fi
      if [ -f says ]; then cat says; exit 1; fi
      for module in lab-skeleton engine tests course cli visualizer; do mkdir -p $module/target/classes; done
      mkdir -p target/lab/lib
      """;

  /**
   * It prints what it gets in place of the command line. The build it runs, from the class that
   * this JVM has: to compile its source for each start takes most of the time.
   */
  private static final String JAVA =
      """
      #!/bin/sh
      case "$*" in
        */Build.java)
          [ -e from-source ] || exec '%1$s/bin/java' -XX:TieredStopAtLevel=1 -cp '%2$s' paxoslab.cli.common.Build
          exec '%1$s/bin/java' "$@"
          ;;
        *paxoslab.cli.Main*)
          while [ "$1" != paxoslab.cli.Main ]; do shift; done
          printf '<%%s>' "$@"
          ;;
        *) exec '%1$s/bin/java' "$@" ;;
      esac
      """;

  static LabTree in(Path folder) throws IOException {
    // The launcher resolves links, and the temporary folder of macOS is behind one.
    Path real = Files.createDirectories(folder).toRealPath();
    LabTree tree = new LabTree(real.resolve("tree"), real.resolve("tools"), new ArrayList<>());
    for (String file : List.of("lab", BUILD)) {
      Path copy = tree.root.resolve(file);
      Files.createDirectories(copy.getParent());
      Files.copy(ProjectRoot.ofProcess().resolve(file), copy);
    }
    for (String module :
        List.of("lab-skeleton", "engine", "tests", "course", "cli", "visualizer")) {
      tree.source(module + "/pom.xml", "");
    }
    tree.source("pom.xml", "");
    tree.source("lab-skeleton/src/main/java/paxoslab/api/Env.java", "");
    for (String module : List.of("engine", "tests", "course")) {
      tree.source(module + "/src/main/A.java", "");
    }
    tree.source("visualizer/src/main/Window.java", "");
    tree.tool("mvn", MAVEN);
    tree.tool("java", JAVA.formatted(System.getProperty("java.home"), classes()));
    tree.tool("javac", "");
    tree.tool("java_home", "#!/bin/sh\nexit 1\n");
    return tree;
  }

  private static Path classes() {
    try {
      return Path.of(Build.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the build's class is nowhere", e);
    }
  }

  /** From now on the launcher's build is compiled from its source, as it is for users. */
  void buildFromSource() throws IOException {
    source("from-source", "");
  }

  void tool(String name, String script) throws IOException {
    Path file = tools.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, script);
    if (!file.toFile().setExecutable(true)) {
      throw new IOException("can't make " + file + " executable");
    }
  }

  /** Writes a file with the date that all files of a bundle have. */
  void source(String path, String text) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    Files.setLastModifiedTime(file, FileTime.fromMillis(1_767_225_600_000L));
  }

  /** How many times Maven ran. */
  int builds() throws IOException {
    Path file = root.resolve("builds");
    return Files.exists(file) ? Files.readAllLines(file).size() : 0;
  }

  void closeGate() throws IOException, InterruptedException {
    new ProcessBuilder("mkfifo", root.resolve("gate").toString()).start().waitFor();
  }

  /** Blocks until the fake Maven waits at the gate. */
  void openGate() throws IOException {
    Files.writeString(root.resolve("gate"), "open\n");
  }

  /** Starts the launcher; its errors come with its output. */
  Process start(String... arguments) throws IOException {
    return start(List.of(root.resolve("lab").toString()), arguments);
  }

  Process start(List<String> launcher, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(launcher);
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().remove("JAVA_HOME");
    builder.environment().remove("LAB_MAVEN_ARGS");
    builder.environment().put("HOMEBREW_PREFIX", tools.resolve("homebrew").toString());
    builder.environment().compute("PATH", (_, path) -> tools + ":" + path);
    Process process = builder.redirectErrorStream(true).start();
    started.add(process);
    return process;
  }

  /** Ends what a failed test left waiting at the gate. */
  @Override
  public void close() {
    for (Process process : started) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  /** Reads the rest of a process's output. */
  static String rest(Process process) throws IOException {
    try (BufferedReader reader = process.inputReader()) {
      return String.join("\n", reader.lines().toList());
    }
  }
}
