package paxoslab.diagnose;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.trace.TraceEvent.NONE;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import paxoslab.api.KvResult;
import paxoslab.api.PutArgs;
import paxoslab.api.PutReply;
import paxoslab.rules.LabRules;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;

class OperationHistoryTest {
  private static final int CLIENT = 2;
  private static final PutArgs PUT = new PutArgs("k", "v", "c", 3);
  private static final List<Header.Node> NODES =
      List.of(
          new Header.Node("s0", Header.Node.SERVER),
          new Header.Node("s1", Header.Node.SERVER),
          new Header.Node("c0", Header.Node.CLIENT));
  private static final Header HEADER =
      new Header("T01", "", 1, Map.of(), NODES, null, null, Header.RPC_TIMEOUT_MICROS);

  private final List<TraceEvent> events = new ArrayList<>();

  private int add(TraceEvent event) {
    events.add(event);
    return event.id();
  }

  private void send(int server, PutArgs request, KvResult result) {
    int id = events.size();
    add(
        new TraceEvent.Send(
            id, 0, id, CLIENT, server, request, 0, Location.parse("C:" + request.opId())));
    add(new TraceEvent.Deliver(id + 1, 0, id, CLIENT, server, id));
    add(
        new TraceEvent.Reply(
            id + 2, 0, id, server, CLIENT, new PutReply(result), id + 1, Location.parse("S:1")));
    add(new TraceEvent.DeliverReply(id + 3, 0, id, server, CLIENT, id + 2));
  }

  /** The report on a put, which the client completes after the sends so far. */
  private List<String> report() {
    int result = add(new TraceEvent.Return(events.size(), 0, CLIENT, "put", 0, null, NONE));
    int next = add(new TraceEvent.Invoke(events.size(), 0, CLIENT, "get", 1, "later", null));
    Finding wrong =
        Finding.of(LabRules.LINEARIZABLE, "Wrong.").at(next, CLIENT).shownBy(List.of(result), null);
    return Explanation.of(
            wrong, new Trace(HEADER, List.of(), events, List.of()), new Heading("T01", "", "", 1))
        .text()
        .lines()
        .toList();
  }

  @Test
  void equalRetriesShareARowAndAChangedRequestShowsItsFields() {
    add(new TraceEvent.Invoke(0, 0, CLIENT, "put", 0, "k", null));
    for (int round = 0; round < 7; round++) {
      send(0, PUT, KvResult.RETRY);
      send(1, PUT, KvResult.RETRY);
    }
    send(1, new PutArgs("v", "k", "c", 9), KvResult.DONE);

    List<String> report = report();
    assertThat(report)
        .filteredOn(row -> row.contains("retry"))
        .hasSize(2)
        .allMatch(row -> row.contains("7 times"));
    assertThat(String.join("\n", report))
        .containsSubsequence(
            "opId=3", "C:3", "s0", "s1", "key=\"v\"", "opId=9", "C:9", "s1", "done", "get(later)");
  }

  @Test
  void aLongHistoryKeepsItsEnds() {
    add(new TraceEvent.Invoke(0, 0, CLIENT, "put", 0, "k", null));
    for (int opId = 100; opId < 200; opId++) {
      send(0, new PutArgs("k", "v", "c", opId), KvResult.RETRY);
    }

    List<String> report = report();
    assertThat(report).hasSizeLessThan(30).allMatch(row -> row.length() <= Block.WIDTH);
    assertThat(String.join("\n", report)).contains("opId=100", "opId=199");
  }
}
