package paxoslab.diagnose.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.PrepareArgs;
import paxoslab.api.Request;
import paxoslab.api.SeqArgs;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Locations;
import paxoslab.wire.Value;

/**
 * Tests that the diagnosis of a run with too many messages names the most frequent request type.
 */
class FloodDetectorTest {
  private final List<TraceEvent> events = new ArrayList<>();

  @Test
  void mostFrequentRequestTypeIsCountedWithItsRepeats() {
    send(0, new SeqArgs(0, 1));
    for (int i = 0; i < 6; i++) {
      send(1, new PrepareArgs(i / 2, 3));
      send(0, new PrepareArgs(0, i % 2 == 0 ? 1 : 7));
      send(1, new PrepareArgs(i / 2, 3));
    }

    assertThat(FloodDetector.detect(events, 1, _ -> true, peer -> "p" + peer).orElseThrow().text())
        .isEqualTo(
            "p1 sent 12 PrepareArgs requests from event 1 on,"
                + " 9 of which it had sent to the same peer before");
    assertThat(
            FloodDetector.detect(events, 0, send -> send.from() == 0, peer -> "p" + peer)
                .orElseThrow()
                .peer())
        .isZero();
    assertThat(FloodDetector.detect(events, events.size(), _ -> true, peer -> "p" + peer))
        .isEmpty();
  }

  @Test
  void requestCountsAsARepeatOfOneSentBeforeTheCountedRange() {
    send(0, new SeqArgs(0, 1));
    send(0, new SeqArgs(0, 1));

    assertThat(FloodDetector.detect(events, 1, _ -> true, peer -> "p" + peer).orElseThrow().text())
        .contains(", 1 of which");
  }

  @Test
  void equalRequestsToDifferentPeersAreNotRepeats() {
    for (int to = 0; to < 3; to++) {
      events.add(new TraceEvent.Send(to, 0, to, 0, to, new SeqArgs(0, 1), TraceEvent.NONE, null));
    }

    assertThat(FloodDetector.detect(events, 0, _ -> true, peer -> "p" + peer).orElseThrow().text())
        .contains("3 SeqArgs", "none")
        .doesNotContain("different");
  }

  @Test
  void requestTypesOfALabAreCountedSeparately() {
    for (int i = 0; i < 6; i++) {
      String type = i % 3 == 2 ? "VoteArgs" : "EntriesArgs";
      send(0, new LabRequest(new Value.Struct(type, List.of())));
    }

    assertThat(FloodDetector.detect(events, 0, _ -> true, peer -> "s" + peer).orElseThrow().text())
        .startsWith("s0 sent 4 EntriesArgs requests");
  }

  @Test
  void concurrentProposersFromRepeatedStartsAreCounted() {
    int turn = 0;
    for (int i = 0; i < 3; i++) {
      events.add(new TraceEvent.Timer(events.size(), 0, 0, TraceEvent.NONE));
      turn = events.size() - 1;
      events.add(start(4, turn, "KvServer.java:77"));
      send(0, new PrepareArgs(4, 3 * i), turn);
    }
    // The first proposer continues after a sleep; instance 5 has one proposer at a time.
    events.add(new TraceEvent.Timer(events.size(), 0, 0, 0));
    send(0, new PrepareArgs(4, 12), events.size() - 1);
    events.add(start(5, turn, "KvServer.java:80"));
    send(0, new PrepareArgs(5, 3), turn);
    send(0, new PrepareArgs(4, 15), 3);
    send(0, new PrepareArgs(4, 18), 6);

    Diagnosis why = FloodDetector.detect(events, 0, _ -> true, peer -> "s" + peer).orElseThrow();
    assertThat(why.text())
        .isEqualTo(
            "s0 seems to run several proposers for instance 4. The requests that follow from at"
                + " least 3 calls of start at KvServer.java:77 overlap in time");
    assertThat(why.cause()).isEqualTo(Cause.RIVAL_PROPOSERS);
    assertThat(why.where()).hasToString("KvServer.java:77");
  }

  @Test
  void proposerThatWaitsForItsDiskBelongsToItsStart() {
    for (int i = 0; i < 2; i++) {
      int turn = events.size();
      events.add(new TraceEvent.Timer(turn, 0, 0, TraceEvent.NONE));
      events.add(start(4, turn, "KvServer.java:77"));
      events.add(disk(TraceEvent.DiskOp.SYNC, turn));
      events.add(disk(TraceEvent.DiskOp.SYNCED, events.size() - 1));
    }
    for (int i = 0; i < 2; i++) {
      send(0, new PrepareArgs(4, 1), 3);
      send(0, new PrepareArgs(4, 2), 7);
    }

    assertThat(FloodDetector.detect(events, 0, _ -> true, peer -> "s" + peer).orElseThrow().text())
        .contains("follow from at least 2 calls of start");
  }

  @Test
  void rivalsAreShownByTwoStartsAndARequestToAnotherPeer() {
    for (int turn : List.of(0, 3)) {
      events.add(start(4, TraceEvent.NONE, null));
      PrepareArgs prepare = new PrepareArgs(4, turn);
      events.add(new TraceEvent.Send(turn + 1, 0, turn + 1, 0, 0, prepare, turn, null));
      send(0, prepare, turn);
    }
    send(0, new PrepareArgs(4, 6), 0);

    Diagnosis why = FloodDetector.detect(events, 0, _ -> true, peer -> "s" + peer).orElseThrow();
    assertThat(why.evidence()).containsExactly(0, 3, 5);
    assertThat(why.steps()).extracting(Finding.Step::event).containsExactly(0, 3, 5);
  }

  private TraceEvent disk(TraceEvent.DiskOp op, int cause) {
    return new TraceEvent.Disk(events.size(), 0, 0, op, null, null, cause, null);
  }

  @Test
  void repeatedStartsWithOneProposerAreNotReportedAsRivals() {
    for (int i = 0; i < 3; i++) {
      events.add(new TraceEvent.Timer(events.size(), 0, 0, TraceEvent.NONE));
      events.add(start(4, events.size() - 1, "KvServer.java:77"));
      send(0, new PrepareArgs(4, 3 * i), 0);
    }

    assertThat(FloodDetector.detect(events, 0, _ -> true, peer -> "s" + peer).orElseThrow().cause())
        .isEqualTo(Cause.FLOOD);
  }

  private TraceEvent start(int seq, int turn, String at) {
    Value op = new Value.Text("op");
    return new TraceEvent.Start(events.size(), 0, 0, seq, op, turn, Locations.of(at));
  }

  private void send(int from, Request<?> request, int cause) {
    int id = events.size();
    events.add(new TraceEvent.Send(id, id, id, from, 2, request, cause, null));
  }

  private void send(int from, Request<?> request) {
    int id = events.size();
    events.add(new TraceEvent.Send(id, id, id, from, 2, request, TraceEvent.NONE, null));
  }
}
