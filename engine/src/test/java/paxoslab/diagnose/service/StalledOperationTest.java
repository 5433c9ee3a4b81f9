package paxoslab.diagnose.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import paxoslab.api.AppendArgs;
import paxoslab.api.AppendReply;
import paxoslab.api.Fate;
import paxoslab.api.KvResult;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.trace.Header;
import paxoslab.trace.Header.Node;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

/** Three servers, one client; what a run doesn't prove isn't said. */
class StalledOperationTest {
  private static final int C0 = 3;
  private static final int NONE = TraceEvent.NONE;
  private static final Header HEADER = header("", "s0", "s1", "s2", "c0", "c1");

  private final List<TraceEvent> events = new ArrayList<>();
  private long now;

  /** Of a run whose clients have names that begin with a c. */
  static Header header(String lab, String... names) {
    List<Header.Node> nodes =
        Stream.of(names)
            .map(name -> new Header.Node(name, name.startsWith("c") ? Node.CLIENT : Node.SERVER))
            .toList();
    Map<String, String> params = lab.isEmpty() ? Map.of() : Map.of(Header.LAB, lab);
    return new Header("T01", "", 1, params, nodes, null, null, Header.RPC_TIMEOUT_MICROS);
  }

  @Test
  void clientThatAsksOnlyAServerThatIsCutOffIsToBlame() {
    calls();
    asks(0);
    start(0, 4);
    after(100);
    add(new TraceEvent.Partition(id(), now, "0 3 | 1 2"));
    after(4_000);
    asks(0);

    assertThat(diagnosis())
        .hasValueSatisfying(
            why -> {
              assertThat(why.text())
                  .isEqualTo(
                      "c0 asks only s0, which is cut off: after the partition at 100 ms, it now"
                          + " reaches only 1 of 3 servers, itself included");
              assertThat(why.peer()).isEqualTo(C0);
            });
  }

  @Test
  void operationThatServersProposeAgainAndAgainFillsARun() {
    calls();
    for (int seq = 0; seq < 20; seq++) {
      asks(seq % 3);
      start(seq % 3, seq, "append k a c0 1");
      after(500);
      assertThat(RepeatedProposals.in(events, HEADER).map(Diagnosis::cause))
          .isNotEqualTo(Optional.of(Cause.PROPOSED_IN_MANY));
    }
    chosen(2, 0, "append k a c0 1");
    asks(1);
    start(1, 20, "append k a c0 1");

    assertThat(RepeatedProposals.in(events, HEADER))
        .hasValueSatisfying(
            why -> {
              assertThat(why.text())
                  .isEqualTo(
                      "the servers have proposed c0's append(k, \"a\") #1 in at least 21 instances; at least 1 had"
                          + " chosen it when s1 proposed it once more in instance 20");
              assertThat(why.evidence()).hasSize(3).endsWith(events.size() - 1);
            });
  }

  @Test
  void clientThatKeepsToAServerThatIsDeadIsNamed() {
    calls();
    asks(0);
    add(new TraceEvent.Kill(id(), now, 1));
    after(300);
    for (int i = 0; i < 4; i++) {
      AppendArgs request = new AppendArgs("k", "a", "c0", 1);
      add(new TraceEvent.Send(id(), now, id(), C0, 1, request, NONE, "KvStoreClient.java:40"));
      after(500);
    }

    expect(Cause.REQUESTS_LOST, "c0 keeps asking s1 although s1 was killed at 0 s");
  }

  @Test
  void clientThatNeverReachedItsDeadServerIsNamedWithTheReason() {
    add(new TraceEvent.Kill(id(), now, 1));
    calls();
    for (int i = 0; i < 4; i++) {
      AppendArgs request = new AppendArgs("k", "a", "c0", 1);
      add(new TraceEvent.Send(id(), now, id(), C0, 1, request, NONE, "KvStoreClient.java:40"));
      after(500);
    }

    expect(Cause.REQUESTS_LOST, "c0 keeps asking s1 although s1 was killed at 0 s");
  }

  @Test
  void clientThatFellSilentIsNamed() {
    calls();
    asks(2);
    after(3_000);

    assertThat(diagnosis())
        .hasValueSatisfying(
            why -> {
              assertThat(why.text()).isEqualTo("c0 asked s2 at 0 s and has asked no server since");
              assertThat(why.peer()).isEqualTo(C0);
            });
  }

  @Test
  void nothingIsSaidOfDeadServersNorOfWhatIsGoingOn() {
    calls();
    asks(0);
    start(0, 4);
    add(new TraceEvent.Kill(id(), now, 0));
    after(3_000);
    asks(1);
    start(1, 4);

    assertThat(diagnosis()).isEmpty();
  }

  @Test
  void clientThatHasItsAnswerIsToBlameAndNoServer() {
    calls();
    asks(0);
    Record done = new AppendReply(KvResult.DONE);
    int reply = add(new TraceEvent.Reply(id(), now, 1, 0, C0, done, 2, null));
    int arrival = add(new TraceEvent.DeliverReply(id(), now, 1, 0, C0, reply));
    after(4_000);
    asks(0);

    Diagnosis why = diagnosis().orElseThrow();
    assertThat(why.cause()).isEqualTo(Cause.DONE_IGNORED);
    assertThat(why.peer()).isEqualTo(C0);
    assertThat(why.evidence()).contains(arrival);
  }

  @Test
  void retriesAreCountedWithTheProposalsOfTheOperation() {
    calls();
    for (int i = 0; i < 7; i++) {
      after(500);
      isSentAway();
    }
    Diagnosis why = diagnosis().orElseThrow();
    assertThat(why.cause()).isEqualTo(Cause.SERVER_REFUSES);
    assertThat(why.where()).isEqualTo("KvServer.java:80");
    assertThat(why.text()).contains("RETRY", "7 times", "no server has proposed");

    start(0, 0, "append k a c0 1");
    start(0, 1, "append k a c0 1");
    chosen(0, 0, "append k b c1 7");
    assertThat(diagnosis().orElseThrow().text()).contains("2 instances").endsWith("none");

    chosen(0, 1, "append k a c0 1");
    assertThat(diagnosis().orElseThrow().text()).endsWith("chosen in 1");
  }

  @Test
  void serverThatLeavesRequestsUnansweredIsNamed() {
    calls();
    for (int i = 0; i < 4; i++) {
      after(500);
      asks(2);
    }

    Diagnosis why = diagnosis().orElseThrow();
    assertThat(why.cause()).isEqualTo(Cause.SERVER_SILENT);
    assertThat(why.peer()).isEqualTo(2);
  }

  private Optional<Diagnosis> diagnosis() {
    add(new TraceEvent.Note(id(), now, "the bound is missed"));
    return StalledOperation.in(events, C0, HEADER);
  }

  private void expect(Cause cause, String text) {
    Diagnosis why = diagnosis().orElseThrow();
    assertThat(why.text()).isEqualTo(text);
    assertThat(why.cause()).isEqualTo(cause);
  }

  private int id() {
    return events.size();
  }

  private int add(TraceEvent event) {
    events.add(event);
    return event.id();
  }

  private void after(long millis) {
    now += 1_000 * millis;
  }

  private void calls() {
    add(new TraceEvent.Call(id(), now, C0, "append", 0, new Value.Text("a"), "k", NONE));
  }

  private void asks(int server) {
    AppendArgs request = new AppendArgs("k", "a", "c0", 1);
    int send = add(new TraceEvent.Send(id(), now, id(), C0, server, request, NONE, null));
    add(new TraceEvent.Deliver(id(), now, send, C0, server, send));
  }

  private void isSentAway() {
    asks(0);
    Record retry = new AppendReply(KvResult.RETRY);
    add(new TraceEvent.Reply(id(), now, id() - 2, 0, C0, retry, id() - 1, "KvServer.java:80"));
  }

  private int start(int server, int seq) {
    return start(server, seq, "op");
  }

  private int start(int server, int seq, String value) {
    return add(new TraceEvent.Call(id(), now, server, "start", seq, new Value.Text(value)));
  }

  private void chosen(int server, int seq, String value) {
    Value chosen = new Value.Text(value);
    add(TraceEvent.Result.status(id(), now, server, seq, Fate.CHOSEN, chosen, NONE));
  }
}
