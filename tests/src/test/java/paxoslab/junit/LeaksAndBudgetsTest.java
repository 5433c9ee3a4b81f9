package paxoslab.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.child.ChildHosts;
import paxoslab.child.ChildLimits;
import paxoslab.child.Jail;
import paxoslab.config.ProjectRoot;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Heading;
import paxoslab.diagnose.Hints;
import paxoslab.host.CarrierPool;
import paxoslab.localize.BugKey;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SourceLine;
import paxoslab.solution.Sources;
import paxoslab.store.Part;
import paxoslab.trace.Facts.Budget;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.wire.Location;

/**
 * Puts leaks and waste into solutions other than the reference, and compares the reports with the
 * traces.
 */
@Tag("slow")
class LeaksAndBudgetsTest {
  private static final String PEER = "durable/onerecord/PaxosPeer.java";
  private static final String SERVER = "stores/batching/KvServer.java";
  private static final String CLIENT = "stores/batching/KvStoreClient.java";
  private static final String FORGETS_VOTES = "memories.keySet().removeIf(seen -> seen < min);";

  private final CarrierPool pool = new CarrierPool();
  private final Map<String, String> sources = new TreeMap<>();

  @AfterEach
  void close() {
    pool.close();
  }

  private void use(String... files) throws IOException {
    for (String file : files) {
      Path path = ProjectRoot.ofProcess().resolve("tests/src/test").resolve(file);
      sources.put(path.getFileName().toString(), Files.readString(path));
    }
  }

  private void edit(String code, String replacement) {
    assertThat(sources.values()).anyMatch(text -> text.contains(code));
    sources.replaceAll((_, text) -> text.replace(code, replacement));
  }

  private Solution solution() {
    return SolutionCompiler.compile("wasteful", sources);
  }

  private static LessonMethod test(String id) {
    return Stream.of(Part.values())
        .flatMap(part -> part.lessons().stream())
        .filter(lesson -> lesson.id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  private Trace run(Solution solution, String id) {
    return new LessonRunner(solution, pool).run(test(id), 1).trace();
  }

  private static Finding failure(Trace trace) {
    return trace.failure().orElseThrow();
  }

  private static List<TraceEvent> evidence(Trace trace) {
    return failure(trace).evidence().stream().map(trace.events()::get).toList();
  }

  private String code(Location line) {
    return SourceLine.at(line, sources).orElseThrow();
  }

  @Test
  void proposerIsFollowedFromItsStartToItsLastPrepare() throws IOException {
    use(PEER);
    edit("proposed.keySet().removeIf(seen -> seen < min);", "");
    Trace trace = run(solution(), "F19");

    List<TraceEvent> events = evidence(trace);
    assertThat(events)
        .hasExactlyElementsOfTypes(Start.class, MinIs.class, Send.class)
        .allMatch(event -> event.peer() == failure(trace).peer());
    int seq = ((Start) events.get(0)).seq();
    assertThat(((MinIs) events.get(1)).number()).isGreaterThan(seq);
    assertThat(((PrepareArgs) ((Send) events.get(2)).msg()).seq()).isEqualTo(seq);
    assertThat(code(failure(trace).steps().getFirst().line()))
        .contains("env.spawn(() -> agree(seq))");
    assertThat(failure(trace).withoutLines().toString()).doesNotContain(".java");
    // The replay shows only the steps, so the last one has the number of other tasks.
    assertThat(failure(trace).steps().get(2).text()).containsPattern("\\d+ other");
  }

  @ParameterizedTest
  @ValueSource(strings = {"F08", "F14", "F15", "F19", "F22", "Q01", "Q04", "S05", "S07"})
  void peerMayFreeMemoryAndDiskInALaterSweepWithoutASync(String id) throws IOException {
    use("durable/names/PaxosPeer.java");
    edit(
        "instances.headMap(min).clear();",
        """
          int below = min;
          env.spawn(() -> { env.sleep(Duration.ofSeconds(25)); sweep(below); });
        }

        private void sweep(int min) {
          instances.headMap(min).clear();
        """);
    edit("instances.containsKey(seq)", "seq >= min");
    edit("= instances.get(seq);", "= seq < min ? null : instances.get(seq);");

    assertThat(run(solution(), id).failure()).isEmpty();
  }

  @Test
  void smallEntryForEachInstanceOnlyWarnsAndNamesItsField() throws IOException {
    use(PEER);
    assertThat(run(solution(), "G08").findings()).noneMatch(LeaksAndBudgetsTest::isMemoryWarning);
    edit("this.env = env;\n", "this.env = env;\n    everStarted = new java.util.HashSet<>();\n");
    edit("  public PaxosPeer(", "  final java.util.Set<Integer> everStarted;\n  public PaxosPeer(");
    edit("max = Math.max(max, seq);", "max = Math.max(max, seq); everStarted.add(seq);");

    Trace trace = run(solution(), "G08");

    assertThat(trace.failure()).isEmpty();
    assertThat(trace.findings())
        .filteredOn(LeaksAndBudgetsTest::isMemoryWarning)
        .singleElement()
        .satisfies(warning -> assertThat(warning.text()).contains("everStarted"));
  }

  private static boolean isMemoryWarning(Finding finding) {
    return finding.violates(Rules.MEMORY_BOUNDED);
  }

  @Test
  void permanentWorkersAreNotMistakenForTheLeak() throws IOException {
    use(PEER);
    edit(
        "this.env = env;",
        "this.env = env; for (int i = 0; i < 20; i++) env.spawn(() -> env.sleep(Duration.ofDays(1)));");
    edit(
        "env.spawn(() -> agree(seq));",
        "env.spawn(() -> { agree(seq); env.sleep(Duration.ofDays(2)); });");

    assertThat(code(failure(run(solution(), "F19")).where())).contains("ofDays(2)");
  }

  @Test
  void taskOfARequestOutlivesItsOperation() throws IOException {
    use(PEER, SERVER, CLIENT);
    edit("queue.add(op);", "queue.add(op); env.spawn(() -> env.sleep(Duration.ofHours(1)));");
    Trace trace = run(solution(), "O07");

    List<TraceEvent> events = evidence(trace);
    assertThat(events).hasExactlyElementsOfTypes(TraceEvent.Deliver.class, TraceEvent.Return.class);
    assertThat(events.get(1).peer()).isEqualTo(((TraceEvent.Deliver) events.get(0)).from());
  }

  @Tag("ci")
  @Test
  void valueIsFollowedFromItsAcceptAlsoInTheChild() throws IOException {
    use(PEER);
    edit(FORGETS_VOTES, "memories.keySet().removeIf(seen -> seen < min && seen != 4);");
    Solution solution = solution();
    Trace trace = run(solution, "F22");

    List<TraceEvent> events = evidence(trace);
    Send brought = new RunIndex(trace.events()).request(events.get(0)).orElseThrow();
    assertThat(((AcceptArgs) brought.msg()).seq()).isEqualTo(4);
    assertThat(((MinIs) events.get(1)).number()).isGreaterThan(4);
    assertThat(code(failure(trace).where())).contains("seen != 4");
    try (ChildHosts child = new ChildHosts(solution, Jail.NONE, ChildLimits.DEFAULT)) {
      assertThat(new LessonRunner(solution, pool, child).run(test("F22"), 1).trace())
          .isEqualTo(trace);
    }
  }

  @Test
  void valueInAStaticFieldIsFoundThereAlsoInTheChild() throws IOException {
    use(PEER);
    sources.put(
        "Archive.java",
        """
        package paxoslab.student;
        import java.util.*;
        record Archive(List<Object> values) {
          static final Archive ALL = new Archive(new ArrayList<>());
        }
        """);
    edit("accept(AcceptArgs args) {", "accept(AcceptArgs args) { Archive.ALL.values().add(args);");
    Solution solution = solution();
    Trace trace = run(solution, "F22");

    assertThat(failure(trace).toString()).contains("Archive.ALL");
    try (ChildHosts child = new ChildHosts(solution, Jail.NONE, ChildLimits.DEFAULT)) {
      LessonRunner runner = new LessonRunner(solution, pool, child);
      runner.run(test("A01"), 1); // Its values must not reach the next run.
      assertThat(runner.run(test("F22"), 1).trace()).isEqualTo(trace);
    }
  }

  @Test
  void valueThatStaysForWantOfDoneIsTheServersBug() throws IOException {
    use(PEER, SERVER, CLIENT);
    edit("paxos.done(", "Math.abs(");
    Solution solution = solution();
    Finding leak = failure(run(solution, "O03"));

    assertThat(leak.cause()).isEqualTo(Cause.DONE_UNCALLED);
    assertThat(leak.toString()).doesNotContain("PaxosPeer");
    assertThat(BugKey.compute(leak)).isEqualTo(BugKey.compute(failure(run(solution, "O01"))));
  }

  @Test
  void fieldsOfSomebodyElsesPeerStayHidden() throws IOException {
    use(PEER, SERVER, CLIENT);
    Solution store = solution();
    edit(FORGETS_VOTES, "");
    edit("paxoslab.student", "paxoslab.reference");
    Solution peers =
        SolutionCompiler.compile(new Sources("other", "paxoslab.reference", sources, List.of()));
    Finding leak = failure(run(store.onPeersOf(peers), "O03"));

    assertThat(leak.ruleId()).isEqualTo("values-released");
    assertThat(leak.toString()).doesNotContain("PaxosPeer", "memories");
  }

  @Test
  void rowsOfABudgetAreTheTracesCallsByLine() throws IOException {
    use(PEER);
    edit("left.remove(peer);", "");
    Trace trace = run(solution(), "G01");
    Finding failure = failure(trace);

    Budget budget = failure.facts().budget();
    List<Send> calls =
        RunIndex.eventsOfType(trace.events(), Send.class)
            .filter(send -> send.from() != send.to())
            .toList();
    assertThat(budget.total()).isEqualTo(calls.size());
    assertThat(budget.units()).isEqualTo(10);
    for (Budget.Row row : budget.rows()) {
      assertThat(calls)
          .filteredOn(send -> send.at().equals(row.line()))
          .hasSize((int) row.amount());
    }
    assertThat(code(failure.where())).contains("ChooseArgs");
    Explanation report = Explanation.of(failure, trace, new Heading("G01", "", "", 1));
    assertThat(report.text())
        .contains(budget.rows().stream().map(row -> row.line().toString()).toList());
    assertThat(report.at(Hints.NONE).text() + failure.withoutLines()).doesNotContain(".java");
  }

  @Test
  void freeDoneNumbersAreSubtractedAndNotBlamed() throws IOException {
    use(PEER, SERVER, CLIENT);
    edit(
        "told[i] = mine;",
        "told[i] = mine; for (int k = 0; k < 9; k++) env.call(ring.get(i), new SeqArgs(me, mine));");
    edit(
        "left.remove(peer);",
        "left.remove(peer); for (int k = 0; k < 7 && seq >= min; k++) env.call(peer, new ChooseArgs(seq, learned.get(seq)));");
    Finding failure = failure(run(solution(), "O04"));

    Budget budget = failure.facts().budget();
    Budget.Row free = budget.rows().getLast();
    assertThat(budget.rows())
        .filteredOn(row -> row.line() != null && code(row.line()).contains("k < 9"))
        .extracting(Budget.Row::amount)
        .containsExactly(-free.amount());
    assertThat(budget.limit()).isEqualTo(15 * 20);
    assertThat(failure.text()).contains(" " + budget.total() + " calls");
    assertThat(code(failure.where())).contains("k < 7");
  }

  @Test
  void serverIsBlamedForTheCallsOfItsExtraInstances() throws IOException {
    use(PEER, SERVER, CLIENT);
    edit(
        "int seq = next;",
        "int seq = next; for (int k = 1; k < 5; k++) paxos.start(next + k, new Batch(List.of(), me, 0));");

    assertThat(code(failure(run(solution(), "O04")).where())).contains("next + k");
  }

  @Test
  void clientIsBlamedForAskingAllServers() throws IOException {
    use(PEER, SERVER, "stores/askall/KvStoreClient.java");

    assertThat(failure(run(solution(), "O04")).where()).asString().startsWith("KvStoreClient.java");
  }
}
