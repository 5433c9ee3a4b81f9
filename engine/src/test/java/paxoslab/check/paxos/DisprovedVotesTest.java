package paxoslab.check.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import paxoslab.check.TraceBuilder;

/** A vote that no reply has shown counts only until a promise denies it. */
class DisprovedVotesTest {
  private final TraceBuilder run =
      TraceBuilder.peers(3).start(0, "a").prepare(0, 1, 3).prepare(0, 2, 3).accept(0, 1, 3, "a");

  @Test
  void rejectedVoteThatAPromiseDeniedDoesNotCount() {
    run.acceptRefused(0, 0, 3, "a").prepare(2, 0, 5).chosen(0, "a");
    assertThat(run.broken()).contains("choose-earned");
  }

  @Test
  void laterVotesDoNotUndoADenial() {
    run.prepare(2, 0, 5).prepare(2, 1, 5, 3, "a").accept(2, 0, 5, "a");
    run.prepare(2, 0, 8, 5, "a").prepare(2, 2, 8).chosen(0, "a");
    assertThat(run.broken()).contains("choose-earned");
  }

  @Test
  void promiseAfterTheDecisionDisprovesIt() {
    assertThat(run.chosen(0, "a").broken()).isEmpty();
    assertThat(run.prepare(2, 0, 5).broken()).containsExactly("choose-earned");
  }

  @Test
  void promiseMayConfirmTheVote() {
    assertThat(run.chosen(0, "a").prepare(2, 0, 5, 3, "a").broken()).isEmpty();
  }

  @Test
  void voteThatTheDecisionDidNotNeedMayBeDenied() {
    assertThat(run.accept(0, 2, 3, "a").chosen(0, "a").prepare(2, 0, 5).broken()).isEmpty();
  }
}
