package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Line;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Side;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Arrow.Kind;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.state.ServerTable;

/** Decides which message arrows of a what-if get a label, words it, and places it. */
final class WhatIfArrowLabels extends Marks {
  /** The rank of an important label: it is placed early, but hides no other message. */
  static final double IMPORTANT_RANK = 2 * Labels.PROOF - 2;

  final Font font;
  final Font strong;
  private final WhatIfLayout strip;
  private final boolean manual = plan.isManual();

  private final double radius;
  private final BitSet proposals = timeline.where(Call.class::isInstance);

  /** Messages of one ballot with the same text share one label. */
  private final Map<ArrowLabel, List<Line>> labelLines = new LinkedHashMap<>();

  private record ArrowLabel(
      String text, MessageLabel label, int ballot, boolean asks, int ink, double rank) {}

  WhatIfArrowLabels(Plan plan, WhatIfLayout strip) {
    super(plan);
    this.strip = strip;
    this.font = sketch.font(plan.isOutcome() ? 14 : 15, false);
    this.radius = Math.max(sketch.px(WhatIfArrows.CROSS), view.ribbon() / 2);
    this.strong = sketch.font(16, true);
  }

  /** Places the labels that {@link #name} has collected. */
  void place() {
    labelLines.forEach(this::write);
  }

  /**
   * Places a label. Requests and reported values are labelled outside the lanes, where they cross
   * nothing.
   */
  private void write(ArrowLabel word, List<Line> lines) {
    Line way = lines.stream().max(Comparator.comparing(line -> line.end().y())).orElseThrow();
    Point at = way.points().get(0);
    boolean report =
        manual
            && word.label().kind() == MessageLabel.Kind.PROMISE
            && !word.label().value().isEmpty();
    boolean fan = word.asks() && !sketch.isDown() && (manual || plan.isOutcome());
    if (fan && manual && at.y() > view.y(0) && at.y() < way.end().y()) {
      labels.ahead(at, word.text(), font, word.ink(), word.rank());
    } else if (report || fan) {
      // The call's label is on the left of a ballot's first messages.
      boolean first = fan && word.label().kind() == MessageLabel.Kind.PREPARE && manual;
      Side side = way.end().y() < at.y() ? Side.BELOW : Side.MIDDLE;
      at = at.plus(first ? sketch.px(2 * WhatIfArrows.TRACK) : 0, 0);
      labels.atOrBeside(at, radius, side, lines, word.text(), font, word.ink(), word.rank());
    } else {
      labels.on(lines, word.text(), font, word.ink(), word.rank());
    }
  }

  void labelFate(Point at, Side side, String fate) {
    // In a manual run, a label over another message would be mistaken for that one's fate.
    double rank = manual ? IMPORTANT_RANK + 1 : 2 * IMPORTANT_RANK + 1;
    Font letters = manual ? font : strong;
    if (!fate.isEmpty()) {
      labels.at(at, sketch.px(1.5 * WhatIfArrows.CROSS), side, fate, letters, theme.text(), rank);
    }
  }

  /** Labels a message along a line, unless something else already names it. */
  void name(Arrow arrow, Line line, String fate) {
    String text = text(arrow);
    boolean important =
        !fate.isEmpty()
            || timeline.bringsValue(arrow.start())
            || arrow.copy()
            || (plan.isOutcome() && isTwin(arrow));
    // Labels of terms and steps take precedence over labels of replies.
    double usual = arrow.kind() == Kind.REQUEST || manual ? Labels.PROOF - 2 : 0;
    if (WhatIfArrows.isHighlighted(arrow, plan)) {
      nameChosen(arrow, line);
    } else if (!fate.isEmpty() || !isAlreadyLabelled(arrow)) {
      int ballot = timeline.matter().ballot(arrow.start());
      // A label in its message's colour isn't mistaken for a neighbour's.
      int ink = theme.words(palette.arrow(arrow));
      // A turning point may already label the send. In a manual run, that is enough.
      boolean free =
          strip.steps().turningPoints().keySet().stream()
              .noneMatch(i -> plan.isWith(i, arrow.start()));
      boolean asks =
          arrow.kind() == Kind.REQUEST && fate.isEmpty() && arrow.phase() != Phase.DECIDE;
      ArrowLabel word =
          new ArrowLabel(
              text + fate,
              MessageLabel.of(arrow, timeline),
              ballot,
              asks && free,
              ink,
              important ? IMPORTANT_RANK : usual);
      if (free || !asks || !manual) {
        labelLines.computeIfAbsent(word, any -> new ArrayList<>()).add(line);
      }
    }
  }

  /**
   * True if the what-if choice, a step number, a rejection's symbol or a bar already labels the
   * message, or it needs no label.
   */
  private boolean isAlreadyLabelled(Arrow arrow) {
    int sent = arrow.start();
    int own = manual ? strip.asked() : strip.message();
    boolean before = manual ? arrow.end() < 0 : sent < own && arrow.kind() == Kind.REQUEST;
    boolean beside = plan.isWith(own, sent) || (own >= 0 && before);
    boolean alike = beside && Objects.equals(timeline.carries(own), timeline.carries(sent));
    boolean labelled =
        isNamedAtNumber(arrow)
            || plan.labelsAtNumber(sent).anyMatch(step -> step.kind() == StepLabel.Kind.RETRY);
    // With a second proposer, a dot is enough for a vote.
    boolean plain =
        arrow.kind() == Kind.REPLY && !timeline.bringsValue(sent) && !reportsNothing(arrow);
    boolean crowded = !manual || proposals.cardinality() > 1;
    boolean irrelevant = plain && crowded && arrow.phase() != Phase.STORE;
    irrelevant |= manual && arrow.phase() == Phase.DECIDE && arrow.isHeard();
    return (alike && !arrow.copy())
        || labelled
        || irrelevant
        || arrow.rejected()
        || plan.isInBar(arrow);
  }

  /** Labels the chosen message at its send, unless a client's bar already names it. */
  void nameChosen(Arrow arrow, Line line) {
    boolean said = isNamedAtNumber(arrow);
    if (!arrow.copy() && !said && (!plan.isOfBar(arrow) || arrow.kind() == Kind.REPLY)) {
      Point start = view.at(arrow.start(), arrow.from());
      Side side = view.y(arrow.to()) < start.y() ? Side.BELOW : Side.MIDDLE;
      List<Line> way = List.of(line);
      if (plan.isNumbered(arrow.start())) {
        labels.on(way, text(arrow), strong, theme.text(), IMPORTANT_RANK + 1);
      } else {
        labels.atOrBeside(
            start, radius, side, way, text(arrow), strong, theme.text(), 2 * IMPORTANT_RANK);
      }
    }
  }

  /** True if the numbered step that sends a message already has its label. */
  private boolean isNamedAtNumber(Arrow arrow) {
    StepLabel same = new StepLabel(StepLabel.Kind.MESSAGE, MessageLabel.of(arrow, timeline).text());
    boolean reworded = arrow.copy() || arrow.kind() == Kind.REPLY;
    return !reworded && plan.labelsAtNumber(arrow.start()).anyMatch(same::equals);
  }

  /** True for a promise without a value on which the outcome of a what-if depends. */
  private boolean reportsNothing(Arrow arrow) {
    boolean outcome =
        plan.isOutcome() && !plan.isManual() && !WhatIfArrows.isHighlighted(arrow, plan);
    boolean promise =
        arrow.phase() == Phase.PREPARE && arrow.kind() == Kind.REPLY && !arrow.rejected();
    return outcome
        && promise
        && !timeline.bringsValue(arrow.start())
        && arrow.isHeard()
        && plan.isNumbered(arrow.end());
  }

  private boolean answersHeartbeat(Arrow reply) {
    Record request = timeline.carries(timeline.matter().sentAt(reply.start()));
    return request != null && ServerTable.of(timeline).isHeartbeat(request);
  }

  /** True for another message with the same sender, receiver and step as the chosen one. */
  private boolean isTwin(Arrow arrow) {
    return plan.isWith(strip.message(), arrow.start())
        && timeline.arrows().leaving(strip.message()).anyMatch(chosen -> chosen.to() == arrow.to());
  }

  String text(Arrow arrow) {
    return arrow.copy() ? protocol.duplicate(original(arrow)) : original(arrow);
  }

  private String original(Arrow arrow) {
    MessageLabel label = MessageLabel.of(arrow, timeline);
    // The label of a promise may be placed at another lane, so it names its sender.
    String sender = plan.instance(arrow) + timeline.laneName(arrow.from());
    if (ServerTable.of(timeline).isAck(arrow.start())) {
      return answersHeartbeat(arrow) ? "heartbeat ack" : "ack";
    } else if (reportsNothing(arrow)) {
      return sender + " reports no value";
    }
    return switch (label.kind()) {
      case VALUE -> "the reply " + label.text();
      case PROMISE ->
          label.value().isEmpty()
              ? plan.label(arrow)
              : sender + " reports " + label.value() + " at " + label.ballot();
      case REJECTION -> plan.instance(arrow) + protocol.rejection(label);
      case HEARTBEAT -> label.brief();
      default -> plan.label(arrow);
    };
  }
}
