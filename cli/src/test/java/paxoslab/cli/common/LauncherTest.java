package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.config.ProjectRoot;

/** The launcher for Linux and macOS, and the build that it shares with the one for Windows. */
@Timeout(120)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
@Tag("slow")
class LauncherTest {
  @TempDir private Path folder;
  private LabTree tree;

  @BeforeEach
  void plant() throws IOException {
    tree = LabTree.in(folder);
  }

  @AfterEach
  void end() {
    tree.close();
  }

  private String lab(String... arguments) throws IOException {
    return LabTree.rest(tree.start(arguments));
  }

  /** Builds without a launcher; returns what that prints. */
  private String build(Map<String, String> environment) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int status = new Build(tree.root(), environment, new PrintStream(out, true)).run();
    return (status + " " + out.toString(StandardCharsets.UTF_8)).strip();
  }

  private String build() {
    return build(Map.of("PATH", tree.tools().toString()));
  }

  @Test
  void secondStartWaitsForTheFirstBuildAndUsesIt() throws Exception {
    tree.closeGate();
    Process first = tree.start("one");
    assertThat(first.inputReader().readLine()).startsWith("building");

    Process second = tree.start("two");
    assertThat(second.inputReader().readLine())
        .isEqualTo("another command is building here; waiting for it...");
    tree.openGate();

    assertThat(LabTree.rest(first)).isEqualTo("<paxoslab.cli.Main><one>");
    assertThat(LabTree.rest(second)).isEqualTo("<paxoslab.cli.Main><two>");
    assertThat(tree.builds()).isEqualTo(1);
  }

  @Test
  void changedSourceIsBuiltAlthoughItsDateIsOld() throws IOException {
    assertThat(lab("a b", "")).endsWith("<paxoslab.cli.Main><a b><>");
    assertThat(lab()).isEqualTo("<paxoslab.cli.Main>");

    tree.source("visualizer/src/main/Window.java", "class Window {}");
    Path old = Files.writeString(tree.root().resolve("tests/target/classes/Old.class"), "");

    assertThat(lab()).isEqualTo("building...\n<paxoslab.cli.Main>");
    assertThat(tree.builds()).isEqualTo(2);
    assertThat(old).doesNotExist();
  }

  @Test
  void sourceWrittenAgainWithTheSameContentIsNotBuilt() throws IOException {
    lab();
    tree.source("visualizer/src/main/Window.java", "");

    assertThat(lab()).isEqualTo("<paxoslab.cli.Main>");
    assertThat(tree.builds()).isEqualTo(1);
  }

  @Test
  void labRunsFromJarsThatLackTheStudentsClasses() throws IOException {
    tree.source("lab-skeleton/target/classes/paxoslab/api/Env.class", "api");
    tree.source("lab-skeleton/target/classes/paxoslab/student/PaxosPeer.class", "stub");
    build();

    Path file = tree.root().resolve("target/lab/lib/lab-skeleton.jar");
    try (ZipFile jar = new ZipFile(file.toFile())) {
      assertThat(jar.stream().map(ZipEntry::getName)).containsExactly("paxoslab/api/Env.class");
    }
  }

  @Test
  void archiveThatJavaCouldNotUseIsDeleted() throws IOException {
    tree.source("classes.jsa", "");
    tree.source("window.jsa", "");
    ClassArchive.deleteIfUnusable(tree.root(), "mixed mode, sharing");
    assertThat(ClassArchive.jvmOptions(tree.root())).isNotEmpty();

    ClassArchive.deleteIfUnusable(tree.root(), "mixed mode");
    assertThat(ClassArchive.jvmOptions(tree.root())).isEmpty();
    assertThat(tree.root().resolve("window.jsa")).doesNotExist();
  }

  @Test
  void windowListsItsClassesUntilItHasItsOwnArchive() throws IOException {
    tree.source("lib/jars.txt", "lab-1\n");
    tree.source("target/lab/classes.jsa", "");
    tree.tool("java", "#!/bin/sh\necho \"$@\"\n");
    assertThat(lab("view")).containsPattern("DumpLoadedClassList=\\S+/window\\.\\d+ ");

    tree.source("target/lab/window.jsa", "");
    assertThat(lab("view")).contains("window.jsa").doesNotContain("DumpLoadedClassList");
    assertThat(lab("test")).contains("classes.jsa");
  }

  @Test
  void classListWithoutTheCompilerProducesNoArchive() throws Exception {
    Path list = tree.root().resolve("classes.17");
    Files.writeString(list, "java/lang/Object id: 0\npaxoslab/report/Report id: 1\n");
    ClassArchive.make(list);

    assertThat(list).doesNotExist();
    assertThat(ClassArchive.jvmOptions(tree.root())).isEmpty();
  }

  @Test
  void inGitBashJavaGetsAClassPathForWindows() throws IOException {
    tree.source("lib/jars.txt", "lab-1 fx\n");
    tree.tool("uname", "#!/bin/sh\necho MINGW64_NT-10.0\n");
    tree.tool("cygpath", "#!/bin/sh\necho \"$2/.\"\n");
    tree.tool(
        "java", "#!/bin/sh\nfor last; do case $last in */lib/*) echo \"$last\" ;; esac; done\n");

    assertThat(lab("why").replace(tree.root() + "/./lib/", ""))
        .isEqualTo("lab-1/*;fx/javafx.jar;fx/javafx-win.jar");
  }

  @Test
  void onlyACommandWithOneRunAtATimeIsPinned() throws IOException {
    tree.source("lib/jars.txt", "lab-1 fx\n");
    tree.tool("taskset", "#!/bin/sh\n[ $1 = -cp ] && echo 'list: 0-3' || echo pinned\n");
    tree.tool("java", "#!/bin/sh\n");

    assertThat(lab("test")).isEmpty();
    assertThat(lab("test", "--jobs", "12")).isEmpty();
    assertThat(lab("explore", "--lab", "raft")).isEmpty();
    assertThat(lab("test", "--jobs=1")).isEqualTo("pinned");
    assertThat(lab("explore", "--jobs", "1", "--lab", "raft")).isEqualTo("pinned");
    assertThat(lab("explore", "--exhaustive")).isEqualTo("pinned");
    assertThat(lab("replay", "run.jsonl")).isEqualTo("pinned");
    assertThat(lab("grade", "--jobs", "1")).isEmpty();
  }

  @Test
  void testsGetAHeapNearTheLimitOnMemoryUnlessAllTracesAreKept() throws IOException {
    tree.source("lib/jars.txt", "lab-1 fx\n");
    tree.tool("java", "#!/bin/sh\ncase $* in *-Xmx*) echo limited ;; esac\n");

    assertThat(lab("test")).isEqualTo("limited");
    assertThat(lab("replay", "run.jsonl")).isEqualTo("limited");
    assertThat(lab("test", "--trace-all")).isEmpty();
    assertThat(lab("view")).isEmpty();
  }

  @Test
  void packagedLabStartsWithoutABuildAndWithTheToolkitOfItsSystem() throws IOException {
    tree.source("lib/jars.txt", "lab-3f2a9c1 javafx-21\n");
    tree.tool(
        "java", "#!/bin/sh\nfor last; do case $last in */lib/*) echo \"$last\" ;; esac; done\n");

    String lib = tree.root() + "/lib/";
    assertThat(lab("why"))
        .startsWith(
            lib + "lab-3f2a9c1/*:" + lib + "javafx-21/javafx.jar:" + lib + "javafx-21/javafx-")
        .endsWith(".jar");
    assertThat(tree.builds()).isZero();
  }

  /** The last two JVMs don't know HotSpot's option. */
  @ParameterizedTest
  @CsvSource({
    "Darwin, arm64, -Xinternalversion, VM (17) for bsd-amd64 JRE (17), mac",
    "Darwin, x86_64, -Xinternalversion, VM (17) for bsd-aarch64 JRE (17), mac-aarch64",
    "Linux, x86_64, -XshowSettings:properties, os.arch = aarch64, linux-aarch64",
    "Linux, aarch64, -XshowSettings:properties, os.arch = amd64, linux"
  })
  void javaFxMatchesTheArchitectureOfTheJdkRatherThanTheShell(
      String system, String shell, String option, String reply, String jar) throws IOException {
    tree.source("lib/jars.txt", "lab-1 fx\n");
    tree.tool(
        "uname",
        "#!/bin/sh\ncase $1 in -s) echo %s ;; *) echo %1$s %2$s ;; esac\n"
            .formatted(system, shell));
    tree.tool(
        "java",
        "#!/bin/sh\nfor one; do case $one in %s) echo '%s' ;; */lib/*) echo \"$one\" ;; esac; done\n"
            .formatted(option, reply));

    assertThat(lab("view")).endsWith("/fx/javafx-" + jar + ".jar");
  }

  /** A null character is as illegal in a path here as a quote is on Windows. */
  @Test
  void mavenIsFoundInAQuotedPathEntryAfterAnInvalidOne() {
    assertThat(build(Map.of("PATH", "a\0b:\"" + tree.tools() + "\""))).startsWith("0 building");
  }

  /** Installs a stand-in for a JDK, which prints its folder's name in place of running the lab. */
  private Path jdk(String name, int version) throws IOException {
    tree.tool(
        name + "/bin/java",
        """
        #!/bin/sh
        echo "$*" >>"$0.calls"
        case $* in
          *paxoslab.cli.Main*) echo '%s' ;;
          --list-modules) echo jdk.compiler@%d.0.1 ;;
          -XX:+UseCompactObjectHeaders*) [ %2$d -ge 25 ] && echo 'VM for linux-amd64 JRE (%2$d)' ;;
        esac
        """
            .formatted(name, version));
    tree.tool(name + "/bin/javac", "");
    return tree.tools().resolve(name);
  }

  private void linkOnPath(Path javaHome) throws IOException {
    Files.delete(tree.tools().resolve("java"));
    Files.createSymbolicLink(tree.tools().resolve("java"), javaHome.resolve("bin/java"));
  }

  /** Starts a students' tree in which Maven has run; returns the exit status and the output. */
  private String startPackaged(String... variables) throws Exception {
    tree.source("lib/jars.txt", "lab-1 fx\n");
    tree.source("target/lab/results.json", "");
    List<String> environment = new ArrayList<>(List.of("env"));
    environment.addAll(List.of(variables));
    return statusAndOutput(tree.start(environment, tree.root() + "/lab"));
  }

  private static String statusAndOutput(Process process) throws Exception {
    String output = LabTree.rest(process);
    return process.waitFor() + " " + output;
  }

  @ParameterizedTest
  @CsvSource({"Linux, apt install", "Darwin, brew install", "MINGW64_NT-10.0, winget install"})
  void oldJavaIsRejectedWithTheDocumentedCommandForThisSystem(String system, String installer)
      throws Exception {
    tree.tool("uname", "#!/bin/sh\necho " + system + "\n");
    tree.tool("cygpath", "#!/bin/sh\necho \"$2\"\n");
    linkOnPath(jdk("old", 24));

    String output = startPackaged();

    assertThat(output).startsWith("2 lab: ");
    String command = output.substring(output.lastIndexOf('\n')).strip();
    assertThat(command).contains(installer);
    assertThat(ProjectRoot.ofProcess().resolve("docs/student/jdk.md")).content().contains(command);
  }

  @Test
  void builtCheckoutRejectsAnOldJava() throws Exception {
    build();
    linkOnPath(jdk("old", 24));

    assertThat(statusAndOutput(tree.start())).startsWith("2 lab: ");
  }

  @Test
  void runtimeIsRejectedAlthoughAnotherJavacIsOnThePath() throws Exception {
    tree.tool("runtime/bin/java", "#!/bin/sh\necho java.base@25.0.1\n");
    linkOnPath(tree.tools().resolve("runtime"));

    assertThat(startPackaged()).startsWith("2 lab: ");
  }

  @Test
  void runtimeWithTheCompilersModuleIsUsed() throws Exception {
    Path runtime = jdk("runtime", 25);
    Files.delete(runtime.resolve("bin/javac"));
    linkOnPath(runtime);

    assertThat(startPackaged()).isEqualTo("0 runtime");
  }

  @Test
  void firstUsableJdkIsChosen() throws Exception {
    String oldHome = "JAVA_HOME=" + jdk("old", 24);
    tree.tool("uname", "#!/bin/sh\necho Darwin\n");
    tree.tool("java", "#!/bin/sh\necho 'Unable to locate a Java Runtime.' >&2\nexit 1\n");
    // On some versions of macOS, this program prefers JAVA_HOME.
    tree.tool("java_home", "#!/bin/sh\necho \"${JAVA_HOME:-" + jdk("registered", 25) + "}\"\n");
    jdk("homebrew/opt/openjdk@21", 21);
    assertThat(startPackaged(oldHome)).isEqualTo("0 registered");

    jdk("homebrew/opt/openjdk@25", 25);
    assertThat(startPackaged(oldHome)).isEqualTo("0 homebrew/opt/openjdk@25");

    linkOnPath(jdk("on path", 25));
    assertThat(startPackaged(oldHome)).isEqualTo("0 on path");
    assertThat(startPackaged("JAVA_HOME=" + folder.resolve("gone"))).isEqualTo("0 on path");
    assertThat(startPackaged("JAVA_HOME=" + jdk("my home", 25))).isEqualTo("0 my home");
  }

  @Test
  void usableJdkStartsOnlyOneJvm() throws Exception {
    linkOnPath(jdk("usable", 25));
    startPackaged("JAVA_TOOL_OPTIONS=-Xmx1g");

    assertThat(Files.readAllLines(tree.tools().resolve("java.calls")))
        .hasSize(2)
        .anyMatch(call -> call.endsWith("-Xinternalversion"));
  }

  @ParameterizedTest
  @CsvSource({
    "JAVA_TOOL_OPTIONS, -Xmx1g -XX:+UseG1GC",
    "JDK_JAVA_OPTIONS, -XX:+UseParallelGC",
    "_JAVA_OPTIONS, -XX:+UseConcMarkSweepGC"
  })
  void variableThatSelectsAnotherCollectorIsNamed(String name, String options) throws Exception {
    assertThat(startPackaged(name + "=" + options)).startsWith("2 lab: ").endsWith("unset " + name);
  }

  @Test
  void variableThatSelectsTheSameCollectorIsAccepted() throws Exception {
    assertThat(startPackaged("JAVA_TOOL_OPTIONS=-XX:+UseSerialGC")).startsWith("0 ");
  }

  @ParameterizedTest
  @CsvSource({"Fall 26:27/lab, 2", "labs!/lab, 2", "labs/done!, 2", "a!b;c/lab, 0"})
  void onlyFolderNamesThatJavaCannotUseAreRejected(String name, int status) throws Exception {
    tree.source("lib/jars.txt", "lab-1 fx\n");
    Path moved = folder.resolve(name);
    Files.createDirectories(moved.getParent());
    Files.move(tree.root(), moved);

    assertThat(statusAndOutput(tree.start(List.of(moved + "/lab")))).startsWith(status + " ");
  }

  /** The shell creates the folder, because this JVM may also run in the POSIX locale. */
  @Tag("ci")
  @Test
  void folderWithAnUmlautWorksInThePosixLocale() throws IOException {
    tree.buildFromSource();
    String script =
        "folder=$1/$(printf '\\303\\234bung') && mv \"$0\" \"$folder\" && LC_ALL=C \"$folder/lab\"";
    List<String> launcher = List.of("sh", "-c", script, tree.root().toString(), folder.toString());

    assertThat(LabTree.rest(tree.start(launcher))).endsWith("\n<paxoslab.cli.Main>");
  }

  @Test
  void failedBuildIsReportedInOneSentenceAndRetriedNextTime() throws IOException {
    assertThat(build(Map.of())).startsWith("2 lab: no mvn found; install Maven, 3.10 or newer");

    tree.source("says", "[ERROR] x: No space left on device\n[ERROR] [Help 1]\n");
    assertThat(build())
        .endsWith("lab: the disk is full; free some space, then run the command again");

    tree.source("says", "[ERROR] " + tree.root() + "/tests/A.java:[7,3] ';' expected\n");
    assertThat(build()).endsWith("lab: this does not compile:\n  tests/A.java:7: ';' expected");

    Files.delete(tree.root().resolve("says"));
    assertThat(build()).isEqualTo("0 building...");
    assertThat(build()).isEqualTo("0");
  }
}
