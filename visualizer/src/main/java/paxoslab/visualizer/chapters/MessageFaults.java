package paxoslab.visualizer.chapters;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;

/**
 * Counts the faults of single messages that end in a chapter. A message that a partition or a crash
 * stops belongs to that fault instead.
 *
 * @param late the messages that arrive after their sender has stopped waiting for the call
 */
record MessageFaults(List<Arrow> lost, int duplicated, int late) {
  static MessageFaults in(EventSpan span, Timeline run) {

    List<Arrow> lost = new ArrayList<>();
    int duplicated = 0;
    int late = 0;
    for (int event = span.first(); event <= span.last(); event++) {
      if (run.event(event) instanceof TraceEvent.Drop drop) {
        if (drop.why() == TraceEvent.Why.LOSS) {
          arrivingAt(event, run).findFirst().ifPresent(lost::add);
        }
        late += drop.why() == TraceEvent.Why.LATE && !answersFaultyRequest(event, run) ? 1 : 0;
      } else if (run.event(event) instanceof TraceEvent.Deliver) {
        for (Arrow request : arrivingAt(event, run).toList()) {
          if (request.copy()) {
            duplicated++;
          } else if (isLate(request, run)) {
            late++;
          }
        }
      }
    }
    return new MessageFaults(lost, duplicated, late);
  }

  /** A message's copies are found by where they leave, because a search by their end is slow. */
  static Stream<Arrow> arrivingAt(int event, Timeline run) {
    return run.sent(event) < 0
        ? Stream.empty()
        : run.arrows().leaving(run.sent(event)).filter(copy -> copy.end() == event);
  }

  private static boolean isLate(Arrow request, Timeline run) {
    long timeout = run.trace().header().rpcTimeoutMicros();
    return timeout > 0 && run.time(request.end()) - run.time(request.start()) > timeout;
  }

  /** True if a reply is dropped only because its request was late, or a duplicate. */
  private static boolean answersFaultyRequest(int drop, Timeline run) {
    int arrival = run.sent(drop) < 0 ? -1 : run.cause(run.sent(drop));
    return arrival >= 0
        && arrivingAt(arrival, run).anyMatch(request -> request.copy() || isLate(request, run));
  }

  /** Such as {@code 6 messages are lost and 2 duplicates arrive}; empty if there are none. */
  Optional<String> describe(Timeline run) {
    List<String> counts = new ArrayList<>();
    if (!lost.isEmpty()) {
      // A partition loses messages too, and they aren't counted here.
      String where =
          lost.stream().anyMatch(message -> run.faultsAfter(message.end()).hasNetworkFault())
              ? " on open links"
              : "";
      String count = lost.size() == 1 ? "one" : String.format(Locale.ROOT, "%,d", lost.size());
      counts.add(
          count
              + " "
              + MessageNames.of(lost, run)
              + (lost.size() == 1 ? " is lost" : " are lost")
              + where);
    }
    if (duplicated > 0) {
      counts.add(
          Phrases.count(duplicated, "duplicate") + (duplicated == 1 ? " arrives" : " arrive"));
    }
    if (late > 0) {
      counts.add(
          Phrases.count(late, "message") + (late == 1 ? " arrives" : " arrive") + " too late");
    }
    return counts.isEmpty() ? Optional.empty() : Optional.of(Phrases.joinWithAnd(counts));
  }
}
