package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.narration.ShardCaptions;
import paxoslab.visualizer.playback.state.ReportedValues;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.ShardHistory.Effect;
import paxoslab.visualizer.playback.state.ShardHistory.Move;
import paxoslab.visualizer.playback.state.WrongValue;

/**
 * Draws the parts of a service, such as a store's shards, as strands that flow from owner to owner.
 * The violation's part is wide and shows its object's values. A line leads from an operation to
 * each of its executions, so two lines from one bar show the bug.
 */
final class ShardMarks extends Marks {
  /** The number of segments in a strand's bend. */
  private static final int PIECES = 24;

  private final ShardHistory parts;
  private final GroupRows rows;
  private final Optional<WrongValue> difference;

  ShardMarks(Plan plan, GroupRows rows) {
    super(plan);
    this.parts = rows.parts();
    this.rows = rows;
    this.difference = WrongValue.of(timeline, parts).filter(its -> its.index() <= plan.present());
  }

  /** Draws the layer beneath the client operations. */
  void drawGroups() {
    for (int group = 0; group < parts.groups().size(); group++) {
      if (rows.isShown(group)) {
        sketch.frame(rows.box(group), 1, 0, theme.border());
      }
    }
    for (int part = 0; part < parts.declared().count(); part++) {
      if (!parts.isTopic(part)) {
        int its = part;
        int ink = theme.faint(theme.muted(), 0.3);
        for (List<Point> line : lines(part, group -> rows.y(its, group))) {
          sketch.add(new Mark.Path(line, rows.thick(), 0, ink));
          if (!sketch.isDown()) {
            labels.line(line); // On a phone, labels have room only across the strands.
          }
        }
      }
    }
    // Draw these lines first, so that they pass behind the strands of other objects.
    parts.effects().stream()
        .filter(effect -> isSeen(effect) && curtain.reveals(effect.index()) && !isRed(effect))
        .forEach(e -> sketch.line(barAt(e), effectAt(e), 1.5, past(e.index(), theme.muted())));
    for (String object : parts.objects()) {
      lines(parts.part(object), group -> rows.y(object, group)).forEach(this::band);
    }
    curtain.drawVeil(view.area(), plan.curtainEdge());
    parts.objects().forEach(this::values);
    parts.moves().forEach(move -> curtain.from(move.leaves(), () -> name(move)));
    parts.objects().forEach(this::number);
    new GroupCrashMarks(plan, rows).draw();
  }

  /** Fades the colour of a future event. */
  private int past(int index, int ink) {
    return index <= plan.present() ? ink : theme.faint(ink, 0.35);
  }

  // ---- strands ----

  /** A move that has begun, with the places between which the strand bends. */
  private record Bend(Move move, double left, double right) {}

  /** True if a move is still hidden. A lecture shows a part at its old owner until it arrives. */
  private boolean isLater(Move move) {
    return plan.isHidden(hasArrived(move) ? move.arrives() : move.leaves());
  }

  private List<Bend> bends(int part) {
    List<Bend> bends = new ArrayList<>();
    for (Move move : parts.moves(part)) {
      if (!isLater(move)) {
        double left = view.clamp(view.x(move.leaves()));
        double right = hasArrived(move) ? view.clamp(view.x(move.arrives())) : view.area().right();
        bends.add(new Bend(move, left, right));
      }
    }
    return bends;
  }

  /**
   * The centre line of a part's strand from left to right, given its y coordinate in each group. It
   * is interrupted where a group other than the last owner sends the part.
   */
  private List<List<Point>> lines(int part, IntToDoubleFunction height) {
    List<List<Point>> lines = new ArrayList<>();
    List<Point> line = new ArrayList<>();
    int owner = parts.first();
    line.add(new Point(view.area().x(), height.applyAsDouble(owner)));
    for (Bend bend : bends(part)) {
      if (bend.move().from() != owner) {
        line.add(new Point(bend.left(), line.get(line.size() - 1).y()));
        lines.add(line);
        line = new ArrayList<>();
      }
      owner = bend.move().to();
      double from = height.applyAsDouble(bend.move().from());
      double to =
          hasArrived(bend.move()) || bend.move().from() == owner
              ? height.applyAsDouble(bend.move().to())
              : outside(bend.move(), from);
      for (int i = 0; i <= PIECES; i++) {
        double t = (double) i / PIECES;
        double down = t * t * (3 - 2 * t);
        double x = bend.left() + (bend.right() - bend.left()) * t;
        line.add(new Point(x, from + (to - from) * down));
      }
    }
    line.add(new Point(view.area().right(), line.get(line.size() - 1).y()));
    lines.add(line);
    return lines;
  }

  /** A part that its next owner never accepts stops short of that group. */
  private double outside(Move move, double from) {
    Box next = rows.box(move.to());
    return from < next.y() ? next.y() - rows.wide() / 2 : next.bottom() + rows.wide() / 2;
  }

  private boolean hasArrived(Move move) {
    return move.arrives() < timeline.size();
  }

  private void band(List<Point> middle) {
    double half = rows.wide() / 2;
    List<Point> top = middle.stream().map(at -> at.plus(0, -half)).toList();
    List<Point> bottom = middle.stream().map(at -> at.plus(0, half)).toList();
    List<Point> around = new ArrayList<>(bottom);
    Collections.reverse(around);
    around.addAll(0, top);
    sketch.add(new Mark.Area(around, theme.now()));
    sketch.add(new Mark.Path(top, sketch.px(1.5), 0, theme.muted()));
    sketch.add(new Mark.Path(bottom, sketch.px(1.5), 0, theme.muted()));
    labels.line(middle);
  }

  // ---- the object's values ----

  /** A value that the object may have had at a group, from one event to just before another. */
  private record Held(
      String value, int from, int until, int group, double left, double right, boolean wrong) {}

  private List<Held> held(String object) {
    List<Held> held = new ArrayList<>();
    List<Bend> bends = bends(parts.part(object));
    int group = parts.first();
    double left = view.area().x();
    String value = "";
    int from = -1;
    boolean wrong = false;
    for (int i = 0; i <= bends.size(); i++) {
      double end = i < bends.size() ? bends.get(i).left() : view.area().right();
      int leaves = i < bends.size() ? bends.get(i).move().leaves() : timeline.size();
      for (Effect effect : parts.effects()) {
        int at = effect.index();
        boolean its = effect.object().equals(object) && effect.group() == group;
        boolean changes = effect.again() || !effect.value().equals(value);
        if (its && changes && at > from && at < leaves && !plan.isHidden(at)) {
          // A write counts even if its place is out of sight.
          double x = Math.max(left, Math.min(view.x(at), end));
          held.add(new Held(value, from, at, group, left, x, wrong));
          left = x;
          value = effect.value();
          from = at;
          wrong = effect.again() && from <= plan.present();
        }
      }
      held.add(new Held(value, from, leaves + 1, group, left, end, wrong));
      if (i < bends.size()) {
        Move move = bends.get(i).move();
        group = move.to();
        left = bends.get(i).right();
        from = move.arrives();
        value = move.values().getOrDefault(object, value);
      }
    }
    difference.filter(its -> its.object().equals(object)).ifPresent(its -> replace(held, its));
    return held;
  }

  /** Inserts the wrong value that a group returned or received. */
  private void replace(List<Held> held, WrongValue its) {
    for (int i = held.size() - 1; i >= 0; i--) {
      Held should = held.get(i);
      if (should.group() == its.group() && should.from() <= its.index()) {
        double x = Math.max(should.left(), Math.min(view.x(its.since()), should.right()));
        int at = Math.max(should.from(), Math.min(its.since(), should.until()));
        if (its.client() >= 0 || !should.value().equals(its.value())) {
          int group = its.group();
          held.set(i, new Held(should.value(), should.from(), at, group, should.left(), x, false));
          held.add(
              i + 1, new Held(its.value(), at, should.until(), group, x, should.right(), true));
        }
        return;
      }
    }
  }

  private void values(String object) {
    Font font = sketch.font(18, true);
    List<Held> all = held(object);
    for (Held one : all) {
      double y = rows.y(object, one.group());
      double half = rows.wide() / 2;
      double wide = one.right() - one.left();
      if (wide <= 2) {
        continue;
      }
      if (one.wrong() && curtain.isOpen()) {
        Box box = new Box(one.left(), y - half, wide, 2 * half);
        sketch.box(box, 0, theme.faint(theme.violation(), 0.25));
        sketch.frame(box, 3, 0, theme.violation());
      } else if (curtain.reveals(one.from())) {
        sketch.line(
            new Point(one.left(), y - half), new Point(one.left(), y + half), 1.5, theme.muted());
      }
      curtain.from(one.from(), () -> valueLabel(object, one, all, font));
    }
  }

  /** Labels one period of an object's value. A question mark means that it is unconfirmed. */
  private void valueLabel(String object, Held one, List<Held> all, Font font) {
    double y = rows.y(object, one.group());
    double wide = one.right() - one.left();
    boolean first = one.left() <= view.area().x();
    String text = (first ? object + " = " : "") + '"' + one.value() + '"';
    boolean doubt = !isReported(object, one);
    String should = (first ? object + " " : "") + "should be \"" + one.value() + '"';
    // Concurrent writes may allow a client other results as well.
    if (isContradicted(one, all)
        && Findings.expectsOnly('"' + one.value() + '"', timeline.trace())
        && sketch.width(should, font) <= wide - sketch.px(8)) {
      text = should;
      doubt = false;
    } else if (doubt && one.from() < 0 && !one.wrong()) {
      // Before the first write there is nothing to guess.
      text = object;
      doubt = false;
    }
    String mark = doubt ? "?" : "";
    boolean tight = sketch.width(text + mark, font) > wide - sketch.px(28);
    double room = wide - sketch.px(tight ? 8 : 28) - sketch.width(mark, font);
    double indent = first ? 10 : 20;
    double x = one.left() + sketch.px(tight ? 5 : indent);
    int calm = one.value().isEmpty() ? theme.second() : theme.text();
    int ink =
        past(one.from(), one.wrong() && curtain.isOpen() ? theme.words(theme.violation()) : calm);
    if (sketch.isDown()) {
      Font small = sketch.font(14, true);
      Point at = new Point(one.left() + Math.min(wide / 2, sketch.px(2 * Sizes.DISC)), y);
      if (wide >= small.size()) {
        String fitted = sketch.fitEnd(text, small, rows.wide() + rows.note());
        sketch.centred(at, fitted + mark, small, ink);
        labels.reserve(Box.around(at, small.size(), rows.wide()));
      }
      return;
    }
    // Appended values differ at their ends.
    String labelled = first ? text : sketch.fitEnd(text, font, room);
    labelled = sketch.fit(labelled.isEmpty() && !doubt ? text : labelled, font, room);
    if (room >= 0) {
      sketch.words(x, y + font.size() * 0.36, labelled + mark, font, ink);
    }
  }

  /** True if the group next turns out to have another value: it may never have had this one. */
  private boolean isContradicted(Held one, List<Held> all) {
    int next = all.indexOf(one) + 1;
    return next < all.size()
        && all.get(next).wrong()
        && difference
            .filter(its -> its.since() <= one.until() && its.late().isEmpty())
            .filter(its -> its.group() == one.group() && !its.value().equals(one.value()))
            .isPresent();
  }

  /** A group that ends up rejecting the object may have lost what it reported before. */
  private boolean isReported(String object, Held one) {
    int until = plan.isHidden(one.until()) ? plan.present() + 1 : one.until();
    boolean rejected =
        plan.findings().stream()
            .flatMapToInt(parts::rejections)
            .filter(i -> i >= one.from() && i < until && parts.object(i).equals(object))
            .anyMatch(i -> parts.groupOf(timeline.lane(i)) == one.group());
    return !rejected
        && ReportedValues.of(timeline, parts)
            .confirm(
                object, one.value(), its -> parts.groupOf(its) == one.group(), one.from(), until);
  }

  // ---- operations ----

  private boolean isSeen(Effect effect) {
    return !plan.isHidden(effect.index()) && view.shows(effect.index());
  }

  /** True for each place where an operation took effect, once it has done so a second time. */
  private boolean isWrong(Effect effect) {
    return effect.index() <= plan.present()
        && parts.isBlamed(effect.operation())
        && parts.effects().stream()
            .filter(other -> other.again() && other.operation().equals(effect.operation()))
            .anyMatch(other -> other.index() <= plan.present());
  }

  private boolean isRed(Effect effect) {
    return isWrong(effect) && curtain.isOpen();
  }

  private Point effectAt(Effect effect) {
    double top = rows.y(effect.object(), effect.group()) - rows.wide() / 2;
    return new Point(view.x(effect.index()), top);
  }

  private Point barAt(Effect effect) {
    return new Point(view.x(effect.index()), view.y(effect.operation().client()));
  }

  /** Marks each execution of an operation, and draws the proof of the violation. */
  void drawEffects() {
    for (Effect effect : parts.effects()) {
      if (isSeen(effect)) {
        Point to = effectAt(effect);
        Point from = barAt(effect);
        if (isRed(effect)) {
          sketch.line(from, to, 3, theme.violation());
        }
        int ink = isRed(effect) ? theme.violation() : past(effect.index(), theme.text());
        curtain.from(effect.index(), () -> sketch.add(new Mark.Disc(to, sketch.px(5), ink)));
        // Below the first object, labels may hide the thin line to another one.
        double end = isWrong(effect) ? to.y() : rows.top();
        labels.line(List.of(from, new Point(to.x(), end)));
      }
    }
    new ShardProofMarks(plan, rows).draw(difference);
  }

  // ---- labels ----

  /** Labels an object's strand with its part number, where it begins or arrives. */
  private void number(String object) {
    Font font = sketch.font(14, false);
    String words = parts.declared().word() + " " + parts.part(object);
    double right = sketch.px(10) + sketch.width(words, font) / 2;
    double down = rows.wide() / 2 + Math.min(font.size() * 0.8, rows.note() / 2);
    List<Point> places = new ArrayList<>();
    places.add(new Point(view.area().x() + right, rows.y(object, parts.first()) + down));
    for (Bend bend : bends(parts.part(object))) {
      places.add(new Point(bend.right() + right, rows.y(object, bend.move().to()) + down));
    }
    labels.near(places, words, font, theme.second(), 0);
  }

  /** Labels a move with its sender, parts and receiver, or with the operations that it loses. */
  private void name(Move move) {
    if (isLater(move)) {
      return;
    }
    boolean topic = move.parts().stream().anyMatch(parts::isTopic);
    Font font = sketch.font(15, topic);
    double left = view.clamp(view.x(move.leaves()));
    String unconfirmed = hasArrived(move) ? "" : " (unconfirmed)";
    Optional<String> own =
        parts.objects().stream()
            .filter(its -> move.from() == move.to() && move.parts().contains(parts.part(its)))
            .findFirst();
    if (own.isPresent()) {
      // No bend shows where this hand-over is.
      Point edge = new Point(left, rows.y(own.get(), move.to()) + rows.wide() / 2);
      int ink = past(move.leaves(), theme.text());
      sketch.add(new Mark.Disc(edge, sketch.px(5), ink));
      ShardProofMarks.below(
          plan, edge.plus(0, sketch.px(5)), move.caption() + unconfirmed, font, ink);
      return;
    }
    double y = rows.box(move.from()).bottom() - font.size();
    double below = rows.box(move.to()).bottom() - 0.8 * font.size();
    boolean differs = difference.filter(its -> its.index() == move.leaves()).isPresent();
    boolean labelled = differs || !plan.inShort(move.leaves()).isEmpty();
    String words = topic && !labelled ? new ShardCaptions(timeline, parts).lost(move) : "";
    String text = words.isEmpty() ? move.caption() + unconfirmed : words;
    double wide = sketch.width(text, font) / 2;
    Point before = new Point(left - wide - sketch.px(10), y);
    Point after = new Point(view.x(move.arrives()) + wide + sketch.px(10), below);
    Point inside = new Point(left + wide + sketch.px(60), rows.box(move.to()).y() + font.size());
    int ink = past(move.leaves(), words.isEmpty() ? theme.second() : theme.text());
    if (sketch.isDown()) {
      ShardProofMarks.below(plan, new Point(left, y), text, font, ink);
    } else {
      boolean cited = words.isEmpty() && plan.cited().contains(move.arrives());
      labels.over(
          cited ? List.of(after, before) : List.of(before, after, inside),
          text,
          font,
          ink,
          topic ? Labels.PROOF : 10);
    }
  }
}
