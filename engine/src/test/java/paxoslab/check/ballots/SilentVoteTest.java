package paxoslab.check.ballots;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.check.TraceBuilder;
import paxoslab.trace.Trace;

/**
 * The vote of a proposer that calls its own acceptor as a method, as {@link MajorityTracker} counts
 * it.
 */
class SilentVoteTest {
  private final TraceBuilder run =
      TraceBuilder.peers(3).start(0, "x").prepare(0, 1, 3).accept(0, 1, 3, "x");

  private List<List<Integer>> choosers() {
    Trace trace = run.trace();
    MajorityTracker count = new MajorityTracker(trace.header(), List.of(0, 1, 2));
    trace.events().forEach(count::observe);
    return count.all().stream()
        .filter(majority -> majority.value() != null)
        .map(MajorityTracker.Reached::members)
        .toList();
  }

  @Test
  void voteCountsWhenTheProposerReliesOnIt() {
    assertThat(choosers()).isEmpty();
    run.chosen(0, "x");
    assertThat(choosers()).containsExactly(List.of(0, 1));
  }

  @Test
  void voteDoesNotCountIfALaterPromiseReportedNone() {
    run.prepare(2, 0, 5).chosen(0, "x");
    assertThat(choosers()).isEmpty();
  }
}
