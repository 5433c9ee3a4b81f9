package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.topology.ActiveFaults;
import paxoslab.trace.Header;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.chapters.Chapter;
import paxoslab.visualizer.chapters.ChapterText;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.chapters.StateChange;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;

/**
 * Draws a chapter's slide: the servers on a ring at the chapter's end, with their partition, the
 * majority that mattered, and their logs. It has no clients and no messages, so its size doesn't
 * depend on the run's length or load. Sizes are in the pixels of the layout.
 */
public record ChapterSlide(Timeline run, Chapter chapter) {
  private static final Box WIDE_SIZE = new Box(0, 0, 1080, 500);
  private static final Box TALL_SIZE = new Box(0, 0, 440, 760);
  private static final double MARGIN = 20;
  private static final double RING_FRACTION = 0.5;
  private static final double SHARD_TABLE_FRACTION = 0.42;
  private static final double CAPTION_HEIGHT = 2.6 * MajorityBand.LINE_HEIGHT;
  private static final double FOOTER_LINE_HEIGHT = 24;
  private static final double REMARK_LINE_HEIGHT = 28;
  private static final Font REMARK_FONT = new Font(21, /* bold= */ false);
  private static final int MAX_TALL_LINES = 3;
  private static final double MAX_ROW_HEIGHT = 56;

  /** The slide of the chapter that holds an event. */
  public static ChapterSlide at(Timeline run, int event) {
    return new ChapterSlide(run.folded(), RunChapters.of(run).containing(event).orElseThrow());
  }

  public Drawing draw(DrawingOptions frame, TextMeasure measure) {
    boolean isTall = frame.width() < frame.height();
    Box size = isTall ? TALL_SIZE : WIDE_SIZE;
    double scale = Math.min(frame.width() / size.width(), frame.height() / size.height());
    Pen pen = new Pen(frame.theme(), measure, scale);
    double width = frame.width() / scale;
    int lines = isTall ? MAX_TALL_LINES : 1;
    double top = (isTall ? 2 : 1) * REMARK_LINE_HEIGHT + 4;
    double height = frame.height() / scale - top - lines * FOOTER_LINE_HEIGHT - 12;
    drawRemark(new Box(MARGIN, 0, width - 2 * MARGIN, top), pen);
    drawFooter(new Point(MARGIN, top + height + 4), width - 2 * MARGIN, lines, pen);

    Box ringArea =
        isTall
            ? new Box(0, top, width, RING_FRACTION * height)
            : new Box(MARGIN, top + 4, RING_FRACTION * width - MARGIN, height - 8);
    Box panel =
        isTall
            ? new Box(4, ringArea.bottom() + 4, width - 8, height - ringArea.height() - 4)
            : new Box(
                ringArea.right() + MARGIN,
                top + 4,
                width - ringArea.right() - 2 * MARGIN,
                height - 8);
    Optional<ChapterMajority.Found> majority = new ChapterMajority(run, chapter, pen.theme).find();
    drawPanel(panel, majority.map(ChapterMajority.Found::band), pen);

    Ring ring = Ring.ofServers(run, ringArea);
    PlaybackMoment now = new PlaybackMoment(run.time(last()), last());
    NodeMarks servers = new NodeMarks(run, now, instance(), servers(), ring, pen);
    servers.drawLinks();
    majority
        .filter(found -> !found.isParted())
        .ifPresent(found -> found.band().draw(ring, pen, /* layer= */ 0));
    drawGroupTitles(ring, pen);
    servers.drawServersAtRest();
    return new Drawing(frame.width(), frame.height(), frame.theme().ground(), pen.marks);
  }

  /** Describes the slide for screen readers. */
  public String description() {
    List<String> majority =
        new ChapterMajority(run, chapter, Theme.DARK)
            .find().stream()
                .map(ChapterMajority.Found::band)
                .map(band -> band.claim() + ": " + band.evidence())
                .toList();
    return text().remark().map(remark -> remark + ". ").orElse("")
        + new RingDescription(run, last(), servers()).describe(majority);
  }

  private int last() {
    return chapter.span().last();
  }

  private ChapterText text() {
    return RunChapters.of(run).text(chapter);
  }

  private boolean endsInFailure() {
    return run.trace().failure().isPresent() && last() == run.size() - 1;
  }

  private void drawGroupTitles(Ring ring, Pen pen) {
    for (Header.Group group : run.trace().header().groups()) {
      if (run.trace().header().groups().size() > 1) {
        Point middle = ring.middleOf(group.nodes());
        pen.text(GroupLanes.titleOf(group, run), middle, Pen.TEXT, pen.theme.text(), Pen.CENTRE);
      }
    }
  }

  /** A line below the sentence: that the test fails, or else what explains the chapter. */
  private void drawRemark(Box area, Pen pen) {
    // The proof says how. Here that would be about something which the slide doesn't show.
    String remark =
        endsInFailure() ? "Then the test fails; the proof follows" : text().remark().orElse("");
    int ink = endsInFailure() ? pen.theme.violation() : pen.theme.second();
    Point at = new Point(area.x(), area.y() + REMARK_LINE_HEIGHT / 2);
    int maxLines = (int) (area.height() / REMARK_LINE_HEIGHT);
    for (String line : pen.wrap(remark, REMARK_FONT, area.width(), maxLines)) {
      pen.text(line, at, REMARK_FONT, ink, Pen.LEFT);
      at = at.plus(0, REMARK_LINE_HEIGHT);
    }
  }

  /** The instance in which the sentence's proposers compete; -1 if it is about anything else. */
  private int contestedInstance() {
    boolean isAboutRivals = Protocol.of(run).drawsVoteBoxes() && text().tellsRivalry();
    return isAboutRivals ? text().positions().stream().findFirst().orElse(-1) : -1;
  }

  /** The log shows the positions that the sentence names, or else where the chosen values end. */
  private List<Integer> namedPositions() {
    if (!text().positions().isEmpty()) {
      return text().positions();
    }
    int lastChosen =
        RunChapters.of(run).all().subList(0, chapter.number()).reversed().stream()
            .flatMap(earlier -> earlier.changes(StateChange.Chosen.class).reversed().stream())
            .mapToInt(StateChange.Chosen::position)
            .findFirst()
            .orElse(-1);
    int length = servers().stream().mapToInt(server -> server.log().size()).max().orElse(0);
    return Stream.of(lastChosen, lastChosen + 1)
        .filter(position -> position >= 0 && position < length)
        .toList();
  }

  private boolean hasManyInstances() {
    return Protocol.of(run).currentInstance(last()) >= 0;
  }

  /** The Paxos instance whose promises the ring shows; -1 for none, or for the only one. */
  private int instance() {
    return hasManyInstances() ? contestedInstance() : -1;
  }

  private List<NodeState> servers() {
    return run.peerLanes().stream().map(this::server).toList();
  }

  private NodeState server(int lane) {
    NodeState node = Protocol.of(run).node(last(), lane, instance());
    if (run.isScripted(last(), lane)) {
      return new NodeState(
          "", "scripted", /* epoch= */ -1, /* leads= */ false, node.down(), node.log());
    }
    String role = isStaleLeader(node) ? "stale leader" : tellsRole(node) ? node.role() : "";
    String caption =
        conditionOf(lane)
            .map(condition ->
                node.leads()
                    ? role + (isStaleLeader(node) ? ", " : ", but ") + condition
                    : condition)
            .orElse(role);
    // A bare question mark would only raise a question.
    String state = node.epoch() < 0 && Protocol.of(run).hasPhases() ? "" : node.state();
    return new NodeState(state, caption, node.epoch(), node.leads(), node.down(), node.log());
  }

  private boolean isStaleLeader(NodeState node) {
    return node.leads()
        && !run.hasGroups()
        && run.peerLanes().stream()
            .map(server -> Roles.of(run).at(last(), server))
            .anyMatch(other -> other.leads() && other.epoch() > node.epoch());
  }

  /** Where values are chosen, a server's latest vote or proposal says nothing about the chapter. */
  private boolean tellsRole(NodeState node) {
    Protocol protocol = Protocol.of(run);
    return protocol.drawsVoteBoxes()
        ? !hasManyInstances() || text().tellsRivalry()
        : node.leads() || protocol.logTerms().isEmpty();
  }

  /** What the ring's shapes don't show of a server, or hardly. */
  private Optional<String> conditionOf(int server) {
    ActiveFaults faults = run.faultsAfter(last());
    if (faults.isDeaf(server)) {
      return Optional.of("deaf");
    } else if (!faults.isDown(server) && !faults.canCall(server, server)) {
      return Optional.of("paused");
    }
    boolean isAlone =
        run.peerLanes().size() > 1
            && run.peerLanes().stream()
                .allMatch(
                    other -> other == server || faults.drops(server, other, /* isRequest= */ true));
    return Optional.of("cut off").filter(_ -> isAlone);
  }

  private void drawPanel(Box panel, Optional<MajorityBand> majority, Pen pen) {
    if (GroupLanes.areUsed(run)) {
      double tableHeight = SHARD_TABLE_FRACTION * panel.height();
      new ShardTable(run, chapter, pen)
          .draw(new Box(panel.x(), panel.y(), panel.width(), tableHeight));
      new OperationList(run, chapter, pen)
          .draw(
              new Box(
                  panel.x(),
                  panel.y() + tableHeight + MARGIN,
                  panel.width(),
                  panel.height() - tableHeight - MARGIN));
    } else if (Protocol.of(run).logTerms().isEmpty()
        || (Protocol.of(run).longestLog() == 0
            && !Operations.of(run).all().isEmpty()
            && majority.isEmpty())) {
      new OperationList(run, chapter, pen).draw(panel);
    } else {
      double logsHeight = RingLogs.height(run.peerLanes().size(), MAX_ROW_HEIGHT);
      double top = panel.y() + Math.max(0, panel.height() - CAPTION_HEIGHT - logsHeight) / 2;
      Box caption = new Box(panel.x(), top, panel.width(), 2.2 * MajorityBand.LINE_HEIGHT);
      majority.ifPresent(band -> band.drawCaption(caption, pen, run));
      top += CAPTION_HEIGHT;
      new RingLogs(
              run,
              last(),
              servers(),
              namedPositions(),
              pen,
              new MajorityMarks(run, last(), last(), servers()))
          .draw(
              new Box(panel.x(), top, panel.width(), panel.bottom() - top),
              MAX_ROW_HEIGHT,
              Math.max(1, Protocol.of(run).longestLog()));
    }
  }

  /** The chapter's time, and the changes for which its sentence has no room. */
  private void drawFooter(Point topLeft, double width, int maxLines, Pen pen) {
    int first = Math.max(0, chapter.span().first() - 1);
    List<String> facts = new ArrayList<>();
    facts.add(
        VirtualTime.formatPrecise(run.time(first))
            + " to "
            + VirtualTime.formatPrecise(run.time(last())));
    facts.addAll(text().remainder());
    text().remark().filter(_ -> endsInFailure()).ifPresent(facts::add);
    String text = String.join(" · ", facts);
    Font font = pen.width(text, Pen.TEXT) <= maxLines * width ? Pen.TEXT : Pen.SMALL;
    Point at = topLeft.plus(0, FOOTER_LINE_HEIGHT / 2);
    for (String line : pen.wrap(text, font, width, maxLines)) {
      pen.text(line, at, font, pen.theme.second(), Pen.LEFT);
      at = at.plus(0, FOOTER_LINE_HEIGHT);
    }
  }
}
