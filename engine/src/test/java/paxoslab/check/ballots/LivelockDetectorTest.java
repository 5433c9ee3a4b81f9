package paxoslab.check.ballots;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import paxoslab.check.Checks;
import paxoslab.check.TraceBuilder;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/** Tests the limit on rejected rounds, which ends a livelocked run. */
class LivelockDetectorTest {
  private final TraceBuilder run = TraceBuilder.peers(3);

  /** The number of rejected rounds after which the limit was reached, or -1. */
  private int endsAfter(boolean able) {
    Trace trace = run.trace();
    Checks checks = new Checks(trace.header(), _ -> {});
    LivelockDetector lost = new LivelockDetector();
    int replies = 0;
    for (TraceEvent event : trace.events()) {
      checks.on(event);
      replies += event instanceof TraceEvent.DeliverReply ? 1 : 0;
      if (lost.reachesLimit(event, checks.book(), _ -> able)) {
        return replies;
      }
    }
    return -1;
  }

  private void refused(int from, int rounds) {
    for (int n = from; n < from + rounds; n++) {
      run.prepareRefused(0, 2, n);
    }
  }

  @Test
  void hundredRejectedRoundsOfOneProposerAreALivelock() {
    run.prepare(1, 2, 1_000);
    refused(1, 120);
    assertThat(endsAfter(true)).isEqualTo(1 + LivelockDetector.MAX_REJECTED_ROUNDS);
  }

  @Test
  void proposerWithoutAMajorityMayRetryForever() {
    run.prepare(1, 2, 1_000);
    refused(1, 120);
    assertThat(endsAfter(false)).isEqualTo(-1);
  }

  @Test
  void partitionOrHealResetsTheCount() {
    run.prepare(1, 2, 1_000);
    refused(1, 60);
    run.partition("0 1 | 2");
    refused(61, 60);
    run.heal();
    refused(121, 60);
    assertThat(endsAfter(true)).isEqualTo(-1);
  }

  @Test
  void rejectionsOfOneRoundCountOnce() {
    run.prepare(1, 2, 1_000);
    for (int i = 0; i < 120; i++) {
      run.prepareRefused(0, 2, 7);
    }
    assertThat(endsAfter(true)).isEqualTo(-1);
  }

  @Test
  void rejectedDuplicatesDoNotCount() {
    for (int n = 1; n <= 120; n++) {
      run.prepare(0, 2, n).prepareRefused(0, 2, n);
    }
    assertThat(endsAfter(true)).isEqualTo(-1);
  }

  @Test
  void proposerMayPromiseByAMethodCallAndRejectItsOwnPrepare() {
    for (int n = 1; n <= 120; n++) {
      run.prepareRefused(0, 0, n);
    }
    assertThat(endsAfter(true)).isEqualTo(-1);
  }

  @Test
  void rivalsPromiseAtTheProposersOwnAcceptorCounts() {
    run.prepare(1, 0, 1_000);
    for (int n = 1; n <= 120; n++) {
      run.prepareRefused(0, 0, n);
    }
    assertThat(endsAfter(true)).isEqualTo(1 + LivelockDetector.MAX_REJECTED_ROUNDS);
  }

  @Test
  void rejectionsInAForgottenInstanceDoNotCount() {
    run.min(2, 1);
    refused(1, 120);
    assertThat(endsAfter(true)).isEqualTo(-1);
  }

  @Test
  void groundlessRejectionsReachTheLimitSooner() {
    refused(1, 120);
    assertThat(endsAfter(true)).isEqualTo(LivelockDetector.MAX_REJECTED_ROUNDS / 10);
  }
}
