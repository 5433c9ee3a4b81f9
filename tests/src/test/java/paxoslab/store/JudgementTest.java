package paxoslab.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.check.TraceBuilder;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.FaultyRun;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceReader;

/** {@code ./lab check} finds the same violations in a recorded run as the test did. */
class JudgementTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  private static List<Finding> judged(Trace run, List<Finding> known) {
    Trace saved = new Trace(run.header(), run.choices(), run.events(), known);
    return Assignment.of(run.header(), ROOT).checkCompleteRun(saved);
  }

  /** The crash undid a deletion that had not been synced, so an old acceptance counts again. */
  @Test
  void peerThatRecoversCorrectlyHasNoViolation() throws IOException {
    Path file =
        ROOT.resolve("tests/src/test/resources/paxoslab/store/deletion-undone-by-a-crash.jsonl.gz");
    assertThat(judged(TraceReader.read(file).trace(), List.of())).isEmpty();
  }

  @Test
  void wrongAnswerInAnotherLabIsFoundAgain() {
    Trace run = FaultyRun.of("counter", "server-adds-each-time", "Z04", 1).trace();
    assertThat(run.findings()).isNotEmpty();
    // Only a run that has the code at hand quotes its line.
    assertThat(judged(run, List.of()))
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("origin.source")
        .isEqualTo(run.findings());
    // A test that doesn't cover an invariant only warns about it.
    List<Finding> noted = run.findings().stream().map(Finding::asAdvice).toList();
    assertThat(judged(run, noted))
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("origin.source")
        .isEqualTo(noted);
  }

  @Test
  void paxosViolationIsFoundAmongTheRecordedOnesInTheOrderOfEvents() {
    TraceBuilder peers = TraceBuilder.peers(3).start(0, "a").start(2, "b");
    Trace run = peers.prepare(0, 1, 3).prepare(2, 1, 5).accept(0, 1, 3, "a").trace();
    List<Finding> found = judged(run, List.of());
    assertThat(found).extracting(Finding::ruleId).contains("promise-kept");

    Finding earlier =
        new Finding(
            ViolatedRule.withId("promise-kept"), Severity.HARD, 0, 0, "Earlier.", List.of(), null);

    assertThat(judged(run, List.of(earlier))).startsWith(earlier).containsAll(found);
  }

  @Test
  void violationThatNeedsTheEndOfTheRunIsNotClaimedOfATruncatedOne() {
    // The peer's next event could still be a min() that justifies this status.
    Trace run = TraceBuilder.peers(3).forgotten(0).trace();
    Assignment paxos = Part.A;

    assertThat(paxos.checkRun(run, true))
        .extracting(Finding::ruleId)
        .containsExactly("forgotten-stays");
    assertThat(paxos.checkRun(run, false)).isEmpty();
  }
}
