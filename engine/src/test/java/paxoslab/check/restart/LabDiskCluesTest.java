package paxoslab.check.restart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Severity;
import paxoslab.trace.Facts;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Locations;
import paxoslab.wire.Value;

/** Which crashes and deletions a lab's report mentions. Server s1 sends requests to s0. */
class LabDiskCluesTest {
  private static final int NONE = TraceEvent.NONE;
  private static final Header HEADER =
      new Header(
          "X01",
          "",
          1,
          Map.of(Header.LAB, "own"),
          List.of(
              new Header.Node("s0", Header.Node.SERVER), new Header.Node("s1", Header.Node.SERVER)),
          null,
          null,
          500_000);

  private final List<TraceEvent> events = new ArrayList<>();
  private int request = NONE;

  private int add(TraceEvent event) {
    events.add(event);
    return event.id();
  }

  private void arrives() {
    int id = events.size();
    LabRequest any = new LabRequest(new Value.Struct("Any", List.of()));
    add(new TraceEvent.Send(id, 0, id, 1, 0, any, NONE, null));
    request = add(new TraceEvent.Deliver(id + 1, 0, id, 1, 0, id));
  }

  private int replies(boolean ok) {
    Value.Field field = new Value.Field("ok", new Value.Scalar(ok));
    LabReply reply = new LabReply(new Value.Struct("Ack", List.of(field)));
    return add(new TraceEvent.Reply(events.size(), 0, request - 1, 0, 1, reply, request, null));
  }

  private int delivered(int reply) {
    add(new TraceEvent.DeliverReply(events.size(), 0, request - 1, 0, 1, reply));
    return reply;
  }

  private int disk(DiskOp op, String name, String text, int cause) {
    Value value = text == null ? null : new Value.Text(text);
    String line = "Server.java:" + events.size();
    return add(
        new TraceEvent.Disk(events.size(), 0, 0, op, name, value, cause, Locations.of(line)));
  }

  private int writes(String name, String text) {
    return disk(DiskOp.WRITE, name, text, request);
  }

  private int crashes(int... lost) {
    int crash = add(new TraceEvent.Kill(events.size(), 0, 0));
    for (int write : lost) {
      disk(DiskOp.LOST, ((TraceEvent.Disk) events.get(write)).name(), "", write);
    }
    add(new TraceEvent.Restart(events.size(), 0, 0, false));
    return crash;
  }

  private List<Integer> evidenceOf(RuleEntry symptom) {
    return UndoneWriteHint.addTo(Finding.of(symptom, "Wrong."), HEADER, events).evidence();
  }

  /** A violation at a new reply of s0, which lacks the value that an earlier reply acknowledged. */
  private Finding forgets(String value, int acknowledged) {
    arrives();
    int shows = replies(true);
    RuleEntry law = RuleEntry.ofLab(Severity.HARD, "kept", "Values stay.", "", "");
    Finding finding =
        Finding.of(law, "s0 lacks it.")
            .by(law)
            .at(shows, 0)
            .shownBy(List.of(acknowledged, shows), null)
            .with(Facts.NONE.withValues(List.of(value), List.of()));
    return CrashExplainer.explain(finding, HEADER, events);
  }

  @Test
  void crashThatUndidAnAcknowledgedWriteIsShownInsteadOfALaterHarmlessOne() {
    arrives();
    int write = writes("log", "a");
    int reply = delivered(replies(true));
    int crash = crashes(write);
    arrives();
    int unheard = writes("log", "b");
    replies(true);
    crashes(unheard);

    assertThat(evidenceOf(LabRules.LINEARIZABLE)).containsExactly(write, reply, crash);
    assertThat(evidenceOf(LabRules.PROGRESS)).containsExactly(write, reply, crash);
  }

  @Test
  void rejectionOrReplyBeforeTheWriteDoesNotCountAsAcknowledgingIt() {
    arrives();
    int write = writes("log", "a");
    delivered(replies(false));
    arrives();
    delivered(replies(true));
    crashes(write, writes("log", "b"));

    assertThat(evidenceOf(LabRules.LINEARIZABLE)).isEmpty();
  }

  @Test
  void crashBetweenTwoWritesOfOneStepIsShownWithAWrongResultOnly() {
    arrives();
    int kept = writes("view", "2");
    int lost = writes("log", "a");
    int crash = crashes(lost);

    assertThat(evidenceOf(LabRules.LINEARIZABLE)).containsExactly(kept, lost, crash);
    assertThat(evidenceOf(LabRules.PROGRESS)).isEmpty();
  }

  @Test
  void crashThatUndidAWholeStepIsNotShown() {
    arrives();
    writes("term", "1");
    arrives();
    crashes(writes("view", "2"), writes("log", "a"));

    assertThat(evidenceOf(LabRules.LINEARIZABLE)).isEmpty();
  }

  @Test
  void deletionAfterTheLastRestartIsBlamedInsteadOfTheCrash() {
    arrives();
    writes("slot-3", "v9");
    int reply = replies(true);
    int crash = crashes();
    int deletion = disk(DiskOp.DELETE, "slot-3", null, NONE);
    Finding found = forgets("v9", reply);

    assertThat(found.evidence()).contains(deletion).doesNotContain(crash);
    assertThat(found.where()).isEqualTo(events.get(deletion).at());
  }

  @Test
  void deletionOfARecordThatASnapshotCoversIsNotBlamed() {
    arrives();
    writes("slot-3", "v9");
    int reply = replies(true);
    writes("snapshot", "v8v9");
    int deletion = disk(DiskOp.DELETE, "slot-3", null, NONE);

    assertThat(forgets("v9", reply).evidence()).doesNotContain(deletion);
  }
}
