package paxoslab.visualizer.drawing;

import static paxoslab.visualizer.drawing.WhatIfArrowLabels.IMPORTANT_RANK;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.LabelSide;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Polyline;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.drawing.layout.WhatIfColumns;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.drawing.layout.WhatIfLayout.Fate;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Arrow.Kind;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.ballots.ReplyCounts;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * Draws the message arrows of a <i>what-if</i>, a run in which the user drops, delays or duplicates
 * one <i>chosen</i> message. Its <i>outcome</i> diagram shows the consequences as numbered steps.
 * In a <i>manual</i> run, the user decides about every message in turn, so none counts as chosen.
 * The message that the user is being asked about is {@code layout.pendingSend()}.
 *
 * <p>The chosen message is thick, and has a question mark until the user decides. A delivered
 * message is a solid arrow, and one in flight is dashed. A lost message ends at a cross, and a
 * delayed one at a clock. A message that is overtaken by others <i>waits</i> on a dotted track
 * beside its sender's lane, because a straight arrow would cross them all.
 *
 * <p>An arrow's {@code start} and {@code end} are the indexes of the events at which its message is
 * sent and arrives or is lost; {@code end} is -1 if the run ends first. Lengths are in pixels at
 * scale 1, unless they are in columns of the time axis.
 */
final class WhatIfArrows extends DiagramPainter {
  /** The distance of the first waiting message from its lane. Each further one adds half of it. */
  private static final double TRACK_OFFSET = 14;

  /** The length of the line for a reply in flight that can no longer make a difference. */
  private static final double STUB_LENGTH = 42;

  /** The horizontal extent of the arrow of a message that arrives after all drawn events. */
  private static final double LAST_ARRIVAL_WIDTH = 28;

  /** The fraction of the last gap between lanes that an undelivered arrow stops short by. */
  private static final double STOP_SHORT_FRACTION = 0.4;

  static final double CROSS_RADIUS = 7;
  private static final double HEAD_GAP = 6.5;

  // The lengths in columns of arrows that stop short. A delivered one takes one column, so that a
  // flatter or steeper one stays clear of it.
  private static final double FLAT = 1.2;
  private static final double STEEP = 0.5;
  private static final double CHOSEN_FLAT = 1.6;
  private static final double CHOSEN_STEEP = 0.4;
  private static final double TO_CLOCK = 1.25;

  private static final double CHOSEN_WIDTH = 4.5;
  private static final double REQUEST_WIDTH = 2.5;
  private static final double REPLY_WIDTH = 2;

  private final boolean manual = plan.isManual();
  private final WhatIfLayout layout;
  private final WhatIfArrowLabels arrowLabels;
  private final Map<Arrow, Wait> waits = new HashMap<>();

  /**
   * The dotted line of a waiting message, from its send to the point where it turns to its
   * receiver.
   */
  private record Wait(Point start, Point end, Polyline line) {}

  WhatIfArrows(Plan plan, WhatIfLayout layout) {
    super(plan);
    this.layout = layout;
    this.arrowLabels = new WhatIfArrowLabels(plan, layout);
  }

  void draw() {
    int scrolledOutCount = 0;
    // A folded node has no lane in this diagram.
    Predicate<Arrow> drawn =
        arrow -> isDrawn(arrow.start()) && !arrow.loopback() && !view.isFolded(arrow.to());
    List<Arrow> arrows =
        timeline.arrows().stream()
            .filter(drawn)
            .filter(arrow ->
                !protocol.drawsVoteBoxes()
                    || plan.hasWhatIfArrow(arrow)
                    || (isDrawn(arrow.end()) && isScrolledOut(arrow)))
            .toList();
    List<Arrow> questions = new ArrayList<>();
    for (Arrow arrow : arrows) {
      if (arrow.start() == layout.pendingSend()) {
        questions.add(arrow);
      } else if (!isDrawn(arrow.end())) {
        drawInFlight(arrow);
      } else if (isScrolledOut(arrow)) {
        scrolledOutCount++;
      } else if (arrow.isHeard() || (isChosen(arrow) && !arrow.isLost())) {
        // The chosen message reaches its receiver's lane even if nobody waits for it any longer.
        drawDelivered(arrow);
      } else {
        drawStopped(arrow);
      }
    }
    // The question mark must avoid all other messages, so it is placed last.
    questions.forEach(this::drawQuestion);
    arrowLabels.placeAll();
    drawPendingDuplicate();
    if (scrolledOutCount > 0) {
      drawScrolledOutNote(scrolledOutCount);
    }
  }

  /** Draws the chosen message's duplicate if the run ends before that arrives. */
  private void drawPendingDuplicate() {
    List<Arrow> chosen = timeline.arrows().leaving(layout.chosenSend()).toList();
    if (layout.steps().fate() == Fate.TWICE && chosen.size() == 1) {
      Point from = view.at(layout.chosenSend(), chosen.getFirst().from());
      Point to = from.plus(view.columnWidth(), (view.y(chosen.getFirst().to()) - from.y()) / 3);
      sketch.dashed(from, to, 3, 4, theme.text());
      arrowLabels.labelFate(to, LabelSide.AFTER, "duplicate");
    }
  }

  /** True if a message's end is out of sight, or if little more than its arrowhead is visible. */
  private boolean isScrolledOut(Arrow arrow) {
    double firstColumnEnd = view.area().x() + view.columnWidth();
    return !view.shows(arrow.end())
        || (!view.shows(arrow.start()) && view.x(arrow.end()) < firstColumnEnd);
  }

  private void drawScrolledOutNote(int count) {
    String text = "◂ " + count + " earlier message" + (count == 1 ? "" : "s");
    Font font = arrowLabels.font;
    double baseline = view.area().bottom() + sketch.px(10);
    sketch.words(view.area().x(), baseline, text, font, theme.second());
    labels.reserve(new Box(0, baseline - font.size(), sketch.frame().width(), font.size()));
  }

  private boolean isDrawn(int index) {
    return index >= 0 && plan.isKept(index) && !plan.isHidden(index);
  }

  /** True for the chosen message and its duplicate. Always false in a manual run. */
  private boolean isChosen(Arrow arrow) {
    return plan.isChosen(arrow) && !manual;
  }

  private boolean isDelayedByUser(Arrow arrow) {
    return layout.choice() != null && layout.choice().late().contains(arrow.start());
  }

  private int ink(Arrow arrow) {
    boolean highlighted = isChosen(arrow) || arrow.start() == layout.pendingSend();
    int ink = highlighted ? theme.text() : palette.arrowInk(arrow);
    // Fade any loss that could be mistaken for the one that the user chose.
    return !highlighted && arrow.isLost() && plan.isOutcome() ? theme.faint(ink, 0.7) : ink;
  }

  /** Draws the message that the user must decide about, with a question mark on its arrow. */
  private void drawQuestion(Arrow arrow) {
    double arrivalColumn = layout.middle();
    double columnsAhead = arrivalColumn - view.axis().at(plan.present());
    Point to = view.at(plan.present(), arrow.to()).plus(columnsAhead * view.columnWidth(), 0);
    Point from = drawWaitIfNeeded(arrow, to.x());
    Polyline line =
        drawArrow(
            arrow, from, tip(arrow, from, to, /* radius= */ 0), /* width= */ 3, /* dash= */ 6);
    // Put the question mark where a broadcast's arrows are far apart: away from the requester.
    double fraction = Math.min(0.5, view.laneHeight() / 2 / Math.abs(to.y() - from.y()));
    Point best = to.toward(from, arrow.kind() == Kind.REPLY ? 1 - fraction : fraction);
    double discRadius = sketch.px(DiagramSizes.DISC_RADIUS);
    Stream<Point> places = Stream.of(best, to.toward(from, 0.7), to.toward(from, 0.3));
    Predicate<Point> clear = at -> labels.isClear(Box.around(at, 2 * discRadius, discRadius), line);
    Point questionMark = places.filter(clear).findFirst().orElse(best);
    sketch.disc(questionMark, "?", DiagramSizes.DISC_RADIUS, theme.text());
    labels.reserve(Box.around(questionMark, 2 * discRadius, 2 * discRadius));
    Font large = boldFont(18);
    // The higher rank lets a label cover arrows, which in a manual run would hide the arrowhead.
    double rank = manual ? IMPORTANT_RANK + 1 : 2 * IMPORTANT_RANK;
    double labelDistance = manual ? discRadius : 1.8 * discRadius;
    List<Polyline> lines = List.of(line);
    labels.atOrBeside(
        questionMark,
        labelDistance,
        LabelSide.AFTER,
        lines,
        arrowLabels.text(arrow),
        large,
        theme.text(),
        rank);
  }

  /** Draws a message whose arrival or loss isn't among the drawn events, if it is worth showing. */
  private void drawInFlight(Arrow arrow) {
    if (isChosen(arrow) && !arrow.copy()) {
      switch (plan.whatIfSteps().fate()) {
        case ARRIVES_LAST -> drawArrivalAfterLastStep(arrow);
        case LOST, LATE -> drawStopped(arrow);
        case ARRIVES, TWICE -> drawDashed(arrow);
      }
    } else if (manual) {
      drawInFlightInManualRun(arrow);
    } else if (!plan.isOutcome() && ServerTable.of(timeline).asksForVote(arrow.start())) {
      drawDashed(arrow); // This message may determine how the run continues.
    }
  }

  private void drawInFlightInManualRun(Arrow arrow) {
    boolean onlyAcksDecision =
        arrow.kind() == Kind.REPLY && arrow.phase() == Phase.DECIDE && !isDelayedByUser(arrow);
    boolean wouldCrowdProof = !plan.findings().isEmpty() || plan.isOutcome();
    if (onlyAcksDecision || wouldCrowdProof || !view.shows(arrow.start())) {
      return;
    }
    if (isDelayedByUser(arrow) && arrow.end() < 0) {
      drawStopped(arrow);
    } else if (ReplyCounts.isSurplusReply(timeline, arrow)) {
      // Whether it arrives makes no difference, so a short stub is enough.
      Point from = view.at(arrow.start(), arrow.from());
      Point to = shortOf(arrow, from, from.x() + view.columnWidth());
      Point tip = from.toward(to, sketch.px(STUB_LENGTH) / from.distance(to));
      sketch.line(from, tip, 1.5, theme.muted());
      legend.line("reply not needed", theme.muted());
    } else {
      drawDashed(arrow);
    }
  }

  /** Draws a dashed arrow that points at its receiver without reaching it. */
  private void drawDashed(Arrow arrow) {
    Point from = view.at(arrow.start(), arrow.from());
    Point to = shortOf(arrow, from, from.x() + view.columnWidth());
    Polyline line = drawArrow(arrow, from, to, /* width= */ 2, /* dash= */ 4);
    arrowLabels.labelArrow(arrow, lineToLabel(arrow, line));
  }

  /** Draws the chosen message arriving in its own step, after all drawn events. */
  private void drawArrivalAfterLastStep(Arrow arrow) {
    double discRadius = sketch.px(DiagramSizes.DISC_RADIUS);
    Point end = new Point(view.area().right() - discRadius, view.y(arrow.to()));
    Wait wait = drawWait(arrow, end.x() - sketch.px(LAST_ARRIVAL_WIDTH));
    Point tip = Sketch.back(end, wait.end().angleTo(end), discRadius);
    drawArrow(arrow, wait.end(), tip, lineWidth(arrow), SOLID);
    drawClock(wait.end());
    String number = "" + (plan.evidence().size() + 1);
    sketch.disc(end, number, DiagramSizes.DISC_RADIUS, theme.text());
    labels.reserve(Box.around(end, 2 * discRadius, 2 * discRadius));
    String fate = arrow.refusal(timeline).isPresent() ? "1 s late, rejected" : "1 s late";
    LabelSide side = arrow.to() > arrow.from() ? LabelSide.BELOW : LabelSide.ABOVE;
    labels.at(end, discRadius, side, fate, arrowLabels.boldFont, theme.text(), 2 * IMPORTANT_RANK);
    arrowLabels.labelChosen(arrow, wait.line());
  }

  /**
   * Draws a message that stops short of its receiver. It ends at a clock if it is delayed or its
   * caller has already timed out, and at a cross if it is lost or its receiver is down.
   */
  private void drawStopped(Arrow arrow) {
    boolean lost = arrow.isLost() || (isChosen(arrow) && plan.whatIfSteps().fate() == Fate.LOST);
    boolean delayed = !isDrawn(arrow.end()) && !lost;
    double endX = view.x(arrow.start()) + columnsToStop(arrow, delayed) * view.columnWidth();
    if (isDrawn(arrow.end())) {
      endX = Math.max(view.x(arrow.end()), endX);
    }
    boolean partitioned = !delayed && Route.isCut(arrow, timeline);
    // A partitioned or delayed message needs no track, so its arrival is given as x = 0.
    Point from = drawWaitIfNeeded(arrow, partitioned || delayed ? 0 : endX);
    Point to = partitioned ? Route.of(arrow, plan).end() : shortOf(arrow, from, endX);
    sketch.dashed(from, to, lineWidth(arrow), /* dash= */ delayed ? 4 : SOLID, ink(arrow));
    if (delayed) {
      drawClock(to);
      arrowLabels.labelFate(to, LabelSide.AFTER, "late, to " + timeline.laneName(arrow.to()));
    } else if (!lost && Route.isTooLate(arrow, timeline)) {
      drawClock(to);
      if (isDecidedByUser(arrow)) {
        arrowLabels.labelFate(to, LabelSide.AFTER, "too late");
      }
    } else {
      drawCross(arrow, to, lost ? "lost" : "lost to a crash");
    }
    if (!delayed && !isDecidedByUser(arrow)) {
      ArrowMarks.explainFate(plan, arrow);
    }
    Polyline line = registerLine(arrow, from, to);
    if (isChosen(arrow) || (manual && delayed)) {
      arrowLabels.labelArrow(arrow, lineToLabel(arrow, line));
    }
  }

  private boolean isDecidedByUser(Arrow arrow) {
    return manual || isChosen(arrow);
  }

  private void drawCross(Arrow arrow, Point at, String fate) {
    double size = sketch.px(isChosen(arrow) ? 1.3 * CROSS_RADIUS : CROSS_RADIUS);
    sketch.add(
        new Mark.Cross(at, size, 0.4 * size, isDecidedByUser(arrow) ? theme.text() : ink(arrow)));
    labels.reserve(Box.around(at, 2 * size, 2 * size));
    if (isDecidedByUser(arrow)) {
      arrowLabels.labelFate(at, LabelSide.AFTER, fate);
    } else if (plan.isOutcome()
        && arrow.isLost()
        && plan.isWith(layout.chosenSend(), arrow.start())) {
      // It was sent together with the chosen message, so name its receiver to tell the two apart.
      String text = "lost, to " + timeline.laneName(arrow.to());
      labels.at(at, size, LabelSide.AFTER, text, arrowLabels.font, theme.second(), IMPORTANT_RANK);
    }
  }

  /**
   * The distance in columns from the send of a lost or delayed message to the end of its arrow.
   * Except in a manual run, its path diverges from the delivered messages' paths.
   */
  private double columnsToStop(Arrow arrow, boolean delayed) {
    if (manual) {
      return delayed ? TO_CLOCK : 1;
    }
    boolean isToNextLane =
        Math.abs(view.y(arrow.to()) - view.y(arrow.from())) < 1.5 * view.laneHeight();
    boolean crossesNoLane =
        isToNextLane || (arrow.kind() == Kind.REPLY && !arrow.isOfClient(timeline));
    if (!isChosen(arrow)) {
      return crossesNoLane ? FLAT : STEEP;
    }
    boolean isFromOuterLane = arrow.from() == 0 || arrow.from() == timeline.peerLanes().size() - 1;
    boolean isNonPaxosToServer = arrow.phase() == Phase.OTHER && !timeline.isClient(arrow.to());
    return crossesNoLane && (isFromOuterLane || isNonPaxosToServer) ? CHOSEN_FLAT : CHOSEN_STEEP;
  }

  private void drawClock(Point at) {
    double size = sketch.px(1.5 * CROSS_RADIUS);
    PauseMarks.drawClock(sketch, at, size, theme.text());
    labels.reserve(Box.around(at, 2 * size, 2 * size));
  }

  private void drawDelivered(Arrow arrow) {
    boolean numbered = plan.isNumbered(arrow.end());
    Point lane = view.at(arrow.end(), arrow.to());
    Point from = drawWaitIfNeeded(arrow, lane.x());
    double gap = numbered || protocol.drawsVoteBoxes() ? DiagramSizes.DISC_RADIUS : HEAD_GAP;
    Point tip = tip(arrow, from, lane, gap);
    Polyline line = lineToLabel(arrow, drawArrow(arrow, from, tip, lineWidth(arrow), SOLID));
    boolean isChosenDuplicate = arrow.copy() && isDecidedByUser(arrow);
    if (isDelayedByUser(arrow) && !isChosen(arrow)) {
      arrowLabels.labelDelayed(arrow, line);
    } else if (!isChosenDuplicate) {
      arrowLabels.labelArrow(arrow, line);
    }
    if (waits.containsKey(arrow) && isChosen(arrow) && arrow.isDelayed(timeline)) {
      drawClock(from);
      if (plan.labelsAtNumber(arrow.end()).noneMatch(step -> step.kind() == StepLabel.Kind.LATE)) {
        arrowLabels.labelFate(from, LabelSide.AFTER, "1 s late");
      }
    }
    if ((isChosenDuplicate || !arrow.isHeard()) && !numbered && !timeline.isClient(arrow.to())) {
      arrowLabels.labelFate(lane, LabelSide.ABOVE, isChosenDuplicate ? "duplicate" : "too late");
    }
  }

  private double lineWidth(Arrow arrow) {
    if (isChosen(arrow)) {
      return CHOSEN_WIDTH;
    }
    return arrow.kind() == Kind.REQUEST ? REQUEST_WIDTH : REPLY_WIDTH;
  }

  /** Draws a line with an arrowhead. */
  private Polyline drawArrow(Arrow arrow, Point from, Point tip, double width, double dash) {
    double angle = from.angleTo(tip);
    sketch.dashed(from, Sketch.back(tip, angle, sketch.px(width)), width, dash, ink(arrow));
    sketch.head(tip, angle, sketch.px(width > REQUEST_WIDTH ? 17 : 13), arrow.kind(), ink(arrow));
    return registerLine(arrow, from, tip);
  }

  /** Records a drawn line, so that the mouse can find it and labels avoid it. */
  private Polyline registerLine(Arrow arrow, Point from, Point to) {
    plan.routes().add(new Route(arrow, List.of(from, to)));
    ArrowMarks.explain(plan, arrow, /* isDashed= */ !isDrawn(arrow.end()) && !isChosen(arrow));
    return labels.arrow(List.of(from, to));
  }

  /**
   * The position of an arrowhead, outside a symbol of the given radius and outside a client's bar.
   */
  private Point tip(Arrow arrow, Point from, Point lane, double radius) {
    Point edge = lane.plus(0, Math.signum(from.y() - lane.y()) * receiverHalfHeight(arrow));
    double radiusPixels = sketch.px(radius);
    return radiusPixels < receiverHalfHeight(arrow)
        ? edge
        : Sketch.back(lane, from.angleTo(lane), radiusPixels);
  }

  /** The end point of a message that stops short of its receiver's lane. */
  private Point shortOf(Arrow arrow, Point from, double arrivalX) {
    Point lane = new Point(arrivalX, view.y(arrow.to()));
    double gap =
        STOP_SHORT_FRACTION * (view.laneHeight() - receiverHalfHeight(arrow))
            + receiverHalfHeight(arrow);
    double height = Math.abs(lane.y() - from.y());
    // The receiver of a peer's reply is obvious, so the arrow crosses no other lane.
    boolean isServerReply = arrow.kind() == Kind.REPLY && !arrow.isOfClient(timeline);
    return lane.toward(
        from, (gap + (isServerReply ? Math.max(0, height - view.laneHeight()) : 0)) / height);
  }

  /**
   * Half the height of what covers the receiver's lane: an operation's bar, or a term's coloured
   * ribbon.
   */
  private double receiverHalfHeight(Arrow arrow) {
    return (timeline.isClient(arrow.to()) ? sketch.px(DiagramSizes.BAR_HEIGHT) : view.ribbon()) / 2;
  }

  /**
   * Draws a message's wait if it needs one, and returns the point from which it goes straight to
   * its receiver.
   */
  private Point drawWaitIfNeeded(Arrow arrow, double arrivalX) {
    Point start = view.at(arrow.start(), arrow.from());
    // In the outcome of a what-if, a wait would be mistaken for the delay that the user chose.
    boolean waitWouldMislead = plan.isOutcome() && !manual && !arrow.isDelayed(timeline);
    // The boxes of Paxos take about two columns each.
    double directFlight = WhatIfColumns.MAX_DIRECT_FLIGHT * (protocol.drawsVoteBoxes() ? 2 : 1);
    boolean arrivesSoon = arrivalX - start.x() <= directFlight * view.columnWidth();
    boolean hasWaited = isDelayedByUser(arrow) && arrow.isHeard();
    boolean straight = waitWouldMislead || (arrivesSoon && !hasWaited);
    return straight ? start : drawWait(arrow, view.clamp(arrivalX - view.columnWidth() / 2)).end();
  }

  /** Draws a message's wait on the nearest track that no other waiting message occupies. */
  private Wait drawWait(Arrow arrow, double endX) {
    Point start = new Point(view.clamp(view.x(arrow.start())), view.y(arrow.from()));
    Predicate<Wait> overlaps = other -> other.end().x() > start.x() && other.start().x() < endX;
    Stream<Wait> others = waits.values().stream().filter(other -> !other.start().equals(start));
    List<Double> occupiedTracks = others.filter(overlaps).map(other -> other.end().y()).toList();
    double offset = Math.signum(view.y(arrow.to()) - start.y()) * sketch.px(TRACK_OFFSET);
    // Keep the track clear of the coloured ribbon that shows a lane's term.
    double tracks = isChosen(arrow) || protocol.drawsVoteBoxes() ? 1.5 : 1;
    double y = start.y() + offset * (view.ribbon() > 0 ? 2 : tracks);
    while (occupiedTracks.contains(y)) {
      y += offset / 2;
    }
    Point bend = new Point(Math.min(endX, start.x() + sketch.px(TRACK_OFFSET)), y);
    List<Point> path = List.of(view.shows(arrow.start()) ? start : bend, bend, new Point(endX, y));
    sketch.add(new Mark.Path(path, sketch.px(isChosen(arrow) ? 3 : 2), sketch.px(4), ink(arrow)));
    return waits.computeIfAbsent(arrow, _ -> new Wait(start, path.get(2), labels.line(path)));
  }

  /**
   * A message that has waited is labelled on its track, near its sender, rather than on its arrow.
   */
  private Polyline lineToLabel(Arrow arrow, Polyline arrowLine) {
    return waits.containsKey(arrow) ? waits.get(arrow).line() : arrowLine;
  }
}
