package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.child.ChildHosts;
import paxoslab.child.ChildLimits;
import paxoslab.child.GradedHosts;
import paxoslab.child.Jail;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultFile.Edit;
import paxoslab.host.CarrierPool;
import paxoslab.rules.LabRules;
import paxoslab.rules.Severity;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;

/** Twin state machines find bugs in save and restore, and fail no correct store. */
@Tag("slow")
class SaveRestoreCheckTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final InstalledLab KV = Labs.find("kv", ROOT);

  /** The test of the lab that compares twins. */
  private static final String CHECKED = "J02";

  private static final Edit OMITS_TABLE = values("List.copyOf(latest.values()));", "List.of());");

  private static final Edit OMITS_VALUES = values("List.copyOf(values.values()),", "List.of(),");

  /** Everything that a constructor may do, and that a spare server must not repeat in the run. */
  private static final Edit BUSY_CONSTRUCTOR =
      server(
          "values = group.replicate(new Values());",
          """
          env.disk().write("lives", env.disk().read("lives", 0) + 1);
          env.log("began at %s with %d", env.now(), env.random().nextInt());
          env.call(servers.get(me), new Operation(90 + me, 1, Operation.Kind.GET, "z", ""))
              .thenRun(() -> env.log("replied"));
          env.spawn(() -> System.out.println("task"));
          new java.util.concurrent.CompletableFuture<Integer>()
              .completeOnTimeout(1, 1, java.util.concurrent.TimeUnit.MILLISECONDS)
              .thenRun(() -> System.out.println("timer"));
          System.out.println("constructed");
          values = group.replicate(new Values());\
          """);

  private static CarrierPool pool;
  private static Solution raft;
  private static Solution omitsTable;

  @BeforeAll
  static void compile() {
    pool = new CarrierPool();
    raft = KV.compileBase(InstalledLab.REFERENCE, ROOT);
    omitsTable = store(OMITS_TABLE, BUSY_CONSTRUCTOR);
  }

  @AfterAll
  static void end() {
    pool.close();
  }

  private static Edit values(String find, String put) {
    return new Edit("Values.java", find, put);
  }

  private static Edit server(String find, String put) {
    return new Edit("StoreServer.java", find, put);
  }

  private static Solution store(Edit... edits) {
    Sources reference = KV.sourcesWithoutBase(InstalledLab.REFERENCE, ROOT);
    FaultFile change = new FaultFile("edit", "edit", "", Severity.HARD, "", List.of(edits));
    return SolutionCompiler.compile(reference.with("edited", change.apply(reference.files())))
        .onPeersOf(raft);
  }

  private static SeedRun run(Solution store, String id) {
    return new LessonRunner(store, pool).run(FaultyRun.lesson(KV, id), 1);
  }

  private static Finding violation(Solution store, String id) {
    Finding found = run(store, id).failure().orElseThrow();
    assertThat(found.ruleId()).isEqualTo(LabRules.SAVE_RESTORE.id());
    return found;
  }

  @Test
  void omittedDuplicateTableIsBlamedOnSaveAlthoughNoClientRetries() {
    Finding found = violation(omitsTable, CHECKED);
    assertThat(found.where()).asString().startsWith("Values.save, Values.java:");
    assertThat(found.text()).contains("Values.save", "Answer.value", "APPEND");
  }

  @Test
  void otherTestsWithoutARestoreStillPass() {
    assertThat(Stream.of("J01", "J03", "J04")).allMatch(id -> run(omitsTable, id).passed());
  }

  @Test
  void failureAfterARealRestoreIsReportedAsTheSameBug() {
    assertThat(violation(store(OMITS_VALUES), "J07").where())
        .asString()
        .startsWith("Values.save, ");
  }

  @Test
  void failureAfterARealRestoreNamesTheServerThatAnswered() {
    Solution forgets = store(values("latest.put(done.clientId(), done));", "{});"));
    SeedRun run = new LessonRunner(forgets, pool).run(FaultyRun.lesson(KV, "J08"), 3);
    Finding found = run.failure().orElseThrow();

    assertThat(found.ruleId()).isEqualTo(LabRules.SAVE_RESTORE.id());
    assertThat(run.trace().events())
        .filteredOn(
            event -> event instanceof TraceEvent.Reply && found.evidence().contains(event.id()))
        .last()
        .matches(reply -> reply.peer() == found.peer());
  }

  @Test
  void failureWithoutARestoreKeepsItsOwnRule() {
    Solution twoBugs =
        store(OMITS_VALUES, values("before + operation.value()", "operation.value()"));
    assertThat(run(twoBugs, "J01").failure().orElseThrow().ruleId())
        .isNotEqualTo(LabRules.SAVE_RESTORE.id());
  }

  @Test
  void ignoredPartOfASnapshotIsBlamedOnRestore() {
    Finding found =
        violation(store(values("latest.put(done.clientId(), done));", "{});")), CHECKED);
    assertThat(found.where()).asString().startsWith("Values.restore, ");
    assertThat(found.text()).contains("State.latest", "Done[");
  }

  @Test
  void cacheThatSurvivesARestoreShowsOnlyOnALaggingMachine() {
    Solution cached =
        store(
            values(
                "private String perform(",
                "private final Map<String, String> cache = new TreeMap<>(); String perform("),
            values("case GET -> before;", "case GET -> cache.getOrDefault(key, before);"),
            values("return after;", "cache.put(key, after); return after;"));
    Finding found = violation(cached, CHECKED);
    assertThat(found.where()).asString().startsWith("Values.restore, ");
    assertThat(found.text()).contains("lagging");
  }

  @Test
  void exceptionAfterARestoreHasItsLine() {
    Finding found =
        violation(
            store(values("latest.clear();", "saved.values().forEach(v -> v.key().charAt(9));")),
            CHECKED);
    assertThat(found.text()).contains("StringIndexOutOfBoundsException");
    assertThat(found.where()).asString().startsWith("Values.restore, ");
  }

  @Test
  void checkLeavesTheTraceUnchangedAndIgnoresListOrder() {
    Solution correct =
        store(
            BUSY_CONSTRUCTOR,
            values(
                "Map<String, Value> values = new TreeMap<>();",
                "Map<String, Value> values = new java.util.LinkedHashMap<>(8, 1, true);"),
            values(
                "saved.values().forEach(",
                "saved.values().stream().sorted((a, b) -> b.key().compareTo(a.key())).forEach("));
    SeedRun run = run(correct, CHECKED);
    assertThat(run.trace().findings()).isEmpty();
    assertThat(run.trace().events())
        .filteredOn(event -> event instanceof TraceEvent.Log log && log.text().equals("timer"))
        .hasSize(3);
  }

  @Test
  void serverWithoutASpareMachineGetsAWarning() {
    Solution lazy =
        store(
            server("private final Replicated", "private Replicated"),
            server(
                "values = group.replicate(new Values());",
                "env.spawn(() -> values = group.replicate(new Values()));"));
    SeedRun run = run(lazy, CHECKED);
    assertThat(run.passed()).isTrue();
    assertThat(run.advice()).extracting(Finding::ruleId).containsExactly("save-restore-unchecked");
  }

  @Test
  void childProcessReportsTheSameViolations() {
    try (ChildHosts hosts = new ChildHosts(omitsTable, Jail.best(), ChildLimits.DEFAULT)) {
      GradedHosts graded = new GradedHosts(hosts, (_, _) -> OptionalInt.empty(), hosts);
      SeedRun run =
          new LessonRunner(omitsTable, pool, graded).run(FaultyRun.lesson(KV, CHECKED), 1);
      assertThat(run.failure()).contains(violation(omitsTable, CHECKED));
    }
  }
}
