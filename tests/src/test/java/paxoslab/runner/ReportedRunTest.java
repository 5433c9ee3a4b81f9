package paxoslab.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static paxoslab.graded.Durations.seconds;
import static paxoslab.graded.MessageFilter.requests;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.api.Fate;
import paxoslab.config.ProjectRoot;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Heading;
import paxoslab.diagnose.Step;
import paxoslab.graded.BuiltInLabs;
import paxoslab.host.CarrierPool;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Peers;
import paxoslab.junit.Servers;
import paxoslab.junit.Store;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SourceScope;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/** Reports agree with the faults of their runs, and blame nothing on a guess. */
@Tag("slow")
class ReportedRunTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  @Disabled("only the tests below run these")
  static class Scenarios {
    @Lesson(id = "X01")
    void partition(@Servers(value = 3, clients = 1) Store store) {
      store.partition("s0 | s1 s2");
      put(store);
    }

    @Lesson(id = "X02")
    void cuts(@Servers(value = 3, clients = 1) Store store) {
      store.cut(1, 0);
      store.cut(0, 2);
      put(store);
    }

    @Lesson(id = "X03")
    void clogs(@Servers(value = 3, clients = 1) Store store) {
      store.clog(0, 1);
      store.clog(2, 0);
      put(store);
    }

    private static void put(Store store) {
      store.client(0).put("k", "v");
      store.await();
    }

    @Lesson(id = "X05")
    void twoPuts(@Servers(value = 3, clients = 1) Store store) {
      for (String key : List.of("first", "second")) {
        store.client(0).put(key, "v");
        store.await();
      }
      store.run(seconds(3));
    }

    @Lesson(id = "X04")
    void assertionAfterFaults(@Peers(3) Cluster cluster) {
      cluster.rule(requests().from(0).to(2).lost());
      cluster.clog(0, 1);
      cluster.peer(0).start(0, "a");
      cluster.run(seconds(1).dividedBy(5));
      cluster.unclog(0, 1);
      cluster.awaitDecided(0, 2);
      cluster.partition("0 1 | 2");
      cluster.heal();
      assertEquals(Fate.CHOSEN, cluster.peer(2).fate(0));
    }
  }

  @Test
  void aHandlerThatThrowsAfterItsClientHasMovedOnIsReportedWithItsRequest() {
    Sources reference = BuiltInLabs.reference(Assignment.of("B", ROOT));
    String server =
        reference
            .files()
            .getOrDefault("KvServer.java", "")
            .replaceFirst(
                "put\\(PutArgs (\\w+)\\) \\{",
                "$0 if ($1.key().equals(\"first\") && env.now().toMillis() < 100) {"
                    + " env.sleep(java.time.Duration.ofSeconds(2)); throw new IllegalStateException(); }");
    Trace trace = run(scenario("X05"), compile(reference, Map.of("KvServer.java", server)));

    assertThat(Explanation.of(failure(trace), trace, new Heading("X05", "", "", 1)).text())
        .containsPattern("Handling +put\\(first")
        .containsSubsequence(
            "History", "c0's put(first", "chosen in instance 0", "put(second", "Log");
  }

  @ParameterizedTest
  @ValueSource(strings = {"X01", "X02", "X03"})
  void aClientThatStaysWithAnIsolatedServerIsBlamed(String id) {
    Sources reference = BuiltInLabs.reference(Assignment.of("B", ROOT));
    String client = reference.files().getOrDefault("KvStoreClient.java", "");
    String stubborn = client.replaceAll("preferred = \\(preferred \\+ 1\\).*", "");

    Finding failure =
        failure(run(scenario(id), compile(reference, Map.of("KvStoreClient.java", stubborn))));

    assertThat(failure.cause()).isEqualTo(Cause.REQUESTS_LOST);
    assertThat(failure.line()).asString().startsWith("KvStoreClient.java");
  }

  @Test
  void aFailedAssertionFollowsTheFaultsBeforeIt() {
    Trace trace = run(scenario("X04"), SolutionFinder.find("reference", ROOT));
    int heal = first(trace, TraceEvent.Heal.class).id();

    assertThat(failure(trace).at()).isGreaterThanOrEqualTo(heal);
    assertThat(explain(trace).story()).extracting(Step::id).contains(heal);
    List<Step> rows = explain(trace).withWholeStory().story();
    assertThat(rows)
        .extracting(Step::id)
        .contains(heal, first(trace, TraceEvent.Drop.class).send());
    assertThat(rows).filteredOn(row -> row.outcome().contains("held back")).hasSize(1);
  }

  @Test
  void theRowOfADuplicateSaysSo() throws IOException {
    Trace trace = run("A", "F09", "duplicate-not-shown", "PaxosPeer");

    assertThat(explain(trace).story()).anyMatch(row -> row.outcome().contains("duplicate request"));
  }

  @Test
  void aLeakIsFoundBehindAView() throws IOException {
    Finding failure = failure(run("A", "F08", "a-forgets-by-view", "PaxosPeer"));

    assertThat(failure.text()).contains("PaxosPeer.instances");
  }

  @Test
  void aWarningOnResendingIsAboutTheDeadPeer() throws IOException {
    Trace trace = run("A", "G06", "a-rounds-until-all-learn", "PaxosPeer");

    Finding warning =
        trace.findings().stream()
            .filter(finding -> finding.violates(Rules.RESENDS_DECIDED_FOREVER))
            .findFirst()
            .orElseThrow();
    TraceEvent.Send choose = (TraceEvent.Send) trace.events().get(warning.at());
    assertThat(choose.to()).isEqualTo(first(trace, TraceEvent.Kill.class).peer());
  }

  @Test
  void aWaitForAFutureListsTheServersOtherTasks() throws IOException {
    Finding failure = failure(run("B", "K04", "b-applier-waits-for-taker", "KvServer"));

    assertThat(failure.facts().tasks()).anyMatch(task -> task.contains("KvServer.java:58"));
  }

  @Test
  @Tag("ci")
  void idlePollingIsNotBlamedForAClientThatNeverReturns() throws IOException {
    Finding failure = failure(run("B", "M07", "b-client-hides-its-flag", "KvStoreClient"));

    assertThat(failure.cause()).isEqualTo(Cause.DONE_IGNORED);
    assertThat(failure.line()).hasToString("KvStoreClient.java:29");
  }

  @Test
  void anImpossibleMessageIsBlamedForWhatWasInferredFromIt() throws IOException {
    Trace trace = run("raft", "T04", "raft-heartbeat-prev-too-high", "RaftServer");

    assertThat(failure(trace).line()).hasToString("RaftServer.java:147");
    assertThat(trace.events().get(failure(trace).at())).isInstanceOf(TraceEvent.Send.class);
  }

  private static LessonMethod scenario(String id) {
    return LessonMethod.named(id, LessonMethod.in(List.of(Scenarios.class))).getFirst();
  }

  /** Runs a test on the reference solution with one of its classes replaced. */
  private static Trace run(String lab, String id, String folder, String className)
      throws IOException {
    Assignment assignment = Assignment.of(lab, ROOT);
    String resource = "reports/" + folder + "/" + className + ".txt";
    try (InputStream in = ReportedRunTest.class.getResourceAsStream(resource)) {
      String source = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      Solution solution =
          compile(BuiltInLabs.reference(assignment), Map.of(className + ".java", source));
      return run(assignment.lesson(id, ROOT).orElseThrow(), solution);
    }
  }

  private static Trace run(LessonMethod test, Solution solution) {
    try (CarrierPool pool = new CarrierPool()) {
      LessonResult result = new LessonRunner(solution, pool).run(test, new RunOptions(0, 1L, true));
      return result.runs().getFirst().trace();
    }
  }

  private static Solution compile(Sources correct, Map<String, String> replaced) {
    Map<String, String> files = new TreeMap<>(correct.files());
    files.putAll(replaced);
    return SolutionFinder.compile(
        new Sources(
            "buggy",
            correct.packageName(),
            files,
            List.of(),
            correct.kit(),
            null,
            SourceScope.EVERY_FILE),
        ROOT);
  }

  private static Finding failure(Trace trace) {
    return trace.failure().orElseThrow();
  }

  private static Explanation explain(Trace trace) {
    return Explanation.of(failure(trace), trace, new Heading("", "", "", 0));
  }

  private static <T extends TraceEvent> T first(Trace trace, Class<T> type) {
    return RunIndex.eventsOfType(trace.events(), type).findFirst().orElseThrow();
  }
}
