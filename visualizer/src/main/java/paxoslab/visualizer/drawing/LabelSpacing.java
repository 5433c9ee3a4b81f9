package paxoslab.visualizer.drawing;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.layout.Pause;
import paxoslab.visualizer.drawing.layout.Viewport;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.state.FindingText;
import paxoslab.visualizer.playback.state.ObjectHistory.Version;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * Stretches the time axis of a diagram where important labels need room, such as those of client
 * operations, pauses and partitions. Lengths are in pixels at scale 1.
 */
record LabelSpacing(Timeline timeline, TextMeasure measure) {
  /** Diagram columns are widened only if at most this many completed operations are drawn. */
  private static final int MAX_OPERATIONS = 24;

  private static final int ROUNDS = 5;

  private static final double MOVE_LABEL_MARGIN = 40;

  /** The gap between two evidence labels. */
  private static final double EVIDENCE_LABEL_GAP = 24;

  /**
   * A copy of the view with wider steps where labels need them.
   *
   * @param shown the indexes of the events that are drawn
   * @param values the values that are drawn below the lanes
   * @param walls the cuts that are drawn with a label
   */
  Viewport widen(Viewport view, BitSet shown, List<Version> values, List<Cut> walls) {
    List<TimelineOperation> operations =
        Operations.of(timeline).all().stream()
            .filter(operation -> !operation.isPending() && shown.get(operation.call()))
            .toList();
    if (Protocol.of(timeline).drawsVoteBoxes()
        || view.dense()
        || operations.size() > MAX_OPERATIONS) {
      return view;
    }
    Viewport widened = view;
    // Iterate, because widening one step narrows the others while the whole run is visible.
    for (int round = 0; round < ROUNDS; round++) {
      // Operation labels take precedence over pause labels.
      Viewport next =
          widenOnce(
              round == 0 ? withRoomForPauses(widened) : widened, operations, shown, values, walls);
      next = view.isWhole() ? next.whole() : next;
      if (next.dense()) {
        return widened; // Legible steps matter more than labels.
      }
      widened = next;
    }
    return widened;
  }

  private Viewport withRoomForPauses(Viewport view) {
    Viewport widened = view;
    for (Pause pause : view.axis().pauses()) {
      double needed = PauseMarks.neededWidth(pause, view, measure);
      widened = widened.wider(pause.before(), pause.after(), needed);
    }
    return widened;
  }

  private Viewport widenOnce(
      Viewport view,
      List<TimelineOperation> operations,
      BitSet shown,
      List<Version> values,
      List<Cut> walls) {
    Viewport widened = view;
    for (TimelineOperation operation : operations) {
      double needed = OperationMarks.neededWidth(operation, timeline, measure, view.scale());
      widened = widened.wider(operation.call(), operation.result(), needed);
    }
    if (!view.isWhole()) {
      return widened;
    }
    ShardHistory shards = ShardHistory.of(timeline).orElse(null);
    return shards != null
        ? withRoomForMoves(withRoomForProof(widened, shards), shards)
        : withRoomForStarts(
            withRoomForObject(withRoomForCuts(widened, shown, walls), values), shown);
  }

  /** Makes room for the evidence labels, which sit side by side below their object. */
  private Viewport withRoomForProof(Viewport view, ShardHistory shards) {
    Viewport widened = view;
    Map<String, Map.Entry<Integer, String>> lastLabelByObject = new HashMap<>();
    for (Map.Entry<Integer, String> captioned :
        FindingText.captionsUpTo(timeline, timeline.size()).entrySet()) {
      Map.Entry<Integer, String> before =
          lastLabelByObject.put(shards.objectAt(captioned.getKey()), captioned);
      if (before != null) {
        double totalWidth =
            boldWidth(before.getValue(), view) + boldWidth(captioned.getValue(), view);
        widened =
            widened.wider(
                before.getKey(),
                captioned.getKey(),
                totalWidth / 2 + view.scale() * EVIDENCE_LABEL_GAP);
      }
    }
    return widened;
  }

  private double boldWidth(String text, Viewport view) {
    return measure.width(text, new Font(16 * view.scale(), true));
  }

  /** Makes room for the label of the first move, which sits to its left. */
  private Viewport withRoomForMoves(Viewport view, ShardHistory shards) {
    return shards.moves().stream()
        .findFirst()
        .map(move -> labelWidth(move.caption(), view) - view.x(move.leaves()) + view.area().x())
        .map(missing -> view.leading(missing + view.scale() * MOVE_LABEL_MARGIN))
        .orElse(view);
  }

  /**
   * Makes room for the last box in the row of values below the lanes, which ends with the diagram.
   */
  private Viewport withRoomForObject(Viewport view, List<Version> values) {
    if (values.size() < 2) {
      return view;
    }
    Version last = values.getLast();
    double needed = ObjectValueMarks.neededWidth(last, measure, view.scale());
    return view.wider(last.from(), timeline.size(), needed);
  }

  /** Makes room for a partition's label, between its start and the first message that it drops. */
  private Viewport withRoomForCuts(Viewport view, BitSet shown, List<Cut> walls) {
    Viewport widened = view;
    boolean captioned = EventSelection.of(timeline).areProofSteps(shown);
    for (Cut cut : walls) {
      int next = shown.nextSetBit(cut.start() + 1);
      while (next >= 0 && !Protocol.of(timeline).overlapsPartitionLabel(next)) {
        next = shown.nextSetBit(next + 1);
      }
      boolean drawn = shown.get(cut.start()) || !captioned;
      if (drawn && next >= 0 && next < cut.end()) {
        widened =
            widened.wider(
                cut.start(), next, 1.2 * labelWidth(cut.words(timeline, _ -> true), view));
      }
    }
    return widened;
  }

  /** Makes room for the label of a start call, left of its symbol where no message leaves. */
  private Viewport withRoomForStarts(Viewport view, BitSet shown) {
    double missing = 0;
    for (int i = shown.nextSetBit(0); i >= 0; i = shown.nextSetBit(i + 1)) {
      if (timeline.event(i) instanceof TraceEvent.Start call) {
        double left = view.x(i) - view.area().x();
        missing = Math.max(missing, labelWidth(EventMarks.started(call, timeline), view) - left);
      }
    }
    return view.leading(missing);
  }

  private double labelWidth(String text, Viewport view) {
    return measure.width(text, new Font(14 * view.scale(), false)) + 8 * view.scale();
  }
}
