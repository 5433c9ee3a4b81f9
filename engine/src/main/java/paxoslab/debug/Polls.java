package paxoslab.debug;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Place;

/**
 * Filters out the simulator's own calls of status, min and max, which follow every {@link Turn}.
 */
final class Polls {
  private Polls() {}

  /**
   * The executed lines without those calls, except for one that gave the chosen event's result,
   * changed a field, or is the only code that ran the failing line.
   */
  static List<RecordedLine> without(
      List<RecordedLine> lines, @Nullable TraceEvent chosen, @Nullable Place failing) {
    List<RecordedLine> kept = new ArrayList<>();
    List<List<RecordedLine>> calls = new ArrayList<>();
    for (RecordedLine line : lines) {
      if (line.asked() && (calls.isEmpty() || (line.entry() && line.depth() == 0))) {
        calls.add(new ArrayList<>());
      }
      (line.asked() ? calls.get(calls.size() - 1) : kept).add(line);
    }
    boolean isMissing = !ran(kept, failing);
    for (List<RecordedLine> call : calls) {
      if ((isMissing && ran(call, failing))
          || (chosen instanceof TraceEvent.Result result && gave(call.get(0), result))
          || call.stream().anyMatch(line -> !line.writes().isEmpty())) {
        kept.addAll(call);
      }
    }
    return kept;
  }

  private static boolean ran(List<RecordedLine> lines, @Nullable Place place) {
    return lines.stream().anyMatch(line -> line.place().equals(place));
  }

  private static boolean gave(RecordedLine entry, TraceEvent.Result result) {
    String seq = String.valueOf(result.seq());
    return entry.method().name().equals(result.op())
        && entry.arguments().allMatch(argument -> argument.text().equals(seq));
  }
}
