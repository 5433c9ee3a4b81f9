package paxoslab.visualizer.drawing;

import static paxoslab.visualizer.drawing.WhatIfArrowLabels.IMPORTANT_RANK;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Line;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Side;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.layout.Columns;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.drawing.layout.WhatIfLayout.Fate;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Arrow.Kind;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Round;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * Draws the message arrows of a what-if. The chosen message is thick and has the text colour. An
 * overtaken message waits beside its sender's lane, because a straight arrow would cross all
 * others.
 */
final class WhatIfArrows extends Marks {
  /** The distance of the first waiting message from its lane. Each further one adds half of it. */
  static final double TRACK = 14;

  /** The fraction of the last gap between lanes that an undelivered arrow stops short by. */
  private static final double AHEAD = 0.4;

  static final double CROSS = 7;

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
  private final WhatIfLayout strip;
  private final WhatIfArrowLabels names;
  private final Map<Arrow, Wait> waits = new HashMap<>();

  /**
   * The dotted line of a waiting message, from its send to the point where it turns to its
   * receiver.
   */
  private record Wait(Point start, Point end, Line line) {}

  WhatIfArrows(Plan plan, WhatIfLayout strip) {
    super(plan);
    this.strip = strip;
    this.names = new WhatIfArrowLabels(plan, strip);
  }

  void draw() {
    int earlier = 0;
    double edge = view.area().x() + view.columnWidth(); // Left of it, only an arrowhead fits.
    Predicate<Arrow> drawn = a -> isSeen(a.start()) && !a.loopback() && !view.isFolded(a.to());
    List<Arrow> seen = timeline.arrows().stream().filter(drawn).toList();
    for (Arrow arrow : seen.stream().filter(a -> a.start() != strip.asked()).toList()) {
      if (!isSeen(arrow.end())) {
        drawInFlight(arrow);
      } else if (!view.shows(arrow.end())
          || (!view.shows(arrow.start()) && view.x(arrow.end()) < edge)) {
        earlier++;
      } else if (arrow.isHeard() || (isChosen(arrow) && !arrow.isLost())) {
        arrives(arrow);
      } else {
        stops(arrow);
      }
    }
    // The question mark must avoid all other messages, so it is placed last.
    seen.stream().filter(a -> a.start() == strip.asked()).forEach(this::asked);
    names.place();
    if (earlier > 0) {
      String text = "◂ " + earlier + " earlier message" + (earlier == 1 ? "" : "s");
      Point corner = new Point(view.area().x(), view.area().bottom() + sketch.px(10));
      sketch.words(corner.x(), corner.y(), text, names.font, theme.second());
      labels.reserve(
          new Box(0, corner.y() - names.font.size(), sketch.frame().width(), names.font.size()));
    }
  }

  private boolean isSeen(int index) {
    return index >= 0 && plan.isKept(index) && !plan.isHidden(index);
  }

  private boolean isChosen(Arrow arrow) {
    return isHighlighted(arrow, plan);
  }

  /** True for the chosen message. In a manual run the user chooses them all, so none is. */
  static boolean isHighlighted(Arrow arrow, Plan plan) {
    return plan.isChosen(arrow) && !plan.isManual();
  }

  private boolean isLate(Arrow arrow) {
    return strip.choice() != null && strip.choice().late().contains(arrow.start());
  }

  private int ink(Arrow arrow) {
    boolean own = isChosen(arrow) || arrow.start() == strip.asked();
    int ink = own ? theme.text() : palette.arrow(arrow);
    // Fade surplus votes, which clutter, and other losses, which look like the user's choice.
    boolean yes = arrow.phase() != Phase.STORE && !arrow.rejected() && isSeen(arrow.end());
    boolean spare = yes && Round.isSurplusReply(timeline, arrow);
    return !own && (spare || (arrow.isLost() && plan.isOutcome())) ? theme.faint(ink, 0.7) : ink;
  }

  private void asked(Arrow arrow) {
    double ahead = strip.middle() - view.axis().at(plan.present());
    Point to = view.at(plan.present(), arrow.to()).plus(ahead * view.columnWidth(), 0);
    Point from = departurePoint(arrow, to.x());
    Line line = point(arrow, from, tip(arrow, from, to, 0), 3, 6);
    // Requests fan out towards their receivers, and replies converge there.
    double share = Math.min(0.5, view.laneHeight() / 2 / Math.abs(to.y() - from.y()));
    Point best = to.toward(from, arrow.kind() == Kind.REPLY ? 1 - share : share);
    double disc = sketch.px(Sizes.DISC);
    Stream<Point> places = Stream.of(best, to.toward(from, 0.7), to.toward(from, 0.3));
    Predicate<Point> clear = at -> labels.isClear(Box.around(at, 2 * disc, disc), line);
    Point sign = places.filter(clear).findFirst().orElse(best);
    sketch.disc(sign, "?", Sizes.DISC, theme.text());
    labels.reserve(Box.around(sign, 2 * disc, 2 * disc));
    Font large = sketch.font(18, true);
    double rank =
        manual ? IMPORTANT_RANK + 1 : 2 * IMPORTANT_RANK; // Else it would hide its arrowhead.
    double apart = manual ? disc : 1.8 * disc;
    List<Line> way = List.of(line);
    labels.atOrBeside(sign, apart, Side.AFTER, way, names.text(arrow), large, theme.text(), rank);
  }

  /**
   * Draws a message in flight. In a manual run it points to its receiver, unless it only confirms a
   * decision or would crowd a proof.
   */
  private void drawInFlight(Arrow arrow) {
    boolean irrelevant =
        arrow.kind() == Kind.REPLY && arrow.phase() == Phase.DECIDE && !isLate(arrow);
    int sent = arrow.start();
    Point from = view.at(sent, arrow.from());
    boolean waits = plan.isManual() && plan.findings().isEmpty() && view.shows(sent) && !irrelevant;
    boolean important = ServerTable.of(timeline).asksForVote(sent) || timeline.bringsValue(sent);
    Point to = shortOf(arrow, from, from.x() + view.columnWidth());
    Fate fate = isChosen(arrow) && !arrow.copy() ? plan.whatIfSteps().fate() : null;
    boolean putOff = waits && isLate(arrow) && arrow.end() < 0;
    if (fate == Fate.LAST) {
      late(arrow);
    } else if (fate == Fate.LOST || fate == Fate.LATE || putOff) {
      stops(arrow);
    } else if (fate != null || (!plan.isOutcome() && !manual && important)) {
      name(arrow, point(arrow, from, to, 2, 4), ""); // The run may continue with this message.
    } else if (waits && Round.isSurplusReply(timeline, arrow)) {
      Point tip = from.toward(to, sketch.px(3 * TRACK) / from.distance(to));
      sketch.line(from, tip, 1.5, theme.muted()); // Whether it arrives makes no difference.
    } else if (waits) {
      name(arrow, point(arrow, from, to, 2, 4), "");
    }
  }

  /** Draws the chosen message arriving in its own step, after all drawn events. */
  private void late(Arrow arrow) {
    double disc = sketch.px(Sizes.DISC);
    Point end = new Point(view.area().right() - disc, view.y(arrow.to()));
    Wait wait = waits(arrow, end.x() - sketch.px(2 * TRACK));
    point(arrow, wait.end(), Sketch.back(end, wait.end().angleTo(end), disc), width(arrow), 0);
    clock(wait.end(), "");
    String number = "" + (plan.evidence().size() + 1);
    sketch.disc(end, number, Sizes.DISC, theme.text());
    labels.reserve(Box.around(end, 2 * disc, 2 * disc));
    String fate = arrow.refusal(timeline).isPresent() ? "1 s late, rejected" : "1 s late";
    Side side = arrow.to() > arrow.from() ? Side.BELOW : Side.MIDDLE;
    labels.at(end, disc, side, fate, names.strong, theme.text(), 2 * IMPORTANT_RANK);
    names.nameChosen(arrow, wait.line());
  }

  /** Draws a lost message ending at a cross, or a delayed one ending at a clock. */
  private void stops(Arrow arrow) {
    boolean lost = arrow.isLost() || (isChosen(arrow) && plan.whatIfSteps().fate() == Fate.LOST);
    boolean late = !isSeen(arrow.end()) && !lost;
    double column = view.x(arrow.start()) + columnsToStop(arrow, late) * view.columnWidth();
    if (isSeen(arrow.end())) {
      column = Math.max(view.x(arrow.end()), column);
    }
    boolean cut = !late && Route.isCut(arrow, timeline);
    Point from = departurePoint(arrow, cut || late ? 0 : column);
    Point to = cut ? Route.of(arrow, view).end() : shortOf(arrow, from, column);
    boolean labelled = manual || isChosen(arrow);
    sketch.dashed(from, to, width(arrow), late ? 4 : 0, ink(arrow));
    String whither = ", to " + timeline.laneName(arrow.to());
    if (late) {
      clock(to, "late" + whither);
    } else if (!lost && Route.isTooLate(arrow, timeline)) {
      clock(to, labelled ? "too late" : "");
    } else {
      double size = sketch.px(isChosen(arrow) ? 1.3 * CROSS : CROSS);
      sketch.add(new Mark.Cross(to, size, 0.4 * size, labelled ? theme.text() : ink(arrow)));
      labels.reserve(Box.around(to, 2 * size, 2 * size));
      String fate = lost ? "lost" : "receiver down";
      names.labelFate(to, Side.AFTER, labelled ? fate : "");
      if (!labelled
          && plan.isOutcome()
          && arrow.isLost()
          && plan.isWith(strip.message(), arrow.start())) {
        labels.at(
            to, size, Side.AFTER, "lost" + whither, names.font, theme.second(), IMPORTANT_RANK);
      }
    }
    Line line = line(arrow, from, to);
    if (labelled) {
      name(arrow, line, "");
    }
  }

  /**
   * The distance in columns from the send of a lost or delayed message to the end of its arrow.
   * Except in a manual run, its path diverges from the delivered messages' paths.
   */
  private double columnsToStop(Arrow arrow, boolean late) {
    if (manual) {
      return late ? TO_CLOCK : 1;
    }
    boolean next = Math.abs(view.y(arrow.to()) - view.y(arrow.from())) < 1.5 * view.laneHeight();
    next |= arrow.kind() == Kind.REPLY && !arrow.isOfClient(timeline);
    if (!isChosen(arrow)) {
      return next ? FLAT : STEEP;
    }
    boolean outer = arrow.from() == 0 || arrow.from() == timeline.peerLanes().size() - 1;
    outer |= arrow.phase() == Phase.STORE && !timeline.isClient(arrow.to());
    return next && outer ? CHOSEN_FLAT : CHOSEN_STEEP;
  }

  private void clock(Point at, String fate) {
    double size = sketch.px(1.5 * CROSS);
    PauseMarks.clock(sketch, at, size, theme.text());
    labels.reserve(Box.around(at, 2 * size, 2 * size));
    names.labelFate(at, Side.AFTER, fate);
  }

  private void arrives(Arrow arrow) {
    boolean numbered = plan.isNumbered(arrow.end());
    Point lane = view.at(arrow.end(), arrow.to());
    Point from = departurePoint(arrow, lane.x());
    Point tip = tip(arrow, from, lane, numbered ? Sizes.DISC : WhatIfMarks.VOTE);
    name(arrow, point(arrow, from, tip, width(arrow), 0), isLate(arrow) ? ", late" : "");
    if (waits.containsKey(arrow) && isChosen(arrow) && arrow.isDelayed(timeline)) {
      clock(
          from,
          plan.labelsAtNumber(arrow.end()).anyMatch(step -> step.kind() == StepLabel.Kind.LATE)
              ? ""
              : "1 s late");
    }
    boolean copy = arrow.copy() && isChosen(arrow);
    if ((copy || !arrow.isHeard()) && !numbered && !timeline.isClient(arrow.to())) {
      names.labelFate(lane, Side.MIDDLE, copy ? "duplicate" : "too late");
    }
  }

  private double width(Arrow arrow) {
    if (isChosen(arrow)) {
      return CHOSEN_WIDTH;
    }
    return arrow.kind() == Kind.REQUEST ? REQUEST_WIDTH : REPLY_WIDTH;
  }

  /** Draws a line with an arrowhead. A dash length of 0 gives a solid line. */
  private Line point(Arrow arrow, Point from, Point tip, double width, double dash) {
    double angle = from.angleTo(tip);
    sketch.dashed(from, Sketch.back(tip, angle, sketch.px(width)), width, dash, ink(arrow));
    sketch.head(tip, angle, sketch.px(width > REQUEST_WIDTH ? 17 : 13), arrow.kind(), ink(arrow));
    return line(arrow, from, tip);
  }

  private Line line(Arrow arrow, Point from, Point to) {
    plan.routes().add(new Route(arrow, List.of(from, to)));
    return labels.line(List.of(from, to));
  }

  /**
   * The position of an arrowhead, outside a symbol of the given radius and outside a client's bar.
   */
  private Point tip(Arrow arrow, Point from, Point lane, double radius) {
    Point edge = lane.plus(0, Math.signum(from.y() - lane.y()) * bar(arrow));
    double sign = sketch.px(radius);
    return sign < bar(arrow) ? edge : Sketch.back(lane, from.angleTo(lane), sign);
  }

  /** The end point of a message that stops short of its receiver's lane. */
  private Point shortOf(Arrow arrow, Point from, double column) {
    Point lane = new Point(column, view.y(arrow.to()));
    double ahead = AHEAD * (view.laneHeight() - bar(arrow)) + bar(arrow);
    double high = Math.abs(lane.y() - from.y());
    // The receiver of a peer's reply is obvious, so the arrow crosses no other lane.
    boolean brief = arrow.kind() == Kind.REPLY && !arrow.isOfClient(timeline);
    return lane.toward(from, (ahead + (brief ? Math.max(0, high - view.laneHeight()) : 0)) / high);
  }

  /** The distance that a client's bar, or a term's ribbon, extends from the receiver's lane. */
  private double bar(Arrow arrow) {
    return (timeline.isClient(arrow.to()) ? OperationMarks.height(sketch, view) : view.ribbon())
        / 2;
  }

  /** The point from which a message goes straight to its receiver, after its wait if it has one. */
  private Point departurePoint(Arrow arrow, double column) {
    Point start = view.at(arrow.start(), arrow.from());
    // In the outcome of a what-if, a wait would be mistaken for the delay that the user chose.
    boolean straight = plan.isOutcome() && !plan.isManual() && !arrow.isDelayed(timeline);
    straight |= column - start.x() <= Columns.PROMPT * view.columnWidth();
    return straight ? start : waits(arrow, view.clamp(column - view.columnWidth() / 2)).end();
  }

  private Wait waits(Arrow arrow, double until) {
    Point start = new Point(view.clamp(view.x(arrow.start())), view.y(arrow.from()));
    Predicate<Wait> meets = o -> o.end().x() > start.x() && o.start().x() < until;
    Stream<Wait> others = waits.values().stream().filter(o -> !o.start().equals(start));
    List<Double> taken = others.filter(meets).map(o -> o.end().y()).toList();
    double apart = Math.signum(view.y(arrow.to()) - start.y()) * sketch.px(TRACK);
    // Where lanes have the colours of terms, a wait keeps off them.
    double tracks = isChosen(arrow) ? 1.5 : 1;
    double y = start.y() + apart * (view.ribbon() > 0 ? 2 : tracks);
    while (taken.contains(y)) {
      y += apart / 2;
    }
    Point bend = new Point(Math.min(until, start.x() + sketch.px(TRACK)), y);
    List<Point> way = List.of(view.shows(arrow.start()) ? start : bend, bend, new Point(until, y));
    sketch.add(new Mark.Path(way, sketch.px(isChosen(arrow) ? 3 : 2), sketch.px(4), ink(arrow)));
    return waits.computeIfAbsent(arrow, any -> new Wait(start, way.get(2), labels.line(way)));
  }

  /** Labels a message. One that has waited is labelled at its wait, near its sender. */
  private void name(Arrow arrow, Line way, String fate) {
    names.name(arrow, waits.containsKey(arrow) ? waits.get(arrow).line() : way, fate);
  }
}
