package paxoslab.visualizer.drawing;

import java.util.List;
import java.util.Objects;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareReply;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.LabelSide;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.layout.VoteBox;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * Draws a box for each vote on its acceptor's lane. It frames those that have chosen a value, and
 * labels the values that proposers adopt and that the current promises report.
 */
final class VoteMarks extends DiagramPainter {
  private static final double DIMMED_OPACITY = 0.3;

  private final Votes votes = Votes.of(timeline);

  VoteMarks(Plan plan) {
    super(plan);
  }

  /** The votes in sight, including those that a later step reveals. */
  List<Vote> inSight() {
    return plan.inSight()
        .mapToObj(votes::shownBy)
        .filter(Objects::nonNull)
        .filter(vote -> !view.isFolded(vote.acceptor()))
        .distinct()
        .toList();
  }

  private VoteBox box(Vote vote) {
    VoteBox box = VoteBox.of(vote, plan.manyInstances(), timeline);
    return view.axis().shortVotes().contains(vote.index()) ? box.withoutValue() : box;
  }

  /** The place of a vote's box, which stays upright if time runs down. */
  Box bounds(Vote vote) {
    VoteBox box = box(vote);
    Point at = view.at(vote.index(), vote.acceptor());
    double unit = view.boxScale();
    double height = VoteBox.HEIGHT * unit;
    if (isVerticalDiagram()) {
      return Box.around(
          at.plus(vote.inferred() ? -height : 0, 0),
          height,
          Math.min(box.width() * unit, view.laneHeight() - sketch.px(8)));
    }
    return new Box(at.x() - box.lead() * unit, at.y() - height / 2, box.width() * unit, height);
  }

  void draw(List<Arrow> currentMessages) {
    for (Vote vote : inSight()) {
      labels.reserve(bounds(vote));
      if (plan.isVisible(vote.index())) {
        boolean current =
            currentMessages.stream()
                .anyMatch(
                    message ->
                        message.start() == vote.index()
                            || (message.end() >= 0
                                && message.end() == Origins.trigger(timeline, vote.index())
                                && !vote.inferred()));
        drawVote(vote, current || plan.isCurrent(vote.index()) || curtain.isCurrent(vote.index()));
      }
    }
    plan.inSight()
        .filter(index -> timeline.carries(index) instanceof AcceptArgs)
        .map(Proposers.of(timeline)::firstAccept)
        .distinct()
        .filter(
            accept ->
                plan.isInKeptStep(accept)
                    && view.shows(accept)
                    && Proposers.of(timeline).adopts(accept))
        .forEach(accept -> curtain.drawIf(plan.isVisible(accept), () -> labelAdoption(accept)));
  }

  private void drawVote(Vote vote, boolean current) {
    boolean bright = vote.index() <= plan.present() && plan.isLit(vote.index());
    Box place = bounds(vote);
    // The frame could give away the answer to a question.
    if (bright && !content.asks() && votes.hasChosen(vote, plan.atStep().present())) {
      sketch.box(place.grown(4 * view.boxScale()), 3, theme.decided());
    }
    box(vote)
        .draw(
            sketch.upright(), sketch.place(place), current && bright, bright ? 1 : DIMMED_OPACITY);
    plan.boxes().put(vote, place);
    if (current
        && bright
        && timeline.carries(vote.index()) instanceof PrepareReply promise
        && timeline.bringsValue(vote.index())) {
      String text = "has %s from ballot %d".formatted(valueAt(vote.index()), promise.na());
      labels.at(
          view.at(vote.index(), vote.acceptor()),
          (isVerticalDiagram() ? place.height() : place.width()) / 2,
          LabelSide.BESIDE,
          text,
          plainFont(14),
          theme.text(),
          BallotArrows.LABEL_RANK + 1);
      labels.requireFrom(labels.size() - 1);
    }
  }

  /** The side of a box on which its own request and reply don't lie. */
  LabelSide freeSide(Vote vote) {
    if (vote.acceptor() == vote.proposer()) {
      return view.outerSide(vote.acceptor());
    }
    return view.y(vote.acceptor()) > view.y(vote.proposer()) ? LabelSide.BELOW : LabelSide.ABOVE;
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
    return ValueLabel.format(timeline.matter().value(index), Wording.LABEL_VALUE, timeline);
  }
}
