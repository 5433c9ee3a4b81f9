package paxoslab.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.check.Checks;
import paxoslab.child.HostCodecs;
import paxoslab.rules.Severity;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/** Real processes on free ports of this machine. */
@Timeout(120)
@Tag("slow")
class RealRunTest {
  @TempDir private static Path sources;
  private static Solution solution;

  @TempDir private Path folder;
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<String> news = Collections.synchronizedList(new ArrayList<>());
  private Path run;

  @BeforeAll
  static void compile() throws IOException {
    solution = SolutionFinder.find(CorrectStore.in(sources.resolve("store")).toString(), sources);
  }

  @BeforeEach
  void name() {
    run = folder.resolve("run");
  }

  private ClusterLauncher start(int servers, int port) throws IOException {
    return ClusterLauncher.start(run, solution, true, servers, port, news::add);
  }

  /** Returns a response's status and text; retries if the machine is too busy. */
  private String ask(ClusterLauncher launcher, int node, String method, String path, String body)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://localhost:" + launcher.httpPort(node) + path);
    HttpRequest request =
        HttpRequest.newBuilder(uri)
            .version(HttpClient.Version.HTTP_1_1)
            .method(method, BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> answer = http.send(request, BodyHandlers.ofString());
    return answer.statusCode() == 504
        ? ask(launcher, node, method, path, body)
        : (answer.statusCode() + " " + answer.body()).strip();
  }

  /** Polls a peer until it knows a decision, or the test times out. */
  private void awaitChosen(ClusterLauncher launcher, int node, String value) throws Exception {
    String answer = "";
    while (!answer.contains("CHOSEN")) {
      answer = ask(launcher, node, "GET", "/paxos/0", "");
    }
    assertThat(answer).isEqualTo("200 CHOSEN " + value);
  }

  private static List<String> broken(Trace trace) {
    return Checks.run(trace).stream()
        .filter(finding -> finding.severity() != Severity.ADVICE)
        .map(Finding::ruleId)
        .toList();
  }

  @Test
  void durablePeersRestartWithOnlyTheirDiskContents() throws Exception {
    Path root = Path.of(System.getProperty("lab.root", "."));
    Solution durable =
        SolutionFinder.find(root.resolve("tests/src/test/durable/names").toString(), root);
    Trace trace;
    try (ClusterLauncher launcher = ClusterLauncher.start(run, durable, false, 3, 0, news::add)) {
      assertThat(ask(launcher, 0, "POST", "/paxos/0", "a")).isEqualTo("202 started");
      awaitChosen(launcher, 0, "a");
      launcher.restart("p1", ClusterLauncher.Memory.KEEP);
      assertThat(launcher.restart("p2", ClusterLauncher.Memory.KEEP))
          .isEqualTo("p2 is up again, and knows what its disk held");
      launcher.kill("p0");
      assertThat(ask(launcher, 1, "POST", "/paxos/0", "b")).isEqualTo("202 started");
      awaitChosen(launcher, 1, "a");

      trace = launcher.end();
    }

    assertThat(broken(trace)).isEmpty();
    assertThat(trace.events()).anyMatch(e -> e instanceof TraceEvent.Restart r && !r.memory());
    assertThat(TurnReplay.replayAll(run, 1).identical()).isTrue();
  }

  @Test
  void storeSurvivesKillsIfServersRestartWithTheirMemory() throws Exception {
    Trace trace;
    try (ClusterLauncher launcher = start(3, 0)) {
      assertThat(ask(launcher, 0, "PUT", "/k", "a")).isEqualTo("200 ok");
      launcher.kill("s2");
      assertThat(ask(launcher, 1, "PUT", "/k", "b")).isEqualTo("200 ok");
      assertThat(launcher.partition("s1")).isEqualTo("s1 | s0 s2");
      launcher.restart("s2", ClusterLauncher.Memory.KEEP);
      assertThat(ask(launcher, 0, "GET", "/k", "")).isEqualTo("200 b");
      launcher.heal();

      trace = launcher.end();
    }

    assertThat(broken(trace)).isEmpty();
    assertThat(news).isEmpty();
    assertThat(trace.events()).anyMatch(e -> e instanceof TraceEvent.Restart r && r.memory());
    assertThat(trace.events())
        .anyMatch(e -> e instanceof TraceEvent.Drop d && d.why() == TraceEvent.Why.DEAD);
    for (int node = 0; node < 3; node++) {
      TurnReplay.Outcome replayed = TurnReplay.replayAll(run, node);
      assertThat(replayed.identical()).isTrue();
      assertThat(replayed.turns()).isGreaterThan(10);
    }
  }

  /** Two of three servers accept a write. One loses its memory, and the other dies. */
  @Tag("ci")
  @Test
  void storeLosesAWriteIfAServerRestartsWithoutMemory() throws Exception {
    try (ClusterLauncher launcher = start(3, 0)) {
      launcher.kill("s2");
      assertThat(ask(launcher, 0, "PUT", "/k", "a")).isEqualTo("200 ok");
      launcher.restart("s1", ClusterLauncher.Memory.ERASE);
      launcher.kill("s0");
      launcher.restart("s2", ClusterLauncher.Memory.KEEP);

      assertThat(ask(launcher, 2, "GET", "/k", "")).isEqualTo("404 no value");
      assertThat(broken(launcher.end())).contains("one-choice", "kv-linearizable");
    }
  }

  @Test
  void invalidRequestsAreRejectedWithAReason() throws Exception {
    try (ClusterLauncher launcher = start(1, 0)) {
      assertThat(ask(launcher, 0, "GET", "/k", "")).isEqualTo("404 no value");
      String here = "localhost:" + launcher.httpPort(0);
      assertThat(ask(launcher, 0, "GET", "/", ""))
          .isEqualTo("400 name a key, as in " + here + "/greeting");
      assertThat(ask(launcher, 0, "PUT", "/k", ""))
          .startsWith("400 an empty value can't be stored; give one, as in curl -X PUT -d hello");
      assertThat(ask(launcher, 0, "PUT", "/k?x=1", "a")).startsWith("400 a key has no query");
      assertThat(ask(launcher, 0, "GET", "/k", "")).isEqualTo("404 no value");
      assertThat(askAs("localhost", "/%zz", launcher.httpPort(0))).startsWith("HTTP/1.1 400 ");
      assertThat(askAs("localhost", "/%ff", launcher.httpPort(0)))
          .endsWith("a key is text in UTF-8; this one is not\n");
      assertThat(ask(launcher, 0, "PUT", "/gr%C3%B6%C3%9Fe", "1")).isEqualTo("200 ok");
      assertThat(ask(launcher, 0, "PUT", "/%C3%B6l+1", "2")).isEqualTo("200 ok");
      assertThat(askAs("localhost", "/öl%2B1", launcher.httpPort(0))).endsWith("\r\n\r\n2");
      assertThat(ask(launcher, 0, "HEAD", "/gr%C3%B6%C3%9Fe", "")).isEqualTo("200");
      assertThat(ask(launcher, 0, "DELETE", "/k", "")).startsWith("405 ");
      String longest = "ü".repeat(HttpApi.MAX_VALUE_BYTES / 2);
      assertThat(ask(launcher, 0, "PUT", "/k", longest)).isEqualTo("200 ok");
      assertThat(ask(launcher, 0, "PUT", "/k", longest + "x")).startsWith("413 ");
      assertThat(ask(launcher, 0, "POST", "/k", "ä")).isEqualTo("200 ok");
      assertThat(ask(launcher, 0, "GET", "/k", "")).isEqualTo("200 " + longest + "ä");
      assertThat(askAs("example.org", "/k", launcher.httpPort(0))).startsWith("HTTP/1.1 403 ");
      assertThatThrownBy(() -> launcher.kill("s7")).hasMessage("no server s7; there are s0");

      run = folder.resolve("another");
      int taken = launcher.httpPort(0);
      assertThatThrownBy(() -> start(1, taken).close())
          .hasMessageStartingWith("port " + taken + " is taken; choose others with --port");
    }
  }

  @Test
  void responsesUseTheSameDigitsInEveryLocale() throws Exception {
    Files.createDirectories(run);
    Files.write(RunFolder.solution(run), HostCodecs.SOLUTION.encode(solution));
    Path turns = RunFolder.turnFile(run, 0);
    TurnFile.create(turns, new Incarnation(1, true, 0, 0, 0));
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Duser.language=ar",
            "-Duser.country=EG",
            "-cp",
            System.getProperty("java.class.path"),
            ServerMain.class.getName(),
            turns.toString(),
            "0",
            "0");
    Process server = new ProcessBuilder(command).start();
    try (BufferedReader serverOutput = server.inputReader()) {
      server.outputWriter().append("token\n").flush();
      int port = Integer.parseInt(serverOutput.readLine().split(" ")[1]);

      assertThat(askAs("localhost", "/k", port)).startsWith("HTTP/1.1 404 ");
    } finally {
      server.destroyForcibly();
    }
  }

  @Test
  void connectionWithoutTheRunsTokenIsRejected() throws IOException {
    try (ServerLinks links = new ServerLinks(1, "secret")) {
      links.open(new Reactor(solution, new Incarnation(1, true, 0, 0, 0), _ -> {}, () -> 0, links));
      try (Socket other = new Socket(InetAddress.getLoopbackAddress(), links.port())) {
        other.getOutputStream().write("guess!".getBytes(StandardCharsets.US_ASCII));
        assertThat(other.getInputStream().read()).as("the end of the connection").isEqualTo(-1);
      }
    }
  }

  private static String askAs(String host, String path, int port) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      OutputStream out = socket.getOutputStream();
      String request =
          "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
      out.write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
  }
}
