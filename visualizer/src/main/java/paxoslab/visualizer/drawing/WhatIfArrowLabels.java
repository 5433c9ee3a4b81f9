package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.LabelSide;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Polyline;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Arrow.Kind;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * Chooses and positions the labels on the arrows of a <i>what-if</i>, a run in which the user
 * drops, delays or duplicates one <i>chosen</i> message. Its <i>outcome</i> diagram shows the
 * consequences as numbered steps. In a <i>manual</i> run, the user decides about every message.
 *
 * <p>{@link WhatIfArrows} calls {@link #labelArrow} for the arrows that it draws, and {@link
 * #placeAll} at the end, so that the messages of a broadcast can share one label. A label's
 * <i>rank</i> is its priority when labels compete for room.
 */
final class WhatIfArrowLabels extends DiagramPainter {
  /** The rank of an important label. At twice this rank, a label may also cover other arrows. */
  static final double IMPORTANT_RANK = 2 * Labels.PROOF - 2;

  private static final double EFFECT_RANK = IMPORTANT_RANK + 1;
  private static final double RING_RADIUS = 12;

  final Font font;
  final Font boldFont;
  private final WhatIfLayout layout;
  private final boolean manual = plan.isManual();

  /** The radius around a send event that its label leaves free. */
  private final double symbolRadius;

  /** Messages of one ballot with the same text share one label. */
  private final Map<ArrowLabel, List<Polyline>> linesByLabel = new LinkedHashMap<>();

  /**
   * A collected label.
   *
   * @param canLabelAtSender true for a request whose label may go beside its send event
   */
  private record ArrowLabel(
      String text,
      MessageLabel message,
      int ballot,
      boolean canLabelAtSender,
      int ink,
      double rank) {}

  WhatIfArrowLabels(Plan plan, WhatIfLayout layout) {
    super(plan);
    this.layout = layout;
    this.font = plainFont(plan.isOutcome() ? 14 : 15);
    this.symbolRadius = Math.max(sketch.px(WhatIfArrows.CROSS_RADIUS), view.ribbon() / 2);
    this.boldFont = boldFont(16);
  }

  /** Places the labels that {@link #labelArrow} has collected. */
  void placeAll() {
    linesByLabel.forEach(this::placeLabel);
  }

  /**
   * Places a label at the sender, on the side facing away from the arrows, or else on the arrows.
   */
  private void placeLabel(ArrowLabel label, List<Polyline> lines) {
    Polyline lowest =
        lines.stream().max(Comparator.comparing(line -> line.end().y())).orElseThrow();
    Point start = lowest.points().getFirst();
    MessageLabel message = label.message();
    boolean promiseAtSender =
        manual && message.kind() == MessageLabel.Kind.PROMISE && !message.value().isEmpty();
    boolean requestAtSender =
        label.canLabelAtSender() && !sketch.isDown() && (manual || plan.isOutcome());
    if (promiseAtSender || requestAtSender) {
      LabelSide side = lowest.end().y() < start.y() ? LabelSide.BELOW : LabelSide.ABOVE;
      if (requestAtSender && manual && start.y() > view.y(0) && start.y() < lowest.end().y()) {
        // The sender has lanes on both sides, so neither side is free of arrows.
        side = LabelSide.LEFT;
      }
      labels.atOrBeside(
          start, symbolRadius, side, lines, label.text(), font, label.ink(), label.rank());
    } else {
      labels.on(lines, label.text(), font, label.ink(), label.rank());
    }
  }

  /** Writes what happened to a message, such as "lost", beside a point of its arrow. */
  void labelFate(Point at, LabelSide side, String fate) {
    // In a manual run, the label must not cover another arrow, which it would seem to describe.
    double rank = manual ? IMPORTANT_RANK + 1 : 2 * IMPORTANT_RANK + 1;
    labels.at(
        at,
        sketch.px(1.5 * WhatIfArrows.CROSS_RADIUS),
        side,
        fate,
        manual ? font : boldFont,
        theme.text(),
        rank);
  }

  /** Labels a message along a line, unless the label would be redundant. */
  void labelArrow(Arrow arrow, Polyline line) {
    if (plan.isChosen(arrow) && !manual) {
      labelChosen(arrow, line);
    } else if (!isLabelRedundant(arrow)) {
      boolean expectsResult = arrow.kind() == Kind.REQUEST && arrow.phase() != Phase.DECIDE;
      collect(arrow, line, text(arrow), expectsResult, rank(arrow));
    }
  }

  /** Labels a message that arrives after the user has delayed it in an earlier choice. */
  void labelDelayed(Arrow arrow, Polyline line) {
    collect(arrow, line, text(arrow) + ", late", /* canLabelAtSender= */ false, IMPORTANT_RANK);
  }

  private void collect(
      Arrow arrow, Polyline line, String text, boolean canLabelAtSender, double rank) {
    int ballot = timeline.matter().ballot(arrow.start());
    // A label in its message's colour isn't mistaken for a neighbour's.
    int ink = theme.words(palette.arrowInk(arrow));
    ArrowLabel label =
        new ArrowLabel(text, MessageLabel.of(arrow, timeline), ballot, canLabelAtSender, ink, rank);
    linesByLabel.computeIfAbsent(label, _ -> new ArrayList<>()).add(line);
  }

  private double rank(Arrow arrow) {
    if (timeline.bringsValue(arrow.start())
        || arrow.copy()
        || (plan.isOutcome() && accompaniesChosenMessage(arrow))) {
      return IMPORTANT_RANK;
    }
    // Labels of terms and steps take precedence over labels of replies.
    return arrow.kind() == Kind.REQUEST || manual ? Labels.PROOF - 2 : 0;
  }

  /**
   * True if a message is routine, or is described elsewhere: at the chosen message, at a numbered
   * step, by the word "rejects" on its sender's lane, or on the bar of a client's operation.
   */
  private boolean isLabelRedundant(Arrow arrow) {
    return isRoutine(arrow)
        || repeatsChosenMessage(arrow)
        || isNamedAtNumber(arrow)
        || plan.labelsAtNumber(arrow.start()).anyMatch(step -> step.kind() == StepLabel.Kind.RETRY)
        || arrow.rejected()
        || plan.isInBar(arrow);
  }

  /**
   * True for a message with the same content as the one that the user decides about, if it is near
   * that one: sent in the same step, or else still in flight (in a manual run) or an earlier
   * request (in other runs).
   */
  private boolean repeatsChosenMessage(Arrow arrow) {
    int send = arrow.start();
    int chosenSend = manual ? layout.pendingSend() : layout.chosenSend();
    boolean isInFlight = arrow.end() < 0;
    boolean isEarlierRequest = send < chosenSend && arrow.kind() == Kind.REQUEST;
    boolean isNearby =
        plan.isWith(chosenSend, send)
            || (chosenSend >= 0 && (manual ? isInFlight : isEarlierRequest));
    return isNearby
        && !arrow.copy()
        && Objects.equals(timeline.carries(chosenSend), timeline.carries(send));
  }

  private boolean isRoutine(Arrow arrow) {
    return arrow.kind() == Kind.REPLY
        && arrow.phase() != Phase.OTHER
        && !timeline.bringsValue(arrow.start());
  }

  /**
   * Labels the chosen message, unless it is a duplicate, or a numbered step or a client's bar
   * already names it.
   */
  void labelChosen(Arrow arrow, Polyline line) {
    boolean isNamedOnBar = plan.isOfBar(arrow) && arrow.kind() == Kind.REQUEST;
    if (!arrow.copy() && !isNamedAtNumber(arrow) && !isNamedOnBar) {
      Point start = view.at(arrow.start(), arrow.from());
      LabelSide side = view.y(arrow.to()) < start.y() ? LabelSide.BELOW : LabelSide.ABOVE;
      List<Polyline> lines = List.of(line);
      String text = text(arrow);
      if (plan.isNumbered(arrow.start())) {
        labels.on(lines, text, boldFont, theme.text(), IMPORTANT_RANK + 1);
      } else {
        labels.atOrBeside(
            start, symbolRadius, side, lines, text, boldFont, theme.text(), 2 * IMPORTANT_RANK);
      }
    }
  }

  /** True if the numbered step that sends a message already has its label. */
  private boolean isNamedAtNumber(Arrow arrow) {
    StepLabel same = new StepLabel(StepLabel.Kind.MESSAGE, MessageLabel.of(arrow, timeline).text());
    boolean hasDifferentText = arrow.copy() || arrow.kind() == Kind.REPLY;
    return !hasDifferentText && plan.labelsAtNumber(arrow.start()).anyMatch(same::equals);
  }

  private boolean answersHeartbeat(Arrow reply) {
    Record request = timeline.carries(timeline.matter().requestIndex(reply.start()));
    return request != null && ServerTable.of(timeline).isHeartbeat(request);
  }

  /** True for another message with the same sender, receiver and step as the chosen one. */
  private boolean accompaniesChosenMessage(Arrow arrow) {
    return plan.isWith(layout.chosenSend(), arrow.start())
        && timeline
            .arrows()
            .leaving(layout.chosenSend())
            .anyMatch(chosen -> chosen.to() == arrow.to());
  }

  String text(Arrow arrow) {
    return arrow.copy() ? protocol.duplicateLabel(originalText(arrow)) : originalText(arrow);
  }

  private String originalText(Arrow arrow) {
    MessageLabel label = MessageLabel.of(arrow, timeline);
    // The label of a promise may be placed at another lane, so it names its sender.
    String sender = plan.instance(arrow) + timeline.laneName(arrow.from());
    if (ServerTable.of(timeline).isAck(arrow.start())) {
      return answersHeartbeat(arrow) ? "heartbeat ack" : "ack";
    }
    return switch (label.kind()) {
      case VALUE -> "the reply " + label.text();
      case PROMISE ->
          label.value().isEmpty()
              ? plan.label(arrow)
              : sender + " reports " + label.value() + " at " + label.ballot();
      case REJECTION -> plan.instance(arrow) + protocol.rejectionLabel(label);
      case HEARTBEAT -> label.brief();
      default -> plan.label(arrow);
    };
  }

  /** Labels the arrivals that are rejected, or that commit an entry. */
  void labelEffects() {
    layout.steps().commits().forEach(index -> labelStep(index, "commits", 3 * EFFECT_RANK));
    Stream<Arrow> drawn = timeline.arrows().stream().filter(arrow -> plan.isKept(arrow.start()));
    drawn
        .filter(arrow ->
            !arrow.loopback() && !arrow.isOfClient(timeline) && arrow.refusal(timeline).isPresent())
        .forEach(arrow -> labelStep(arrow.end(), "rejects", EFFECT_RANK));
  }

  /** Labels an unnumbered step, on the side of its lane that faces away from the middle. */
  private void labelStep(int index, String text, double rank) {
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
      Font effectFont = sketch.font(emphasized ? 16 : 14, emphasized);
      int ink = emphasized ? theme.text() : theme.second();
      labels.at(at, sketch.px(RING_RADIUS), side, text, effectFont, ink, rank);
    }
  }
}
