package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.Mark.Font;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Arrow.Kind;
import paxoslab.visualizer.playback.Milestone;

/**
 * The messages of a run by hand. They arrive one at a time and in any order, so straight ways would
 * all cross: here each waits beside its sender's lane, and goes over in a column of its own.
 */
final class HandMarks extends Marks {
  /** A message that has waited takes so much of its column. */
  private static final double SLANT = 0.6;

  /** The first message waits so far from its lane, and each further one so much farther. */
  private static final double BESIDE = 8;

  /** Of a wait that takes more columns, only the end is drawn. */
  private static final double LONG = 2;

  private static final double TRACK = 5;
  private static final double CROSS = 7;

  private final Strip strip;
  private final Strip.Choice choice;
  private final List<Wait> waits = new ArrayList<>();

  /** The dotted line of what leaves a place, at a height and up to a place. */
  private record Wait(Point start, double y, double until) {
    boolean meets(Point from, double to) {
      return until > from.x() && start.x() < to && !start.equals(from);
    }
  }

  HandMarks(Plan plan, Strip strip, Strip.Choice choice) {
    super(plan);
    this.strip = strip;
    this.choice = choice;
  }

  void draw() {
    double next = view.x(plan.present()) + view.columnWidth();
    // Of the late ones only the last is drawn: the window lists them all.
    Predicate<Integer> open = sent -> timeline.arrows().leaving(sent).anyMatch(a -> a.end() < 0);
    Stream<Integer> late = choice.late().stream().filter(sent -> sent != strip.asked());
    int putOff = late.filter(open).findFirst().orElse(-1);
    double asked = next + (putOff < 0 ? 0.3 : 1.3) * view.columnWidth();
    int gone = 0;
    for (Arrow arrow : timeline.arrows()) {
      boolean over = arrow.end() >= 0 && !plan.isHidden(arrow.end());
      if (arrow.loopback() || plan.isHidden(arrow.start())) {
        continue;
      } else if (arrow.start() == strip.asked()) {
        Point to = new Point(asked, view.y(arrow.to()));
        new EndMarks(plan, strip).question(name(arrow), waits(arrow, asked, theme.text()), to);
      } else if (over && view.shows(arrow.end())) {
        goesOver(arrow, view.x(arrow.end()));
      } else if (over) {
        gone++;
      } else if (arrow.start() == putOff) {
        goesOver(arrow, next);
      }
    }
    if (gone > 0) {
      String words = "◂ " + gone + (gone == 1 ? " earlier message" : " earlier messages");
      Font font = sketch.font(14, false);
      Point corner = new Point(view.area().x(), view.area().bottom() + sketch.px(10));
      sketch.words(corner.x(), corner.y(), words, font, theme.second());
      labels.reserve(
          new Box(corner.x(), corner.y() - font.size(), sketch.width(words, font), font.size()));
    }
    choice.turns().forEach(this::turn);
  }

  /** Below the table, whose votes don't show it, all that is chosen. */
  void drawChosen() {
    List<String> all =
        Milestone.decisions(timeline, 0).stream()
            .filter(one -> !plan.isHidden(one.index()))
            .map(Milestone::words)
            .toList();
    int ink = Milestone.choosesTwice(timeline) ? theme.violation() : theme.decided();
    Font font = sketch.font(look.parts() ? 15 : 20, true);
    double left = sketch.px(LaneHeads.INSET);
    double foot = sketch.frame().height() - sketch.px(6);
    sketch.fitted(left, foot, view.area().x() - left, String.join(", ", all), font, ink);
  }

  private void turn(int index, String words) {
    if (view.shows(index) && !plan.isHidden(index)) {
      Point at = view.at(index, timeline.lane(index));
      Point middle = new Point(at.x(), view.area().y() + view.area().height() / 2);
      EndMarks.say(plan, at, middle, words, 2 * Labels.PROOF);
    }
  }

  /** Draws the wait of a message that ends in a column, and returns where it sets out. */
  private Point waits(Arrow arrow, double column, int ink) {
    Point sent = new Point(view.clamp(view.x(arrow.start())), view.y(arrow.from()));
    double until = column - SLANT * view.columnWidth();
    if (until - sent.x() < view.columnWidth() && view.shows(arrow.start())) {
      return sent;
    }
    // Many long lines would pile up, so only the question and two clusters have them.
    boolean whole =
        look.parts()
            || arrow.start() == strip.asked()
            || until - sent.x() < LONG * view.columnWidth();
    Point start = whole ? sent : new Point(until - view.columnWidth() * SLANT, sent.y());
    Predicate<Wait> meets = other -> other.meets(start, until);
    List<Double> taken = waits.stream().filter(meets).map(Wait::y).toList();
    double side = Math.signum(view.y(arrow.to()) - start.y());
    double y = start.y() + side * sketch.px(BESIDE);
    while (taken.contains(y)) {
      y += side * sketch.px(TRACK);
    }
    waits.add(new Wait(start, y, until));
    Point bend = new Point(Math.min(until, start.x() + sketch.px(BESIDE)), y);
    List<Point> way =
        List.of(whole && view.shows(arrow.start()) ? start : bend, bend, new Point(until, y));
    sketch.add(new Mark.Path(way, sketch.px(2), sketch.px(2), ink));
    labels.line(way);
    return way.get(2);
  }

  private void goesOver(Arrow arrow, double column) {
    int ink = theme.message(arrow, timeline);
    boolean late = arrow.end() < 0;
    Point from = waits(arrow, column, ink);
    Point lane = new Point(column, view.y(arrow.to()));
    double angle = Math.atan2(lane.y() - from.y(), lane.x() - from.x());
    double sign = sketch.px(plan.isNumbered(arrow.end()) ? FindingMarks.DISC : 4);
    Point to = Sketch.back(lane, angle, arrow.isHeard() ? sign : view.laneHeight() / 4);
    sketch.dashed(from, to, arrow.kind() == Kind.REQUEST ? 2.5 : 2, late ? 6 : 0, ink);
    labels.reserve(Box.around(to, sketch.px(2 * CROSS), sketch.px(3 * CROSS)));
    Font font = sketch.font(14, false);
    if (arrow.isHeard()) {
      sketch.head(to, angle, sketch.px(13), arrow.kind(), ink);
    } else {
      double size = sketch.px(CROSS);
      sketch.add(
          late
              ? new Mark.Ring(to, size, size / 3, theme.text())
              : new Mark.Cross(to, size, size / 2, theme.text()));
      String fate = late ? "late" : arrow.isLost() ? "lost" : "unheard";
      labels.at(to, size, Side.AFTER, fate, font, theme.text(), 2 * Labels.PROOF + 1);
    }

    // Neighbours have their words at different heights, and the newest one chooses first.
    double place = column / view.columnWidth();
    double share = Math.round(place) % 2 == 0 ? 0.38 : 0.62;
    double y = Math.max(view.y(arrow.from()), lane.y()) - share * view.laneHeight();
    boolean delayed = choice.late().contains(arrow.start());
    boolean tells = delayed || !arrow.isHeard() || timeline.bringsValue(arrow.start());
    double rank = tells || plan.isWith(arrow.end(), plan.present()) ? 2 * Labels.PROOF : place;
    String name = name(arrow) + (delayed && !late ? ", late" : "");
    Line line = labels.line(List.of(from, to));
    if (look.parts() && plan.isNumbered(arrow.start()) && !plan.inShort(arrow.start()).isEmpty()) {
      return; // Its word stands at its number.
    } else if (look.parts() && timeline.bringsValue(arrow.start())) {
      EndMarks.say(plan, from, to, name.replaceFirst(".*, had", "had"), rank);
    } else {
      labels.upright(line, y, name, font, theme.text(), rank);
    }
  }

  /** The table has the ballot that a refusal reports. */
  private String name(Arrow arrow) {
    return arrow.copy() ? "a copy" : plan.label(arrow).replaceFirst("^refused,.*", "refused");
  }
}
