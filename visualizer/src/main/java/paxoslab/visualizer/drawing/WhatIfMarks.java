package paxoslab.visualizer.drawing;

import java.util.List;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.LabelSide;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.wire.Messages;

/**
 * Draws the symbols on the lanes of a what-if, a run in which the user chooses what happens to
 * messages. It draws a dot for each vote, a ring where a value becomes chosen, and a label at each
 * rejection and turning point, such as a proposer adopting a reported value.
 */
final class WhatIfMarks extends DiagramPainter {
  static final double VOTE_RADIUS = 6.5;

  private static final double RING_RADIUS = 12;

  /**
   * The base priority of labels. At this rank a label covers no arrow, but at a multiple it may.
   */
  private static final double LABEL_RANK = 2 * Labels.PROOF - 1;

  private enum Remark {
    TURNING_POINT,
    REJECTION
  }

  private final WhatIfLayout layout;

  WhatIfMarks(Plan plan, WhatIfLayout layout) {
    super(plan);
    this.layout = layout;
  }

  void draw() {
    timeline.arrows().stream().filter(this::isVote).forEach(this::drawVote);
    List<Arrow> chosen = timeline.arrows().leaving(layout.chosenSend()).toList();
    if (layout.steps().fate() == WhatIfLayout.Fate.TWICE && chosen.size() == 1) {
      // The run ended before the duplicate arrived.
      Point from = view.at(layout.chosenSend(), chosen.get(0).from());
      Point to = from.plus(view.columnWidth(), (view.y(chosen.get(0).to()) - from.y()) / 3);
      sketch.dashed(from, to, 3, 4, theme.text());
      labels.at(
          to, 0, LabelSide.AFTER, "duplicate", sketch.font(16, true), theme.text(), 2 * LABEL_RANK);
    }
    layout
        .steps()
        .turningPoints()
        .forEach((index, text) -> labelStep(index, text, Remark.TURNING_POINT));
    Stream<Arrow> drawn = timeline.arrows().stream().filter(arrow -> plan.isKept(arrow.start()));
    drawn
        .filter(
            arrow ->
                !arrow.loopback()
                    && !arrow.isOfClient(timeline)
                    && arrow.refusal(timeline).isPresent())
        .forEach(arrow -> labelStep(arrow.end(), "rejects", Remark.REJECTION));
    if (!plan.isOutcome()) {
      Milestone.decisions(timeline, plan.lastInstance()).forEach(this::drawDecision);
    }
  }

  /** Labels an unnumbered step, on the side of its lane that faces away from the middle. */
  private void labelStep(int index, String text, Remark remark) {
    boolean rejects = remark == Remark.REJECTION;
    boolean visible = plan.isInKeptStep(index) && !plan.isHidden(index) && view.shows(index);
    if (visible && !plan.isNumbered(index)) {
      Point at = view.at(index, timeline.lane(index));
      // Lanes that show terms are already busy, so this label is small there.
      boolean emphasized = view.ribbon() == 0;
      if (!emphasized) {
        sketch.add(new Mark.Disc(at, sketch.px(4), theme.second()));
        labels.reserve(Box.around(at, sketch.px(8), sketch.px(8)));
      }
      LabelSide side =
          at.y() > view.area().y() + view.area().height() / 2 ? LabelSide.BELOW : LabelSide.ABOVE;
      Font font = sketch.font(emphasized ? 16 : 14, emphasized);
      boolean highlighted = emphasized && !rejects;
      int usualInk = emphasized ? theme.text() : theme.second();
      int ink = highlighted ? theme.words(theme.accept()) : usualInk;
      if (highlighted && isInner(timeline.lane(index))) {
        labels.ahead(at, text, font, ink, 2 * LABEL_RANK);
      } else {
        labels.at(
            at,
            sketch.px(RING_RADIUS),
            side,
            text,
            font,
            ink,
            rejects ? LABEL_RANK : 3 * LABEL_RANK);
      }
    }
  }

  private boolean isInner(int lane) {
    return lane > 0 && lane < view.lanes().size() - 1;
  }

  private boolean isVote(Arrow reply) {
    boolean isVotingPhase = reply.phase() == Phase.PREPARE || reply.phase() == Phase.ACCEPT;
    boolean yes = Messages.isYes(timeline.carries(reply.start()));
    return isVotingPhase
        && yes
        && !protocol.relevance().isHidden(reply)
        && !plan.isHidden(reply.start());
  }

  /**
   * Draws a vote. A proposer's own vote is at its request, or beside the symbol of its start call.
   */
  private void drawVote(Arrow reply) {
    int requestArrival = Origins.trigger(timeline, reply.start());
    boolean isOwnVote =
        reply.loopback()
            && requestArrival >= 0
            && (plan.isManual() || !plan.isKept(requestArrival));
    int index = isOwnVote ? timeline.matter().requestIndex(reply.start()) : requestArrival;
    if (index >= 0 && plan.isInKeptStep(index) && view.shows(index)) {
      int first = timeline.firstOfStep(index);
      boolean hasStartSymbol =
          timeline.event(first) instanceof TraceEvent.Call && plan.isKept(first);
      Point at =
          view.at(index, reply.from()).plus(hasStartSymbol ? sketch.px(2.4 * VOTE_RADIUS) : 0, 0);
      sketch.add(new Mark.Disc(at, sketch.px(VOTE_RADIUS), theme.phase(reply.phase())));
    }
  }

  /**
   * Marks the acceptance that completes a majority, and so chooses a value before any peer knows
   * it.
   */
  private void drawDecision(Milestone chosen) {
    int index = chosen.index();
    boolean visible = plan.isKept(index) && !plan.isHidden(index) && view.shows(index);
    boolean isAcceptance = timeline.event(index) instanceof TraceEvent.Reply;
    if (visible && isAcceptance && !plan.isNumbered(index)) {
      boolean followsAnotherDecision = Milestone.decisions(timeline, 0).get(0).index() < index;
      int ink =
          followsAnotherDecision && Milestone.choosesTwice(timeline)
              ? theme.violation()
              : theme.decided();
      Point at = view.at(index, timeline.lane(index));
      sketch.add(new Mark.Disc(at, sketch.px(7), ink));
      sketch.add(new Mark.Ring(at, sketch.px(RING_RADIUS), sketch.px(2), ink));
      labels.reserve(Box.around(at, sketch.px(2 * RING_RADIUS), sketch.px(2 * RING_RADIUS)));
      int lane = timeline.lane(index);
      if (isInner(lane)) {
        labels.ahead(at, chosen.value() + " chosen", sketch.font(15, true), ink, 2 * LABEL_RANK);
      } else {
        LabelSide side = lane == 0 ? LabelSide.ABOVE : LabelSide.BELOW;
        labels.at(
            at,
            sketch.px(RING_RADIUS),
            side,
            chosen.sentence(),
            sketch.font(17, true),
            ink,
            2 * LABEL_RANK);
      }
    }
  }
}
