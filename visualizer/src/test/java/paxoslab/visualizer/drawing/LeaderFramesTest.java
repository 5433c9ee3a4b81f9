package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.RunPalette;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/** One election has one frame, and the legend explains only what is drawn. */
class LeaderFramesTest {
  private final List<TraceEvent> events = new ArrayList<>();

  private static Value.Field field(String name, Object scalar) {
    return new Value.Field(name, new Value.Scalar(scalar));
  }

  private int send(int from, int to, String type, int ballot) {
    int id = events.size();
    var request = new LabRequest(new Value.Struct(type, List.of(field("ballot", ballot))));
    events.add(new TraceEvent.Send(id, id, id, from, to, request, id - 1, null));
    return id;
  }

  /** Delivers a request without a reply. */
  private int deliver(int sent) {
    TraceEvent.Send send = (TraceEvent.Send) events.get(sent);
    int id = events.size();
    events.add(new TraceEvent.Deliver(id, id, sent, send.from(), send.to(), sent));
    return id;
  }

  private void promise(int from, int to, int ballot) {
    int sent = send(to, from, "PrepareArgs", ballot);
    int got = deliver(sent);
    var fields = List.of(field("ok", true), field("ballot", ballot));
    var reply = new LabReply(new Value.Struct("PrepareReply", fields));
    events.add(new TraceEvent.Reply(got + 1, got + 1, sent, from, to, reply, got, null));
    events.add(new TraceEvent.DeliverReply(got + 2, got + 2, sent, from, to, got + 1));
  }

  private Timeline run(Finding... findings) {
    Labs.tryLoad("multipaxos", ProjectRoot.ofProcess());
    var nodes = Stream.of("s0", "s1", "s2").map(name -> new Header.Node(name, Header.Node.SERVER));
    var params = Map.of("lab", "multipaxos");
    Header header = new Header("T", "test", 1, params, nodes.toList(), null, null, 500_000);
    return new Timeline(new Trace(header, List.of(), events, List.of(findings)));
  }

  private static Drawing drawn(Timeline run) {
    return new Diagram(run, (text, font) -> text.length() * font.size() * 0.5)
        .draw(DrawingOptions.of(1600, 900, Theme.DARK), run.size() - 1);
  }

  @Test
  void aLeaderThatIgnoresAHigherBallotKeepsItsFrame() {
    int leads = send(2, 0, "AcceptArgs", 2);
    deliver(send(0, 2, "PrepareArgs", 3));
    send(2, 0, "AcceptArgs", 2);
    Timeline run = run();

    assertThat(Roles.of(run).leadershipStarts(run)).containsExactly(leads);
  }

  @Test
  void aDeposedLeadersViolatingRequestStartsNoFrame() {
    int leads = send(0, 1, "AcceptArgs", 3);
    promise(0, 1, 4);
    int stale = send(0, 1, "AcceptArgs", 3);
    Timeline run =
        run(new Finding(ViolatedRule.withId("any"), Severity.HARD, stale, 0, "", List.of(), null));

    assertThat(Roles.of(run).leadershipStarts(run)).containsExactly(leads);
    assertThat(Roles.of(run).at(stale, 0).epoch()).isEqualTo(4);
  }

  @Test
  void aLeaderThatResumesAfterACrashHasNoNewVotes() {
    promise(1, 0, 3);
    int leads = send(0, 1, "AcceptArgs", 3);
    events.add(new TraceEvent.Kill(leads + 1, leads + 1, 0));
    events.add(new TraceEvent.Restart(leads + 2, leads + 2, 0, false));
    int laterRequest = send(0, 1, "AcceptArgs", 3);
    ServerTable table = ServerTable.of(run());

    assertThat(table.votesLabel(leads, 0)).contains("s1");
    assertThat(table.votesLabel(laterRequest, 0)).isEmpty();
  }

  @Test
  void ballotZeroBeginsWhereAServerFirstStatesIt() {
    deliver(send(0, 2, "PrepareArgs", 0));
    promise(1, 0, 0);
    int fill = Theme.DARK.faint(new RunPalette(run(), Theme.DARK).termInk(0), LaneMarks.SHADE);

    var boxes = drawn(run()).marks(Mark.Box.class);

    assertThat(boxes.stream().filter(box -> box.ink() == fill).map(Mark.Box::x))
        .hasSizeGreaterThan(1)
        .doesNotHaveDuplicates();
  }

  @Test
  void twoRibbonsOfOneColourHaveAGapBetweenThem() {
    promise(1, 0, 1);
    for (int ballot = 2; ballot <= 5; ballot++) {
      promise(2, 0, ballot);
    }
    promise(1, 0, 6);
    int fill = Theme.DARK.faint(new RunPalette(run(), Theme.DARK).termInk(6), LaneMarks.SHADE);

    List<Mark.Box> boxes = drawn(run()).marks(Mark.Box.class);
    Mark.Box last =
        boxes.stream()
            .filter(box -> box.ink() == fill)
            .max(Comparator.comparing(Mark.Box::x))
            .orElseThrow();

    assertThat(boxes)
        .filteredOn(box -> box.ink() == Theme.DARK.ground() && box.y() == last.y())
        .anyMatch(gap -> Math.abs(gap.x() + gap.width() - last.x()) < 1);
  }

  @Test
  void aBallotThatLastsBetweenTwoDrawnStepsHasItsRibbon() {
    int first = send(2, 1, "PrepareArgs", 1);
    promise(0, 2, 1);
    int later = events.size();
    events.add(new TraceEvent.Timer(later, 500_000, 0, TraceEvent.NONE));
    var prepare = new LabRequest(new Value.Struct("PrepareArgs", List.of(field("ballot", 2))));
    events.add(new TraceEvent.Send(later + 1, 500_000, later, 0, 1, prepare, later, null));
    int last = later + 2;
    events.add(new TraceEvent.Timer(last, 600_000, 1, TraceEvent.NONE));
    Timeline run = run();

    DiagramLayout layout =
        new Diagram(run, (text, font) -> text.length() * font.size() * 0.5)
            .layOut(
                DrawingOptions.of(1600, 900, Theme.DARK),
                last,
                new Content.Excerpt(run.where(e -> e.id() == first || e.id() == last)));

    assertThat(layout.drawing().marks(Mark.Box.class))
        .filteredOn(box -> Math.abs(box.y() + box.height() / 2 - layout.view().y(0)) < 1)
        .extracting(Mark.Box::ink)
        .contains(Theme.DARK.faint(new RunPalette(run(), Theme.DARK).termInk(1), LaneMarks.SHADE));
  }
}
