package paxoslab.check.ballots;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import paxoslab.api.PrepareArgs;
import paxoslab.trace.TraceEvent.Send;

/** The bound on rounds that one proposer begins within a second. */
class RoundFloodDetectorTest {
  /** The rounds that a proposer could begin, of 10,000 at most. */
  private static int begins(long pauseMicros, int requests) {
    RoundFloodDetector hurried = new RoundFloodDetector();
    for (int round = 1; round <= 10_000; round++) {
      for (int to = 0; to < requests; to++) {
        PrepareArgs prepare = new PrepareArgs(0, round);
        Send send = new Send(round, round * pauseMicros, round, 1, to, prepare, -1, null);
        if (hurried.exceedsLimit(send)) {
          return round;
        }
      }
    }
    return 10_000;
  }

  @Test
  void floodOfRoundsExceedsTheLimit() {
    assertThat(begins(1, 3)).isEqualTo(RoundFloodDetector.MAX_ROUNDS_PER_SECOND + 1);
  }

  @Test
  void proposerThatPausesAMillisecondStaysWithinTheLimit() {
    assertThat(begins(1_000, 3)).isEqualTo(10_000);
  }
}
