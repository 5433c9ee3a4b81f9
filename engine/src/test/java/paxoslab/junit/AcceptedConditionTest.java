package paxoslab.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import paxoslab.check.TraceBuilder;

/** The proposer p0 may call its own acceptor as a method, so that no message shows its vote. */
class AcceptedConditionTest {
  private final TraceBuilder run = TraceBuilder.peers(3);

  private boolean acceptedBy(int peers) {
    return new AcceptedCondition(run.trace().events(), 0, peers, 2).getAsBoolean();
  }

  @Test
  void decisionProvesAMajority() {
    run.sendAccept(0, 2, 0, "a");
    run.accept(0, 1, 0, "a").chosen(0, "a");

    assertThat(acceptedBy(2)).isTrue();
    assertThat(acceptedBy(3)).isFalse();
  }

  @Test
  void unseenVoteCountsOnceTheProposersCallsHaveEnded() {
    int lost = run.sendAccept(0, 2, 0, "a");
    run.accept(0, 1, 0, "a");
    assertThat(acceptedBy(2)).as("p0 may vote last").isFalse();

    run.timeout(lost);
    assertThat(acceptedBy(2)).isTrue();
  }

  @Test
  void proposerThatRejectsItsOwnAcceptDoesNotCount() {
    run.acceptRefused(0, 0, 0, "a").accept(0, 1, 0, "a");

    assertThat(acceptedBy(2)).isFalse();
  }

  @Test
  void otherInstancesDoNotCount() {
    run.instance(1).accept(0, 1, 0, "a").chosen(0, "a");

    assertThat(acceptedBy(1)).isFalse();
  }
}
