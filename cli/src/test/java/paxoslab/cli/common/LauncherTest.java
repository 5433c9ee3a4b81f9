package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
    ClassArchive.deleteUnfit(tree.root(), "mixed mode, sharing");
    assertThat(ClassArchive.options(tree.root())).isNotEmpty();

    ClassArchive.deleteUnfit(tree.root(), "mixed mode");
    assertThat(ClassArchive.options(tree.root())).isEmpty();
  }

  @Test
  void listOfAGradingThatCompiledNothingGivesNoArchive() throws Exception {
    Path list = tree.root().resolve("classes.17");
    Files.writeString(list, "java/lang/Object id: 0\npaxoslab/report/Report id: 1\n");
    ClassArchive.make(list);

    assertThat(list).doesNotExist();
    assertThat(ClassArchive.options(tree.root())).isEmpty();
  }

  @Test
  void inGitBashJavaGetsAClassPathForWindows() throws IOException {
    tree.source("lib/jars.txt", "lab-1 fx\n");
    tree.source("target/lab/results.json", "");
    tree.tool("uname", "#!/bin/sh\necho MINGW64_NT-10.0\n");
    tree.tool("cygpath", "#!/bin/sh\necho \"$2/.\"\n");
    tree.tool(
        "java", "#!/bin/sh\nfor last; do case $last in */lib/*) echo \"$last\" ;; esac; done\n");

    assertThat(lab("why").replace(tree.root() + "/./lib/", ""))
        .isEqualTo("lab-1/*;fx/javafx.jar;fx/javafx-win.jar");
  }

  @Test
  void oneJobPinsTheProcessAndSeveralPinTheirThreads() throws IOException {
    tree.source("lib/jars.txt", "lab-1 fx\n");
    tree.source("target/lab/results.json", "");
    tree.tool("taskset", "#!/bin/sh\n[ $1 = -cp ] && echo 'list: 0-3' || echo process\n");
    tree.tool("java", "#!/bin/sh\ncase $* in *-Dlab.pin=true*) echo threads ;; esac\n");

    assertThat(lab("test")).isEqualTo("threads");
    assertThat(lab("test", "--jobs", "12")).isEqualTo("threads");
    assertThat(lab("explore", "--lab", "raft")).isEqualTo("threads");
    assertThat(lab("test", "--jobs=1")).isEqualTo("process");
    assertThat(lab("explore", "--jobs", "1", "--lab", "raft")).isEqualTo("process");
    assertThat(lab("explore", "--exhaustive")).isEqualTo("process");
    assertThat(lab("replay", "run.jsonl")).isEqualTo("process");
    assertThat(lab("grade", "--jobs", "1")).isEmpty();
  }

  @Test
  void packagedLabStartsWithoutABuildAndWithTheToolkitOfItsSystem() throws IOException {
    tree.source("lib/jars.txt", "lab-3f2a9c1 javafx-21\n");
    tree.source("target/lab/results.json", "");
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
  void toolkitFitsTheJdkAndNotTheShell(
      String system, String shell, String option, String reply, String jar) throws IOException {
    tree.source("lib/jars.txt", "lab-1 fx\n");
    tree.source("target/lab/results.json", "");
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
  void mavenIsFoundInAQuotedFolderAfterOneThatIsNoPath() {
    assertThat(build(Map.of("PATH", "a\0b:\"" + tree.tools() + "\""))).startsWith("0 building");
  }

  @Test
  void firstStartOfAPackagedLabAsksForAJdk() throws IOException {
    tree.source("lib/jars.txt", "lab-3f2a9c1 javafx-21\n");
    tree.tool("java", "#!/bin/sh\necho java.base@17.0.9\n");

    assertThat(lab()).isEqualTo("lab: no JDK, 17 or newer, found; install one, or set JAVA_HOME");
  }

  /** A folder whose Java can't compile is no JDK, although it may be what JAVA_HOME says. */
  @Test
  void javaHomeWithoutACompilerIsPassedOver() throws IOException {
    tree.source("lib/jars.txt", "lab-3f2a9c1 javafx-21\n");
    tree.source("runtime/bin/java", "");
    String home = tree.root().resolve("runtime").toString();
    List<String> launcher = List.of("env", "JAVA_HOME=" + home, tree.root() + "/lab");

    assertThat(LabTree.rest(tree.start(launcher, "why"))).isEqualTo("<paxoslab.cli.Main><why>");
    // Only the first start, which makes this folder, checks the JDK.
    Files.delete(tree.root().resolve("target/lab"));
    tree.tool("java", "#!/bin/sh\necho java.base@17.0.9\n");
    assertThat(LabTree.rest(tree.start(launcher, "why")))
        .isEqualTo(
            "lab: no JDK, 17 or newer, found; JAVA_HOME, %s, is none: unset it, or set it to a JDK"
                .formatted(home));
  }

  /** The shell makes the folder, for this JVM may run in the plain locale too. */
  @Tag("ci")
  @Test
  void plainLocaleIsNoObstacleToAFolderWithAnUmlaut() throws IOException {
    tree.buildFromSource();
    String script =
        "folder=$1/$(printf '\\303\\234bung') && mv \"$0\" \"$folder\" && LC_ALL=C \"$folder/lab\"";
    List<String> launcher = List.of("sh", "-c", script, tree.root().toString(), folder.toString());

    assertThat(LabTree.rest(tree.start(launcher))).endsWith("\n<paxoslab.cli.Main>");
  }

  @Test
  void failedBuildIsToldInOneSentenceAndDoneAgain() throws IOException {
    assertThat(build(Map.of())).isEqualTo("2 lab: no mvn found; install Maven, 3.8 or newer");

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
