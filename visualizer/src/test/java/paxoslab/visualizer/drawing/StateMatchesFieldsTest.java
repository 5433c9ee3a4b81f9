package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.child.Placement;
import paxoslab.config.ProjectRoot;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debuggee;
import paxoslab.debug.Debugger;
import paxoslab.diagnose.Hints;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * Cells, votes and tallies are inferred from a trace. This test compares them with the servers'
 * real fields, which the debugger reads. CI repeats runs that have had mismatches, and the nightly
 * build draws runs of every reference solution and seeded bug. {@code -Dlab.random.seed=N} draws
 * others, and {@code -Dlab.bugs=REGEX} selects the bugs whose names, such as {@code raft/…}, begin
 * so.
 */
@Tag("slow")
class StateMatchesFieldsTest {

  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final long SEED = Long.getLong("lab.random.seed", 1);
  private static final int RUNS_PER_SOLUTION = 10;

  /** Longer runs take the debugger too long. */
  private static final int MAX_EVENTS = 12_000;

  /** The seeds that are tried for a run in which a bug shows. */
  private static final int MAX_SEEDS = 3;

  private record Subject(Assignment lab, Sources sources, Solution solution, boolean isCorrect) {

    static Subject correct(String lab, String solution) {
      Assignment assignment = load(lab);
      String spec = solution.equals("reference") ? solution : ROOT.resolve(solution).toString();
      Sources sources = assignment.sources(spec, ROOT);
      return new Subject(
          assignment, sources, SolutionCompiler.compile(sources), /* isCorrect= */ true);
    }

    static Subject buggy(SeededBug bug) {
      Assignment assignment = load(bug.lab().isEmpty() ? bug.fault().part() : bug.lab());
      Sources sources =
          new FaultTrial(assignment.referenceInStudentPackage(ROOT), List.of())
              .brokenSources(bug.fault());
      return new Subject(
          assignment, sources, SolutionCompiler.compile(sources), /* isCorrect= */ false);
    }

    private static Assignment load(String lab) {
      Labs.tryLoad(lab, ROOT);
      return Assignment.of(lab, ROOT);
    }

    LessonMethod test(String id) {
      return lab.lesson(id, ROOT).orElseThrow();
    }

    Trace run(LessonMethod test, long seed) {
      try (CarrierPool pool = new CarrierPool()) {
        return new LessonRunner(solution, pool).run(test, seed).trace();
      }
    }

    FieldAudit audit(LessonMethod test, Trace trace) throws DebugException {
      Debuggee.Scenario replay =
          (code, pool, hosts, listener) ->
              new LessonRunner(code, pool, hosts).replay(test, trace, listener);
      Timeline run = new Timeline(trace);
      FieldAudit audit =
          run.isPaxos() || !run.where(TraceEvent.Start.class::isInstance).isEmpty()
              ? new PaxosFieldAudit(run, isCorrect)
              : new LabFieldAudit(run, isCorrect);
      audit.compareAll(
          new Debugger(
              new Debuggee(
                  trace, sources, false, Placement.THIS_JVM, Hints.FULL, () -> solution, replay)));
      return audit;
    }

    void check(String id, long seed) throws DebugException {
      FieldAudit audit = audit(test(id), run(test(id), seed));

      assertThat(audit.mismatches()).isEmpty();
      assertThat(audit.comparisons()).isPositive();
    }
  }

  static Stream<SeededBug> bugs() {
    String prefix = System.getProperty("lab.bugs", "");
    return SeededBug.all().stream().filter(bug -> bug.toString().matches(prefix + ".*"));
  }

  @ParameterizedTest
  @CsvSource({
    "A, tests/src/test/peers/learnearly, B09, 17548",
    "D, tests/src/test/durable/direct, P08, 49241",
    "counter, reference, Z09, 11893",
    "kv, reference, J10, 88450",
    "raft, reference, T12, 671"
  })
  void aRunOfACorrectSolutionShowsItsFields(String lab, String solution, String test, long seed)
      throws DebugException {
    Subject.correct(lab, solution).check(test, seed);
  }

  @Test
  void aSyncedVoteStaysKnownIfACrashUndoesOnlyTheWriteOfADuplicate() {
    Subject subject = Subject.correct("D", "reference");
    Timeline run = new Timeline(subject.run(subject.test("P09"), 8396));
    int crash = run.where(TraceEvent.Kill.class::isInstance).nextSetBit(0);

    assertThat(Protocol.of(run).logCell(crash, run.lane(crash), 0).text()).isEqualTo("a");
  }

  @Test
  void aLeaderThatDoesNotStoreItsOwnVoteIsNotShownWithIt() throws DebugException {
    Subject.buggy(bug("multipaxos/leader-own-vote-not-stored")).check("H14", 83288);
  }

  @Tag("nightly")
  @Test
  void aCrashThatUndoesASnapshotBringsBackTheEntriesThatItReplaced() throws DebugException {
    Subject.buggy(bug("snapshots/conflicting-tail-survives-a-crash")).check("U12", 91460);
  }

  @Tag("nightly")
  @Test
  void aServerThatSkipsAHoleIsNotShownWithItsValue() throws DebugException {
    Subject.buggy(bug("paxos/store-applies-over-holes")).check("N07", 1);
  }

  /**
   * In W17 a crash loses a promise, in W06 only a message shows that a server learns, and in W18 a
   * crash undoes done().
   */
  @Tag("nightly")
  @ParameterizedTest
  @CsvSource({"W17, 52474", "W06, 43762", "W18, 85619"})
  void thePeersBelowAServiceShowTheirFields(String test, long seed) throws DebugException {
    Subject.correct("shards", "reference").check(test, seed);
  }

  private static SeededBug bug(String name) {
    return SeededBug.all().stream()
        .filter(bug -> bug.toString().equals(name))
        .findAny()
        .orElseThrow();
  }

  /** Besides the references, these are the styles whose fields the audit can find. */
  @Tag("nightly")
  @ParameterizedTest
  @CsvSource({
    "A, reference",
    "A, tests/src/test/peers/atmostonce",
    "A, tests/src/test/peers/callbacks",
    "A, tests/src/test/peers/clockballots",
    "A, tests/src/test/peers/gossip",
    "A, tests/src/test/peers/learnearly",
    "B, reference",
    "D, reference",
    "D, tests/src/test/durable/direct",
    "backup, reference",
    "counter, reference",
    "design, reference",
    "kv, reference",
    "multipaxos, reference",
    "raft, reference",
    "shards, reference",
    "snapshots, reference"
  })
  void randomRunsOfACorrectSolutionShowItsFields(String lab, String solution)
      throws DebugException {
    Subject subject = Subject.correct(lab, solution);
    Random random = new Random(SEED * (lab + solution).hashCode());
    List<LessonMethod> tests = new ArrayList<>(subject.lab.lessons());
    Collections.shuffle(tests, random);
    tests.sort(Comparator.comparing(test -> test.seeds() == 1));
    List<FieldAudit> audits = new ArrayList<>();
    for (int i = 0; i < tests.size() && audits.size() < RUNS_PER_SOLUTION; i++) {
      Trace trace = subject.run(tests.get(i), random.nextInt(100_000));
      if (trace.events().size() <= MAX_EVENTS) {
        audits.add(subject.audit(tests.get(i), trace));
      }
    }

    assertThat(audits).flatMap(FieldAudit::mismatches).isEmpty();
    assertThat(audits).anyMatch(audit -> audit.comparisons() > 0);
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("bugs")
  void aRandomRunOfASeededBugShowsItsFields(SeededBug bug) throws DebugException {
    Subject subject = Subject.buggy(bug);
    LessonMethod test = subject.test(bug.fault().lesson());
    Random random = new Random(SEED * bug.toString().hashCode());
    Trace trace = subject.run(test, random.nextInt(100_000));
    for (int seeds = 1; seeds < MAX_SEEDS && trace.findings().isEmpty(); seeds++) {
      trace = subject.run(test, random.nextInt(100_000));
    }
    assumeTrue(trace.events().size() <= MAX_EVENTS, "the run is too long for the debugger");

    assertThat(subject.audit(test, trace).mismatches()).as("%s", bug).isEmpty();
  }
}
