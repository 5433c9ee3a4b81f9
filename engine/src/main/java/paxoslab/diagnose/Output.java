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
public record Output(Trace trace) {
  public List<String> lines() {
    return lines(logs()).toList();
  }

  /** The lines up to a violation: those of its node, or of all nodes if that printed nothing. */
  List<String> before(Finding violation) {
    // A missed deadline is also about what came after its evidence.
    long end =
        new RunIndex(trace.events())
            .event(Story.end(violation))
            .filter(
                last -> violation.severity() == Severity.HARD && !TruncatedTrace.isTruncated(trace))
            .map(TraceEvent::t)
            .orElse(Long.MAX_VALUE);
    // Claims would bury the printed lines.
    List<Log> printed = logs().filter(log -> !log.isClaim() && log.t() <= end).toList();
    List<String> own =
        lines(printed.stream().filter(log -> log.peer() == violation.peer())).toList();
    return own.isEmpty() ? lines(printed.stream()).toList() : own;
  }

  /** Returns all lines, marking with "+" those that an earlier recording of the run lacks. */
  public List<String> comparedWith(Trace recorded) {
    Map<String, Integer> old = new HashMap<>();
    new Output(recorded).lines().forEach(line -> old.merge(line, 1, Integer::sum));
    // If the recording is truncated, it is unknown which lines are new.
    String added = recorded.header().omitted().events() > 0 ? " " : "+";
    return lines(logs())
        .map(line -> (old.merge(line, -1, Integer::sum) < 0 ? added : " ") + line)
        .toList();
  }

  private Stream<Log> logs() {
    return RunIndex.all(trace.events(), Log.class);
  }

  private Stream<String> lines(Stream<Log> logs) {
    TraceIndex index = new TraceIndex(trace);
    return logs.flatMap(log -> OutputLine.of(log.t(), index.name(log.peer()), log.text()).stream());
  }
}
