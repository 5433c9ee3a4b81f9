package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.diagnose.Explanation;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.student.fixture.ClassOnClassPath;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceReader;
import paxoslab.trace.TraceWriter;

/** A wrong declaration of a message is reported with its line, and never breaks the simulator. */
@Tag("slow")
class OwnMessagesTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final InstalledLab LAB = Labs.find("design", ROOT);

  /** The handlers are in line 6, and the types in line 9. */
  private static final String SERVER =
      """
      package paxoslab.student.design;
      import java.util.*;
      import paxoslab.api.*;
      public class StoreServer implements design.api.Replica {
        public StoreServer(List<String> servers, int me, Env env) {}
        %s
      }
      record Pong() {}
      %s
      """;

  /** It sends a request in line 11, and computes the results that test I01 expects by itself. */
  private static final String CLIENT =
      """
      package paxoslab.student.design;
      import java.util.*;
      import paxoslab.api.*;
      public class StoreClient implements design.api.Store {
        private final Map<String, String> values = new TreeMap<>();
        private final Env env;
        public StoreClient(List<String> servers, int me, Env env) { this.env = env; }
        public String get(String key) { return append(key, ""); }
        public void put(String key, String value) { values.put(key, value); }
        public String append(String key, String value) {
          env.call("s0", %s).join();
          return values.merge(key, value, String::concat);
        }
      }
      """;

  private static Solution compile(String types, String handlers, String request) {
    Map<String, String> files =
        Map.of(
            "StoreServer.java", SERVER.formatted(handlers, types),
            "StoreClient.java", CLIENT.formatted(request));
    return SolutionCompiler.compile(LAB.referenceInStudentPackage(ROOT).with("ada", files));
  }

  private static SeedRun run(Solution solution) {
    assertThat(solution.refusals()).isEmpty();
    try (CarrierPool pool = new CarrierPool()) {
      return new LessonRunner(solution, pool).run(FaultyRun.lesson(LAB, "I01"), 1);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          record Ping() implements Request<Ping> {} | public Ping on(Ping p) { return p; }
          record Ping() implements Request<SeqReply> {} | public SeqReply on(Ping p) { return new SeqReply(true); }
          record Ping() implements Request<Any> {} interface Any {} record No() implements Any {} | public No on(Ping p) { return new No(); }
          interface Ask extends Request<Pong> {} record Ping() implements Ask {} | public Pong on(Ping p) { return help(p); } private Pong help(Ping p) { return new Pong(); }
          """)
  void anyRecordIsAReply(String types, String handlers) {
    assertThat(run(compile(types, handlers, "new Ping()")).failure()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          class Ping implements Request<Pong> {} | '' | 9 | a request that is no record
          record Ping() implements Request<Boolean> {} | '' | 9 | reply type Boolean
          record Ping(Map<String, String> all) implements Request<Pong> {} | '' | 9 | Map in the message field Ping.all
          record Ping(List<Part> all) implements Request<Pong> {} record Part(int[] slots) {} | '' | 9 | array in the message field Part.slots
          record Ping() implements Request<Log> {} record Log(ArrayList<String> all) {} | '' | 9 | ArrayList in the message field Log.all
          record Ping() implements Request<Pong> {} | public void on(Ping p) {} | 6 | Ping that returns void
          record Ping() implements Request<Pong> {} | public Ping on(Ping p) { return p; } | 6 | return Pong
          interface Ping extends Request<Pong> {} | public Pong on(Ping p) { return null; } | 6 | the interface Ping
          record Ping() implements Request<Pong> {} | public Pong a(Ping p) { return null; } public Pong b(Ping p) { return null; } | 6 | a second public method
          """)
  void wrongDeclarationIsRejectedWithItsLine(String types, String handlers, int line, String says) {
    assertThat(compile(types, handlers, "null").refusals())
        .singleElement()
        .asString()
        .contains("StoreServer.java:" + line + ":", says);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Pong on(Ping p) { return new Pong(); } | new Ping(1) | StoreClient.java:11 | a handler is a public method
          public Pong on(Ping p) { return null; } | new Ping(1) | StoreServer.java:6 | returned null
          public Pong on(Ping p) { return new Pong(); } | new Ping(new TreeMap<>()) | StoreClient.java:11 | TreeMap can't cross
          """)
  void messageErrorAtRunTimeIsReportedWithItsLine(
      String handlers, String request, String line, String says) {
    Solution solution =
        compile("record Ping(Object part) implements Request<Pong> {}", handlers, request);
    Finding failure = run(solution).failure().orElseThrow();
    assertThat(failure.text()).contains(says);
    assertThat(failure.where()).asString().endsWith(line);
  }

  @Test
  void aSavedRunNamesTheFields(@TempDir Path folder) throws IOException {
    Solution solution =
        compile(
            "interface All { record Vote(int term, int last) implements Request<Granted> {} record Granted(boolean ok, int term) {} }",
            "public All.Granted on(All.Vote v) { return new All.Granted(true, v.term()); }",
            "new All.Vote(3, 9)");
    Path file = folder.resolve("run.jsonl");
    TraceWriter.write(file, run(solution).trace());
    Trace saved = TraceReader.read(file).trace();
    assertThat(Explanation.story(saved)).contains("vote(term=3, last=9)", "granted(term=3)");
  }

  @Test
  void otherLabsKeepTheirFixedMessages() {
    Sources counter = Labs.find("counter", ROOT).referenceInStudentPackage(ROOT);
    Map<String, String> files = new TreeMap<>(counter.files());
    files.put(
        "Ping.java",
        "package paxoslab.student.counter; record Ping() implements paxoslab.api.Request<Ping> {}");
    assertThat(SolutionCompiler.compile(counter.with("ada", files)).refusals())
        .singleElement()
        .asString()
        .contains("Ping.java:1", "a message type of your own");
  }

  /** Tests and invariants decode messages with this loader. */
  @Test
  void aLabCannotLoadAStudentClassThatIsOnTheClassPath() {
    String name = ClassOnClassPath.class.getName();
    assertThatThrownBy(() -> LAB.client().getClassLoader().loadClass(name))
        .isInstanceOf(ClassNotFoundException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "new PrepareArgs(0, 1)",
        "new AcceptArgs(0, 1, \"x\")",
        "new ChooseArgs(0, \"x\")",
        "new SeqArgs(0, 1)"
      })
  void requestOfAnotherLabIsRejectedWithTheRemedy(String request) {
    String handler =
        "Env env; public Pong on(Ping p) { env.call(\"s1\", %s).join(); return new Pong(); }";
    Map<String, String> files =
        Map.of(
            "StoreServer.java",
            SERVER
                .replace("Env env) {}", "Env env) { this.env = env; }")
                .formatted(handler.formatted(request), "record Ping() implements Request<Pong> {}"),
            "StoreClient.java",
            CLIENT.formatted("new Ping()"));

    SeedRun run =
        run(SolutionCompiler.compile(LAB.referenceInStudentPackage(ROOT).with("ada", files)));

    assertThat(run.failure().orElseThrow().text()).contains("a record in your own package");
  }
}
