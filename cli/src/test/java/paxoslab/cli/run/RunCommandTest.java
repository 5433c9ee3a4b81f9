package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.child.HostCodecs;
import paxoslab.cli.Main;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Lab;
import paxoslab.host.GoodPeer;
import paxoslab.net.ControlSocket;
import paxoslab.net.CorrectStore;
import paxoslab.net.RunFolder;
import paxoslab.net.TurnReplay;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceWriter;

@Timeout(120)
@Tag("slow")
class RunCommandTest {
  @TempDir private Path root;
  private Lab lab;
  private Path store;
  private final List<Process> started = new ArrayList<>();

  @BeforeEach
  void prepare() throws IOException {
    lab = new Lab(root);
    store = CorrectStore.in(root.resolve("store"));
  }

  /** Leaves no run behind. On Windows, servers outlive it for a moment, and hold its files. */
  @AfterEach
  void end() {
    List<ProcessHandle> servers = started.stream().flatMap(Process::descendants).toList();
    started.forEach(run -> run.toHandle().destroy());
    started.forEach(run -> run.onExit().join());
    servers.forEach(ProcessHandle::destroyForcibly);
    servers.forEach(server -> server.onExit().join());
  }

  private Process start() throws IOException {
    Process run =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dlab.root=" + root,
                // A language with digits of its own.
                "-Duser.language=ar",
                "-Duser.country=EG",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "run",
                "--no-sandbox",
                "--solution",
                store.toString(),
                "--servers",
                "1",
                "--port",
                "0")
            .directory(root.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    started.add(run);
    return run;
  }

  private static void awaitUp(BufferedReader out) throws IOException {
    assertThat(out.readLine()).matches("s0 is up at localhost:[0-9]+");
    for (String line = out.readLine(); line != null; line = out.readLine()) {
      if (line.startsWith("Ctrl-C ends")) {
        return;
      }
    }
    throw new AssertionError("it ended before its servers were up");
  }

  /** Uses two terminals as a student would: one for the run, and one for fault commands. */
  @Test
  void runAcceptsFaultCommandsAndPrintsAVerdictAtTheEnd() throws Exception {
    Process run = start();
    try (BufferedReader out = run.inputReader()) {
      awaitUp(out);
      // A server that is killed before it has recorded its first step has nothing to replay.
      while (TurnReplay.replayAll(root.resolve("target/lab/run/1"), 0).turns() == 0) {
        Thread.sleep(20);
      }
      assertThat(lab.run("run", "kill", "s0")).isZero();
      assertThat(lab.out()).isEqualTo("s0 is dead\n");
      assertThat(lab.run("run", "cut", "s0")).isEqualTo(ExitStatus.CANNOT_RUN);
      assertThat(lab.err()).isEqualTo("lab run cut: \"s0\" leaves all servers together\n");

      assertThat(lab.run("run", "replay", "s0")).isEqualTo(ExitStatus.CANNOT_RUN);
      assertThat(lab.err())
          .isEqualTo("lab run replay: the last run is still active; end it with Ctrl-C first\n");
      for (int later = 2; later < 8; later++) {
        Files.createDirectories(root.resolve("target/lab/run/" + later));
      }
      // It tidies up before it finds that it can't begin.
      try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        String port = String.valueOf(taken.getLocalPort());
        assertThat(lab.run("run", "--servers=1", "--solution", store.toString(), "--port", port))
            .isEqualTo(ExitStatus.CANNOT_RUN);
      }
      assertThat(root.resolve("target/lab/run")).isDirectoryContaining("glob:**/1");
      assertThat(root.resolve("target/lab/run")).isDirectoryNotContaining("glob:**/2");
      assertThat(lab.run("run", "restart", "s0")).as("the run that is alive").isZero();
      for (int later = 2; later < 8; later++) {
        Files.deleteIfExists(root.resolve("target/lab/run/" + later));
      }

      assumeFalse(OS.WINDOWS.isCurrentOs(), "the verdict needs SIGTERM, which Windows lacks");
      // Not the process itself, which would close its output.
      run.toHandle().destroy();
      String verdict = out.lines().collect(Collectors.joining("\n"));
      assertThat(verdict).startsWith("\nno rule is violated: ");
      assertThat(verdict).endsWith("./lab view target/lab/run/1/run.jsonl");
    }

    assertThat(lab.run("run", "heal")).isEqualTo(ExitStatus.CANNOT_RUN);
    assertThat(lab.err()).isEqualTo("lab run heal: no run is active; ./lab run starts one\n");
    assertThat(lab.run("run", "replay", "s0")).as(lab.err()).isZero();
    assertThat(lab.out()).startsWith("s0 replayed ").endsWith("each with the same effects\n");
  }

  @Tag("ci")
  @Test
  void faultCommandMustSelectOneOfSeveralActiveRuns() throws Exception {
    Process first = start();
    try (BufferedReader out = first.inputReader()) {
      awaitUp(out);
      int port = ControlSocket.firstPort(root.resolve("target/lab/run/1"));
      Process second = start();
      try (BufferedReader others = second.inputReader()) {
        awaitUp(others);
        assertThat(lab.run("run", "kill", "s0")).isEqualTo(ExitStatus.CANNOT_RUN);
        assertThat(lab.err()).startsWith("lab run kill: 2 runs are active; ");
        assertThat(lab.run("run", "--port", "1", "kill", "s0")).isEqualTo(ExitStatus.CANNOT_RUN);
        assertThat(lab.err()).startsWith("lab run kill: no run begins at port 1; ");

        assertThat(lab.run("run", "--port", String.valueOf(port), "kill", "s0")).isZero();
        assertThat(lab.run("run", "--port", String.valueOf(port), "kill", "s0"))
            .as("it is dead already")
            .isEqualTo(ExitStatus.CANNOT_RUN);
      }
    }
  }

  @Tag("ci")
  @Test
  void launcherThatIsKilledLeavesNoProcessBehind() throws Exception {
    Process run = start();
    List<ProcessHandle> servers;
    try (BufferedReader out = run.inputReader()) {
      awaitUp(out);
      servers = run.descendants().toList();
      assertThat(servers).hasSize(1);
    } finally {
      run.destroyForcibly();
    }

    servers.forEach(server -> server.onExit().join());
  }

  /** The turns have the form that the lab wrote first: a life, and the server's construction. */
  @Test
  void runOfAnEarlierVersionOpensButIsNotReplayed() throws IOException {
    Path run = Files.createDirectories(root.resolve("target/lab/run/1"));
    List<Header.Node> nodes = List.of(new Header.Node("s0", Header.Node.SERVER));
    Header header = new Header("RUN", "t", 1, Map.of(), nodes, null, null, 1);
    TraceWriter.write(RunFolder.trace(run), new Trace(header, List.of(), List.of(), List.of()));
    Files.write(RunFolder.solution(run), HostCodecs.SOLUTION.encode(GoodPeer.solution()));
    String life = "00000015" + "00000001" + "01" + "00000000" + "00000000" + "0000000000000007";
    String turn = "00000016" + "0000000000000000" + "00000000" + "00" + "00000001" + "01";
    Files.write(run.resolve("0.turns"), HexFormat.of().parseHex(life + turn + "00000000"));

    assertThat(lab.run("run", "replay", "s0", run.toString())).isEqualTo(ExitStatus.CANNOT_RUN);
    assertThat(lab.err())
        .hasLineCount(1)
        .contains("can't be read", "./lab view target/lab/run/1/run.jsonl");
  }

  @Test
  void untouchedStubHasNothingToRun() throws IOException {
    Path stub = Files.createDirectories(root.resolve("stub"));
    Files.writeString(
        stub.resolve("PaxosPeer.java"),
        """
        package paxoslab.student;

        class PaxosPeer {
          void start() {
            throw new UnsupportedOperationException("not implemented yet: start");
          }
        }
        """);

    assertThat(lab.run("run", "--solution", stub.toString())).isEqualTo(ExitStatus.CANNOT_RUN);
    assertThat(lab.err())
        .isEqualTo(
            "lab run: PaxosPeer.java: start is not implemented yet, so there is nothing to run;"
                + " ./lab test shows where to begin\n");
  }
}
