package paxoslab.visualizer.drawing;

import java.util.List;
import paxoslab.visualizer.drawing.Mark.Font;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Arrow.Kind;

/**
 * The messages of a run by hand. They arrive one at a time and in any order, so slanted ways would
 * all cross: here each waits beside its sender's lane, and goes straight over in a column of its
 * own.
 */
final class HandMarks extends Marks {
  /** So many columns after the present one the message stands that is asked about. */
  private static final double AHEAD = 1.1;

  /** Of their ink, older messages keep so much. */
  private static final double OLD = 0.6;

  private static final double NEWEST = Labels.PROOF - 3;
  private static final double BESIDE = 9;
  private static final double CROSS = 7;

  private final Strip strip;
  private final Strip.Choice choice;

  HandMarks(Plan plan, Strip strip, Strip.Choice choice) {
    super(plan);
    this.strip = strip;
    this.choice = choice;
  }

  void draw() {
    double now = view.x(plan.present());
    for (Arrow arrow : timeline.arrows()) {
      boolean over = arrow.end() >= 0 && !plan.isHidden(arrow.end());
      if (arrow.loopback() || plan.isHidden(arrow.start())) {
        continue;
      } else if (arrow.start() == strip.asked()) {
        Point turn = waits(arrow, now + AHEAD * view.columnWidth(), theme.text());
        new EndMarks(plan, strip)
            .question(name(arrow), turn, new Point(turn.x(), view.y(arrow.to())));
      } else if (over && view.shows(arrow.end())) {
        goesOver(arrow);
      } else if (!over && choice.late().contains(arrow.start())) {
        Point end = waits(arrow, now + view.columnWidth() / 2, theme.second());
        sketch.add(new Mark.Ring(end, sketch.px(4), sketch.px(2), theme.text()));
        EndMarks.say(
            plan,
            end,
            view.at(arrow.start(), arrow.to()),
            name(arrow) + ", late",
            2 * Labels.PROOF);
      }
    }
    choice.turns().forEach(this::turn);
  }

  private void turn(int index, String words) {
    if (view.shows(index) && !plan.isHidden(index)) {
      Point at = view.at(index, timeline.lane(index));
      EndMarks.say(
          plan,
          at,
          new Point(at.x(), view.area().y() + view.area().height() / 2),
          words,
          2 * Labels.PROOF);
    }
  }

  /** Draws a message's wait up to a place, and returns where that ends. */
  private Point waits(Arrow arrow, double until, int ink) {
    double side = Math.signum(view.y(arrow.to()) - view.y(arrow.from()));
    Point start = new Point(view.clamp(view.x(arrow.start())), view.y(arrow.from()));
    Point bend = start.plus(sketch.px(BESIDE), side * sketch.px(BESIDE));
    Point end = new Point(Math.max(until, bend.x()), bend.y());
    List<Point> way = view.shows(arrow.start()) ? List.of(start, bend, end) : List.of(bend, end);
    sketch.add(new Mark.Path(way, sketch.px(1.5), sketch.px(2), ink));
    labels.line(way);
    return end;
  }

  private void goesOver(Arrow arrow) {
    double ago = (view.x(plan.present()) - view.x(arrow.end())) / view.columnWidth();
    int ink = theme.faint(theme.message(arrow, timeline), ago < Axis.RECENT - 0.5 ? 1 : OLD);
    Point from = waits(arrow, view.x(arrow.end()), theme.muted());
    double side = Math.signum(view.y(arrow.to()) - from.y());
    double missing = arrow.isHeard() ? sketch.px(4) : view.laneHeight() / 4;
    Point to = new Point(from.x(), view.y(arrow.to()) - side * missing);
    sketch.line(from, to, arrow.kind() == Kind.REQUEST ? 2.5 : 1.5, ink);
    Font font = sketch.font(14, false);
    if (arrow.isHeard()) {
      sketch.head(to, side * Math.PI / 2, sketch.px(13), arrow.kind(), ink);
    } else {
      sketch.add(new Mark.Cross(to, sketch.px(CROSS), sketch.px(3), theme.text()));
      String fate = arrow.isLost() ? "lost" : "unheard";
      labels.at(to, sketch.px(CROSS), Side.AFTER, fate, font, theme.text(), NEWEST);
    }

    labels.reserve(Box.around(to, sketch.px(2 * CROSS), sketch.px(3 * CROSS)));
    // Neighbours have their words at different heights, and the newest one chooses first.
    double share = Math.round(ago) % 2 == 0 ? 0.38 : 0.62;
    double y = Math.max(view.y(arrow.from()), view.y(arrow.to())) - share * view.laneHeight();
    double rank = NEWEST - 1 - ago;
    labels.upright(
        labels.line(List.of(from, to)),
        y,
        arrow.copy() ? "a copy" : name(arrow),
        font,
        theme.text(),
        rank);
  }

  /** The table has the ballot that a refusal reports. */
  private String name(Arrow arrow) {
    return plan.label(arrow).replaceFirst("^refused,.*", "refused");
  }
}
