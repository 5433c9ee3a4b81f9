package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.List;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.state.ReconstructedDisks;

/** Draws the line from a vote's box to its reply, if the acceptor waits in between. */
final class VoteTails extends DiagramPainter {
  private static final double TAIL_WIDTH = 4;
  private static final double TAIL_OPACITY = 0.55;
  private static final int MAX_TAIL_LEVELS = 3;

  private final VoteMarks boxes;

  VoteTails(Plan plan, VoteMarks boxes) {
    super(plan);
    this.boxes = boxes;
  }

  /** True if an acceptor replies later than it has handled the request. */
  private boolean hasTail(Vote vote) {
    return vote.kind() == Vote.Kind.REPLIED
        && timeline.time(vote.index()) > timeline.time(vote.place());
  }

  /** A tail leads to the reply. It passes below the boxes of the votes in between. */
  void draw(Vote vote, List<Vote> visible, boolean current) {
    boolean hasReplied = plan.isVisible(vote.index());
    boolean isOver = plan.isReplay() && hasReplied && !current;
    if (!hasTail(vote) || isOver || (boxes.isCarried(vote) && !view.shows(vote.index()))) {
      return;
    }
    Point start = boxes.anchor(vote);
    Point end =
        new Point(
            view.clamp(view.x(hasReplied ? vote.index() : plan.atStep().present())), start.y());
    long passed =
        visible.stream()
            .filter(other -> other.acceptor() == vote.acceptor() && !other.isCopy())
            .filter(other -> boxes.anchor(other).x() > start.x() && other.place() < vote.index())
            .count();
    int ink = theme.faint(boxes.box(vote).ink(theme), TAIL_OPACITY);
    legend.fate(
        ReconstructedDisks.of(timeline).areUsed() ? "disk sync" : "delay before the reply",
        (page, at) -> page.box(Box.around(at, page.px(18), page.px(TAIL_WIDTH)), 0, ink));
    if (passed == 0) {
      sketch.line(start, new Point(Math.max(end.x(), start.x()), end.y()), TAIL_WIDTH, ink);
      return;
    }
    double drop =
        boxes.bounds(vote).height() / 2
            + sketch.px(2 + TAIL_WIDTH * Math.min(passed, MAX_TAIL_LEVELS));
    List<Point> path = new ArrayList<>(List.of(start, start.plus(0, drop), end.plus(0, drop)));
    if (hasReplied) {
      path.add(end);
    }
    sketch.add(new Mark.Path(path, sketch.px(TAIL_WIDTH / 2), SOLID, ink));
    labels.passingArrow(path);
  }
}
