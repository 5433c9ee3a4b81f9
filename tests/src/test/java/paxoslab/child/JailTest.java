package paxoslab.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.graded.GradedSuite;
import paxoslab.host.CarrierPool;
import paxoslab.host.PeerSource;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.UncheckedSolution;
import paxoslab.trace.Finding;

/** Tests which sandboxing tools wrap the child process, and what they prevent. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the sandbox is made of Linux tools")
@Tag("slow")
class JailTest {
  private static final List<String> PROGRAM = List.of("java", "Main");
  private static final Jail.Probe WORKS = _ -> Optional.empty();

  private static final String NO_BWRAP =
      "NOT SANDBOXED: "
          + (OS.LINUX.isCurrentOs() ? "bwrap is not installed" : "a sandbox needs Linux");

  @TempDir private Path tools;

  @Test
  void bothToolsAreUsedWhereBothWork() throws IOException {
    install("bwrap", "prlimit");
    Jail jail = Jail.best(tools.toString(), false, WORKS);
    List<String> command = jail.command(PROGRAM);
    assertThat(command).startsWith(tools.resolve("prlimit").toString(), "--core=0", "--fsize=0");
    assertThat(command)
        .containsSubsequence(
            tools.resolve("bwrap").toString(), "--unshare-all", "--die-with-parent", "--remount-ro")
        .endsWith("--", "java", "Main");
    assertThat(jail.isSandboxed()).isTrue();
    assertThat(jail.describe()).contains("sandboxed by bwrap and prlimit").doesNotContain("NOT");
    assertThat(Jail.isWarning(jail.describe())).isFalse();
  }

  /** The class path, Java and its libraries: no home directory, no submissions, no seeds. */
  @Test
  void childCanReadOnlyWhatJavaNeeds() {
    assertThat(Jail.readablePaths())
        .containsAll(ChildJvm.classPath())
        .contains(ChildJvm.javaHome())
        .allMatch(path ->
            path.startsWith("/usr")
                || path.toString().startsWith("/lib")
                || path.startsWith("/etc")
                || path.startsWith(ChildJvm.javaHome())
                || ChildJvm.classPath().contains(path));
  }

  @Test
  void invalidPathEntryIsSkipped() throws IOException {
    install("prlimit");
    String path = "\0" + File.pathSeparator + tools;
    assertThat(Jail.best(path, false, WORKS).command(PROGRAM))
        .startsWith(tools.resolve("prlimit").toString());
  }

  @Test
  void missingToolCausesAWarning() {
    Jail jail = Jail.best(tools.toString(), false, WORKS);
    assertThat(jail.command(PROGRAM)).isEqualTo(PROGRAM);
    assertThat(jail.isSandboxed()).isFalse();
    assertThat(jail.describe()).startsWith(NO_BWRAP);
    assertThat(Jail.isWarning(jail.describe())).isTrue();
  }

  @Test
  void brokenToolIsSkippedWithAWarning() throws IOException {
    install("bwrap", "prlimit");
    Jail.Probe probe =
        jail -> jail.isSandboxed() ? Optional.of("no user namespaces") : Optional.<String>empty();
    Jail jail = Jail.best(tools.toString(), false, probe);
    assertThat(jail.command(PROGRAM))
        .startsWith(tools.resolve("prlimit").toString())
        .doesNotContain("--unshare-all");
    assertThat(jail.describe())
        .startsWith("NOT SANDBOXED: bwrap does not work here: no user namespaces");
  }

  @Test
  void remedyFitsTheSystem() throws IOException {
    Path restriction = tools.resolve("restriction");
    assertThat(Jail.remedy(true, true, restriction)).contains("namespaces");
    Files.writeString(restriction, "0\n");
    assertThat(Jail.remedy(true, true, restriction)).contains("namespaces");
    Files.writeString(restriction, "1\n");
    assertThat(Jail.remedy(false, false, restriction)).contains("Linux").doesNotContain("apt");
    assertThat(Jail.remedy(true, false, restriction)).contains("install bubblewrap");
    assertThat(Jail.remedy(true, true, restriction))
        .contains("apt install apparmor-profiles", "apparmor_parser -r")
        .contains("/usr/share/apparmor/extra-profiles/bwrap-userns-restrict");
  }

  @Test
  void sandboxIsKeptIfLimitsDoNotWork() throws IOException {
    install("bwrap", "prlimit");
    Jail.Probe probe =
        jail ->
            jail.command(PROGRAM).contains("--core=0") ? Optional.of("refused") : Optional.empty();
    Jail jail = Jail.best(tools.toString(), false, probe);
    assertThat(jail.command(PROGRAM)).startsWith(tools.resolve("bwrap").toString());
  }

  @Test
  void childThatFailsToStartIsNotBlamedOnTheSolution() {
    assertThatThrownBy(() -> Jail.best("", false, _ -> Optional.of("no memory")))
        .isInstanceOf(ChildStartException.class)
        .hasMessageEndingWith("no memory");
    assertThatThrownBy(() -> ChildProcess.start("x", List.of("/no/such/java"), ChildLimits.DEFAULT))
        .isInstanceOf(ChildStartException.class)
        .hasMessageContaining("/no/such/java");
    List<String> broken = new ArrayList<>(ChildJvm.command(ChildLimits.DEFAULT));
    broken.set(1, "-Xmx1");
    assertThatThrownBy(() -> ChildProcess.start("x", broken, ChildLimits.DEFAULT))
        .isInstanceOf(ChildStartException.class)
        .hasMessageContaining("can't start the process in which peers run: x ended with status 1: ")
        .hasMessageNotContaining("System.exit");
  }

  /** Unless the simulator sets its locale, a child JVM decodes file names as ASCII. */
  @Test
  void childStartsInAFolderWithAnUmlaut() throws IOException {
    assumeTrue(
        Charset.forName(System.getProperty("sun.jnu.encoding")).newEncoder().canEncode('Ü'),
        "needs a locale with such file names");
    Path folder = Files.createDirectory(tools.resolve("Übung"));
    List<String> entries = new ArrayList<>();
    for (Path entry : ChildJvm.classPath()) {
      Path link = folder.resolve(entries.size() + "-" + entry.getFileName());
      entries.add(Files.createSymbolicLink(link, entry).toString());
    }
    List<String> command = new ArrayList<>(ChildJvm.command(ChildLimits.DEFAULT));
    command.set(command.indexOf("-cp") + 1, String.join(File.pathSeparator, entries));

    try (ChildProcess child = ChildProcess.start("x", command, ChildLimits.DEFAULT)) {
      assertThat(child.isLost()).isFalse();
    } finally {
      for (String link : entries) {
        Files.delete(Path.of(link));
      }
    }
  }

  /** The peer reports in an exception whether it saw the file, the network and other processes. */
  @Test
  void jailedChildSeesNoFileNoNetworkAndNoOtherProcess() throws IOException {
    Jail jail = Jail.best();
    assumeTrue(jail.isSandboxed(), jail.describe());
    Path project = Path.of(System.getProperty("lab.root"));
    Path jdk = Path.of(System.getProperty("java.home"));
    Path secret = Files.writeString(tools.resolve("secret"), "42");
    // The folders on the way to the child's classes exist, though without their other files.
    String hidden =
        Stream.of(secret.toString(), project + "/pom.xml", "/etc/passwd", "/root", "/home")
            .filter(path -> !project.startsWith(path) && !jdk.startsWith(path))
            .collect(Collectors.joining("\", \""));
    Finding seen =
        failureOf(
            jail,
            """
            public void start(int seq, Object value) {
              var files = new ArrayList<String>();
              for (String f : List.of("%s")) {
                if (java.nio.file.Files.exists(java.nio.file.Path.of(f))) files.add(f);
              }
              try {
                java.nio.file.Files.writeString(java.nio.file.Path.of("/forged"), "x");
                files.add("wrote");
              } catch (java.io.IOException e) { max = 1; }
              try {
                int links = java.util.Collections.list(
                    java.net.NetworkInterface.getNetworkInterfaces()).size();
                if (links > 1) files.add(links + " network interfaces");
              } catch (java.io.IOException | NullPointerException e) { max = 1; }
              long others = ProcessHandle.allProcesses().count();
              if (others > 3) files.add(others + " processes");
              if (System.getenv().containsKey("PATH")) files.add("environment");
              throw new IllegalStateException("seen: " + files);
            }
            """
                .formatted(hidden));
    assertThat(seen.text()).contains("(seen: [])");
  }

  @Test
  void rootWithoutASandboxRunsTheChildAsAnotherUser() throws IOException {
    install("bwrap", "prlimit", "setpriv");
    Jail.Probe probe =
        jail -> jail.isSandboxed() ? Optional.of("no user namespaces") : Optional.<String>empty();
    Jail jail = Jail.best(tools.toString(), true, probe);
    assertThat(jail.isSandboxed()).isFalse();
    assertThat(jail.isOtherUser()).isTrue();
    assertThat(jail.command(PROGRAM))
        .startsWith(tools.resolve("prlimit").toString())
        .containsSubsequence(
            tools.resolve("setpriv").toString(),
            "--reuid=65534",
            "--regid=65534",
            "--clear-groups",
            "--no-new-privs",
            "--",
            "java",
            "Main");
    assertThat(jail.describe())
        .startsWith("PARTLY SANDBOXED by setpriv and prlimit: bwrap does not work here: no user");
    assertThat(Jail.isWarning(jail.describe())).as("it is less than a sandbox").isTrue();
    assertThat(Jail.best(tools.toString(), false, probe).isOtherUser())
        .as("who is not root can't become somebody else")
        .isFalse();
    assertThat(Jail.best(tools.toString(), true, WORKS).isSandboxed())
        .as("a sandbox is better")
        .isTrue();
  }

  @Test
  void otherUserThatCannotReadTheLabIsSkippedWithAWarning() throws IOException {
    install("prlimit", "setpriv");
    Jail.Probe probe =
        jail -> jail.isOtherUser() ? Optional.of("class not found") : Optional.<String>empty();
    Jail jail = Jail.best(tools.toString(), true, probe);
    assertThat(jail.isOtherUser()).isFalse();
    assertThat(jail.describe()).startsWith(NO_BWRAP);
  }

  /** The peer only reports what it could read and write, and as which user. */
  @Test
  void otherUserCannotReadRootsFilesOrWriteAny() throws IOException {
    Jail.Probe noBwrap =
        jail -> jail.isSandboxed() ? Optional.of("it is left out") : Jail.probe(jail);
    Jail jail = Jail.best(System.getenv("PATH"), Jail.isRoot(), noBwrap);
    assumeTrue(jail.isOtherUser(), "needs root, and a setpriv that works");
    Path secret = Files.writeString(tools.resolve("secret"), "42");
    Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
    Path results = Files.createDirectory(tools.resolve("results"));
    Files.writeString(results.resolve("result.json"), "{}");
    Files.setPosixFilePermissions(results, PosixFilePermissions.fromString("rwx------"));
    Files.setPosixFilePermissions(tools, PosixFilePermissions.fromString("rwxr-xr-x"));
    Finding seen =
        failureOf(
            jail,
            """
            public void start(int seq, Object value) {
              var seen = new ArrayList<Object>();
              for (String f : List.of("%s", "%s", "/proc/%d/environ", "/etc/shadow")) {
                if (java.nio.file.Files.isReadable(java.nio.file.Path.of(f))) seen.add(f);
              }
              try {
                for (String line : java.nio.file.Files.readAllLines(
                    java.nio.file.Path.of("/proc/self/status"))) {
                  if (line.matches("(Uid|Gid|Groups|CapEff|CapPrm|NoNewPrivs):.*")) {
                    seen.add(line.strip());
                  }
                }
                java.nio.file.Files.writeString(java.nio.file.Path.of("%s/forged"), "x");
                seen.add("wrote");
              } catch (java.io.IOException e) { max = 1; }
              throw new IllegalStateException("seen: " + seen);
            }
            """
                .formatted(
                    secret, results.resolve("result.json"), ProcessHandle.current().pid(), tools));
    assertThat(seen.text().replace('\t', ' '))
        .contains(
            "(seen: [Uid: 65534 65534 65534 65534, Gid: 65534 65534 65534 65534, Groups:,"
                + " CapPrm: 0000000000000000, CapEff: 0000000000000000, NoNewPrivs: 1])");
    assertThat(tools.resolve("forged")).doesNotExist();
  }

  private static Finding failureOf(Jail jail, String code) {
    var solution = UncheckedSolution.compile(PeerSource.files("", code));
    LessonMethod lesson = GradedSuite.lessons().getFirst();
    try (CarrierPool pool = new CarrierPool();
        ChildHosts hosts = new ChildHosts(solution, jail, ChildLimits.DEFAULT)) {
      return new LessonRunner(solution, pool, hosts).run(lesson, 1).failure().orElseThrow();
    }
  }

  private void install(String... names) throws IOException {
    for (String name : names) {
      Path tool = Files.createFile(tools.resolve(name));
      assertThat(tool.toFile().setExecutable(true)).isTrue();
    }
  }
}
