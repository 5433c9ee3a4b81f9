package paxoslab.diagnose.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.GetArgs;
import paxoslab.api.SeqArgs;
import paxoslab.api.SeqReply;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;

/**
 * Tests the diagnoses for a min() that does not rise, such as an unsent, lost or overwritten done
 * number.
 */
class DonePropagationTest {
  private final List<TraceEvent> events = new ArrayList<>();

  @Test
  void handlerThatWaitsForItsDiskIsReportedAtALineBeforeTheWait() {
    List<TraceEvent> waits =
        List.of(
            new TraceEvent.Done(0, 0, 0, 0),
            new TraceEvent.Send(1, 0, 0, 1, 0, new SeqArgs(1, 0), TraceEvent.NONE, null),
            new TraceEvent.Deliver(2, 1, 0, 1, 0, 1),
            new TraceEvent.Disk(
                3, 1, 0, TraceEvent.DiskOp.SYNC, null, null, 2, Location.parse("Peer.java:7")),
            new TraceEvent.Disk(4, 3, 0, TraceEvent.DiskOp.SYNCED, null, null, 3, null),
            new TraceEvent.Reply(
                5, 3, 0, 0, 1, new SeqReply(true), 2, Location.parse("Peer.java:8")));

    assertThat(new DonePropagation(waits, List.of("p0", "p1"), 9).diagnose(0, 0).where())
        .hasToString("Peer.java:7");
  }

  @Test
  void theProofEndsAtThePeersOwnDoneIfThatCameLast() {
    List<TraceEvent> late =
        List.of(
            new TraceEvent.Send(0, 0, 0, 1, 0, new SeqArgs(1, 0), TraceEvent.NONE, null),
            new TraceEvent.Deliver(1, 1, 0, 1, 0, 0),
            new TraceEvent.Done(2, 5, 0, 0));

    assertThat(new DonePropagation(late, List.of("p0", "p1"), 9).diagnose(0, 0).evidence())
        .containsExactly(1, 2);
  }

  @Test
  void longPauseAfterTheLastTryIsNamed() {
    sendDone(3_000_000);

    assertThat(missing(18_000_000))
        .isEqualTo(
            "p0 never heard of p1's done(4). p1 sent it only once, at event 0, and not"
                + " again for 15 s");
  }

  @Test
  void peerThatKeepsRetryingIsNotReportedAsSilent() {
    sendDone(3_000_000);
    sendDone(4_000_000);

    assertThat(missing(5_000_000)).endsWith("p1 sent it 2 times, most recently at event 1");
  }

  @Test
  void serverThatNeverCalledDoneIsNamed() {
    deliverDone(0, 4);
    deliverClientRequest(0);

    assertThat(missing(9_000_000))
        .isEqualTo("p0 never called done, although it received client requests");

    done(0, 2);
    assertThat(missing(9_000_000)).isEqualTo("p0 has called done only up to 2, not up to 4");
  }

  @Test
  void serverWithoutClientRequestsIsStillRequiredToApplyDecisions() {
    deliverClientRequest(0);
    done(0, 4);

    assertThat(missing(9_000_000))
        .isEqualTo(
            "p1 never called done. No client's request reached it, but a server must still"
                + " learn and apply every decision");
  }

  @Test
  void undeliveredRequestDoesNotCountAsReachingTheServer() {
    deliverClientRequest(0);
    done(0, 4);
    deliverClientRequest(1);
    events.remove(events.size() - 1);

    assertThat(missing(9_000_000)).startsWith("p1 never called done. No client's request");
  }

  @Test
  void serverWithoutRequestsIsNotBlamedIfOneWithRequestsNeverCalledDone() {
    deliverClientRequest(0);

    assertThat(missing(9_000_000))
        .isEqualTo("p0 never called done, although it received client requests");
  }

  @Test
  void otherServerThatNeverCalledDoneIsBlamed() {
    done(0, 4);

    Diagnosis why = new DonePropagation(events, List.of("p0", "p1"), 9_000_000).diagnose(0, 4);
    assertThat(why.text()).startsWith("p1 never called done");
    assertThat(why.cause()).isEqualTo(Cause.DONE_UNCALLED);
    assertThat(why.peer()).isEqualTo(1);
  }

  @Test
  void lowerDoneNumberThatArrivesAfterAHigherOneIsBlamed() {
    deliverDone(0, 4);
    deliverDone(0, 1);
    done(0, 4);
    min(2);

    assertThat(missing(9_000_000))
        .isEqualTo(
            "p0 received p1's done number 4 at event 1, and then the lower number 1 at event 3");
  }

  @Test
  void lowerDoneNumberIsNotBlamedIfMinWasAlreadyTooLow() {
    done(0, 4);
    deliverDone(0, 4);
    min(4);
    deliverDone(0, 1);

    assertThat(cause()).isEqualTo(Cause.DONE_UNUSED);
  }

  @Test
  void lowerDoneNumberIsBlamedIfMinFellAfterIt() {
    done(0, 4);
    deliverDone(0, 4);
    min(5);
    deliverDone(0, 1);
    min(2);

    assertThat(cause()).isEqualTo(Cause.DONE_OVERWRITTEN);
  }

  @Test
  void lowerDoneNumberIsNotBlamedIfMinStaysBelowIt() {
    deliverDone(0, 4);
    deliverDone(0, 1);
    done(0, 4);

    assertThat(cause()).isEqualTo(Cause.DONE_UNUSED);
  }

  @Test
  void lowerDoneNumberIsNotBlamedIfTheHigherOneArrivesAgain() {
    deliverDone(0, 4);
    deliverDone(0, 1);
    deliverDone(0, 4);
    done(0, 4);
    min(2);

    assertThat(cause()).isEqualTo(Cause.DONE_UNUSED);
  }

  @Test
  void peerThatNeverSendsItsDoneNumberIsSaidToSkipAllPeers() {
    done(1, 4);

    assertThat(missing(9_000_000)).doesNotContain("p0");
  }

  @Test
  void lowerDoneNumberIsNotBlamedIfMinLaterRisesBeyondIt() {
    deliverDone(0, 4);
    deliverDone(0, 1);
    done(0, 4);
    min(4);

    assertThat(cause()).isEqualTo(Cause.DONE_UNUSED);
  }

  private void min(int min) {
    events.add(new TraceEvent.MinIs(events.size(), 0, 0, min, TraceEvent.NONE, null));
  }

  private Cause cause() {
    return new DonePropagation(events, List.of("p0", "p1"), 9_000_000).diagnose(0, 4).cause();
  }

  private void done(int peer, int seq) {
    events.add(new TraceEvent.Done(events.size(), 0, peer, seq));
  }

  private void deliverClientRequest(int server) {
    int id = events.size();
    GetArgs get = new GetArgs("k", "c0", 1);
    events.add(new TraceEvent.Send(id, 0, id, 2, server, get, TraceEvent.NONE, null));
    events.add(new TraceEvent.Deliver(id + 1, 0, id, 2, server, id));
  }

  private void deliverDone(int to, int seq) {
    int id = events.size();
    events.add(new TraceEvent.Send(id, 0, id, 1, to, new SeqArgs(1, seq), TraceEvent.NONE, null));
    events.add(new TraceEvent.Deliver(id + 1, 0, id, 1, to, id));
  }

  private void sendDone(long at) {
    sendDone(0, at);
  }

  private void sendDone(int to, long at) {
    int id = events.size();
    events.add(new TraceEvent.Send(id, at, id, 1, to, new SeqArgs(1, 4), TraceEvent.NONE, null));
  }

  private String missing(long now) {
    return new DonePropagation(events, List.of("p0", "p1"), now).diagnose(0, 4).text();
  }
}
