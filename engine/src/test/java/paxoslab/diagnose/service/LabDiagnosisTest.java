package paxoslab.diagnose.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/** Why a client of a lab waits: servers 0 and 1, and client 2. */
class LabDiagnosisTest {
  private static final int CLIENT = 2;
  private static final Header HEADER = StalledOperationTest.header("any", "g1a", "g1b", "c0", "c1");

  private final List<TraceEvent> events = new ArrayList<>();

  private int next() {
    return events.size();
  }

  private void asks(int server, boolean ok) {
    asks(CLIENT, server, ok);
  }

  private void asks(int client, int server, boolean ok) {
    asks(client, client, server, ok);
  }

  /** A node asks a server for something that a client's operation needs. */
  private void asks(int client, int node, int server, boolean ok) {
    Value.Struct body =
        new Value.Struct(
            "Any",
            List.of(
                new Value.Field("ok", new Value.Scalar(ok)),
                new Value.Field("clientId", new Value.Scalar(client))));
    int send = next();
    events.add(new Send(send, send, send, node, server, new LabRequest(body), 0, "Client:1"));
    events.add(new Reply(next(), next(), send, server, node, new LabReply(body), send, "Server:7"));
  }

  private void calls(int node, String op, int seq) {
    events.add(new Call(next(), next(), node, op, seq, null, null, TraceEvent.NONE, "Log:" + seq));
  }

  @Test
  void lastAttemptsCountLateRepliesAndLeaveOutTheCallInFlight() {
    calls(CLIENT, "get", 0);
    int rejected = next();
    asks(0, false);
    events.add(new TraceEvent.DeliverReply(next(), next(), rejected, 0, CLIENT, rejected + 1));
    for (int i = 0; i < 2; i++) {
      int rpc = next();
      asks(1, true);
      events.add(new TraceEvent.Timeout(next(), next(), rpc, CLIENT, rpc));
      events.add(new TraceEvent.Drop(next(), next(), rpc + 1, TraceEvent.Why.LATE));
    }
    asks(1, true);

    assertThat(LastAttempts.of(events, CLIENT, HEADER).orElseThrow().words())
        .contains(
            "c0's last 3 finished RPCs",
            "1 Any request was rejected",
            "2 Any requests were answered with a late reply")
        .doesNotContain("lost");
  }

  @Test
  void lastAttemptsThatAreAllAlikeAreCountedOnce() {
    calls(CLIENT, "get", 0);
    for (int i = 0; i < 7; i++) {
      int rpc = next();
      asks(0, false);
      events.add(new TraceEvent.DeliverReply(next(), next(), rpc, 0, CLIENT, rpc + 1));
    }

    assertThat(LastAttempts.of(events, CLIENT, HEADER).orElseThrow().words()).containsOnlyOnce("7");
  }

  @Test
  void clientIsServedOnlyIfAllOfItsManyLastAttemptsWereAnswered() {
    calls(CLIENT, "get", 0);
    List<Boolean> served = new ArrayList<>();
    for (int i = 0; i <= 50; i++) {
      int rpc = next();
      asks(0, i < 50);
      events.add(new TraceEvent.DeliverReply(next(), next(), rpc, 0, CLIENT, rpc + 1));
      served.add(LastAttempts.allAnswered(events, CLIENT));
    }

    assertThat(served).containsOnlyOnce(true).endsWith(true, false);
  }

  @Test
  void lastAttemptsTellRejectionsThatTheClientNeverGot() {
    calls(CLIENT, "get", 0);
    int late = next();
    asks(0, false);
    events.add(new TraceEvent.Timeout(next(), next(), late, CLIENT, late));
    events.add(new TraceEvent.Drop(next(), next(), late + 1, TraceEvent.Why.LATE));
    int lost = next();
    asks(0, false);
    events.add(new TraceEvent.Drop(next(), next(), lost + 1, TraceEvent.Why.LOSS));
    events.add(new TraceEvent.Timeout(next(), next(), lost, CLIENT, lost));

    assertThat(LastAttempts.of(events, CLIENT, HEADER).orElseThrow().words())
        .contains("late reply", "didn't arrive");
  }

  @Test
  void serverThatRefusesIsNamedWithItsLine() {
    calls(CLIENT, "get", 0);
    asks(0, false);
    asks(1, true);
    asks(0, false);
    Diagnosis why = StalledOperation.in(events, CLIENT, HEADER).orElseThrow();
    assertThat(why.cause()).isEqualTo(Cause.SERVER_REFUSES);
    assertThat(why.text()).isEqualTo("g1a rejected its requests 2 times");
    assertThat(why.where()).isEqualTo("Server:7");
  }

  private String refused() {
    return StalledOperation.in(events, CLIENT, HEADER).orElseThrow().text();
  }

  @Test
  void clientThatNeverAsksAgainIsNamed() {
    calls(CLIENT, "get", 0);
    sends(0, 2_000);
    assertThat(byClient(5_000_000)).isEqualTo("c0 asked g1a at 2 ms and has asked no server since");
  }

  @Test
  void clientThatNeverAsksAgainIsShownWhereItsLastCallEnded() {
    calls(CLIENT, "get", 0);
    sends(0, 2_000);
    events.add(new TraceEvent.Timeout(next(), 502_000, 1, CLIENT, 1));
    events.add(new TraceEvent.Note(next(), 5_000_000, "the bound is missed"));

    assertThat(StalledOperation.in(events, CLIENT, HEADER).orElseThrow().evidence())
        .containsExactly(0, 1, 2);
  }

  @Test
  void clientThatAsksNobodyButADeadServerIsNamed() {
    calls(CLIENT, "get", 0);
    events.add(new Kill(next(), 1_000, 0));
    sends(0, 2_000);
    sends(0, 5_000_000);
    assertThat(byClient(5_000_000))
        .isEqualTo("c0 keeps asking g1a although g1a was killed at 1 ms");

    sends(1, 5_000_000);
    assertThat(byClient(5_000_000)).as("it has just tried another one").isEmpty();
  }

  @Test
  void clientThatStaysWithAServerWithoutAMajorityIsShownWithThePartition() {
    calls(CLIENT, "get", 0);
    int partition = next();
    events.add(new TraceEvent.Partition(partition, 1_000, "0 | 1"));
    sends(1, 1_500);
    sends(0, 2_000);
    sends(0, 5_000_000);

    Diagnosis why = StalledOperation.in(events, CLIENT, HEADER).orElseThrow();
    assertThat(why.peer()).isEqualTo(CLIENT);
    assertThat(why.evidence()).contains(partition);
    assertThat(why.text()).contains("g1a").doesNotContain("asks only");

    sends(1, 5_000_000);
    assertThat(byClient(5_000_000)).as("it has just tried another one").isEmpty();
  }

  @Test
  void serverThatHasJustCrashedIsNotSaidToReachItself() {
    calls(CLIENT, "get", 0);
    events.add(new TraceEvent.Partition(next(), 1_000, "0 | 1"));
    sends(0, 2_000);
    sends(0, 5_000_000);
    events.add(new Kill(next(), 5_000_000, 0));

    assertThat(byClient(5_000_000)).isEmpty();
  }

  @Test
  void serverThatReachesItsOwnGroupIsNotCutOff() {
    Header groups =
        new Header(
            "T01",
            "",
            1,
            Map.of(Header.LAB, "any", Header.GROUPS, "g1a | g1b"),
            HEADER.nodes(),
            null,
            null,
            Header.RPC_TIMEOUT_MICROS);
    calls(CLIENT, "get", 0);
    events.add(new TraceEvent.Partition(next(), 1_000, "0 | 1"));
    sends(0, 2_000);
    sends(0, 5_000_000);

    assertThat(StalledOperation.in(events, CLIENT, groups)).isEmpty();
  }

  @Test
  void lastAttemptsSayThatTheRepliesWereOk() {
    calls(CLIENT, "get", 0);
    for (int i = 0; i < 2; i++) {
      int rpc = next();
      asks(0, true);
      events.add(new TraceEvent.DeliverReply(next(), next(), rpc, 0, CLIENT, rpc + 1));
    }

    assertThat(LastAttempts.of(events, CLIENT, HEADER).orElseThrow().words()).contains("ok");
  }

  @ParameterizedTest
  @CsvSource({"opId, true, true", "opId, false, false", "configuration, true, false"})
  void clientIsBlamedIfItRepeatsAnOperationThatWasAcknowledged(
      String field, boolean ok, boolean blamed) {
    calls(CLIENT, "get", 0);
    LabRequest request = new LabRequest(struct(field, 1));
    events.add(new Send(1, 1, 1, CLIENT, 0, request, 0, "Client:1"));
    events.add(new Reply(2, 2, 1, 0, CLIENT, new LabReply(struct("ok", ok)), 1, "Server:7"));
    events.add(new TraceEvent.DeliverReply(3, 3, 1, 0, CLIENT, 2));
    events.add(new Send(4, 4, 4, CLIENT, 1, request, 3, "Client:1"));
    events.add(new Send(5, 5_000_000, 5, CLIENT, 1, request, 3, "Client:1"));

    assertThat(StalledOperation.in(events, CLIENT, HEADER).map(Diagnosis::evidence))
        .isEqualTo(blamed ? Optional.of(List.of(0, 3, 4)) : Optional.empty());
  }

  private static Value.Struct struct(String field, Object value) {
    return new Value.Struct("Any", List.of(new Value.Field(field, new Value.Scalar(value))));
  }

  private void sends(int server, long time) {
    LabRequest request = new LabRequest(new Value.Struct("Any", List.of()));
    events.add(new Send(next(), time, next(), CLIENT, server, request, 0, "Client:1"));
  }

  private String byClient(long now) {
    events.add(new TraceEvent.Note(next(), now, "the bound is missed"));
    return StalledOperation.in(events, CLIENT, HEADER).map(Diagnosis::text).orElse("");
  }

  @Test
  void clientThatAsksOnlyThoseWhoRefuseIsNamed() {
    calls(CLIENT, "get", 0);
    asks(1, false);
    asks(1, false);
    Diagnosis why = StalledOperation.in(events, CLIENT, HEADER).orElseThrow();
    assertThat(why.peer()).isEqualTo(CLIENT);
    assertThat(why.text())
        .isEqualTo("g1b rejected its requests 2 times, and c0 tries no other server");
  }

  @Test
  void clientThatAllServersRefuseHasNobodyElseToAsk() {
    calls(CLIENT, "get", 0);
    asks(1, false);
    asks(0, false);
    Diagnosis why = StalledOperation.in(events, CLIENT, HEADER).orElseThrow();
    assertThat(why.cause()).isEqualTo(Cause.SERVER_REFUSES);
    assertThat(why.text()).isEqualTo("g1a and g1b rejected its requests 2 times");
  }

  @Test
  void scriptedServerIsNotBlamedForItsRejections() {
    calls(CLIENT, "get", 0);
    asks(0, false);
    asks(1, false);
    Reply last = (Reply) events.remove(next() - 1);
    events.add(
        new Reply(
            last.id(),
            last.t(),
            last.rpc(),
            1,
            CLIENT,
            last.msg(),
            last.cause(),
            TraceEvent.PLAYED));
    assertThat(StalledOperation.in(events, CLIENT, HEADER).orElseThrow().peer()).isZero();
  }

  @Test
  void rejectionsAreShownWithWhatAnotherServerLastToldTheClient() {
    calls(CLIENT, "get", 0);
    asks(0, false);
    asks(1, true);
    int told = next() - 1;
    asks(0, false);
    int rejected = next() - 1;
    asks(1, true);

    assertThat(StalledOperation.in(events, CLIENT, HEADER).orElseThrow().evidence())
        .contains(told)
        .endsWith(rejected);
  }

  @Test
  void rejectionsThatEndedLongAgoDoNotExplainTheWait() {
    calls(CLIENT, "get", 0);
    asks(0, false);
    asks(0, false);
    sends(0, 30_000_000);
    assertThat(StalledOperation.in(events, CLIENT, HEADER)).isEmpty();
  }

  @Test
  void serverThatRejectedOnlyLongAgoIsNeitherNamedNorCounted() {
    calls(CLIENT, "get", 0);
    asks(0, false);
    for (int i = 0; i < 7; i++) {
      asks(1, false);
    }
    assertThat(refused()).contains("g1b", "7").doesNotContain("g1a");
  }

  @Test
  void refusalsOfAnEarlierOperationDoNotCount() {
    calls(CLIENT, "get", 0);
    asks(0, false);
    asks(0, false);
    calls(CLIENT, "get", 1);
    asks(0, true);
    assertThat(StalledOperation.in(events, CLIENT, HEADER)).isEmpty();
  }

  @Test
  void rejectionsAreNotBlamedWhileAnotherServerKeepsTheClientWaiting() {
    calls(CLIENT, "get", 0);
    for (int round = 0; round < 3; round++) {
      asks(0, false);
      int rpc = next();
      sends(1, rpc);
      events.add(new TraceEvent.Deliver(next(), next(), rpc, CLIENT, 1, rpc));
    }
    Diagnosis why = StalledOperation.in(events, CLIENT, HEADER).orElseThrow();
    assertThat(why.peer()).isEqualTo(1);
    assertThat(why.evidence()).endsWith(next() - 1);

    asks(1, false);
    assertThat(StalledOperation.in(events, CLIENT, HEADER).map(Diagnosis::cause))
        .contains(Cause.SERVER_REFUSES);
  }

  @ParameterizedTest
  @CsvSource({"1, false, true", "1, true, true", "0, false, false"})
  void silentServerIsNotDeniedItsEarlierReply(int replier, boolean ok, boolean replied) {
    calls(CLIENT, "get", 0);
    asks(replier, ok);
    for (int round = 0; round < 5; round++) {
      int rpc = next();
      sends(1, rpc);
      events.add(new TraceEvent.Deliver(next(), next(), rpc, CLIENT, 1, rpc));
    }
    Diagnosis why = StalledOperation.in(events, CLIENT, HEADER).orElseThrow();

    assertThat(why.headline().contains("no longer")).isEqualTo(replied);
  }

  @Test
  void silentServerIsShownWithTheRejectionsOfItsOwnRequests() {
    calls(CLIENT, "get", 0);
    for (int round = 0; round < 17; round++) {
      asks(CLIENT, 1, 0, round == 3);
      int rpc = next();
      sends(1, rpc);
      events.add(new TraceEvent.Deliver(next(), next(), rpc, CLIENT, 1, rpc));
    }
    Diagnosis why = StalledOperation.in(events, CLIENT, HEADER).orElseThrow();

    assertThat(why.text()).contains(" 13 ");
    assertThat(why.evidence()).contains(next() - 3).endsWith(next() - 1);

    asks(CLIENT, 1, 1, true);
    assertThat(StalledOperation.in(events, CLIENT, HEADER).orElseThrow().cause())
        .isEqualTo(Cause.SERVER_SILENT)
        .isNotEqualTo(why.cause());
  }
}
