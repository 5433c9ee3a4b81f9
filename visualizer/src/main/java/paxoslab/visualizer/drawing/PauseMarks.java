package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.trace.Finding;
import paxoslab.util.Phrases;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.drawing.layout.Gap;
import paxoslab.visualizer.drawing.layout.Pause;
import paxoslab.visualizer.drawing.layout.ProofContents;
import paxoslab.visualizer.drawing.layout.Viewport;
import paxoslab.visualizer.drawing.layout.WhatIfColumns;
import paxoslab.visualizer.playback.state.ShardHistory;

/** Draws a break in the lanes where a long time passes, and a band where messages are omitted. */
final class PauseMarks extends DiagramPainter {

  private static final double FONT_SIZE = 14;

  private static final double GAP_WIDTH = 16;
  private static final double GAP_SHADE = 0.13;
  private static final int MAX_LABELLED_GAPS = 2;

  /** The label's priority, which is low because the labels of events matter more. */
  private static final double LABEL_RANK = 39;

  PauseMarks(Plan plan) {
    super(plan);
  }

  /** The width in pixels that a pause needs for its label. */
  static double neededWidth(Pause pause, Viewport view, TextMeasure measure) {
    Font font = new Font(FONT_SIZE * view.scale(), false);
    return measure.width(pause.label(view.timeline()), font)
        + 3 * DiagramSizes.DISC_RADIUS * view.scale();
  }

  void draw() {
    for (Pause pause : view.axis().pauses()) {
      if (view.shows(pause.before()) && view.shows(pause.after())) {
        // Reserve the space before the pause is shown, so that no label moves during a lecture.
        double middle =
            plan.isOutcome() && !protocol.drawsVoteBoxes()
                ? view.x(pause.after()) - WhatIfColumns.PAUSE_WIDTH / 2 * view.columnWidth()
                : view.x(pause);
        view.lanes().stream()
            .filter(lane -> hasBreaks(lane) && !(plan.isReplay() && plan.isHidden(pause.after())))
            .forEach(lane -> labels.reserve(laneGap(middle, lane)));
        if (!plan.isHidden(pause.after())) {
          curtain.drawFrom(pause.after(), () -> draw(pause, middle));
        }
      }
    }
  }

  /** Comes before the shading of cuts, which would otherwise hide parts of the bands. */
  void drawGaps() {
    if (content instanceof Content.Replay page) {
      // A page of one step has no place for what precedes it, so its status counts that.
      if (protocol.drawsVoteBoxes()) {
        page.gaps().forEach(gap -> drawLabelledGap(gap, Labels.CURRENT));
      }
    } else if (content instanceof Content.Excerpt excerpt
        && shownViolation().isPresent()
        && !plan.isOfResults()
        && !(plan.isVerdict() && barHasCount())) {
      List<Gap> all = Gap.inProof(excerpt.events(), timeline);
      List<Gap> gaps = plan.reveal() == null ? all : plan.reveal().gaps();
      if (all.size() <= MAX_LABELLED_GAPS) {
        gaps.forEach(gap -> drawLabelledGap(gap, Double.NEGATIVE_INFINITY));
      } else if (!gaps.isEmpty()) {
        summarizeGaps(gaps);
      }
    }
  }

  /** The labels of many gaps would cover the diagram, so it has only their sum. */
  private void summarizeGaps(List<Gap> gaps) {
    String text = describe(Gap.sum(gaps));
    if (plan.isVerdict() || sketch.isDown() || LaneHeaders.isNarrow(sketch)) {
      noteOmission(text);
    } else {
      legend.shade(text, theme.faint(theme.text(), GAP_SHADE));
    }
    if (!plan.isVerdict()) {
      gaps.forEach(this::drawGap);
    }
  }

  /** Says that a verdict omits messages, and counts those that the steps to it omit. */
  void drawOmittedMessages() {
    if (plan.isVerdict()) {
      boolean citesNothing =
          plan.focus().filter(found -> found.evidence().isEmpty()).isPresent()
              && plan.proof().numbers().isEmpty();
      noteOmission(citesNothing ? "last events only" : "proof's events only");
      return;
    }
    int last = plan.reveal() == null ? timeline.size() : plan.reveal().last();
    int count =
        shownViolation()
            .map(found -> ProofContents.of(found, timeline).omittedMessages(last))
            .orElse(0);
    if (count == 0) {
      return;
    }
    noteOmission((barHasCount() ? "other messages" : Phrases.count(count, "message")) + " omitted");
  }

  private void noteOmission(String text) {
    if (sketch.isDown() || LaneHeaders.isNarrow(sketch)) {
      labelInCorner(text); // These have no legend.
    } else {
      legend.note(text);
    }
  }

  /** In a diagram without counts, marks the servers whose messages are all omitted. */
  void labelSilentLanes() {
    if (shownViolation().isPresent()
        && plan.hasBars()
        && !plan.hidesFuture()
        && !view.hasGroupBoxes()) {
      view.lanes().stream().filter(this::seemsSilent).forEach(this::labelSilentLane);
    }
  }

  /** True for a server that sends messages between the drawn events, of which none is drawn. */
  private boolean seemsSilent(int lane) {
    BitSet shown = plan.shown();
    if (shown == null || timeline.isClient(lane)) {
      return false;
    }
    int first = Math.max(view.first(), shown.nextSetBit(0));
    return plan.routes().stream().noneMatch(route -> route.arrow().from() == lane)
        && IntStream.range(first, Math.min(view.end(), shown.length()))
            .anyMatch(i -> timeline.lane(i) == lane && timeline.carries(i) != null);
  }

  private void labelSilentLane(int lane) {
    String text = "messages from " + timeline.laneName(lane) + " not shown";
    Font font = sketch.font(14, false);
    double half = sketch.width(text, font) / 2;
    double y = view.y(lane) + view.ribbon() / 2 + font.size();
    // After its crash, a server has no messages to omit.
    int killed = timeline.killedAt(lane);
    double right = killed < timeline.size() ? view.clamp(view.x(killed)) : view.area().right();
    Point first = new Point(view.area().x() + half, y);
    Point last = new Point(right - half, y);
    labels.near(List.of(first, last, first.toward(last, 0.5)), text, font, theme.muted(), 0);
  }

  /** Writes a note about the whole diagram as near to its end as there is room. */
  private void labelInCorner(String text) {
    Box area = view.area();
    Font font = plainFont(FONT_SIZE);
    double margin = margin(text, font);
    List<Point> places = new ArrayList<>();
    for (Point row : placesAcrossLanes(area.right(), text)) {
      places.add(row);
      for (double x = row.x() - 2 * font.size(); x > area.x() + margin; x -= 2 * font.size()) {
        places.add(new Point(x, row.y()));
      }
    }
    requireLabel(places, text, Double.NEGATIVE_INFINITY);
  }

  /** Beside a bar that counts a stalled operation's requests, more numbers would only confuse. */
  private boolean barHasCount() {
    return plan.hasBars()
        && shownViolation().filter(found -> found.kind() == Finding.Kind.PROGRESS).isPresent()
        && new OperationMarks(plan).countsRetries();
  }

  private String describe(Gap gap) {
    return barHasCount() ? gap.describeWithoutCounts() : gap.describe(timeline);
  }

  private double leftEdge(Gap gap) {
    return gap.before() < 0 ? view.area().x() : view.clamp(view.x(gap.before()));
  }

  private double middle(Gap gap) {
    return view.breakBetween(leftEdge(gap), gap.after());
  }

  /** Draws a band across all lanes. */
  private void drawGap(Gap gap) {
    if (!view.shows(gap.after())) {
      return;
    }
    Box area = view.area();
    double middle = middle(gap);
    // The band covers any drawn events among the omitted ones.
    double spread = Math.max(0, middle - view.clamp(view.x(plan.nextKept(gap.before() + 1))));
    double half = spread + sketch.px(GAP_WIDTH / 2);
    Box band = new Box(middle - half, area.y(), 2 * half, area.height());
    if (plan.isReplay()) {
      // On a page, a shading means a partition.
      sketch.frame(band, 1, 3, theme.muted());
    } else {
      sketch.behind(band, theme.faint(theme.text(), GAP_SHADE));
    }
    labels.band(band);
  }

  /** The same with the count of what the band stands for. */
  private void drawLabelledGap(Gap gap, double rank) {
    if (!view.shows(gap.after())) {
      return;
    }
    drawGap(gap);
    double middle = middle(gap);
    String text = describe(gap);
    // The counts stay on their band, even if each of them gets a row.
    double shift =
        sketch.isDown()
            ? sketch.px(GAP_WIDTH)
            : 0.35 * sketch.width(text, plainFont(FONT_SIZE)) / Math.max(1, gap.counts().size());
    requireLabel(
        Stream.of(middle, middle + shift, middle - shift)
            .flatMap(x -> placesAcrossLanes(x, text).stream())
            .toList(),
        text,
        rank);
  }

  private double margin(String text, Font font) {
    return sketch.isDown() ? 0 : sketch.width(text, font) / 2 + font.size();
  }

  private List<Point> placesAcrossLanes(double middle, String text) {
    Box area = view.area();
    Font font = plainFont(FONT_SIZE);
    double margin = margin(text, font);
    double x = Math.max(area.x() + margin, Math.min(middle, area.right() - margin));
    List<Point> places = new ArrayList<>();
    for (double y = area.y() - font.size() / 2; y < area.bottom(); y += font.size() / 4) {
      places.add(new Point(x, y));
    }
    return places;
  }

  private void requireLabel(List<Point> places, String text, double rank) {
    labels.over(places, text, plainFont(FONT_SIZE), theme.second(), rank);
    labels.requireFrom(labels.size() - 1);
  }

  /**
   * The slashes would strike through the bar of an operation or of a group's shards, and its text.
   */
  private boolean hasBreaks(int lane) {
    if (view.isGroupLane(lane)) {
      ShardHistory shards = ShardHistory.ofGroups(timeline);
      return shards.holdings(shards.groupOf(lane)).isEmpty();
    }
    return !plan.hasBars() || !timeline.isClient(lane) || view.hasGroupBoxes();
  }

  private Box laneGap(double middle, int lane) {
    double height = Math.max(sketch.px(14), view.ribbon() + 2);
    return Box.around(new Point(middle, view.y(lane)), sketch.px(16), height);
  }

  private void draw(Pause pause, double middle) {
    // A wait for an event that never came is the violation itself.
    boolean isMissedDeadline = pause.after() == timeline.size();
    Font font = sketch.font(isMissedDeadline ? 16 : FONT_SIZE, isMissedDeadline);
    List<Point> places = new ArrayList<>();
    String text = pause.label(timeline);
    boolean isOnlyElapsedTime = !isMissedDeadline && !pause.isWait(timeline);
    double distance = laneGap(middle, 0).height() / 2 + 0.7 * font.size();
    int waitingLane =
        isMissedDeadline
            ? plan.focus().map(Finding::peer).orElse(-1)
            : timeline.lane(pause.after());
    for (int lane : view.lanes()) {
      double y = view.y(lane);
      if (hasBreaks(lane)) {
        sketch.box(laneGap(middle, lane), 0, labels.backgroundAt(laneGap(middle, lane)));
        drawBreak(sketch, new Point(middle, y));
        legend.sign("time passes", PauseMarks::drawBreak);
      }
      // On another lane, a label with a name would seem to describe the wrong peer.
      if (lane == waitingLane || isMissedDeadline || isOnlyElapsedTime) {
        places.addAll(
            lane == waitingLane ? 0 : places.size(),
            List.of(new Point(middle, y + distance), new Point(middle, y - distance)));
      }
    }
    boolean isLabelRedundant = plan.isReplay() || (plan.isWordedProof() && !isMissedDeadline);
    if ((plan.isManual() || plan.chosenMessage() < 0) && !plan.isOutcome() && !isLabelRedundant) {
      labels.near(
          places,
          text,
          font,
          isMissedDeadline ? theme.text() : theme.second(),
          isMissedDeadline ? Labels.PROOF : LABEL_RANK);
    }
  }

  /** Draws the two slashes that mark a break in a lane. */
  private static void drawBreak(Sketch sketch, Point at) {
    for (double side : new double[] {-4, 4}) {
      Point middle = at.plus(sketch.px(side), 0);
      Point low = middle.plus(-sketch.px(3), sketch.px(7));
      sketch.line(low, middle.plus(sketch.px(3), -sketch.px(7)), 1.5, sketch.theme().muted());
    }
  }

  /** Draws the clock symbol of a late message. */
  static void drawClock(Sketch sketch, Point at, double radius, int ink) {
    sketch.add(new Mark.Disc(at, radius, sketch.theme().ground()));
    sketch.add(new Mark.Ring(at, radius, sketch.px(2), ink));
    List<Point> hands = List.of(at.plus(0, -0.6 * radius), at, at.plus(0.5 * radius, 0));
    sketch.add(new Mark.Path(hands, sketch.px(2), 0, ink));
  }
}
