package paxoslab.debug;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.MaxIs;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Place;

/**
 * Hides <i>polls</i> from the lines that the debugger shows. Polls are the simulator's own calls of
 * a Paxos peer's status, min and max, which follow every {@link Turn}.
 */
final class PollFilter {
  private PollFilter() {}

  /**
   * Returns the lines without the irrelevant polls. A poll is kept if it returned the selected
   * event's result, changed a field, or ran the failing line when no other code did.
   */
  static List<RecordedLine> withoutIrrelevantPolls(
      List<RecordedLine> lines, @Nullable TraceEvent selectedEvent, @Nullable Place failingLine) {
    List<RecordedLine> kept = new ArrayList<>();
    List<List<RecordedLine>> polls = new ArrayList<>();
    for (RecordedLine line : lines) {
      if (line.inPoll() && (polls.isEmpty() || (line.isMethodEntry() && line.depth() == 0))) {
        polls.add(new ArrayList<>());
      }
      (line.inPoll() ? polls.getLast() : kept).add(line);
    }
    boolean lacksFailingLine = !ran(kept, failingLine);
    for (List<RecordedLine> poll : polls) {
      if ((lacksFailingLine && ran(poll, failingLine))
          || (selectedEvent instanceof TraceEvent.PeerAnswer result
              && returned(poll.getFirst(), result))
          || poll.stream().anyMatch(line -> !line.writes().isEmpty())) {
        kept.addAll(poll);
      }
    }
    return kept;
  }

  private static boolean ran(List<RecordedLine> lines, @Nullable Place place) {
    return lines.stream().anyMatch(line -> line.place().equals(place));
  }

  private static boolean returned(RecordedLine entry, TraceEvent.PeerAnswer result) {
    String method = entry.method().name();
    return switch (result) {
      case StatusIs status ->
          method.equals("status")
              && entry
                  .arguments()
                  .allMatch(argument -> argument.text().equals(String.valueOf(status.seq())));
      case MinIs _ -> method.equals("min");
      case MaxIs _ -> method.equals("max");
    };
  }
}
