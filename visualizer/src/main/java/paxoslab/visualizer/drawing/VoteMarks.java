package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareReply;
import paxoslab.util.Phrases;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.LabelSide;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.layout.BallotAxis;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.VoteBox;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * Draws a box for each vote on its acceptor's lane. It frames those that have chosen a value, and
 * labels the values that proposers adopt and that the current promises report.
 */
final class VoteMarks extends DiagramPainter {
  static final String UNDONE = "lost in the crash";
  static final String FORGOTTEN = "forgotten";
  private static final double TAIL_WIDTH = 4;
  private static final double TAIL_OPACITY = 0.55;
  private static final int MAX_TAIL_LEVELS = 3;
  private static final int MAX_NAMES = 3;

  private static final double DIMMED_OPACITY = 0.3;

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
  private boolean isCarried(Vote vote) {
    return content instanceof Content.Replay page && vote.place() < page.firstEvent();
  }

  /** The box of a vote that waits could give away the answer to a question. */
  boolean isVisible(Vote vote) {
    return isCarried(vote) || plan.isVisible(content.asks() ? vote.index() : votes.castAt(vote));
  }

  private VoteBox box(Vote vote) {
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
    for (Vote vote : visible) {
      boolean isAnswering =
          currentMessages.stream().anyMatch(reply -> reply.start() == vote.index());
      drawTail(vote, visible, isAnswering || isCurrent(vote, currentMessages));
    }
    Map<String, List<Vote>> promisesByReport = new LinkedHashMap<>();
    for (Vote vote : visible) {
      boolean bright =
          votes.castAt(vote) <= plan.present()
              && (plan.isLit(vote.index()) || plan.isLit(vote.place()));
      boolean current = bright && isCurrent(vote, currentMessages);
      drawVote(vote, bright, current);
      // On a page, the caption names the report that decides a proposer's value.
      if (current
          && !plan.isReplay()
          && vote.kind() == Vote.Kind.REPLIED
          && timeline.carries(vote.index()) instanceof PrepareReply promise
          && timeline.bringsValue(vote.index())) {
        promisesByReport
            .computeIfAbsent(
                valueAt(vote.index()) + " from ballot " + promise.na(), _ -> new ArrayList<>())
            .add(vote);
      }
    }
    promisesByReport.forEach(
        (report, promises) -> labelReport(report, promises, promisesByReport.size() > 1));
    plan.inSight()
        .filter(index -> timeline.carries(index) instanceof AcceptArgs)
        .map(Proposers.of(timeline)::firstAccept)
        .distinct()
        .filter(accept ->
            plan.isInKeptStep(accept)
                && view.shows(accept)
                && Proposers.of(timeline).adopts(accept)
                && (!plan.isReplay()
                    || plan.isWith(accept, plan.present())
                    || currentMessages.stream().anyMatch(sent -> sent.start() == accept)))
        .forEach(accept -> curtain.drawIf(plan.isVisible(accept), () -> labelAdoption(accept)));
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
          .ifPresent(instance -> legend.note("in instance " + instance));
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
        "ballot that chose the value",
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

  private void drawVote(Vote vote, boolean bright, boolean current) {
    Box place = bounds(vote);
    explainBox(vote);
    // The frame could give away the answer to a question.
    if (bright
        && !content.asks()
        && !vote.isCopy()
        && (vote.inferred() || vote.index() <= plan.atStep().present())
        && votes.hasChosen(vote, plan.atStep().present())
        && (!isCarried(vote) || showsWholeBallot(vote))) {
      sketch.box(place.grown(4 * view.boxScale()), 3, theme.decided());
      explainFrame();
    }
    box(vote).draw(sketch.upright(), sketch.place(place), current, bright ? 1 : DIMMED_OPACITY);
    if (!vote.isCopy() && !vote.isUnknown()) {
      plan.boxes().put(vote, place);
    }
    int undone = votes.undoneAt(vote);
    if (undone >= 0 && plan.isVisible(undone)) {
      explain(vote, UNDONE);
    } else if (!vote.granted()
        && !vote.isCopy()
        && vote.instance() < ForgettingTracker.of(timeline).min(vote.index(), vote.acceptor())) {
      explain(vote, FORGOTTEN);
    }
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

  /** True if an acceptor replies later than it has handled the request. */
  private boolean hasTail(Vote vote) {
    return vote.kind() == Vote.Kind.REPLIED
        && timeline.time(vote.index()) > timeline.time(vote.place());
  }

  /** A tail leads to the reply. It passes below the boxes of the votes in between. */
  private void drawTail(Vote vote, List<Vote> visible, boolean current) {
    boolean hasReplied = plan.isVisible(vote.index());
    boolean isOver = plan.isReplay() && hasReplied && !current;
    if (!hasTail(vote) || isOver || (isCarried(vote) && !view.shows(vote.index()))) {
      return;
    }
    Point start = anchor(vote);
    Point end =
        new Point(
            view.clamp(view.x(hasReplied ? vote.index() : plan.atStep().present())), start.y());
    long passed =
        visible.stream()
            .filter(other -> other.acceptor() == vote.acceptor() && !other.isCopy())
            .filter(other -> anchor(other).x() > start.x() && other.place() < vote.index())
            .count();
    int ink = theme.faint(box(vote).ink(theme), TAIL_OPACITY);
    legend.fate(
        ReconstructedDisks.of(timeline).areUsed() ? "disk sync" : "delay before the reply",
        (page, at) -> page.box(Box.around(at, page.px(18), page.px(TAIL_WIDTH)), 0, ink));
    if (passed == 0) {
      sketch.line(start, new Point(Math.max(end.x(), start.x()), end.y()), TAIL_WIDTH, ink);
      return;
    }
    double drop =
        bounds(vote).height() / 2 + sketch.px(2 + TAIL_WIDTH * Math.min(passed, MAX_TAIL_LEVELS));
    List<Point> path = new ArrayList<>(List.of(start, start.plus(0, drop), end.plus(0, drop)));
    if (hasReplied) {
      path.add(end);
    }
    sketch.add(new Mark.Path(path, sketch.px(TAIL_WIDTH / 2), SOLID, ink));
    labels.passingArrow(path);
  }

  /**
   * Promises that report the same proposal share a label. Among rival reports, it keeps the ballot.
   */
  private void labelReport(String report, List<Vote> promises, boolean hasRivals) {
    Vote first = promises.getFirst();
    List<String> names =
        promises.stream().map(vote -> view.name(vote.acceptor())).distinct().sorted().toList();
    String subject =
        names.size() > MAX_NAMES ? names.size() + " acceptors" : Phrases.joinWithAnd(names);
    String has = subject + (names.size() == 1 ? " has " : " have ");
    Box place = bounds(first);
    labels
        .at(
            anchor(first).plus(place.height() / 3, 0), // Other replies bend around the box.
            (sketch.isDown() ? place.height() : place.width()) / 2,
            LabelSide.BESIDE,
            has + report,
            plainFont(14),
            theme.text(),
            Labels.PASSING)
        .orElse(hasRivals ? report : has + valueAt(first.index()));
    labels.requireFrom(labels.size() - 1);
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

  private void labelAdoption(int accept) {
    Point at = view.at(accept, timeline.lane(accept));
    sketch.add(new Mark.Disc(at, sketch.px(4), theme.accept()));
    labels.at(
        at,
        sketch.px(VoteBox.HEIGHT / 2),
        LabelSide.LEFT,
        "adopts " + valueAt(accept),
        boldFont(14),
        theme.words(theme.accept()),
        Labels.PROOF);
    labels.requireFrom(labels.size() - 1);
  }

  private String valueAt(int index) {
    return ValueLabel.of(timeline.matter().value(index), timeline);
  }
}
