package paxoslab.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import paxoslab.api.ChooseArgs;
import paxoslab.api.Fate;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

class ChecksTest {
  @Test
  void messagesWhoseSendIsMissingAreSkipped() {
    Header header = TraceBuilder.peers(3).trace().header();
    List<TraceEvent> events =
        List.of(
            new TraceEvent.Deliver(0, 0, 0, 0, 1, TraceEvent.NONE),
            new TraceEvent.DeliverReply(1, 0, 0, 1, 0, TraceEvent.NONE),
            new TraceEvent.Drop(2, 0, TraceEvent.NONE, TraceEvent.Why.LOSS),
            new TraceEvent.Duplicate(3, 0, TraceEvent.NONE));
    assertThat(Checks.run(new Trace(header, List.of(), events, List.of()))).isEmpty();
  }

  @Test
  void serverThatSpeaksToTheWrongGroupIsNamed() {
    List<Header.Node> nodes =
        Stream.of("a0", "a1", "b0", "b1").map(name -> new Header.Node(name, "server")).toList();
    Map<String, String> params = Map.of(Header.LAB, "shards", Header.GROUPS, "a0 a1 | b0 b1");
    Header header = new Header("T01", "Two groups", 1, params, nodes, null, null, 500_000);
    List<TraceEvent> events =
        List.of(
            new TraceEvent.Send(0, 0, 0, 3, 0, new ChooseArgs(0, new Value.Text("a")), -1, null));

    assertThat(Checks.run(new Trace(header, List.of(), events, List.of())))
        .isNotEmpty()
        .allSatisfy(finding -> {
          assertThat(finding.peer()).isEqualTo(3);
          assertThat(finding.text()).startsWith("b1 sends choose \"a\" for instance 0");
        });
  }

  @Test
  void nodesWithoutNamesAreNoGroup() {
    List<Header.Node> nodes = List.of(new Header.Node("", "server"));
    Header header = new Header("T01", "No names", 1, Map.of(), nodes, null, null, 500_000);

    assertThat(Checks.run(new Trace(header, List.of(), List.of(), List.of()))).isEmpty();
  }

  @Test
  void ballotBelowZeroIsNoCrash() {
    assertThat(TraceBuilder.peers(3).start(0, "a").prepare(0, 1, -1).findings()).isEmpty();
  }

  @Test
  void aClientThatDoesWhatOnlyPeersShouldIsNoCrash() {
    List<Header.Node> nodes =
        List.of(new Header.Node("s0", "server"), new Header.Node("c0", "client"));
    Header header = new Header("T01", "Damaged", 1, Map.of(), nodes, null, null, 500_000);
    int client = 1;
    Value value = new Value.Text("a");
    List<TraceEvent> events =
        List.of(
            new TraceEvent.Start(0, 0, client, 0, value),
            new TraceEvent.Send(1, 0, 0, client, 0, new PrepareArgs(0, 1), 0, null),
            new TraceEvent.Deliver(2, 0, 0, client, 0, 1),
            new TraceEvent.Send(3, 0, 1, 0, client, new PrepareArgs(0, 2), 0, null),
            new TraceEvent.Deliver(4, 0, 1, 0, client, 3),
            new TraceEvent.Reply(5, 0, 1, client, 0, new PrepareReply(true, 2, -1, null), 4, null),
            new TraceEvent.Done(6, 0, client, 0),
            new TraceEvent.StatusIs(7, 0, client, 0, Fate.CHOSEN, value, 0, null),
            new TraceEvent.MinIs(8, 0, client, 1, 0, null),
            new TraceEvent.MaxIs(9, 0, client, 0, 0, null));

    assertThat(Checks.run(new Trace(header, List.of(), events, List.of()))).isNotEmpty();
  }
}
