package paxoslab.visualizer.playback.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

class SlotLogTest {
  private static final String AT = "log {values} at {slot} in {ballot}";
  private static final String FROM = "log {values} from {slot} in {ballot}";
  private static final String LISTED = "log {all.value} at {all.slot} in {all.ballot}";
  private static final String UP_TO = "chosen up to {chosen} in {ballot}";

  private final List<TraceEvent> events = new ArrayList<>();

  /** s0 sends values to another server; returns the id of the request. */
  private int send(int to, int ballot, int slot, int chosen, String... values) {
    List<Value> texts = Stream.of(values).<Value>map(Value.Text::new).toList();
    return send(to, ballot, slot, chosen, texts);
  }

  private int send(int to, int ballot, int slot, int chosen, List<Value> texts) {
    List<Value.Field> fields =
        List.of(
            new Value.Field("ballot", new Value.Scalar(ballot)),
            new Value.Field("slot", new Value.Scalar(slot)),
            new Value.Field("chosen", new Value.Scalar(chosen)),
            new Value.Field("values", new Value.Sequence(texts)));
    int id = events.size();
    LabRequest request = new LabRequest(new Value.Struct("Propose", fields));
    events.add(new TraceEvent.Send(id, id, id, 0, to, request, TraceEvent.NONE, null));
    return id;
  }

  private void roundTrip(int send, boolean ok) {
    int to = ((TraceEvent.Send) events.get(send)).to();
    int id = events.size();
    var fields = List.of(new Value.Field("ok", new Value.Scalar(ok)));
    LabReply reply = new LabReply(new Value.Struct("Voted", fields));
    events.add(new TraceEvent.Deliver(id, id, send, 0, to, send));
    events.add(new TraceEvent.Reply(id + 1, id + 1, send, to, 0, reply, id, null));
    events.add(new TraceEvent.DeliverReply(id + 2, id + 2, send, to, 0, id + 1));
  }

  private SlotLog log(String... forms) {
    var nodes = Stream.of("s0", "s1", "s2").map(name -> new Header.Node(name, Header.Node.SERVER));
    Header header =
        new Header("T", "test", 1, Map.of("lab", "slots"), nodes.toList(), null, null, 500_000);
    SlotInference columns =
        new SlotInference(new Timeline(new Trace(header, List.of(), events, List.of())));
    Stream.of(forms).forEach(form -> assertThat(columns.declare("Propose", form)).isTrue());
    SlotLog log = new SlotLog("log", "ballot");
    events.forEach(event -> columns.process(event.id(), log));
    return log;
  }

  /** s0 writes a proposal to its disk. */
  private void write(int slot, int ballot, String value) {
    List<Value.Field> fields =
        List.of(
            new Value.Field("slot", new Value.Scalar(slot)),
            new Value.Field("ballot", new Value.Scalar(ballot)),
            new Value.Field("value", new Value.Text(value)));
    Value proposal = new Value.Struct("Proposal", fields);
    int id = events.size();
    events.add(
        new TraceEvent.Disk(id, id, 0, DiskOp.WRITE, "any", proposal, TraceEvent.NONE, null));
  }

  @Test
  void aProposalThatIsWrittenButNeverSentIsInTheLog() {
    write(2, 7, "x");

    assertThat(slots(log(LISTED), 0)).containsExactly("_", "x");
  }

  @Test
  void aLeadersVoteInAnEarlierBallotDoesNotCountForItsMajority() {
    write(1, 3, "x");
    roundTrip(send(1, 6, 1, 0, "x"), true);
    assertThat(slots(log(AT, LISTED), 0)).containsExactly("x");

    write(1, 6, "x");
    roundTrip(send(1, 6, 1, 0, "x"), true);
    assertThat(slots(log(AT, LISTED), 0)).containsExactly("x!");
  }

  @Test
  void aRestartedServerHasTheBallotThatItSaved() {
    write(1, 3, "x");
    send(1, 6, 1, 0, "x");
    int id = events.size();
    events.add(new TraceEvent.Kill(id, id, 0));
    events.add(new TraceEvent.Restart(id + 1, id + 1, 0, false));

    assertThat(log(AT, LISTED).entryInSlot(id + 1, 0, 1).epoch()).isEqualTo(3);
  }

  /** A hole is "_", and a chosen value ends with "!". */
  private static List<String> slots(LogHistory log, int lane) {
    List<String> slots = new ArrayList<>();
    for (var entry : log.at(Integer.MAX_VALUE, lane)) {
      String mark = entry.chosen() ? "!" : "";
      slots.add(entry.isHole() ? "_" : entry.text() + mark);
    }
    return slots;
  }

  @Test
  void aProposalThatItsServerDeletesFromItsDiskLeavesAHole() {
    Value command =
        new Value.Struct("Command", List.of(new Value.Field("text", new Value.Text("a"))));
    int sent = send(1, 1, 1, 0, List.of(command));
    roundTrip(sent, true);
    int id = events.size();
    events.add(new TraceEvent.Disk(id, id, 1, DiskOp.WRITE, "slot-1", command, sent + 1, null));
    events.add(new TraceEvent.Disk(id + 1, id, 1, DiskOp.DELETE, "slot-1", null, sent + 1, null));

    assertThat(log(AT).entryInSlot(id, 1, 1).isHole()).isFalse();
    assertThat(log(AT).entryInSlot(id + 1, 1, 1).isHole()).isTrue();
  }

  @Test
  void aValueReplacesItsSlotAndNoOther() {
    roundTrip(send(1, 1, 3, 0, "c"), true);
    roundTrip(send(1, 1, 1, 0, "a"), true);
    roundTrip(send(1, 4, 1, 0, "b"), true);
    roundTrip(send(1, 2, 2, 0, "rejected"), false);

    assertThat(slots(log(AT), 1)).containsExactly("b", "_", "c");
  }

  @Test
  void aListIsOneBatchOrFillsConsecutiveSlots() {
    roundTrip(send(1, 1, 2, 0, "a", "b"), true);

    assertThat(slots(log(AT), 1)).containsExactly("_", "a+b");
    assertThat(slots(log(FROM), 1)).containsExactly("_", "a", "b");
  }

  @Test
  void aLeaderThatSendsToItselfNeedsTheReplyToCountItsOwnVote() {
    roundTrip(send(1, 1, 1, 0, "a"), true);
    int own = send(0, 1, 2, 0, "b");
    roundTrip(send(1, 1, 2, 0, "b"), true);
    assertThat(slots(log(AT), 0)).containsExactly("a!", "b");

    roundTrip(own, true);
    assertThat(slots(log(AT), 0)).containsExactly("a!", "b!");
  }

  @Test
  void anIndexMarksOnlyTheSlotsOfItsBallotAsChosen() {
    roundTrip(send(1, 1, 1, 0, "old"), true);
    roundTrip(send(1, 4, 2, 0, "a"), true);
    roundTrip(send(1, 4, 3, 2, "b"), true);

    assertThat(slots(log(AT, UP_TO), 1)).containsExactly("old", "a!", "b");
  }

  @Test
  void aReplyShowsTheSlotsOfItsServer() {
    var carried = ((LabRequest) ((TraceEvent.Send) events.get(send(1, 1, 2, 0, "a"))).msg()).body();
    events.add(new TraceEvent.Reply(1, 1, 0, 2, 1, new LabReply(carried), TraceEvent.NONE, null));

    assertThat(slots(log(AT), 2)).containsExactly("_", "a");
  }

  @Test
  void impossibleSlotsAreLeftOut() {
    roundTrip(send(1, 1, Integer.MAX_VALUE, 0, "a"), true);
    roundTrip(send(1, 1, -1, 0, "b"), true);

    assertThat(slots(log(AT), 1)).isEmpty();
  }

  @Test
  void aCrashLeavesHolesWhereTheDiskLacksTheValue() {
    roundTrip(send(1, 1, 1, 0, "a", "b", "c"), true);
    SlotLog log = log(FROM);

    log.recordCrash(
        events.size(), 0, List.of(new ReconstructedDisks.Entry("2", new Value.Text("b"), null, 0)));

    assertThat(slots(log, 0)).containsExactly("_", "b");
  }

  @Test
  void theDiagramOfALeaderChangeHasAllOfPhase2() throws IOException {
    Path root = ProjectRoot.ofProcess();
    Labs.tryLoad("multipaxos", root);
    Path file = root.resolve("labs/multipaxos/gallery/03-deposed-leader.jsonl");
    Timeline run = new Timeline(TraceFile.open(file).trace());
    ServerTable table = ServerTable.of(run);

    List<Arrow> phase2 =
        run.arrows().stream().filter(a -> table.belongsToPhase2(a.start())).toList();

    assertThat(phase2).anyMatch(Arrow::rejected).anyMatch(Arrow::isLost);
    assertThat(phase2).allMatch(arrow -> EventSelection.of(run).forWholeRun().get(arrow.start()));
    assertThat(slots(table.log(), 2)).containsExactly("a!", "b!", "x!");
  }

  @Test
  void aLabelCountsAllSlotsOfItsMessageAndNotOnlyTheNewOnes() {
    roundTrip(send(1, 1, 1, 0, "a", "b"), true);
    int resend = send(1, 1, 1, 0, "a", "b", "c", "d", "e");
    roundTrip(resend, true);

    assertThat(log(FROM).updateAt(resend, 0).label()).contains("5");
    assertThat(log(FROM).updateAt(resend + 1, 1).label()).contains("5");
  }
}
