package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.Mark.Font;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Arrow.Kind;
import paxoslab.visualizer.playback.Milestone;
import paxoslab.visualizer.playback.Phase;

/**
 * The messages of a run by hand. They arrive one at a time and in any order, so straight ways would
 * all cross: here each waits beside its sender's lane, and goes over in a column of its own. Only
 * the ballot that is played now is bright.
 */
final class HandMarks extends Marks {
  /** A message that has waited takes so much of its column. */
  private static final double SLANT = 0.5;

  /** The first message waits so far from its lane, and each further one as much farther. */
  private static final double TRACK = 7;

  /** Fewer messages need no dimming to be told apart. */
  private static final int FEW = 6;

  private static final double DIM = 0.6;
  private static final double CROSS = 7;
  private static final double TELLS = 2 * Labels.PROOF;

  private final Strip strip;
  private final Strip.Choice choice;
  private final Font font;
  private final List<Wait> waits = new ArrayList<>();
  private final Set<Point> stubs = new HashSet<>();

  /** The one that is bright: that of the question, or the highest; -1 for all. */
  private final int ballot;

  /** The dotted line of what leaves a place, at a height and up to a place. */
  private record Wait(Point start, double y, double until) {}

  HandMarks(Plan plan, Strip strip, Strip.Choice choice) {
    super(plan);
    this.strip = strip;
    this.choice = choice;
    this.font = sketch.font(14, false);
    int asked = strip.asked() < 0 ? -1 : timeline.matter().ballot(strip.asked());
    IntStream all = IntStream.range(0, timeline.size()).map(timeline.matter()::ballot);
    boolean few =
        timeline.arrows().stream().filter(a -> !a.loopback() && a.end() >= 0).count() < FEW;
    this.ballot = few || look.parts() ? -1 : asked >= 0 ? asked : all.max().orElse(-1);
  }

  void draw() {
    List<Arrow> sent =
        timeline.arrows().stream().filter(a -> !a.loopback() && !plan.isHidden(a.start())).toList();
    Predicate<Arrow> over = a -> a.end() >= 0 && !plan.isHidden(a.end());
    List<Arrow> seen = sent.stream().filter(over).filter(a -> view.shows(a.end())).toList();
    seen.stream().filter(a -> !isBright(a)).forEach(this::goesOver);
    seen.stream().filter(this::isBright).forEach(this::goesOver);
    for (Arrow arrow : sent.stream().filter(over.negate()).toList()) {
      if (arrow.start() == strip.asked()) {
        Point to = new Point(view.x(plan.present()) + 1.2 * view.columnWidth(), view.y(arrow.to()));
        new EndMarks(plan, strip).question(name(arrow), waits(arrow, to.x(), theme.text()), to);
      } else if (view.shows(arrow.start()) && !look.parts()) {
        stub(arrow);
      }
    }
    earlier(sent.stream().filter(over).count() - seen.size());
    choice.turns().forEach(this::turn);
  }

  private boolean isBright(Arrow arrow) {
    int own = timeline.matter().ballot(arrow.start());
    return ballot < 0 || own < 0 || own == ballot || plan.isWith(arrow.end(), plan.present());
  }

  /** Says how many messages have moved out of sight, and what they have decided. */
  private void earlier(long messages) {
    if (messages > 0) {
      Stream<Milestone> decisions = Milestone.decisions(timeline, 0).stream();
      Stream<Milestone> outOfSight = decisions.filter(one -> view.x(one.index()) < view.area().x());
      String chosen = outOfSight.findFirst().map(one -> "; " + one.step()).orElse("");
      String words = "◂ " + messages + " earlier message" + (messages == 1 ? "" : "s") + chosen;
      Point corner = new Point(view.area().x(), view.area().bottom() + sketch.px(10));
      sketch.words(corner.x(), corner.y(), words, font, theme.second());
      labels.reserve(new Box(0, corner.y() - font.size(), sketch.frame().width(), font.size()));
    }
  }

  private void turn(int index, String words) {
    if (view.shows(index) && !plan.isHidden(index)) {
      Point at = view.at(index, timeline.lane(index));
      Point middle = new Point(at.x(), view.area().y() + view.area().height() / 2);
      EndMarks.say(plan, at, middle, words, TELLS);
    }
  }

  /** The beginning of a way that is still open, unless it only confirms a decision. */
  private void stub(Arrow arrow) {
    boolean late = choice.late().contains(arrow.start());
    Point from = view.at(arrow.start(), arrow.from());
    double side = Math.signum(view.y(arrow.to()) - from.y());
    // That to a neighbour is flatter, so that two of one step are both seen.
    double aside = Math.abs(arrow.to() - arrow.from()) == 1 ? 4 * CROSS : 1.5 * CROSS;
    Point to = from.plus(sketch.px(aside), side * view.laneHeight() * 0.35);
    if (late || arrow.kind() == Kind.REQUEST || arrow.phase() != Phase.DECIDE) {
      int ink = late ? theme.text() : ink(arrow);
      double angle = Math.atan2(to.y() - from.y(), to.x() - from.x());
      sketch.dashed(from, to, 2, 3, ink);
      sketch.head(to, angle, sketch.px(11), arrow.kind(), ink);
      labels.line(List.of(from, to));
      String words = name(arrow) + (late ? " to " + timeline.laneName(arrow.to()) + ", late" : "");
      boolean inner = arrow.from() > 0 && arrow.from() < view.lanes().size() - 1;
      Side best = inner ? Side.AFTER : side > 0 ? Side.MIDDLE : Side.BELOW;
      boolean first = stubs.add(from) && !plan.isWith(strip.asked(), arrow.start());
      if (late || first) {
        labels.at(
            inner ? to : from,
            sketch.px(CROSS),
            best,
            words,
            font,
            theme.second(),
            late ? TELLS : 0);
      }
    }
  }

  private int ink(Arrow arrow) {
    return theme.faint(theme.message(arrow, timeline), isBright(arrow) ? 1 : DIM);
  }

  /** Draws the wait of a message that ends in a column, and returns where it sets out. */
  private Point waits(Arrow arrow, double column, int ink) {
    Point start = new Point(view.clamp(view.x(arrow.start())), view.y(arrow.from()));
    double until = column - SLANT * view.columnWidth();
    if (until - start.x() < 1.2 * view.columnWidth() && view.shows(arrow.start())) {
      return start;
    }
    Predicate<Wait> meets =
        o -> o.until() > start.x() && o.start().x() < until && !o.start().equals(start);
    List<Double> taken = waits.stream().filter(meets).map(Wait::y).toList();
    double apart = Math.signum(view.y(arrow.to()) - start.y()) * sketch.px(TRACK);
    double y = start.y() + apart;
    while (taken.contains(y)) {
      y += apart;
    }
    waits.add(new Wait(start, y, until));
    Point bend = new Point(Math.min(until, start.x() + sketch.px(TRACK)), y);
    List<Point> way = List.of(view.shows(arrow.start()) ? start : bend, bend, new Point(until, y));
    sketch.add(new Mark.Path(way, sketch.px(2), sketch.px(3), ink));
    labels.line(way);
    return way.get(2);
  }

  private void goesOver(Arrow arrow) {
    int ink = ink(arrow);
    Point lane = view.at(arrow.end(), arrow.to());
    Point from = waits(arrow, lane.x(), ink);
    double angle = Math.atan2(lane.y() - from.y(), lane.x() - from.x());
    double sign = sketch.px(plan.isNumbered(arrow.end()) ? FindingMarks.DISC : 4);
    Point to = Sketch.back(lane, angle, arrow.isHeard() ? sign : view.laneHeight() / 4);
    sketch.line(from, to, arrow.kind() == Kind.REQUEST ? 2.5 : 2, ink);
    labels.reserve(Box.around(to, sketch.px(2 * CROSS), sketch.px(3 * CROSS)));
    int words = isBright(arrow) ? theme.text() : theme.muted();
    if (arrow.isHeard()) {
      sketch.head(to, angle, sketch.px(13), arrow.kind(), ink);
    } else {
      sketch.add(new Mark.Cross(to, sketch.px(CROSS), sketch.px(3), words));
      String fate = arrow.isLost() ? "lost" : "unheard";
      labels.at(to, sketch.px(CROSS), Side.AFTER, fate, font, words, TELLS);
    }
    label(arrow, labels.line(List.of(from, to)), words);
  }

  /** Neighbours have their words at different heights, and the newest one chooses first. */
  private void label(Arrow arrow, Line line, int ink) {
    double place = view.axis().at(arrow.end());
    double share = Math.floor(place) % 2 == 0 ? 0.38 : 0.62;
    double y = Math.max(view.y(arrow.from()), view.y(arrow.to())) - share * view.laneHeight();
    boolean late = choice.late().contains(arrow.start());
    boolean value = timeline.bringsValue(arrow.start());
    boolean refused = !look.parts() && arrow.refusal(timeline).isPresent();
    boolean decides = arrow.kind() == Kind.REPLY && !timeline.isIdle(arrow.end()) && !look.parts();
    boolean tells = late || value || decides || plan.isWith(arrow.end(), plan.present());
    double rank = refused || (tells && isBright(arrow)) ? TELLS : isBright(arrow) ? place : 0;
    if (look.parts() && plan.isNumbered(arrow.start()) && !plan.inShort(arrow.start()).isEmpty()) {
      return; // Its word stands at its number.
    }
    labels.upright(
        line, y, name(arrow) + (refused ? ", refused" : late ? ", late" : ""), font, ink, rank);
  }

  /** The table has the ballot that a refusal reports. */
  private String name(Arrow arrow) {
    return arrow.copy() ? "a copy" : plan.label(arrow).replaceFirst("^refused,.*", "refused");
  }
}
