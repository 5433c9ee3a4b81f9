package paxoslab.visualizer.drawing;

import java.util.List;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Side;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.wire.Messages;

/** Draws the symbols of a what-if: votes, decisions and turning points. */
final class WhatIfMarks extends Marks {
  static final double VOTE = 6.5;

  private static final double RING = 12;

  /** The rank of a turning point's label: it is placed early, but hides no message. */
  private static final double TURN = 2 * Labels.PROOF - 1;

  private final WhatIfLayout strip;

  WhatIfMarks(Plan plan, WhatIfLayout strip) {
    super(plan);
    this.strip = strip;
  }

  void draw() {
    timeline.arrows().stream().filter(this::isVote).forEach(this::vote);
    List<Arrow> chosen = timeline.arrows().leaving(strip.message()).toList();
    if (strip.steps().fate() == WhatIfLayout.Fate.TWICE && chosen.size() == 1) {
      // The run ended before the duplicate arrived.
      Point from = view.at(strip.message(), chosen.get(0).from());
      Point to = from.plus(view.columnWidth(), (view.y(chosen.get(0).to()) - from.y()) / 3);
      sketch.dashed(from, to, 3, 4, theme.text());
      labels.at(to, 0, Side.AFTER, "duplicate", sketch.font(16, true), theme.text(), 2 * TURN);
    }
    strip.steps().turningPoints().forEach((index, words) -> turn(index, words, false));
    Stream<Arrow> drawn = timeline.arrows().stream().filter(a -> plan.isKept(a.start()));
    drawn
        .filter(a -> !a.loopback() && !a.isOfClient(timeline) && a.refusal(timeline).isPresent())
        .forEach(a -> turn(a.end(), "rejects", true));
    if (!plan.isOutcome()) {
      Milestone.decisions(timeline, plan.lastInstance()).forEach(this::decision);
    }
  }

  /** Labels an unnumbered step, on the side of its lane that faces away from the middle. */
  private void turn(int index, String words, boolean rejects) {
    boolean seen = plan.isInKeptStep(index) && !plan.isHidden(index) && view.shows(index);
    if (seen && !plan.isNumbered(index)) {
      Point at = view.at(index, timeline.lane(index));
      // Among terms and logs, only the labels of numbered steps are emphasized.
      boolean loud = view.ribbon() == 0;
      if (!loud) {
        sketch.add(new Mark.Disc(at, sketch.px(4), theme.second()));
        labels.reserve(Box.around(at, sketch.px(8), sketch.px(8)));
      }
      Side side = at.y() > view.area().y() + view.area().height() / 2 ? Side.BELOW : Side.MIDDLE;
      Font font = sketch.font(loud ? 16 : 14, loud);
      boolean adopts = loud && !rejects;
      int usualInk = loud ? theme.text() : theme.second();
      int ink = adopts ? theme.words(theme.accept()) : usualInk;
      if (adopts && isInner(timeline.lane(index))) {
        labels.ahead(at, words, font, ink, 2 * TURN);
      } else {
        labels.at(at, sketch.px(RING), side, words, font, ink, rejects ? TURN : 3 * TURN);
      }
    }
  }

  private boolean isInner(int lane) {
    return lane > 0 && lane < view.lanes().size() - 1;
  }

  private boolean isVote(Arrow reply) {
    boolean counts = reply.phase() == Phase.PREPARE || reply.phase() == Phase.ACCEPT;
    boolean yes = Messages.isYes(timeline.carries(reply.start()));
    return counts && yes && !protocol.relevance().isFolded(reply) && !plan.isHidden(reply.start());
  }

  /**
   * Draws a vote. A proposer's own vote is at its request, or beside the symbol of its start call.
   */
  private void vote(Arrow reply) {
    int got = Origins.trigger(timeline, reply.start());
    boolean own = reply.loopback() && got >= 0 && (plan.isManual() || !plan.isKept(got));
    int index = own ? timeline.matter().sentAt(reply.start()) : got;
    if (index >= 0 && plan.isInKeptStep(index) && view.shows(index)) {
      int first = timeline.firstOfStep(index);
      boolean starts = timeline.event(first) instanceof TraceEvent.Call && plan.isKept(first);
      Point at = view.at(index, reply.from()).plus(starts ? sketch.px(2.4 * VOTE) : 0, 0);
      sketch.add(new Mark.Disc(at, sketch.px(VOTE), theme.phase(reply.phase())));
    }
  }

  /**
   * Marks the acceptance that completes a majority. No peer knows of it yet, so no event shows it.
   */
  private void decision(Milestone chosen) {
    int index = chosen.index();
    boolean seen = plan.isKept(index) && !plan.isHidden(index) && view.shows(index);
    boolean votes = timeline.event(index) instanceof TraceEvent.Reply;
    if (seen && votes && !plan.isNumbered(index)) {
      boolean later = Milestone.decisions(timeline, 0).get(0).index() < index;
      int ink = later && Milestone.choosesTwice(timeline) ? theme.violation() : theme.decided();
      Point at = view.at(index, timeline.lane(index));
      sketch.add(new Mark.Disc(at, sketch.px(7), ink));
      sketch.add(new Mark.Ring(at, sketch.px(RING), sketch.px(2), ink));
      labels.reserve(Box.around(at, sketch.px(2 * RING), sketch.px(2 * RING)));
      int lane = timeline.lane(index);
      if (isInner(lane)) {
        labels.ahead(at, chosen.value() + " chosen", sketch.font(15, true), ink, 2 * TURN);
      } else {
        Side side = lane == 0 ? Side.MIDDLE : Side.BELOW;
        labels.at(
            at, sketch.px(RING), side, chosen.sentence(), sketch.font(17, true), ink, 2 * TURN);
      }
    }
  }
}
