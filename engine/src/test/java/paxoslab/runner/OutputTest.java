package paxoslab.runner;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Heading;
import paxoslab.diagnose.PrintedLines;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.host.NodeLimits;
import paxoslab.host.PeerSource;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Peers;
import paxoslab.junit.Topic;
import paxoslab.rules.Rules;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceDiff;
import paxoslab.trace.TraceEvent.Log;

/** What nodes log and print reaches the trace and the report, and changes nothing else. */
class OutputTest {
  private static final LessonMethod WAITS = LessonMethod.in(List.of(Waiting.class)).getFirst();

  private final CarrierPool pool = new CarrierPool();

  @Topic(value = "Waiting", stage = 1)
  static class Waiting {
    @Lesson(id = "T01", points = 1, title = "Two peers start, and time passes")
    void waits(@Peers(2) Cluster cluster) {
      cluster.peer(1).start(0, "y");
      cluster.peer(0).start(0, "x");
      cluster.run(ofSeconds(30));
    }
  }

  @AfterEach
  void close() {
    pool.close();
  }

  private SeedRun run(String task) {
    String code =
        "public void start(int seq, Object value) { max = seq; env.spawn(() -> { %s }); }";
    return new LessonRunner(PeerSource.peer(code.formatted(task)), pool).run(WAITS, 1);
  }

  private static List<String> lines(SeedRun run) {
    return new PrintedLines(run.trace()).lines().stream().map(String::strip).toList();
  }

  @Test
  void printedAndLoggedLinesKeepTheirOrderNodeAndTime() {
    SeedRun run =
        run(
            """
            if (me == 0) return;
            System.out.print("a"); System.err.printf("%d\\r\\n", 1); env.log("b");
            System.out.print("open");
            env.sleep(Duration.ofMillis(2));
            System.out.println("c\\n\\u001b[2J");
            """);

    assertThat(lines(run))
        .containsExactly(
            "0.0 ms  p1: a1",
            "0.0 ms  p1: b",
            "0.0 ms  p1: open",
            "2.0 ms  p1: c",
            "2.0 ms  p1:  [2J");
    assertThat(RunIndex.eventsOfType(run.trace().events(), Log.class))
        .allMatch(line -> line.at() != null && line.at().toString().startsWith("PaxosPeer.java:"));
  }

  @Test
  void printingOnWakeUpDoesNotChangeTheRun() {
    String loop = "while (true) { %s env.sleep(Duration.ofMillis(5)); }";
    SeedRun silent = run(loop.formatted(""));
    SeedRun loud = run(loop.formatted("System.out.println(1); env.log(\"2\");"));

    assertThat(loud.printed()).isPositive();
    assertThat(loud.events()).isEqualTo(silent.events());
    assertThat(TraceDiff.first(silent.trace(), loud.trace())).isEmpty();
  }

  @Test
  void tooMuchOutputIsCutOffAndFailsNothing() {
    SeedRun run =
        run(
            """
            String line = "x".repeat(9_000);
            for (int i = 0; i < 3_000 && me == 0; i++) {
              env.log(line);
              if (i % 1_000 == 0) env.sleep(Duration.ofMillis(1));
            }
            """);

    assertThat(run.passed()).isTrue();
    assertThat(run.printed()).isEqualTo(NodeLimits.MAX_OUTPUT_CHARACTERS / 9_000 + 1);
    assertThat(lines(run)).last().asString().contains("cut off");
  }

  @Test
  void shorthandForPrintingWritesToTheTraceToo() {
    SeedRun run =
        run(
            """
            if (me == 0) return;
            IO.print("a"); IO.println(1); IO.print("b"); IO.println();
            List.of("c").forEach(IO::println);
            """);

    assertThat(lines(run)).containsExactly("0.0 ms  p1: a1", "0.0 ms  p1: b", "0.0 ms  p1: c");
    assertThat(
            RunIndex.eventsOfType(run.trace().events(), Log.class).findFirst().orElseThrow().at())
        .asString()
        .startsWith("PaxosPeer.java:");
  }

  @Test
  void reportShowsTheLastLinesOfTheFailingNode() {
    SeedRun run =
        run(
            """
            for (int i = 1; i <= 8; i++) System.out.println("line " + i);
            System.out.print("last words");
            if (me == 0) throw new IllegalStateException();
            """);

    String report =
        Explanation.of(run.failure().orElseThrow(), run.trace(), new Heading("T01", "", "", 1))
            .text();

    assertThat(report)
        .contains("p0: line 5", "p0: line 8", "p0: last words")
        .doesNotContain("line 4", "p1: line");
  }

  @Test
  void comparisonMarksOnlyAddedLines() {
    SeedRun recorded = run("if (me == 0) env.log(\"old\");");
    SeedRun rerun = run("if (me == 0) { env.log(\"new\"); env.log(\"old\"); env.log(\"old\"); }");

    assertThat(new PrintedLines(rerun.trace()).linesComparedWith(recorded.trace()))
        .extracting(line -> line.startsWith("+"))
        .containsExactly(true, false, true);
  }

  @Test
  void outputOfPolledMethodsIsReplacedByOneNoticeForEachPeer() {
    String status = "public Status status(int seq) {";
    Solution prints =
        GoodPeer.but(status, status + "System.out.println(\"asked\"); env.log(\"asked\");");

    SeedRun run = new LessonRunner(prints, pool).run(WAITS, 1);

    assertThat(lines(run)).hasSize(2).noneMatch(line -> line.contains("asked"));
  }

  /** Runs a peer whose status begins with a statement, which may use {@code counter}. */
  private SeedRun runCountingConversions(String statement) {
    String code =
        """
        int conversions;
        Object counter = new Object() { public String toString() { return "#" + ++conversions; } };
        void print(int seq) { %s }
        public Status status(int seq) { print(seq); return new Status(Fate.PENDING, null); }
        public void start(int seq, Object value) {
          max = seq;
          env.spawn(() -> { env.sleep(Duration.ofSeconds(1)); print(seq); });
        }
        """;
    return new LessonRunner(PeerSource.peer(code.formatted(statement)), pool).run(WAITS, 1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "System.out.println(counter);",
        "System.out.println(seq * 2L + \" \" + (seq > 0 ? 0.5 : seq) + new int[0].length + counter);",
        "System.err.print(counter + (seq > 0 ? \"x\" : \"\") + '\\n');",
        "System.out.println(seq == 0 ? \"first \" + counter : \"later\");",
        "System.out.println(String.format(\"%d %s\", seq, counter));",
        "System.out.println(\"at \" + \"%d %s\".formatted(seq, counter));",
        "env.log(\"counter \" + counter);",
        "System.out.printf(\"%s%n\", counter);",
        "System.out.format(java.util.Locale.ROOT, \"%s%n\", counter);",
        "env.log(\"%s\", counter);",
        "env.log(\"{}\", counter);"
      })
  void discardedOutputStillRunsToString(String statement) {
    SeedRun explicit = runCountingConversions("counter.toString(); env.log(\"#\" + conversions);");
    String lastLine = lines(explicit).getLast();
    String count = lastLine.substring(lastLine.indexOf('#'));

    SeedRun run = runCountingConversions(statement);

    assertThat(count).isNotEqualTo("#1");
    assertThat(run.failure()).isEmpty();
    assertThat(lines(run)).last().asString().endsWith(count);
  }

  @Test
  void logAppendsTheArgumentsThatItsFormatDoesNotShow() {
    SeedRun run =
        run(
            """
            if (me == 0) return;
            env.log("got {}", 1);
            env.log("%s%% %<s", 1, null, 3);
            env.log("%2$s", 1, 2);
            env.log("%2$s %s %03d", 1, 2);
            env.log("%d of 100%", "a");
            env.log("%s %s", 1);
            env.log("100%");
            """);

    assertThat(run.failure()).isEmpty();
    assertThat(RunIndex.eventsOfType(run.trace().events(), Log.class))
        .extracting(Log::text)
        .containsExactly(
            "got {} 1", "1% 1 null 3", "2 1", "2 1 002", "%d of 100% a", "%s %s 1", "100%");
  }

  @Test
  void printedLineNamesTheSameSourceLineAsALoggedOne() {
    SeedRun run =
        run(
            """
            Object loud = new Object() { public String toString() { System.out.println(1); env.log("1"); return "2"; } };
            System.out.println(loud); env.log("2");
            new java.io.PrintStream(new java.io.ByteArrayOutputStream()).println();
            java.util.List.of(3).forEach(System.out::println); env.log("3");
            """);

    assertThat(
            RunIndex.eventsOfType(run.trace().events(), Log.class)
                .map(line -> line.text() + " " + line.at())
                .distinct())
        .hasSize(3);
  }

  @Test
  void reportLeavesOutWhatWasPrintedAfterTheViolation() {
    Trace trace =
        run("env.log(\"before\"); env.sleep(Duration.ofMillis(5)); env.log(\"later\");").trace();
    Finding early = Finding.of(Rules.AGREEMENT, "wrong").at(0, 1).shownBy(List.of(0), null);

    String report = Explanation.of(early, trace, new Heading("T01", "", "", 1)).text();

    assertThat(report).contains("p1: before").doesNotContain("p1: later");
  }
}
