package paxoslab.visualizer.drawing;

import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.drawing.layout.GroupRows;
import paxoslab.visualizer.drawing.layout.ShardStrands;
import paxoslab.visualizer.drawing.layout.ShardStrands.ValuePeriod;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.state.ReportedValues;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.WrongValue;

/**
 * Writes an object's values along its band in the diagram of a sharded service ({@link
 * ShardMarks}). A wrong value is red, and one that no server has confirmed is in parentheses, or in
 * a lecture has a question mark.
 */
final class ShardValueMarks extends DiagramPainter {
  private static final double MIN_VALUE_FONT_SIZE = 12;

  private final ShardHistory shards;
  private final GroupRows rows;
  private final ShardStrands strands;

  /** The wrong value behind the violation, once the run has reached the event that reveals it. */
  private final Optional<WrongValue> wrongValue;

  ShardValueMarks(
      Plan plan, GroupRows rows, ShardStrands strands, Optional<WrongValue> wrongValue) {
    super(plan);
    this.shards = rows.shardHistory();
    this.rows = rows;
    this.strands = strands;
    this.wrongValue = wrongValue;
  }

  void draw(String object) {
    List<ValuePeriod> periods = strands.valuePeriods(object, wrongValue.orElse(null));
    for (ValuePeriod period : periods) {
      double y = rows.y(object, period.group());
      double half = rows.bandHeight() / 2;
      double width = period.width();
      if (width <= 2) {
        continue;
      }
      if (period.wrong() && curtain.isOpen()) {
        Box box = new Box(period.left(), y - half, width, 2 * half);
        sketch.box(box, /* arc= */ 0, theme.faint(theme.violation(), 0.25));
        sketch.frame(box, /* width= */ 3, SOLID, theme.violation());
      } else if (curtain.reveals(period.from())) {
        Point top = new Point(period.left(), y - half);
        sketch.line(top, new Point(period.left(), y + half), 1.5, theme.muted());
      }
      curtain.drawFrom(period.from(), () -> drawValueLabel(object, period, periods));
    }
  }

  /** The text on a band, and whether no server has confirmed its value. */
  private record BandLabel(String text, boolean unconfirmed) {}

  private String marked(String text, BandLabel label) {
    if (!label.unconfirmed()) {
      return text;
    }
    return plan.isSlide() ? text + "?" : "(" + text + ")";
  }

  private boolean isLeftmost(ValuePeriod period) {
    return period.left() <= view.area().x();
  }

  /**
   * Chooses the label of a period. Only the leftmost one repeats the object's name before the
   * value.
   */
  private BandLabel chooseLabel(
      String object, ValuePeriod period, List<ValuePeriod> periods, Font font) {
    String quoted = '"' + period.value() + '"';
    String expectation = (isLeftmost(period) ? object + " " : "") + "should be " + quoted;
    // "Should be" is true only if concurrent writes don't allow other values as well.
    if (isContradicted(period, periods)
        && Findings.expectsOnly(quoted, timeline.trace())
        && sketch.width(expectation, font) <= period.width() - sketch.px(8)) {
      return new BandLabel(expectation, /* unconfirmed= */ false);
    }
    // One reply doesn't show that the group has stored the value.
    String reply = "replies " + quoted;
    if (isOnlyReplied(period) && sketch.width(reply, font) <= period.width() - sketch.px(8)) {
      return new BandLabel(reply, /* unconfirmed= */ false);
    }
    boolean unconfirmed = !isReported(object, period);
    boolean isBeforeFirstWrite = period.from() < 0 && !period.wrong();
    if (unconfirmed && isBeforeFirstWrite) {
      return new BandLabel(object, /* unconfirmed= */ false);
    }
    return new BandLabel((isLeftmost(period) ? object + " = " : "") + quoted, unconfirmed);
  }

  private boolean isOnlyReplied(ValuePeriod period) {
    return period.wrong()
        && wrongValue
            .filter(wrong -> wrong.client() >= 0 && wrong.index() == period.from())
            .isPresent();
  }

  private void drawValueLabel(String object, ValuePeriod period, List<ValuePeriod> periods) {
    double size = Math.clamp(rows.bandHeight() / view.scale(), MIN_VALUE_FONT_SIZE, 18);
    Font font = boldFont(size);
    BandLabel label = chooseLabel(object, period, periods, font);
    double y = rows.y(object, period.group());
    int normalInk = period.value().isEmpty() ? theme.second() : theme.text();
    if (label.unconfirmed() && curtain.reveals(period.from())) {
      legend.note(plan.isSlide() ? "value with ?: a guess" : "(value): computed from the writes");
    }
    boolean isRed = period.wrong() && curtain.isOpen();
    int ink =
        ShardMarks.fadeIfFuture(
            plan, period.from(), isRed ? theme.words(theme.violation()) : normalInk);
    if (sketch.isDown()) {
      writeAcrossBand(label, period, y, ink);
    } else {
      writeAlongBand(label, period, y, font, ink);
    }
  }

  private void writeAcrossBand(BandLabel label, ValuePeriod period, double y, int ink) {
    Font font = boldFont(14);
    if (period.width() >= font.size()) {
      Point centre =
          new Point(
              period.left() + Math.min(period.width() / 2, sketch.px(2 * DiagramSizes.DISC_RADIUS)),
              y);
      String fitted = sketch.fitEnd(label.text(), font, rows.bandHeight() + rows.captionHeight());
      sketch.centred(centre, marked(fitted, label), font, ink);
      labels.reserve(Box.around(centre, font.size(), rows.bandHeight()));
    }
  }

  private void writeAlongBand(BandLabel label, ValuePeriod period, double y, Font font, int ink) {
    String text = label.text();
    double textWidth = sketch.width(marked(text, label), font);
    Box free = stretchBetweenDiscs(period, y, font, textWidth + sketch.px(8));
    boolean tight = textWidth > free.width() - sketch.px(28);
    double room = free.width() - sketch.px(tight ? 8 : 28) - sketch.width(marked("", label), font);
    double indent = isLeftmost(period) || free.x() > period.left() ? 10 : 20;
    double x = free.x() + sketch.px(tight ? 5 : indent);
    // Prefer the end of a long value, because that is where appends change it.
    String fitted = isLeftmost(period) ? text : sketch.fitEnd(text, font, room);
    fitted = sketch.fit(fitted.isEmpty() && !label.unconfirmed() ? text : fitted, font, room);
    if (room >= 0) {
      sketch.words(x, y + font.size() * 0.36, marked(fitted, label), font, ink);
    }
  }

  /** The first part of a period that has the needed width and no numbered disc; else the widest. */
  private Box stretchBetweenDiscs(ValuePeriod period, double y, Font font, double neededWidth) {
    double radius = sketch.px(DiagramSizes.DISC_RADIUS);
    DoubleStream discs =
        plan.evidence().stream()
            .filter(index ->
                plan.hasDisc(index)
                    && timeline.lane(index) >= 0
                    && rows.hasRow(timeline.lane(index)))
            .map(index -> view.at(index, timeline.lane(index)))
            .filter(disc -> Math.abs(disc.y() - y) < radius + font.size() / 2)
            .mapToDouble(Point::x)
            .sorted();
    Box widest = new Box(period.left(), y, 0, 0);
    double left = period.left();
    for (double x : DoubleStream.concat(discs, DoubleStream.of(Double.MAX_VALUE)).toArray()) {
      double width = Math.min(period.right(), x - radius) - left;
      if (widest.width() < neededWidth && width > widest.width()) {
        widest = new Box(left, y, width, 0);
      }
      left = Math.max(left, x + radius);
    }
    return widest;
  }

  /**
   * True if the group next reveals a different, wrong value, so that it may never have had this
   * one.
   */
  private boolean isContradicted(ValuePeriod period, List<ValuePeriod> periods) {
    int next = periods.indexOf(period) + 1;
    return next < periods.size()
        && periods.get(next).wrong()
        && wrongValue
            .filter(wrong -> wrong.since() <= period.until() && wrong.lateDuplicate().isEmpty())
            .filter(
                wrong -> wrong.group() == period.group() && !wrong.value().equals(period.value()))
            .isPresent();
  }

  /**
   * True if the group's servers report the period's value. That doesn't count if the violation is
   * that they reject requests for the object, because they may have lost it.
   */
  private boolean isReported(String object, ValuePeriod period) {
    int until = plan.isHidden(period.until()) ? plan.present() + 1 : period.until();
    // The events at which a group rejects a stalled client are part of a violation's evidence.
    boolean rejected =
        plan.findings().stream()
            .flatMapToInt(shards::rejections)
            .filter(i -> i >= period.from() && i < until && shards.objectAt(i).equals(object))
            .anyMatch(i -> shards.groupOf(timeline.lane(i)) == period.group());
    return !rejected
        && ReportedValues.of(timeline, shards)
            .confirm(
                object,
                period.value(),
                lane -> shards.groupOf(lane) == period.group(),
                period.from(),
                until);
  }
}
