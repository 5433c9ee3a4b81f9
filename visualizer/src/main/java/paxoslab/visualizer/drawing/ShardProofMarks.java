package paxoslab.visualizer.drawing;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Side;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.narration.ShardCaptions;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.ShardHistory.Move;
import paxoslab.visualizer.playback.state.ShardHistory.Wait;
import paxoslab.visualizer.playback.state.WrongValue;

/**
 * Draws the proof of a violation in a shard diagram: a wrong value and its cause, or who waits for
 * whom.
 */
final class ShardProofMarks extends Marks {
  private final ShardHistory parts;
  private final ShardCaptions captions;
  private final GroupRows rows;

  ShardProofMarks(Plan plan, GroupRows rows) {
    super(plan);
    this.parts = rows.parts();
    this.captions = new ShardCaptions(timeline, parts);
    this.rows = rows;
  }

  void draw(Optional<WrongValue> difference) {
    curtain.atVerdict(() -> difference.ifPresent(this::prove));
    int proven = difference.map(WrongValue::index).orElse(-1);
    plan.told().keySet().stream()
        .filter(index -> index != proven)
        .forEach(index -> curtain.from(index, () -> read(index)));
    plan.cited().stream()
        .sorted()
        .filter(index -> !plan.isHidden(index) && view.shows(index))
        .flatMap(index -> timeline.arrows().at(index).stream())
        .filter(arrow -> timeline.isClient(arrow.to()))
        .distinct()
        .forEach(this::drawCitedReply);
    parts
        .evidenceReplies()
        .filter(index -> !plan.isHidden(index) && view.shows(index))
        .forEach(index -> curtain.from(index, () -> drawReceived(index)));
    curtain.atVerdict(this::drawFailedRequests);
  }

  private void drawFailedRequests() {
    parts.waits().stream().filter(wait -> wait.index() <= plan.present()).forEach(this::await);
    plan.findings().stream().flatMapToInt(parts::rejections).forEach(this::drawRejection);
    plan.findings().stream().map(timeline::indexOf).filter(i -> i >= 0).forEach(this::fail);
  }

  /**
   * Draws arrows from a wrong result to the value that it returned, and from a late message to its
   * effect.
   */
  private void prove(WrongValue its) {
    double half = rows.wide() / 2;
    double y = rows.y(its.object(), its.group()) - half;
    if (its.client() >= 0) {
      Point from = new Point(view.x(its.index()), view.y(its.client()));
      red(from, new Point(from.x(), y), 0);
    } else {
      note(its.caption(), view.x(its.index()), true, its.object(), its.group());
    }
    Move late = its.late().orElse(null);
    if (late != null) {
      Point start = new Point(view.x(late.leaves()), rows.y(its.object(), late.from()) + half);
      red(start, new Point(view.x(late.arrives()), y), 6);
    }
  }

  /** Draws an arrow from a read value to its operation's bar. */
  private void read(int index) {
    if (timeline.event(index) instanceof Reply reply
        && timeline.isClient(reply.to())
        && Replies.isOk(reply.msg())
        && parts.effects().stream().noneMatch(effect -> effect.index() == index)) {
      Point bar = new Point(view.x(index), view.y(reply.to()) + sketch.px(20));
      Point from = view.at(index, reply.from());
      sketch.line(from, bar, 1.5, theme.text());
      labels.line(List.of(from, bar));
      sketch.head(bar, -Math.PI / 2, sketch.px(12), Arrow.Kind.REPLY, theme.text());
    }
  }

  /** Draws a reply to a client that a lecture points to: its loss, or the value that was read. */
  private void drawCitedReply(Arrow reply) {
    Point strand = view.at(reply.start(), reply.from());
    Font font = sketch.font(15, true);
    if (reply.isLost()) {
      Point end = new Point(strand.x() + sketch.px(36), (strand.y() + view.y(reply.to())) / 2);
      sketch.line(strand, end, 2, theme.text());
      sketch.add(new Mark.Cross(end, sketch.px(7), sketch.px(3), theme.text()));
      labels.at(end, sketch.px(10), Side.AFTER, "reply lost", font, theme.text(), Labels.CITED);
      plan.routes().add(new Route(reply, List.of(strand, end)));
    } else if (plan.topic().contains(reply.start())
        && parts.effects().stream().noneMatch(effect -> effect.index() == reply.start())) {
      read(reply.start());
      below(plan, strand.plus(0, rows.wide()), "read", font, theme.text());
      plan.routes().add(new Route(reply, List.of(strand, view.at(reply.start(), reply.to()))));
    }
  }

  /** Labels a reply that a group's server receives. */
  private void drawReceived(int index) {
    int group = parts.groupOf(timeline.lane(index));
    Point at = new Point(view.x(index), rows.y(parts.object(), group) + rows.wide() / 2);
    sketch.add(new Mark.Disc(at, sketch.px(5), theme.text()));
    below(
        plan,
        at.plus(0, sketch.px(5)),
        captions.describeReceived(index),
        sketch.font(15, true),
        theme.text());
  }

  /** Writes a label below the edge of an object's strand. */
  static void below(Plan plan, Point edge, String words, Font font, int ink) {
    GroupRows rows = plan.view().rows();
    if (rows != null && plan.sketch().isDown()) {
      // Time runs down, so there is room only across the strands.
      Font small = plan.sketch().font(14, true);
      double half = plan.sketch().width(words, small) / 2;
      Point at = new Point(edge.x(), rows.top() - half - plan.sketch().px(2 * Sizes.DISC));
      List<Point> near = List.of(at.plus(-small.size(), 0), at.plus(small.size(), 0));
      plan.labels().over(near, words, small, ink, Labels.PROOF - 1);
      return;
    }
    double wide = plan.sketch().width(words, font);
    Stream<Double> shifts = Stream.of(0.0, 0.25, -0.25, 0.5, -0.5);
    List<Point> places = shifts.map(x -> edge.plus(x * wide, 0.8 * font.size())).toList();
    plan.labels().over(places, words, font, ink, Labels.PROOF - 1);
  }

  /** Draws a client's request that a group rejects. */
  private void drawRejection(int index) {
    drawRequest(((Reply) timeline.event(index)).to(), index);
  }

  /** Draws a client's request during which a server fails. */
  private void fail(int index) {
    if (timeline.event(index) instanceof Deliver request
        && timeline.isClient(request.from())
        && rows.isShown(parts.groupOf(request.to()))) {
      drawRequest(request.from(), index);
    }
  }

  private void drawRequest(int client, int index) {
    Point from = new Point(view.x(index), view.y(client) + sketch.px(20));
    red(from, view.at(index, timeline.lane(index)), 0);
  }

  /** Draws an operation that holds one object while another group denies it the second. */
  private void await(Wait wait) {
    for (String has : wait.operation().objects()) {
      if (!has.equals(wait.object()) && parts.objects().contains(has)) {
        double x = view.x(wait.index());
        double from = rows.y(has, wait.from());
        double to = rows.y(wait.object(), wait.to());
        double half = Math.signum(to - from) * rows.wide() / 2;
        red(new Point(x, from + half), new Point(x, to - half), 0);
        note(captions.await(wait), x - sketch.px(10), false, has, wait.from());
      }
    }
  }

  private void red(Point from, Point tip, double dash) {
    sketch.blame(from, tip, dash);
    labels.line(List.of(from, tip));
  }

  /** Writes a red caption below a strand. */
  private void note(String words, double at, boolean right, String object, int group) {
    Font font = sketch.font(15, true);
    if (sketch.isDown()) {
      below(plan, new Point(at, rows.y(object, group)), words, font, theme.violation());
      return;
    }
    double wide = sketch.width(words, font);
    double x = Math.min(right ? at : at - wide, view.area().right() - wide - sketch.px(8));
    double y =
        rows.y(object, group) + rows.wide() / 2 + Math.min(1.15 * font.size(), rows.note() * 0.8);
    sketch.words(x, y, words, font, theme.violation());
    labels.reserve(new Box(x, y - font.size(), wide, font.size() * 1.2));
  }
}
