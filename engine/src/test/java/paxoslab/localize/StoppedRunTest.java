package paxoslab.localize;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import paxoslab.check.TraceBuilder;

class StoppedRunTest {
  @Test
  void callerThatRetriesIsShownWithTheLastReplyToItsPresentCall() {
    TraceBuilder run = TraceBuilder.peers(2).start(0, "a").prepare(0, 1, 2);
    int call = run.start(0, "b").last();
    assertThat(StoppedRun.lastTry(run.trace().events(), 0)).doesNotContain(call - 1);

    int reply = run.prepare(0, 1, 4).last();
    run.sendPrepare(0, 1, 6);

    assertThat(StoppedRun.lastTry(run.trace().events(), 0))
        .containsExactly(call, reply, run.last());
  }
}
