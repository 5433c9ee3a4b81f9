package paxoslab.diagnose;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent.Log;
import paxoslab.wire.OutputLine;

/** The lines that the nodes of a run logged or printed, each with its virtual time and node. */
public record Output(Trace trace) {
  public List<String> lines() {
    return lines(logs()).toList();
  }

  /** Returns this node's lines, or all nodes' lines if it printed nothing. */
  List<String> preferring(int node) {
    List<Log> printed = logs().filter(log -> !log.isClaim()).toList(); // Claims would bury them.
    List<String> own = lines(printed.stream().filter(log -> log.peer() == node)).toList();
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
