package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Heading;
import paxoslab.host.CarrierPool;
import paxoslab.rules.Cause;
import paxoslab.rules.ViolationCause;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.store.Part;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;

/** If a bug is seeded into a correct solution, the report names its line, and not the symptom's. */
@Tag("slow")
class ReasonsTest {
  private static CarrierPool pool;

  /**
   * A seeded bug.
   *
   * @param line what is replaced in a correct peer of this style
   * @param lesson the test that detects it
   * @param says a part of the violation's message
   * @param at a part of the line that the report must name
   */
  private record Case(
      String style, String line, String instead, String lesson, String says, String at) {
    @Override
    public String toString() {
      return instead;
    }
  }

  static List<Case> cases() {
    String choose = "facts.entries.putIfAbsent(args.seq(), args.v());";
    String accept =
        "promises.entries.put(seq, args.n());\n    accepted.entries.put(seq, new Proposal(args.n(),"
            + " args.v()));";
    String vote = "args.n() < promises.entries.getOrDefault(seq, -1)) {";
    String yes = "return new AcceptReply(true, args.n());";
    String pending =
        ".orElse(new Status(Fate.PENDING, null));\n"
            + "  }\n\n"
            + "  @Override\n"
            + "  public void done(int seq) {";
    return List.of(
        new Case(
            "waitall",
            choose,
            choose + "\naccepted.entries.remove(args.seq());",
            "B04",
            "It lost that state when it handled its own choose",
            "accepted.entries.remove(args.seq());"),
        new Case(
            "waitall",
            choose,
            choose + "\npromises.entries.clear();",
            "B05",
            "It lost that state when it handled choose",
            "promises.entries.clear();"),
        new Case(
            "waitall",
            "env.spawn(() -> propose(seq));",
            "env.spawn(() -> propose(seq));\naccepted.entries.remove(seq);",
            "B05",
            "It lost that state when start(",
            "accepted.entries.remove(seq);"),
        new Case(
            "waitall",
            "if (promised >= args.n()) {",
            "if (promised >= args.n() || (!facts.entries.containsKey(seq)"
                + " && facts.entries.keySet().stream().anyMatch(known -> known > seq))) {",
            "A05",
            " would have rejected that request from event",
            "facts.entries.putIfAbsent("),
        new Case(
            "waitall",
            "args.n() < promises.entries.getOrDefault(seq, -1)) {",
            "(me == 1 || env.now().toSeconds() < 40) && args.n() <"
                + " promises.entries.getOrDefault(seq, -1)) {",
            "B05",
            "It kept that state for only 3",
            "env.now().toSeconds() < 40"),
        new Case(
            "waitall",
            accept,
            "if (!promises.entries.containsKey(seq)) {\nreturn new AcceptReply(true, args.n()); }\n"
                + accept,
            "D11",
            "It would have replied the same right after event",
            "return new AcceptReply(true, args.n()); }"),
        new Case(
            "callbacks",
            "slot.promised = args.n();\n      slot.acceptedAt",
            "slot.acceptedAt",
            "B03",
            "Accepting a ballot also promises that ballot, and p",
            "return new AcceptReply(ok, slot.promised);"),
        new Case(
            "waitall",
            vote,
            "!facts.entries.containsKey(seq) && " + vote,
            "B02",
            "and now replies ok to a lower ballot",
            yes),
        new Case(
            "waitall",
            "if (seq > doneBy[me]) {",
            "min = Math.min(min, seq + 1);\nif (seq > doneBy[me]) {",
            "F04",
            "It lost that state when done(0) was called",
            "min = Math.min(min, seq + 1);"),
        new Case(
            "waitall",
            pending,
            pending.replace("Fate.PENDING", "seq <= last ? Fate.FORGOTTEN : Fate.PENDING")
                + "\n"
                + "last = seq;\n"
                + "facts.entries.keySet().removeIf(known -> known <= seq);\n"
                + "told(seq);\n"
                + "}\n"
                + "private int last = -1;\n"
                + "private void told(int seq) {",
            "F04",
            "It lost that state when done(",
            "facts.entries.keySet().removeIf("));
  }

  static List<Case> stores() {
    String start = "paxos.start(seq, op);";

    return List.of(
        new Case(
            "eachhandler",
            start,
            start + "\nif (!kind.equals(\"get\")) { proposing--; return true; }",
            "K01",
            "but instance 0 had chosen c0's get(a) op 1007.",
            "if (!kind.equals(\"get\"))"),
        new Case(
            "eachhandler",
            start,
            start + "\npaxos.done(seq);",
            "K02",
            "called done(0)",
            "paxos.done(seq)"),
        new Case(
            "askall",
            "for (String server : servers) {",
            "for (String server : servers.subList(0, 1)) {",
            "N03",
            " keeps asking only s0",
            "env.await(first.copy()"));
  }

  static List<Arguments> questions() {
    return List.of(
        Arguments.of(
            "answers.size() * 2 <= peers.size()",
            "answers.size() * 2 < peers.size()",
            "B07",
            Cause.HALF_COUNTED),
        Arguments.of(
            "List<PrepareReply> answers = askAll(new PrepareArgs(seq, n));",
            "List<PrepareReply> answers = n > me ? askAll(new PrepareArgs(seq, n)) : new"
                + " ArrayList<>(Collections.nCopies(peers.size(), new PrepareReply(true, n, -1,"
                + " null)));",
            "A01",
            Cause.PHASE_SKIPPED));
  }

  @BeforeAll
  static void open() {
    pool = new CarrierPool();
  }

  @AfterAll
  static void close() {
    pool.close();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void reportNamesTheLineOfTheBug(Case bug) {
    Map<String, String> code = Styles.sources(bug.style, bug.line, bug.instead);

    assertLineIsNamed(bug, code, "PaxosPeer.java");
  }

  /** An older done message from the peer to itself lowers its record of what it has forgotten. */
  @Test
  void namesWhatRemovedADecisionAndNotTheMessageThatShowsIt() {
    Case forgets = cases().getLast();
    String done = "last = Math.max(last, seq);\nenv.spawn(() -> askAll(new SeqArgs(me, seq)));";
    Map<String, String> code =
        new HashMap<>(
            Styles.sources(
                forgets.style, forgets.line, forgets.instead.replace("last = seq;", done)));
    String news = "doneBy[args.sender()] = ";
    code.computeIfPresent(
        "PaxosPeer.java",
        (_, text) ->
            text.replace(news, "last = args.sender() == me ? args.seq() : last;\n" + news));

    assertLineIsNamed(forgets, code, "PaxosPeer.java");
  }

  @ParameterizedTest
  @MethodSource("stores")
  void bugInAStoreIsLocatedInTheStoresCode(Case bug) throws IOException {
    Map<String, String> code = CorrectStoresTest.sources(bug.style);
    String file =
        Stream.of("KvServer.java", "KvStoreClient.java")
            .filter(name -> code.get(name).contains(bug.line))
            .findFirst()
            .orElseThrow();
    code.computeIfPresent(file, (_, text) -> text.replace(bug.line, bug.instead));

    assertLineIsNamed(bug, code, file);
  }

  private static void assertLineIsNamed(Case bug, Map<String, String> code, String file) {
    Finding found = failure(code, bug.lesson);

    assertThat(found.text()).contains(bug.says);
    String where = found.where().toString();
    assertThat(where).contains(file);
    int line = Integer.parseInt(where.substring(where.lastIndexOf(':') + 1));
    assertThat(code.get(file).lines().skip(line - 1L).findFirst())
        .hasValueSatisfying(text -> assertThat(text).contains(bug.at));
  }

  @ParameterizedTest
  @MethodSource("questions")
  void reportIdentifiesTheCauseOfTheBug(String line, String instead, String lesson, Cause cause) {
    Map<String, String> code = Styles.sources("waitall", line, instead);

    assertThat(failure(code, lesson).cause()).isEqualTo(cause);
  }

  @Tag("ci")
  @Test
  void runThatIsShrunkTwiceMentionsLostStateOnce() {
    Case bug = cases().getFirst();
    Map<String, String> code = Styles.sources(bug.style, bug.line, bug.instead);
    LessonRunner runner = new LessonRunner(SolutionCompiler.compile("mistaken", code), pool);
    LessonMethod lesson =
        Part.all().stream().filter(l -> l.id().equals(bug.lesson)).findFirst().orElseThrow();
    SeedRun failing = runner.run(lesson, RunOptions.defaults()).firstFailure().orElseThrow();

    Trace shortest = runner.shrink(lesson, failing).trace();
    SeedRun shortestRun = new SeedRun(shortest, shortest.events().size(), 0);

    Finding found = runner.shrink(lesson, shortestRun).trace().failure().orElseThrow();
    assertThat(found.text()).containsOnlyOnce("It lost that");
    String event = found.text().replaceAll("(?s).*\\(event (\\d+)\\)\\.", "$1");
    assertThat(Explanation.of(found, shortest, new Heading("", "", "", 0)).where())
        .contains("(event " + event + "); the violation shows at event " + found.at());
  }

  /** F14's values have many kilobytes, and each message carries one into the trace. */
  @Test
  void runEndsEarlyIfAcceptorsRejectTheirPromisedBallot() {
    Map<String, String> code =
        Styles.sources(
            "callbacks",
            "boolean ok = args.n() >= slot.promised;",
            "boolean ok = args.n() > slot.promised;");
    LessonRunner runner = new LessonRunner(SolutionCompiler.compile("mistaken", code), pool);
    LessonMethod lesson =
        Part.all().stream().filter(l -> l.id().equals("F14")).findFirst().orElseThrow();

    SeedRun failing = runner.run(lesson, RunOptions.defaults()).firstFailure().orElseThrow();

    assertThat(failing.failure().orElseThrow().cause())
        .isEqualTo(ViolationCause.withId("refuses-fresh-ballot"));
    assertThat(failing.events()).isLessThan(6_000);
  }

  private static Finding failure(Map<String, String> code, String id) {
    Solution solution = SolutionCompiler.compile("mistaken", code);
    LessonMethod lesson =
        Part.all().stream().filter(l -> l.id().equals(id)).findFirst().orElseThrow();
    return new LessonRunner(solution, pool)
        .run(lesson, RunOptions.defaults())
        .firstFailure()
        .flatMap(SeedRun::failure)
        .orElseThrow();
  }
}
