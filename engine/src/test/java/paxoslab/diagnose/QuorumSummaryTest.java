package paxoslab.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.check.TraceBuilder;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;

/** Quorums, counted from a trace. */
class QuorumSummaryTest {
  private static List<String> lines(String rule, TraceBuilder run) {
    Trace trace = run.trace();
    Finding finding =
        new Finding(
            ViolatedRule.withId(rule), Severity.HARD, run.last(), 0, "Broken.", List.of(), null);
    return QuorumSummary.describe(finding, trace, new EventText(new TraceIndex(trace)));
  }

  private static TraceBuilder twoMajorities() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").start(2, "b");
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 0, 3, "a").accept(0, 1, 3, "a");
    run.prepare(2, 1, 5).prepare(2, 2, 5).accept(2, 1, 5, "b").accept(2, 2, 5, "b");
    return run;
  }

  @Test
  void theSharedAcceptorOfTwoMajoritiesIsNamed() {
    assertThat(lines("one-choice", twoMajorities()))
        .containsExactly(
            "p0's ballot 3: p0 and p1 promised; p0 and p1 accepted \"a\"",
            "p2's ballot 5: p1 and p2 promised; p1 and p2 accepted \"b\"",
            "a majority is 2 of 3",
            "p1 is in the majorities of both ballots, 3 of p0 and 5 of p2",
            "at event 16 p1 accepts ballot 3 with \"a\" from p0; at event 20 p1 promises ballot 5"
                + " to p2 and reports nothing accepted; at event 28 p1 accepts ballot 5 with \"b\""
                + " from p2");
  }

  @Test
  void promisesOfOneBallotToTwoProposersDontAddUp() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").start(2, "b");
    run.prepare(0, 0, 0).prepare(2, 2, 0).accept(0, 0, 0, "a");
    assertThat(lines("quorum-before-accept", run))
        .containsExactly(
            "p0's ballot 0: p0 promised; p0 accepted \"a\"",
            "p2's ballot 0: p2 promised",
            "a majority is 2 of 3");
  }

  @Test
  void aProposerThatDoesNotCallItselfLeavesItsOwnVoteUnknown() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a");
    run.prepare(0, 1, 3).accept(0, 1, 3, "a");
    assertThat(lines("choose-earned", run))
        .containsExactly(
            "p0's ballot 3: p1 promised; p1 accepted \"a\"; p0's reply to itself is unknown",
            "a majority is 2 of 3");
  }

  @Test
  void noSharedAcceptorIsNamedWithoutAMajority() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a");
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 0, 3, "a");
    assertThat(lines("choose-earned", run))
        .containsExactly(
            "p0's ballot 3: p0 and p1 promised; p0 accepted \"a\"", "a majority is 2 of 3");
  }

  @Test
  void promiseThatHasNotArrivedIsStillListed() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").prepare(0, 0, 3);
    int prepare = run.sendPrepare(0, 1, 3);
    run.deliver(prepare).promise(prepare, -1, null).sendAccept(0, 0, 3, "a");
    assertThat(lines("quorum-before-accept", run))
        .first()
        .isEqualTo("p0's ballot 3: p0 and p1 promised (p0 has no promise from p1 yet)");
  }

  @Test
  void rulesThatAreNotAboutQuorumsGetNoSummary() {
    assertThat(lines("promise-kept", twoMajorities())).isEmpty();
  }
}
