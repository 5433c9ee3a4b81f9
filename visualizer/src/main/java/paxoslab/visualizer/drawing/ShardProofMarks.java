package paxoslab.visualizer.drawing;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.LabelSide;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.drawing.layout.GroupRows;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.narration.ShardCaptions;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.ShardHistory.Move;
import paxoslab.visualizer.playback.state.ShardHistory.Wait;
import paxoslab.visualizer.playback.state.WrongValue;

/**
 * Draws the arrows and captions that explain a violation in a shard diagram: a wrong value and its
 * cause, rejected requests, or groups that wait for each other. They go on top of {@link
 * ShardMarks}, which draws each <i>object</i> (a key that the violation concerns) as a wide band
 * through the groups that own it.
 *
 * <p>While a violation is revealed step by step, the curtain hides each mark until its event, or
 * the violation, is reached. An event is <i>cited</i> if a lecturer's note points to it.
 */
final class ShardProofMarks extends DiagramPainter {
  private final ShardHistory shards;
  private final ShardCaptions captions;
  private final GroupRows rows;

  ShardProofMarks(Plan plan, GroupRows rows) {
    super(plan);
    this.shards = rows.shardHistory();
    this.captions = new ShardCaptions(timeline, shards);
    this.rows = rows;
  }

  void draw(Optional<WrongValue> wrongValue) {
    curtain.drawAtViolation(() -> wrongValue.ifPresent(this::drawWrongValue));
    int wrongValueIndex = wrongValue.map(WrongValue::index).orElse(-1);
    Set<Integer> captionedEvents = plan.told().keySet();
    captionedEvents.stream()
        .filter(index -> index != wrongValueIndex)
        .forEach(index -> curtain.drawFrom(index, () -> drawRead(index)));
    plan.cited().stream()
        .sorted()
        .filter(index -> !plan.isHidden(index) && view.shows(index))
        .flatMap(index -> timeline.arrows().at(index).stream())
        .filter(arrow -> timeline.isClient(arrow.to()))
        .distinct()
        .forEach(this::drawCitedReply);
    shards
        .evidenceReplies()
        .filter(index -> !plan.isHidden(index) && view.shows(index))
        .forEach(index -> curtain.drawFrom(index, () -> drawReceived(index)));
    curtain.drawAtViolation(this::drawFailedRequests);
  }

  private void drawFailedRequests() {
    shards.waits().stream()
        .filter(wait -> wait.index() <= plan.present())
        .forEach(this::drawBlockedOperation);
    plan.findings().stream().flatMapToInt(shards::rejections).forEach(this::drawRejection);
    plan.findings().stream().map(timeline::eventOf).forEach(this::drawFailingRequest);
  }

  /**
   * Draws arrows from a wrong result to the value that it returned, and from a late message to its
   * effect.
   */
  private void drawWrongValue(WrongValue wrong) {
    double half = rows.bandHeight() / 2;
    double y = rows.y(wrong.object(), wrong.group()) - half;
    boolean reachedClient = wrong.client() >= 0;
    if (reachedClient) {
      Point from = new Point(view.x(wrong.index()), view.y(wrong.client()));
      drawRedArrow(from, new Point(from.x(), y), SOLID);
    } else {
      // After the hand-over, the band bends away, and would cross the caption.
      drawRedCaption(wrong.caption(), view.x(wrong.index()), wrong.object(), wrong.group());
    }
    Move lateMove = wrong.lateDuplicate().orElse(null);
    if (lateMove != null) {
      Point start =
          new Point(view.x(lateMove.leaves()), rows.y(wrong.object(), lateMove.from()) + half);
      drawRedArrow(start, new Point(view.x(lateMove.arrives()), y), /* dash= */ 6);
      if (plan.isProof()) {
        legend.fate(
            "late duplicate of a hand-over", Legend.stroke(theme.violation(), /* dash= */ 6));
      }
    }
  }

  /**
   * If the event is a successful reply that changes no object, draws an arrow from it to the
   * client's bar.
   */
  private void drawRead(int index) {
    if (timeline.event(index) instanceof Reply reply
        && timeline.isClient(reply.to())
        && Replies.isOk(reply.msg())
        && shards.effects().stream().noneMatch(effect -> effect.index() == index)) {
      Point bar = new Point(view.x(index), view.y(reply.to()) + sketch.px(DiagramSizes.BAR_HEIGHT));
      Point from = view.at(index, reply.from());
      sketch.line(from, bar, 1.5, theme.text());
      labels.line(List.of(from, bar));
      sketch.head(bar, -Math.PI / 2, sketch.px(12), Arrow.Kind.REPLY, theme.text());
    }
  }

  /** Draws a reply to a client that a lecture points to: its loss, or the value that was read. */
  private void drawCitedReply(Arrow reply) {
    Point start = view.at(reply.start(), reply.from());
    Font font = boldFont(15);
    boolean isMarkedOnThisSlide = plan.topic().contains(reply.start());
    if (reply.isLost()) {
      Point end = new Point(start.x() + sketch.px(36), (start.y() + view.y(reply.to())) / 2);
      sketch.line(start, end, 2, theme.text());
      sketch.add(new Mark.Cross(end, sketch.px(7), sketch.px(3), theme.text()));
      labels.at(
          end, sketch.px(10), LabelSide.AFTER, "reply lost", font, theme.text(), Labels.CITED);
      plan.routes().add(new Route(reply, List.of(start, end)));
    } else if (isMarkedOnThisSlide
        && shards.effects().stream().noneMatch(effect -> effect.index() == reply.start())) {
      drawRead(reply.start());
      labelBelow(plan, start.plus(0, rows.bandHeight()), "read", font, theme.text());
      plan.routes().add(new Route(reply, List.of(start, view.at(reply.start(), reply.to()))));
    }
  }

  /** Labels a reply that a group's server receives. */
  private void drawReceived(int index) {
    int group = shards.groupOf(timeline.lane(index));
    Point at = new Point(view.x(index), rows.y(shards.mainObject(), group) + rows.bandHeight() / 2);
    sketch.add(new Mark.Disc(at, sketch.px(5), theme.text()));
    String text = captions.describeReceived(index);
    labelBelow(plan, at.plus(0, sketch.px(5)), text, boldFont(15), theme.text());
  }

  /** Writes a label below the edge of an object's band. */
  static void labelBelow(Plan plan, Point edge, String text, Font font, int ink) {
    if (plan.view().layout() instanceof GroupRows rows && plan.sketch().isDown()) {
      // Time runs down, so there is room only across the bands.
      Font small = plan.sketch().font(14, /* bold= */ true);
      double half = plan.sketch().width(text, small) / 2;
      Point at =
          new Point(
              edge.x(), rows.topOfBands() - half - plan.sketch().px(2 * DiagramSizes.DISC_RADIUS));
      List<Point> near = List.of(at.plus(-small.size(), 0), at.plus(small.size(), 0));
      plan.labels().over(near, text, small, ink, Labels.PROOF - 1);
      return;
    }
    double textWidth = plan.sketch().width(text, font);
    Stream<Double> shifts = Stream.of(0.0, 0.25, -0.25, 0.5, -0.5);
    List<Point> places = shifts.map(x -> edge.plus(x * textWidth, 0.8 * font.size())).toList();
    plan.labels().over(places, text, font, ink, Labels.PROOF - 1);
  }

  /** Draws a client's request that a group rejects. */
  private void drawRejection(int index) {
    drawRequest(((Reply) timeline.event(index)).to(), index);
  }

  /** Draws a client's request during which a server fails. */
  private void drawFailingRequest(int index) {
    if (timeline.event(index) instanceof Deliver request
        && timeline.isClient(request.from())
        && rows.isShown(shards.groupOf(request.to()))) {
      drawRequest(request.from(), index);
    }
  }

  private void drawRequest(int client, int index) {
    Point from = new Point(view.x(index), view.y(client));
    drawRedArrow(from, view.at(index, timeline.lane(index)), SOLID);
  }

  /** Draws an operation that holds one object while another group denies it the second. */
  private void drawBlockedOperation(Wait wait) {
    for (String heldObject : wait.operation().objects()) {
      if (!heldObject.equals(wait.object()) && shards.objects().contains(heldObject)) {
        double x = view.x(wait.index());
        double from = rows.y(heldObject, wait.from());
        double to = rows.y(wait.object(), wait.to());
        double half = Math.signum(to - from) * rows.bandHeight() / 2;
        drawRedArrow(new Point(x, from + half), new Point(x, to - half), SOLID);
        String text = captions.describeWait(wait);
        drawRedCaption(text, x - sketch.px(10), heldObject, wait.from());
      }
    }
  }

  private void drawRedArrow(Point from, Point tip, double dash) {
    sketch.blame(from, tip, dash);
    labels.line(List.of(from, tip));
  }

  /**
   * Writes a red caption below an object's band, so that it ends at {@code at} if there is room.
   */
  private void drawRedCaption(String text, double at, String object, int group) {
    Font font = boldFont(15);
    if (sketch.isDown()) {
      labelBelow(plan, new Point(at, rows.y(object, group)), text, font, theme.violation());
      return;
    }
    double textWidth = sketch.width(text, font);
    double left = Math.max(view.area().x(), at - textWidth);
    double x = Math.min(left, view.area().right() - textWidth - sketch.px(8));
    double y =
        rows.y(object, group)
            + rows.bandHeight() / 2
            + Math.max(0.9 * font.size(), Math.min(1.15 * font.size(), rows.captionHeight() * 0.8));
    Box place = new Box(x, y - 0.9 * font.size(), textWidth, font.size() * 1.15);
    sketch.box(place, /* arc= */ 0, theme.ground());
    sketch.words(x, y, text, font, theme.words(theme.violation()));
    labels.reserve(place);
  }
}
