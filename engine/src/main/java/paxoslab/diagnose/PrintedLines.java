package paxoslab.diagnose;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Log;
import paxoslab.trace.TruncatedTrace;
import paxoslab.wire.OutputLine;

/** The lines that the nodes of a run logged or printed, each with its virtual time and node. */
public record PrintedLines(Trace trace) {
  public List<String> lines() {
    return lines(logs()).toList();
  }

  /**
   * The lines that the blamed node printed up to a violation, or those of all nodes if it printed
   * nothing.
   */
  List<String> linesBefore(Finding violation) {
    // For a missed deadline or a truncated trace, include the output up to the end of the run.
    long endMicros =
        new RunIndex(trace.events())
            .event(StoryBuilder.lastRelevantEvent(violation))
            .filter(
                _ -> violation.severity() == Severity.HARD && !TruncatedTrace.isTruncated(trace))
            .map(TraceEvent::t)
            .orElse(Long.MAX_VALUE);
    // Skip claims, which are log events meant for the invariant checks. They are too numerous.
    List<Log> printed = logs().filter(log -> !log.isClaim() && log.t() <= endMicros).toList();
    List<String> ofBlamedNode =
        lines(printed.stream().filter(log -> log.peer() == violation.peer())).toList();
    return ofBlamedNode.isEmpty() ? lines(printed.stream()).toList() : ofBlamedNode;
  }

  /** Returns all lines, marking with "+" those that an earlier recording of the run lacks. */
  public List<String> linesComparedWith(Trace recorded) {
    Map<String, Integer> unmatchedCounts = new HashMap<>();
    new PrintedLines(recorded)
        .lines()
        .forEach(line -> unmatchedCounts.merge(line, 1, Integer::sum));
    // If the recording is truncated, it is unknown which lines are new.
    String newLineMarker = recorded.header().omitted().events() > 0 ? " " : "+";
    return lines(logs())
        .map(line ->
            (unmatchedCounts.merge(line, -1, Integer::sum) < 0 ? newLineMarker : " ") + line)
        .toList();
  }

  private Stream<Log> logs() {
    return RunIndex.eventsOfType(trace.events(), Log.class);
  }

  private Stream<String> lines(Stream<Log> logs) {
    TraceIndex index = new TraceIndex(trace);
    return logs.flatMap(
        log -> OutputLine.format(log.t(), index.name(log.peer()), log.text()).stream());
  }
}
