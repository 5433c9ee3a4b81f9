package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.LabelSide;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.layout.BallotAxis;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.VoteBox;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;

/**
 * Draws a box for each vote on its acceptor's lane. It frames those that have chosen a value.
 * {@link VoteTails} and {@link ProposalLabels} add to the boxes.
 */
final class VoteMarks extends DiagramPainter {
  static final String UNDONE = "lost in the crash";
  static final String FORGOTTEN = "forgotten";

  private static final double DIMMED_OPACITY = 0.3;

  private enum Emphasis {
    /** The vote is still to come, or the user has highlighted other events. */
    DIMMED,
    NORMAL,
    /** The current step is about the vote. */
    CURRENT
  }

  private final Votes votes = Votes.of(timeline);
  private final Map<Vote, VoteBox> boxes = view.axis().boxes();

  VoteMarks(Plan plan) {
    super(plan);
  }

  /** The votes in sight, including those that a later step reveals. */
  List<Vote> inSight() {
    Stream<Vote> candidates =
        plan.isReplay()
            ? boxes.keySet().stream()
            : plan.inSight().mapToObj(votes::boxesOf).flatMap(List::stream);
    return candidates
        .filter(vote -> boxes.containsKey(vote) && !view.isFolded(vote.acceptor()))
        .distinct()
        .toList();
  }

  /** The vote whose request arrives at an event or whose reply leaves there, if it has a box. */
  @Nullable Vote shownBy(int index) {
    Vote vote =
        votes.boxesOf(index).stream()
            .filter(box -> box.isUnknown() && box.arrival() == index)
            .findFirst()
            .orElse(votes.shownBy(index));
    return vote != null && boxes.containsKey(vote) && !isCarried(vote) ? vote : null;
  }

  /** True for a vote of an earlier page. */
  boolean isCarried(Vote vote) {
    return content instanceof Content.Replay page && vote.place() < page.firstEvent();
  }

  /** The box of a vote that waits could give away the answer to a question. */
  boolean isVisible(Vote vote) {
    return isCarried(vote) || plan.isVisible(content.asks() ? vote.index() : votes.castAt(vote));
  }

  VoteBox box(Vote vote) {
    return Objects.requireNonNull(boxes.get(vote));
  }

  /** The middle of a vote's ballot. */
  Point anchor(Vote vote) {
    double x = isCarried(vote) ? view.area().x() : view.x(vote.place());
    return new Point(x + box(vote).offset() * view.boxScale(), view.y(vote.acceptor()));
  }

  /** The place of a vote's box, which stays upright if time runs down. */
  Box bounds(Vote vote) {
    VoteBox box = box(vote);
    Point at = anchor(vote);
    double unit = view.boxScale();
    double height = VoteBox.HEIGHT * unit;
    if (sketch.isDown()) {
      return Box.around(at, height, Math.min(box.width() * unit, view.laneHeight() - sketch.px(8)));
    }
    return new Box(at.x() - box.lead() * unit, at.y() - height / 2, box.width() * unit, height);
  }

  void draw(List<Arrow> currentMessages) {
    List<Vote> inSight = inSight();
    List<Vote> visible = inSight.stream().filter(this::isVisible).toList();
    (plan.isReplay() ? visible : inSight)
        .forEach(vote -> labels.reserve(framed(vote), plan.isReplay()));
    drawEarlierColumn();
    explainInstances();
    VoteTails tails = new VoteTails(plan, this);
    for (Vote vote : visible) {
      boolean isAnswering =
          currentMessages.stream().anyMatch(reply -> reply.start() == vote.index());
      tails.draw(vote, visible, isAnswering || isCurrent(vote, currentMessages));
    }
    List<Vote> currentVotes = new ArrayList<>();
    for (Vote vote : visible) {
      Emphasis emphasis = emphasis(vote, currentMessages);
      drawVote(vote, emphasis);
      if (emphasis == Emphasis.CURRENT) {
        currentVotes.add(vote);
      }
    }
    ProposalLabels proposals = new ProposalLabels(plan, this);
    proposals.labelReports(currentVotes);
    proposals.labelAdoptions(currentMessages);
  }

  private Emphasis emphasis(Vote vote, List<Arrow> currentMessages) {
    boolean isLit = plan.isLit(vote.index()) || plan.isLit(vote.place());
    if (!isLit || votes.castAt(vote) > plan.present()) {
      return Emphasis.DIMMED;
    }
    return isCurrent(vote, currentMessages) ? Emphasis.CURRENT : Emphasis.NORMAL;
  }

  /** A diagram of one of several instances has to say which, unless a caption or the table does. */
  private void explainInstances() {
    if (plan.manyInstances()) {
      legend.explainInstanceSign();
    } else if (view.area().x() <= LaneHeaders.namesOnlyWidth(sketch, timeline)
        && !plan.isReplay()
        && !plan.isWhatIf()
        && Acceptors.of(timeline).manyInstances()) {
      plan.inSight()
          .map(Acceptors.of(timeline)::instance)
          .filter(instance -> instance >= 0)
          .findFirst()
          .ifPresent(instance -> legend.hint("in instance " + instance));
    }
  }

  private void explainBox(Vote vote) {
    String name = vote.isAcceptance() ? "accepted" : vote.granted() ? "promise" : "rejected";
    if (vote.isCopy()) {
      legend.sign(
          "a ballot's request arrives again", (page, at) -> VoteBox.drawCopy(page, at, page.px(1)));
    } else if (vote.isUnknown()) {
      legend.sign("with ?: may have voted", sample(vote.phase(), /* granted= */ true, vote.kind()));
    } else {
      legend.sign(name, sample(vote.phase(), vote.granted(), Vote.Kind.REPLIED));
    }
    if (vote.inferred()) {
      legend.sign("inferred vote", sample(vote.phase(), vote.granted(), vote.kind()));
    }
  }

  private static Legend.Symbol sample(Phase phase, boolean granted, Vote.Kind kind) {
    return (page, at) ->
        new VoteBox(phase, granted, kind, "", "", /* offset= */ 0)
            .draw(
                page,
                Box.around(at, page.px(15), page.px(12)),
                /* filled= */ false,
                /* opacity= */ 1);
  }

  /** Beside a later acceptance without a frame, "chosen" would deny that the value still is. */
  private void explainFrame() {
    legend.sign(
        plan.isReplay() ? "chosen" : "ballot that chose the value",
        (page, at) -> {
          page.box(Box.around(at, page.px(20), page.px(17)), 2, theme.decided());
          sample(Phase.ACCEPT, /* granted= */ true, Vote.Kind.REPLIED).accept(page, at);
        });
  }

  private boolean isCurrent(Vote vote, List<Arrow> messages) {
    if (content instanceof Content.Replay page && !page.current().votes().isEmpty()) {
      return page.current().votes().contains(vote);
    } else if (isCarried(vote) || vote.isUnknown()) {
      return false;
    } else if (vote.inferred()) {
      return messages.stream()
          .anyMatch(message ->
              timeline.matter().ballot(message.start()) == vote.ballot()
                  && message.phase() == vote.phase());
    }
    return plan.isCurrent(vote.index())
        || curtain.isCurrent(vote.index())
        || hasArrow(vote, messages);
  }

  private static boolean hasArrow(Vote vote, List<Arrow> messages) {
    return messages.stream()
        .anyMatch(message -> message.start() == vote.index() || message.end() == vote.arrival());
  }

  private void drawVote(Vote vote, Emphasis emphasis) {
    Box place = bounds(vote);
    explainBox(vote);
    if (emphasis != Emphasis.DIMMED && hasFrame(vote)) {
      sketch.box(place.grown(4 * view.boxScale()), 3, theme.decided());
      explainFrame();
    }
    double opacity = emphasis == Emphasis.DIMMED ? DIMMED_OPACITY : 1;
    box(vote).draw(sketch.upright(), sketch.place(place), emphasis == Emphasis.CURRENT, opacity);
    if (!vote.isCopy() && !vote.isUnknown()) {
      plan.boxes().put(vote, place);
    }
    if (isLostInVisibleCrash(vote)) {
      explain(vote, UNDONE);
    } else if (rejectsForgottenInstance(vote)) {
      explain(vote, FORGOTTEN);
    }
  }

  /** True if a vote is shown as one of those that have chosen the value by now. */
  private boolean hasFrame(Vote vote) {
    int now = plan.atStep().present();
    // The frame could give away the answer to a question.
    return !content.asks()
        && !vote.isCopy()
        && (vote.inferred() || vote.index() <= now)
        && votes.hasChosen(vote, now)
        && (!isCarried(vote) || showsWholeBallot(vote));
  }

  private boolean isLostInVisibleCrash(Vote vote) {
    int crash = votes.undoneAt(vote);
    return crash >= 0 && plan.isVisible(crash);
  }

  private boolean rejectsForgottenInstance(Vote vote) {
    return !vote.granted()
        && !vote.isCopy()
        && vote.instance() < ForgettingTracker.of(timeline).min(vote.index(), vote.acceptor());
  }

  /** Once some have moved on, frames would suggest that only the others have chosen the value. */
  private boolean showsWholeBallot(Vote vote) {
    return votes.inPhase(vote.instance(), vote.ballot(), Phase.ACCEPT).stream()
        .filter(other -> other.granted() && !other.isCopy() && isCarried(other))
        .allMatch(boxes::containsKey);
  }

  /** Labels a box that would otherwise seem to contradict the others on its lane. */
  private void explain(Vote vote, String text) {
    labels.at(
        anchor(vote),
        bounds(vote).height() / 2,
        LabelSide.BELOW,
        text,
        plainFont(14),
        theme.second(),
        plan.isReplay() ? Labels.CURRENT : Labels.PROOF);
    labels.requireFrom(labels.size() - 1);
  }

  /** Where the time axis begins, after the votes and diamonds of earlier pages. */
  double axisStart() {
    double diamond = earlierLearners().isEmpty() ? 0 : BallotAxis.DIAMOND_ROOM;
    return carried()
        .mapToDouble(vote -> framed(vote).right())
        .map(right -> right + (diamond + BallotAxis.CARRIED_MARGIN) * view.boxScale())
        .reduce(view.area().x(), Math::max);
  }

  Box framed(Vote vote) {
    return bounds(vote).grown(votes.hasChosen(vote, timeline.size()) ? sketch.px(3) : 0);
  }

  /**
   * Where a shading begins. It includes the votes of earlier pages only if it is older than all.
   */
  double leftOf(int index, double x) {
    return carried().allMatch(vote -> vote.place() > index) ? x : Math.max(x, axisStart());
  }

  private Stream<Vote> carried() {
    return boxes.keySet().stream().filter(this::isCarried);
  }

  private List<Integer> earlierLearners() {
    return content instanceof Content.Replay page && carried().findAny().isPresent()
        ? Acceptors.of(timeline).learners(page.firstEvent() - 1, page.instance())
        : List.of();
  }

  /** Repeats the diamonds of earlier pages, each before the votes that followed it. */
  private void drawEarlierColumn() {
    double line = axisStart();
    if (line > view.area().x()) {
      sketch.line(
          new Point(line, view.area().y() + view.laneHeight() / 4),
          new Point(line, view.area().bottom()),
          1,
          theme.muted());
    }
    double radius = BallotAxis.DIAMOND_RADIUS * view.boxScale();
    for (int lane : earlierLearners()) {
      double left =
          carried()
              .filter(v -> v.acceptor() == lane && !BallotAxis.followsLearning(v, timeline))
              .mapToDouble(vote -> framed(vote).right())
              .reduce(view.area().x(), Math::max);
      double middle = left + BallotAxis.DIAMOND_ROOM * view.boxScale() - radius;
      sketch.diamond(new Point(middle, view.y(lane)), radius, theme.decided());
      EventMarks.explainDiamond(legend);
    }
  }

  /** The side of a box on which its own request and reply don't lie. */
  LabelSide freeSide(Vote vote) {
    int lane = vote.acceptor();
    if (lane != vote.proposer()) {
      return view.y(lane) > view.y(vote.proposer()) ? LabelSide.BELOW : LabelSide.ABOVE;
    }
    // An own vote has no arrows, so it can avoid a partition's wall.
    boolean isOuterBelow = view.outerSide(lane) == LabelSide.BELOW;
    int row = view.lanes().indexOf(lane) + (isOuterBelow ? 1 : -1);
    boolean hasWall =
        row >= 0
            && row < view.lanes().size()
            && Cut.after(vote.place(), timeline).stream()
                .anyMatch(cut -> cut.parts(lane, view.lanes().get(row)));
    return isOuterBelow != hasWall ? LabelSide.BELOW : LabelSide.ABOVE;
  }
}
