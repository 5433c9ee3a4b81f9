package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.layout.GroupRows;
import paxoslab.visualizer.drawing.layout.ShardStrands;
import paxoslab.visualizer.drawing.layout.ShardStrands.Bend;
import paxoslab.visualizer.playback.narration.ShardCaptions;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.ShardHistory.Effect;
import paxoslab.visualizer.playback.state.ShardHistory.Move;
import paxoslab.visualizer.playback.state.WrongValue;

/**
 * Draws the diagram of a sharded service. Each replica group is a box, and each shard is a
 * <i>strand</i> that runs through its owner's box and bends into another box when the shard moves.
 *
 * <p>An <i>object</i> is a key that the violation concerns. Its strand is a wide <i>band</i> that
 * shows its values over time ({@link ShardValueMarks}). An <i>effect</i> is one execution of a
 * client's write. A line joins it to the operation's bar, so an operation that was executed twice
 * has two lines.
 *
 * <p>{@link GroupRows} supplies the y coordinates, and {@link ShardStrands} the x coordinates.
 * While a violation is revealed step by step, the curtain hides later events, and nothing is red
 * until it is open.
 */
final class ShardMarks extends DiagramPainter {
  private static final int SEGMENTS_PER_BEND = 24;

  /** The priority of the label of a move that involves no object, when labels compete for room. */
  private static final double MINOR_MOVE_RANK = 10;

  private final ShardHistory shards;
  private final GroupRows rows;
  private final ShardStrands strands;

  /** The wrong value behind the violation, once the run has reached the event that reveals it. */
  private final Optional<WrongValue> wrongValue;

  ShardMarks(Plan plan, GroupRows rows) {
    super(plan);
    this.shards = rows.shardHistory();
    this.rows = rows;
    this.strands =
        new ShardStrands(
            shards, timeline.size(), plan.present(), view.area(), view::x, plan::isHidden);
    this.wrongValue =
        WrongValue.of(timeline, shards).filter(wrong -> wrong.index() <= plan.present());
  }

  /**
   * Draws the groups' boxes, the strands and their labels. The clients' bars are drawn over these.
   */
  void drawGroups() {

    for (int group = 0; group < shards.groups().size(); group++) {
      if (rows.isShown(group)) {
        sketch.frame(rows.box(group), /* width= */ 1, SOLID, theme.border());
      }
    }
    for (int shard = 0; shard < shards.declaration().count(); shard++) {
      if (rows.hasStrand(shard)) {
        drawThinStrand(shard);
      }
    }
    // Draw the lines of correct effects first, so that they pass behind the bands.
    shards.effects().stream()
        .filter(effect -> isVisible(effect) && curtain.reveals(effect.index()) && !isRed(effect))
        .forEach(effect ->
            sketch.line(
                barAt(effect),
                effectAt(effect),
                1.5,
                fadeIfFuture(plan, effect.index(), theme.muted())));
    for (String object : shards.objects()) {
      centreLines(shards.shardOf(object), group -> rows.y(object, group)).forEach(this::drawBand);
    }
    curtain.drawVeil(view.area(), plan.curtainEdge());
    shards.objects().forEach(new ShardValueMarks(plan, rows, strands, wrongValue)::draw);
    shards.moves().forEach(move -> curtain.drawFrom(move.leaves(), () -> labelMove(move)));
    shards.objects().forEach(this::labelShardNumber);
    new GroupCrashMarks(plan, rows).draw();
  }

  /** Fades the colour of a future event. */
  static int fadeIfFuture(Plan plan, int index, int ink) {
    return index <= plan.present() ? ink : plan.sketch().theme().faint(ink, 0.35);
  }

  // ---- strands ----

  private void drawThinStrand(int shard) {
    int ink = theme.faint(theme.muted(), 0.3);
    legend.line("another " + shards.declaration().word(), ink);
    for (List<Point> line : centreLines(shard, group -> rows.y(shard, group))) {
      sketch.add(new Mark.Path(line, rows.strandWidth(), SOLID, ink));
      // Labels avoid the strand, except in the vertical diagram, which has no other room for them.
      if (!sketch.isDown()) {
        labels.line(line);
      }
    }
  }

  /**
   * Returns the centre line of a shard's strand from left to right. It has several pieces if a
   * group sends the shard without being its last owner.
   */
  private List<List<Point>> centreLines(int shard, IntToDoubleFunction yInGroup) {
    List<List<Point>> lines = new ArrayList<>();
    List<Point> line = new ArrayList<>();
    int owner = shards.initialOwner();
    line.add(new Point(view.area().x(), yInGroup.applyAsDouble(owner)));
    for (Bend bend : strands.bends(shard)) {
      if (bend.move().from() != owner) {
        line.add(new Point(bend.left(), line.getLast().y()));
        lines.add(line);
        line = new ArrayList<>();
      }
      owner = bend.move().to();
      double from = yInGroup.applyAsDouble(bend.move().from());
      double to =
          strands.everArrives(bend.move()) || bend.move().from() == owner
              ? yInGroup.applyAsDouble(bend.move().to())
              : yJustOutsideReceiver(bend.move(), from);
      for (int i = 0; i <= SEGMENTS_PER_BEND; i++) {
        double t = (double) i / SEGMENTS_PER_BEND;
        double eased = t * t * (3 - 2 * t);
        double x = bend.left() + (bend.right() - bend.left()) * t;
        line.add(new Point(x, from + (to - from) * eased));
      }
    }
    line.add(new Point(view.area().right(), line.getLast().y()));
    lines.add(line);
    return lines;
  }

  /** Returns where a strand ends if the receiving group never accepts the shard. */
  private double yJustOutsideReceiver(Move move, double from) {
    Box next = rows.box(move.to());
    return from < next.y()
        ? next.y() - rows.bandHeight() / 2
        : next.bottom() + rows.bandHeight() / 2;
  }

  private void drawBand(List<Point> middle) {
    double half = rows.bandHeight() / 2;
    List<Point> top = middle.stream().map(at -> at.plus(0, -half)).toList();
    List<Point> bottom = middle.stream().map(at -> at.plus(0, half)).toList();
    List<Point> outline = Stream.concat(top.stream(), bottom.reversed().stream()).toList();
    sketch.add(new Mark.Area(outline, theme.now()));
    sketch.add(new Mark.Path(top, sketch.px(1.5), SOLID, theme.muted()));
    sketch.add(new Mark.Path(bottom, sketch.px(1.5), SOLID, theme.muted()));
    labels.line(middle);
  }

  // ---- operations ----

  private boolean isVisible(Effect effect) {
    return !plan.isHidden(effect.index()) && view.shows(effect.index());
  }

  /** True for every effect of the blamed operation, once its second execution has happened. */
  private boolean isExecutedTwice(Effect effect) {
    return effect.index() <= plan.present()
        && shards.isBlamed(effect.operation())
        && shards.effects().stream()
            .filter(other -> other.isRepeat() && other.operation().equals(effect.operation()))
            .anyMatch(other -> other.index() <= plan.present());
  }

  private boolean isRed(Effect effect) {
    return isExecutedTwice(effect) && curtain.isOpen();
  }

  private Point effectAt(Effect effect) {
    double top = rows.y(effect.object(), effect.group()) - rows.bandHeight() / 2;
    return new Point(view.x(effect.index()), top);
  }

  private Point barAt(Effect effect) {
    return new Point(view.x(effect.index()), view.y(effect.operation().client()));
  }

  /** Marks each execution of an operation, and draws the proof of the violation. */
  void drawEffects() {
    for (Effect effect : shards.effects()) {
      if (isVisible(effect)) {
        Point to = effectAt(effect);
        Point from = barAt(effect);
        if (isRed(effect)) {
          sketch.line(from, to, 3, theme.violation());
        }
        int ink =
            isRed(effect) ? theme.violation() : fadeIfFuture(plan, effect.index(), theme.text());
        curtain.drawFrom(effect.index(), () -> sketch.add(new Mark.Disc(to, sketch.px(5), ink)));
        // Labels avoid all of a red line, but may cover a thin one below the topmost band's edge.
        double end = isExecutedTwice(effect) ? to.y() : rows.topOfBands();
        labels.line(List.of(from, new Point(to.x(), end)));
      }
    }
    new ShardProofMarks(plan, rows).draw(wrongValue);
  }

  // ---- labels ----

  /** Writes a label such as "shard 8" below an object's band, where it begins or arrives. */
  private void labelShardNumber(String object) {
    Font font = plainFont(14);
    String text = shards.declaration().word() + " " + shards.shardOf(object);
    double right = sketch.px(10) + sketch.width(text, font) / 2;
    double down = rows.bandHeight() / 2 + Math.min(font.size() * 0.8, rows.captionHeight() / 2);
    List<Point> places = new ArrayList<>();
    places.add(new Point(view.area().x() + right, rows.y(object, shards.initialOwner()) + down));
    for (Bend bend : strands.bends(shards.shardOf(object))) {
      places.add(new Point(bend.right() + right, rows.y(object, bend.move().to()) + down));
    }
    labels.near(places, text, font, theme.second(), /* rank= */ 0);
  }

  private void labelMove(Move move) {
    // The bend suffices for a move that only sets the stage for the proof.
    boolean precedesProof =
        plan.isVerdict()
            && plan.numbers().keySet().stream().allMatch(numbered -> move.arrives() < numbered);
    boolean isOffTopic =
        plan.isVerdict()
            && !movesObject(move)
            && strands.everArrives(move)
            && !shards.objects().isEmpty();
    boolean hasRedCaption =
        plan.isVerdict() && wrongValue.filter(wrong -> wrong.index() == move.leaves()).isPresent();
    if (strands.isHidden(move) || precedesProof || isOffTopic || hasRedCaption) {
      return;
    }
    Font font = sketch.font(15, movesObject(move));
    Optional<String> object =
        shards.objects().stream()
            .filter(key -> move.shards().contains(shards.shardOf(key)))
            .findFirst();
    if (move.from() == move.to() && object.isPresent()) {
      // A move from a group to itself doesn't bend the band, so a dot marks it.
      Point edge =
          new Point(
              view.clamp(view.x(move.leaves())),
              rows.y(object.get(), move.to()) + rows.bandHeight() / 2);
      int ink = fadeIfFuture(plan, move.leaves(), theme.text());
      sketch.add(new Mark.Disc(edge, sketch.px(5), ink));
      ShardProofMarks.labelBelow(plan, edge.plus(0, sketch.px(5)), describeMove(move), font, ink);
    } else {
      labelBend(move, font);
    }
  }

  /**
   * Labels a move with the executed operations that it fails to report to the receiver, or else
   * with its sender, shards and receiver.
   */
  private void labelBend(Move move, Font font) {
    Optional<String> loss = describeLostOperations(move);
    String text = loss.orElseGet(() -> describeMove(move));
    int ink = fadeIfFuture(plan, move.leaves(), loss.isPresent() ? theme.text() : theme.second());
    double left = view.clamp(view.x(move.leaves()));
    double senderY = rows.box(move.from()).bottom() - font.size();
    if (sketch.isDown()) {
      ShardProofMarks.labelBelow(plan, new Point(left, senderY), text, font, ink);
      return;
    }
    Box receiver = rows.box(move.to());
    double halfWidth = sketch.width(text, font) / 2;
    Point before = new Point(left - halfWidth - sketch.px(10), senderY);
    Point after =
        new Point(
            view.x(move.arrives()) + halfWidth + sketch.px(10),
            receiver.bottom() - 0.8 * font.size());
    Point inside = new Point(left + halfWidth + sketch.px(60), receiver.y() + font.size());
    boolean lectureCitesArrival = loss.isEmpty() && plan.cited().contains(move.arrives());
    List<Point> candidates =
        lectureCitesArrival ? List.of(after, before) : List.of(before, after, inside);
    labels.over(candidates, text, font, ink, movesObject(move) ? Labels.PROOF : MINOR_MOVE_RANK);
  }

  private boolean movesObject(Move move) {
    return move.shards().stream().anyMatch(shards::holdsFollowedObject);
  }

  private String describeMove(Move move) {
    return move.caption() + (strands.everArrives(move) ? "" : " (unconfirmed)");
  }

  private Optional<String> describeLostOperations(Move move) {
    boolean isAlreadyExplained =
        wrongValue.filter(wrong -> wrong.index() == move.leaves()).isPresent()
            || !plan.inShort(move.leaves()).isEmpty();
    if (!movesObject(move) || isAlreadyExplained) {
      return Optional.empty();
    }
    return Optional.of(new ShardCaptions(timeline, shards).describeUnreported(move))
        .filter(text -> !text.isEmpty());
  }
}
