package paxoslab.diagnose.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;
import paxoslab.rules.Cause;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

/** Tests that a livelock is distinguished from other reasons why nothing is decided. */
class DuelDetectorTest {
  private static final int ACCEPTOR = 2;

  private final List<TraceEvent> events = new ArrayList<>();
  private int rpc;

  @Test
  void proposersThatOvertakeEachOtherAreNamedWithTheirRounds() {
    prepare(0, 0, true);
    for (int n = 0; n < 20; n++) {
      int proposer = n % 2;
      prepare(1 - proposer, n + 1, true);
      accept(proposer, n, false);
    }

    assertThat(DuelDetector.detect(events, 0, 0, p -> "p" + p))
        .hasValueSatisfying(why -> {
          assertThat(why.text())
              .startsWith("p0 and p1 keep preempting each other (a livelock). 20 of their ballots");
          assertThat(why.cause()).isEqualTo(Cause.DUEL);
          assertThat(why.peer()).isZero();
        });
    assertThat(DuelDetector.detect(events, 1, 0, p -> "p" + p)).as("another instance").isEmpty();

    assertThat(DuelDetector.detect(events, 0, 60_000_000, p -> "p" + p))
        .as("it ended long ago")
        .isEmpty();

    events.add(new TraceEvent.Kill(events.size(), events.size(), 1));
    assertThat(DuelDetector.detect(events, 0, 0, p -> "p" + p)).as("the rival is dead").isEmpty();
  }

  @Test
  void aFewLostRoundsAreNoLivelock() {
    for (int n = 0; n < 6; n++) {
      prepare(1 - n % 2, n + 1, true);
      accept(n % 2, n, false);
    }

    assertThat(DuelDetector.detect(events, 0, 0, p -> "p" + p)).isEmpty();
  }

  @Test
  void unjustifiedRejectionsAreNotALivelock() {
    for (int n = 0; n < 40; n++) {
      prepare(n % 2, n, false);
    }

    assertThat(DuelDetector.detect(events, 0, 0, p -> "p" + p)).isEmpty();
  }

  @Test
  void livelockIsDetectedDespiteAResentOldPromise() {
    prepare(0, 0, true);
    for (int n = 0; n < 20; n++) {
      prepare(1 - n % 2, n + 1, true);
      prepare(n % 2, n, true);
      accept(n % 2, n, false);
    }

    assertThat(DuelDetector.detect(events, 0, 0, p -> "p" + p)).isPresent();
  }

  private void prepare(int proposer, int n, boolean ok) {
    exchange(proposer, new PrepareArgs(0, n), new PrepareReply(ok, n, -1, null));
  }

  private void accept(int proposer, int n, boolean ok) {
    exchange(proposer, new AcceptArgs(0, n, new Value.Text("v")), new AcceptReply(ok, n + 1));
  }

  private void exchange(int proposer, Request<?> request, Record reply) {
    int id = events.size();
    events.add(
        new TraceEvent.Send(id, id, rpc, proposer, ACCEPTOR, request, TraceEvent.NONE, null));
    events.add(new TraceEvent.Deliver(id + 1, id, rpc, proposer, ACCEPTOR, id));
    events.add(new TraceEvent.Reply(id + 2, id, rpc, ACCEPTOR, proposer, reply, id + 1, null));
    rpc++;
  }
}
