package paxoslab.debug;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import paxoslab.debug.TapeReader.WaitInterval;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Place;

/**
 * A task that is still waiting at the end of a recording, with the code that led to its wait. For a
 * loop, that is the last round: all that ran since the task last waited at the same place. It may
 * also be a handler that has given up waiting, with all of its code.
 *
 * @param repeats true if it has waited at the same place before
 * @param lines the task's own lines, and those of the callbacks that its calls' outcomes ran
 * @param ignoredOutcomes the replies and timeouts of those calls for which none of the code ran
 */
record WaitingTask(
    WaitInterval waiting,
    boolean repeats,
    List<RecordedLine> lines,
    List<TraceEvent> ignoredOutcomes) {

  /**
   * Chooses the task that a stall is about: one that waits at a line which the report names, or
   * else a handler, or else one that ran in the step of the last evidence. Of equals, it takes the
   * oldest. Other tasks may be idle by design, so they count only if there is no evidence.
   */
  static Optional<WaitingTask> find(
      Recording recording,
      RunIndex run,
      Set<Place> namedLines,
      Optional<Turn> lastEvidence,
      PaxosLayer hidden) {
    Set<Integer> evidenceTasks = new HashSet<>();
    lastEvidence.ifPresent(turn -> turn.lines.forEach(line -> evidenceTasks.add(line.task())));
    return recording.waitIntervals().stream()
        .filter(WaitInterval::isOpen)
        .filter(open -> !open.wait.stack().stream().allMatch(hidden::contains))
        .filter(open ->
            waitsAt(open, namedLines)
                || open.isHandler
                || lastEvidence.isEmpty()
                || evidenceTasks.contains(open.task))
        .min(
            Comparator.comparing((WaitInterval open) -> !waitsAt(open, namedLines))
                .thenComparing(open -> !open.isHandler)
                .thenComparingInt(open -> open.task))
        .map(open -> withLines(open, recording, run));
  }

  /** The last handler of the evidence that waited at a line which the report names, and ended. */
  static Optional<WaitingTask> findEndedHandler(
      Recording recording, Set<Place> namedLines, List<Turn> evidence) {
    Set<Integer> tasks = new HashSet<>();
    evidence.forEach(turn -> turn.lines.forEach(line -> tasks.add(line.task())));
    List<WaitInterval> waits = recording.waitIntervals();
    waits.stream().filter(WaitInterval::isOpen).forEach(open -> tasks.remove(open.task));
    return waits.reversed().stream()
        .filter(
            ended -> ended.isHandler && tasks.contains(ended.task) && waitsAt(ended, namedLines))
        .findFirst()
        .map(ended -> withAllLines(ended, recording));
  }

  private static WaitingTask withAllLines(WaitInterval last, Recording recording) {
    boolean repeats =
        recording.waitIntervals().stream()
            .anyMatch(other ->
                other != last
                    && other.task == last.task
                    && other.wait.stack().equals(last.wait.stack()));
    List<RecordedLine> lines =
        recording.turns().stream()
            .flatMap(turn -> turn.lines.stream())
            .filter(line -> !line.inPoll() && line.task() == last.task)
            .toList();
    return new WaitingTask(last, repeats, lines, List.of());
  }

  /** The same without the lines of a layer. */
  WaitingTask above(PaxosLayer hidden) {
    return new WaitingTask(waiting, repeats, hidden.linesAbove(lines), ignoredOutcomes);
  }

  /** The depth of the call stack at the wait. */
  int depth() {
    Place waitsAt = waiting.wait.stack().getFirst();
    return lines.reversed().stream()
        .filter(line -> line.place().equals(waitsAt))
        .mapToInt(RecordedLine::depth)
        .findFirst()
        .orElse(0);
  }

  private static boolean waitsAt(WaitInterval interval, Set<Place> lines) {
    return !Collections.disjoint(interval.wait.stack(), lines);
  }

  private static WaitingTask withLines(WaitInterval waiting, Recording recording, RunIndex run) {
    Optional<WaitInterval> previous =
        recording.waitIntervals().stream()
            .filter(earlier -> earlier.task == waiting.task && !earlier.isOpen())
            .filter(earlier -> earlier.wait.stack().equals(waiting.wait.stack()))
            .reduce((_, later) -> later);
    List<Turn> turns = recording.turns();
    int firstTurn = Math.min(turns.size(), previous.map(earlier -> earlier.until).orElse(0));
    List<RecordedLine> lines = new ArrayList<>();
    List<TraceEvent> ignored = new ArrayList<>();
    Set<Integer> calls = new HashSet<>();
    for (Turn turn : turns.subList(firstTurn, turns.size())) {
      TraceEvent outcome =
          run.event(turn.event).filter(event -> endsOneOf(calls, event, turn, run)).orElse(null);
      List<RecordedLine> ran =
          turn.lines.stream()
              .filter(line -> !line.inPoll() && (outcome != null || line.task() == waiting.task))
              .toList();
      if (outcome != null && ran.isEmpty() && !turn.truncated && turn.index > waiting.from) {
        ignored.add(outcome);
      }
      lines.addAll(ran);
      for (int id : turn.events) {
        if (run.event(id).orElse(null) instanceof TraceEvent.Send call
            && ran.stream().anyMatch(line -> line.place().equals(call.at()))) {
          calls.add(id);
        }
      }
    }
    return new WaitingTask(waiting, previous.isPresent(), lines, ignored);
  }

  private static boolean endsOneOf(Set<Integer> calls, TraceEvent event, Turn turn, RunIndex run) {
    return (event instanceof TraceEvent.Timeout || event instanceof TraceEvent.DeliverReply)
        && turn.events.contains(event.id())
        && run.request(event).filter(call -> calls.contains(call.id())).isPresent();
  }

  List<RecordedLine> ownLines() {
    return lines.stream().filter(line -> line.task() == waiting.task).toList();
  }

  /** The line that made a call. The trace names the one that built the request, if they differ. */
  Optional<Place> lineOf(TraceEvent.Send call) {
    return lines.stream()
        .filter(line -> line.turn().events.contains(call.id()))
        .filter(line -> line.method().outline().callLines().contains(line.place().line()))
        .map(RecordedLine::place)
        .reduce((earlier, later) -> earlier.equals(call.at()) ? earlier : later)
        .or(() -> Place.of(call.at()));
  }

  /** The step in which the task began its present wait. */
  Position position(int node) {
    return new Position(node, waiting.wait.since(), waiting.wait.stack().getFirst());
  }
}
