package paxoslab.cli.explore;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import paxoslab.trace.TraceEvent;

/**
 * Counts the operations, crashes and restarts in a lab's search, to show the user what it tried.
 */
final class SearchStatistics {
  private final Map<String, Integer> countsByOperation = new TreeMap<>();
  private int crashes;
  private int restarts;

  /** False if {@link #record} ignores this kind of event. */
  static boolean isCounted(TraceEvent event) {
    return event instanceof TraceEvent.Invoke
        || event instanceof TraceEvent.Kill
        || event instanceof TraceEvent.Restart;
  }

  void record(TraceEvent event) {
    if (event instanceof TraceEvent.Invoke call) {
      countsByOperation.merge(call.op(), 1, Integer::sum);
    } else if (event instanceof TraceEvent.Kill) {
      crashes++;
    } else if (event instanceof TraceEvent.Restart) {
      restarts++;
    }
  }

  String text() {
    String issued =
        countsByOperation.entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .map(entry -> "%,d %s".formatted(entry.getValue(), entry.getKey()))
            .collect(Collectors.joining(", "));
    String servers = crashes == 0 ? "" : "; servers stopped %,d times".formatted(crashes);
    return "clients issued %s%s%s"
        .formatted(
            issued, servers, restarts == 0 ? "" : " and restarted %,d times".formatted(restarts));
  }
}
