package paxoslab.visualizer.drawing;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.layout.Pause;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.selection.Selection;
import paxoslab.visualizer.playback.state.ClientOperation;
import paxoslab.visualizer.playback.state.FindingText;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.ObjectHistory.Held;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ShardHistory;

/** Widens the steps of a diagram so that the labels which explain the run fit. */
record LabelSpacing(Timeline timeline, TextMeasure measure) {
  /** Diagram columns are widened only if at most this many completed operations are drawn. */
  private static final int MAX_OPERATIONS = 24;

  private static final int ROUNDS = 5;

  /**
   * The fraction of a label's width that its arrow must span. The rest overhangs into free space.
   */
  private static final double SHARE = 0.8;

  private static final double MARGIN = 40;

  /** The gap between two evidence labels. */
  private static final double BESIDE = 24;

  /**
   * A copy of the view with wider steps where labels need them.
   *
   * @param shown the indexes of the events that are drawn; null for all
   */
  Viewport in(Viewport view, @Nullable BitSet shown) {
    List<ClientOperation> operations =
        Operations.of(timeline).all().stream()
            .filter(one -> !one.isPending() && (shown == null || shown.get(one.call())))
            .toList();
    if (view.dense() || operations.size() > MAX_OPERATIONS) {
      return view;
    }
    Viewport wide = view;
    // Iterate, because widening one step narrows the others while the whole run is visible.
    for (int round = 0; round < ROUNDS; round++) {
      // Operation labels take precedence over pause labels.
      Viewport next = wider(round == 0 ? withRoomForPauses(wide) : wide, operations, shown);
      next = view.isWhole() ? next.whole() : next;
      if (next.dense()) {
        return wide; // Legible steps matter more than labels.
      }
      wide = next;
    }
    return wide;
  }

  private Viewport withRoomForPauses(Viewport view) {
    Viewport wide = view;
    for (Pause pause : view.axis().pauses()) {
      double needed = PauseMarks.needed(pause, view, measure);
      wide = wide.wider(pause.before(), pause.after(), needed);
    }
    return wide;
  }

  private Viewport wider(Viewport view, List<ClientOperation> operations, @Nullable BitSet shown) {
    Viewport wide = view;
    for (ClientOperation one : operations) {
      double needed = OperationMarks.needed(one, timeline, measure, view.scale());
      wide = wide.wider(one.call(), one.result(), needed);
    }
    ShardHistory parts = ShardHistory.of(timeline).orElse(null);
    if (parts != null && view.isWhole()) {
      return withRoomForMoves(withRoomForProof(wide, parts), parts);
    } else if (shown == null) {
      return wide;
    }
    for (Arrow arrow : view.arrows()) {
      if (arrow.end() >= 0 && shown.get(arrow.end()) && timeline.bringsValue(arrow.start())) {
        List<String> words = Labels.halves(MessageLabel.of(arrow, timeline).text());
        double needed = SHARE * width(words.get(words.size() - 1), view);
        wide = wide.wider(arrow.start(), arrow.end(), needed);
      }
    }
    return view.isWhole()
        ? withRoomForStarts(withRoomForObject(withRoomForCuts(wide, shown)), shown)
        : wide;
  }

  /** Makes room for the evidence labels, which sit side by side below their object. */
  private Viewport withRoomForProof(Viewport view, ShardHistory parts) {
    Viewport wide = view;
    Map<String, Map.Entry<Integer, String>> last = new HashMap<>();
    for (Map.Entry<Integer, String> captioned :
        FindingText.told(timeline, timeline.size()).entrySet()) {
      Map.Entry<Integer, String> before = last.put(parts.object(captioned.getKey()), captioned);
      if (before != null) {
        double both = strong(before.getValue(), view) + strong(captioned.getValue(), view);
        wide = wide.wider(before.getKey(), captioned.getKey(), both / 2 + view.scale() * BESIDE);
      }
    }
    return wide;
  }

  private double strong(String words, Viewport view) {
    return measure.width(words, new Font(16 * view.scale(), true));
  }

  /** Makes room for the label of the first move, which sits to its left. */
  private Viewport withRoomForMoves(Viewport view, ShardHistory parts) {
    return parts.moves().stream()
        .findFirst()
        .map(move -> width(move.caption(), view) - view.x(move.leaves()) + view.area().x())
        .map(missing -> view.leading(missing + view.scale() * MARGIN))
        .orElse(view);
  }

  /** Makes room for the object's last value, which is limited by the end of the diagram. */
  private Viewport withRoomForObject(Viewport view) {
    List<Held> values = ObjectHistory.of(timeline).values();
    if (values.size() < 2) {
      return view;
    }
    Held last = values.get(values.size() - 1);
    double needed = OperationMarks.needed(last, measure, view.scale());
    return view.wider(last.from(), timeline.size(), needed);
  }

  /** Makes room for a partition's label, between its start and the first message that it drops. */
  private Viewport withRoomForCuts(Viewport view, BitSet shown) {
    Viewport wide = view;
    boolean captioned = Selection.of(timeline).areSteps(shown);
    for (Cut cut : timeline.cuts()) {
      int next = shown.nextSetBit(cut.start() + 1);
      while (next >= 0 && !Protocol.of(timeline).crowdsPartition(next)) {
        next = shown.nextSetBit(next + 1);
      }
      boolean drawn = shown.get(cut.start()) || !captioned;
      if (drawn && next >= 0 && next < cut.end()) {
        wide = wide.wider(cut.start(), next, 1.2 * width(cut.words(timeline, lane -> true), view));
      }
    }
    return wide;
  }

  /** Makes room for the label of a start call, left of its symbol where no message leaves. */
  private Viewport withRoomForStarts(Viewport view, BitSet shown) {
    double missing = 0;
    for (int i = shown.nextSetBit(0); i >= 0; i = shown.nextSetBit(i + 1)) {
      if (timeline.event(i) instanceof TraceEvent.Call call && call.op().equals("start")) {
        double left = view.x(i) - view.area().x();
        missing = Math.max(missing, width(EventMarks.started(call, timeline), view) - left);
      }
    }
    return view.leading(missing);
  }

  private double width(String words, Viewport view) {
    return measure.width(words, new Font(14 * view.scale(), false)) + 8 * view.scale();
  }
}
