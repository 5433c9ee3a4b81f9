package paxoslab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;
import paxoslab.trace.TraceEvent;

/** Tests when a prepare, an accept or a reply to one counts as still in flight. */
class PendingVoteMessagesTest {
  private final List<TraceEvent> events = new ArrayList<>();
  private final PendingVoteMessages voting = new PendingVoteMessages(events);

  private int send(int rpc, Request<?> request) {
    return add(new TraceEvent.Send(events.size(), 0, rpc, 0, 1, request, -1, null));
  }

  private int add(TraceEvent event) {
    events.add(event);
    return event.id();
  }

  @Test
  void prepareIsInFlightUntilItsReplyArrives() {
    assertThat(voting.anyInFlight()).isFalse();
    int sent = send(0, new PrepareArgs(0, 3));
    assertThat(voting.anyInFlight()).isTrue();
    add(new TraceEvent.Deliver(events.size(), 0, 0, 0, 1, sent));
    PrepareReply promise = new PrepareReply(true, 3, -1, null);
    int reply = add(new TraceEvent.Reply(events.size(), 0, 0, 1, 0, promise, sent + 1, null));
    assertThat(voting.anyInFlight()).isTrue();
    add(new TraceEvent.DeliverReply(events.size(), 0, 0, 1, 0, reply));
    assertThat(voting.anyInFlight()).isFalse();
  }

  @Test
  void anAcceptMayArriveAfterItsCallerGaveUp() {
    int sent = send(0, new AcceptArgs(0, 3, "v"));
    add(new TraceEvent.Timeout(events.size(), 0, 0, 0, sent));
    assertThat(voting.anyInFlight()).isTrue();
    add(new TraceEvent.Deliver(events.size(), 0, 0, 0, 1, sent));
    assertThat(voting.anyInFlight()).isFalse();
  }

  @Test
  void lostRequestIsPendingWhileItsCallerWaits() {
    int sent = send(0, new AcceptArgs(0, 3, "v"));
    add(new TraceEvent.Drop(events.size(), 0, sent, TraceEvent.Why.LOSS));
    assertThat(voting.anyInFlight()).isTrue();
    add(new TraceEvent.Timeout(events.size(), 0, 0, 0, sent));
    assertThat(voting.anyInFlight()).isFalse();
  }

  @Test
  void announcementOfADecisionDoesNotCount() {
    send(0, new ChooseArgs(0, "v"));
    assertThat(voting.anyInFlight()).isFalse();
  }
}
