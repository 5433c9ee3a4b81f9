package paxoslab.debug;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.solution.bytecode.TracedClasses;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Place;

/**
 * One node's executed lines and variables throughout a run, as recorded by the {@link Debugger}. It
 * is immutable.
 *
 * <p>The recording is a sequence of <i>steps</i>. In each, the node handles one stimulus, such as a
 * message or a timer. A step is stored as a {@link Turn}, and presented to callers as a {@link
 * NodeStep}. Callers select a step by the id of an event in the trace, and a variable by a path
 * such as {@code log[2].term}. Internally, paths begin with a dot.
 *
 * <p>Two kinds of execution get special treatment. <i>Polls</i> are the simulator's own calls of a
 * Paxos peer's status, min and max, and are mostly hidden. The <i>twin check</i> compares a state
 * machine with a restored copy after the run. It is an extra step, and no part of any variable's
 * history.
 */
public final class Recording {
  private final int node;
  private final List<TracedClasses.Method> methods;
  private final Heap heap;

  /** The turns of the run in order, without the twin check. */
  private final List<Turn> turns;

  private final RunIndex run;

  /** The line that the failure report names, if any. */
  private final @Nullable Place failingLine;

  private final List<TapeReader.WaitInterval> waits;
  private final List<DebugNotice> notices;

  /**
   * The id of the event at which the recording ends; {@link Integer#MAX_VALUE} if it is complete.
   */
  private final int firstUncoveredEvent;

  /** Maps the id of each event that a turn contains to that turn. */
  private final Map<Integer, Turn> turnsByEvent = new HashMap<>();

  /** Leaves out the turns that have no event and change nothing, such as mere polls. */
  private final NavigableMap<Integer, Turn> turnsByFirstEvent = new TreeMap<>();

  /** The last turn, if it is a poll that ran the failing line and ended without an event. */
  private final @Nullable Turn failedPoll;

  Recording(
      int node,
      TapeReader tape,
      RunIndex run,
      int firstUncoveredEvent,
      List<DebugNotice> notices,
      @Nullable Place failingLine) {
    this.node = node;
    this.methods = tape.code.methods();
    this.heap = tape.heap;
    this.turns = tape.turns.stream().filter(turn -> !turn.isTwinCheck()).toList();
    this.run = run;
    this.failingLine = failingLine;
    this.waits = tape.waits;
    this.firstUncoveredEvent = firstUncoveredEvent;
    this.notices = List.copyOf(notices);
    Turn last = turns.isEmpty() ? null : turns.getLast();
    boolean failedInPoll =
        last != null
            && last.events.isEmpty()
            && last.lines.stream()
                .anyMatch(line -> line.inPoll() && line.place().equals(failingLine));
    this.failedPoll = failedInPoll ? last : null;
    for (Turn turn : tape.turns) {
      turn.events.forEach(event -> turnsByEvent.put(event, turn));
      if (turn.constructsNode || !turn.events.isEmpty() || !turn.writes.isEmpty()) {
        turnsByFirstEvent.put(turn.event, turn);
      }
    }
  }

  public int node() {
    return node;
  }

  /** Notices on what the recording lacks, and why. */
  public List<DebugNotice> notices() {
    return notices;
  }

  /** False if the recording ends before this event; its first notice gives the reason. */
  public boolean covers(int event) {
    return event < firstUncoveredEvent;
  }

  /** The turn that contains the event, or else the last one before it. */
  Optional<Turn> turn(int event) {
    if (!covers(event)) {
      return Optional.empty();
    }
    Turn containing = turnsByEvent.get(event);
    if (containing != null) {
      return Optional.of(containing);
    }
    return Optional.ofNullable(turnsByFirstEvent.floorEntry(event)).map(Map.Entry::getValue);
  }

  /**
   * The node's {@link NodeStep} that contains the event, or else its last one before the event. It
   * includes a poll only if that matters to the event or the failure.
   */
  public Optional<NodeStep> step(int event) {
    return turn(event).map(turn -> step(turn, run.event(event).orElse(null)));
  }

  private NodeStep step(Turn turn, @Nullable TraceEvent selectedEvent) {
    String truncationText =
        "This step is too long to record in full: some of its lines are missing, and its later changes have no line.";
    return new NodeStep(
        turn.event,
        turn.events,
        turn.earlierLines.stream().map(RecordedLine::toExecutedLine).toList(),
        shownLines(turn, selectedEvent).stream().map(RecordedLine::toExecutedLine).toList(),
        turn.writes.stream().map(Write::toChange).toList(),
        turn.truncated
            ? List.of(new DebugNotice(DebugNotice.Kind.TRUNCATED, truncationText))
            : List.of());
  }

  private List<RecordedLine> shownLines(Turn turn, @Nullable TraceEvent selectedEvent) {
    Stream<RecordedLine> lines = turn.lines.stream();
    if (failedPoll != null && turn.events.contains(failedPoll.event)) {
      // The failed poll caused no event, so it is dated to the preceding event, and shown in that
      // event's step. It replaces the step's own polls, because it repeats them.
      lines =
          Stream.concat(
              lines.filter(line -> !line.inPoll()),
              failedPoll.lines.stream().filter(RecordedLine::inPoll));
    }
    return PollFilter.withoutIrrelevantPolls(lines.toList(), selectedEvent, failingLine);
  }

  /** The earlier and the own lines of the event's {@link #step}. */
  List<RecordedLine> linesOfStep(int event) {
    TraceEvent selected = run.event(event).orElse(null);
    return turn(event).stream()
        .flatMap(
            turn -> Stream.concat(turn.earlierLines.stream(), shownLines(turn, selected).stream()))
        .toList();
  }

  /**
   * The lines of a position's step that led to its line: those of the same task, up to the
   * execution that belongs to the event, and its callees. If the step didn't run the line, these
   * are all of its lines.
   */
  List<RecordedLine> linesUpTo(Position at) {
    List<RecordedLine> lines = linesOfStep(at.event());
    Turn turn = turn(at.event()).orElse(null);
    int index =
        turn == null || at.line() == null ? -1 : execution(turn, lines, at.event(), at.line());
    if (index < 0) {
      return lines;
    }
    RecordedLine line = lines.get(index);
    Stream<RecordedLine> callees =
        lines.stream()
            .skip(index + 1L)
            .takeWhile(later -> later.task() == line.task() && later.depth() > line.depth());
    return Stream.concat(
            lines.stream().limit(index + 1L).filter(earlier -> earlier.task() == line.task()),
            callees)
        .toList();
  }

  /** The first event of each step that ran the student's code, in order. Polls don't count. */
  public List<Integer> steps() {
    return turnsByFirstEvent.values().stream()
        .filter(turn -> turn.truncated || turn.lines.stream().anyMatch(line -> !line.inPoll()))
        .map(turn -> turn.event)
        .toList();
  }

  /**
   * The fields of the peer, server or client after the event's step. The node's other top-level
   * objects, such as a state machine, follow as one variable each, unless a field already holds
   * them.
   */
  public List<Variable> fields(int event) {
    return turn(event).map(this::fields).orElse(List.of());
  }

  List<Variable> fields(Turn turn) {
    List<Variable> fields = new ArrayList<>();
    for (Turn.Root root : turn.roots) {
      Variable object =
          new Variable(
              /* parent= */ null,
              root.label(),
              new HeapValue(heap, root.id(), turn.heapTime),
              turn);
      if (root.isMain()) {
        fields.addAll(object.children());
      } else if (!object.children().isEmpty() && !WriteFinder.isHeld(root, turn.roots, heap)) {
        fields.add(object);
      }
    }
    return fields;
  }

  /**
   * Each change of a variable or of a part of it, across crashes. The node's construction or
   * restart counts as one change, to the value that the constructor left.
   */
  public List<VariableChange> history(String path) {
    String dottedPath = "." + path;
    List<VariableChange> history = new ArrayList<>();
    for (Turn turn : turns) {
      List<Write> writes =
          turn.writes.stream()
              .map(write -> write.narrowTo(dottedPath))
              .filter(Objects::nonNull)
              .toList();
      HeapValue initialValue = turn.constructsNode ? valueAfter(turn, dottedPath) : null;
      boolean lostInRestart = turn.constructsNode && initialValue == null && !history.isEmpty();
      if (initialValue != null || lostInRestart) {
        history.add(initialization(turn, path, initialValue, writes));
      } else {
        writes.forEach(write -> history.add(write.toChange()));
      }
    }
    return history;
  }

  /** Combines a constructor's writes into one change, attributed to the line of the last. */
  private static VariableChange initialization(
      Turn turn, String path, @Nullable HeapValue value, List<Write> writes) {
    RecordedLine line = writes.isEmpty() ? null : writes.getLast().line();
    boolean isRestart = turn.event >= 0; // The first construction has no event.
    return new VariableChange(
        turn.event,
        path,
        Difference.between(/* before= */ null, value),
        line == null ? null : line.place(),
        line == null ? null : line.caller(),
        isRestart);
  }

  /** A variable's value after each step that changes its text. */
  public List<VariableSample> values(String path) {
    String dottedPath = "." + path;
    List<VariableSample> samples = new ArrayList<>();
    String previousText = null;
    for (Turn turn : turns) {
      if (turn.constructsNode
          || turn.writes.stream().anyMatch(write -> write.concerns(dottedPath))) {
        HeapValue value = valueAfter(turn, dottedPath);
        String text = value == null ? null : value.text();
        if (!Objects.equals(previousText, text)) {
          samples.add(new VariableSample(turn.event, text));
        }
        previousText = text;
      }
    }
    return samples;
  }

  /**
   * The value at a dotted path after a turn, or null. A top-level object's label is the prefix of
   * all paths in it.
   */
  private @Nullable HeapValue valueAfter(Turn turn, String path) {
    return turn.roots.stream()
        .filter(root -> HeapValue.containsPath(root.label(), path))
        .map(root ->
            new HeapValue(heap, root.id(), turn.heapTime)
                .find(path.substring(root.label().length())))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /** The paths of all variables that change in the run, in the order of their first change. */
  public List<String> changedPaths() {
    return turns.stream()
        .flatMap(turn -> turn.writes.stream())
        // Take the shortest path to the variable, without its leading dot.
        .map(write -> write.paths().getFirst().substring(1))
        .distinct()
        .toList();
  }

  /** False for a line that can't run, such as a comment or most closing braces. */
  public boolean hasCode(Place place) {
    return methods.stream()
        .anyMatch(
            method -> method.file().equals(place.file()) && method.lines().contains(place.line()));
  }

  /** Each execution of a line, like the hits of a breakpoint. */
  public List<ExecutedLine> executions(Place place) {
    return Stream.concat(
            turns.stream(), Stream.ofNullable(turnsByFirstEvent.get(NodeStep.TWIN_CHECK)))
        .flatMap(turn -> turn.lines.stream())
        .filter(line -> line.place().equals(place))
        .map(RecordedLine::toExecutedLine)
        .toList();
  }

  /** The tasks that are waiting after the event's step, oldest first. */
  public List<Wait> waits(int event) {
    return turn(event).stream()
        .flatMap(turn ->
            waits.stream()
                .filter(interval -> interval.from <= turn.index && turn.index < interval.until))
        .map(interval -> interval.wait)
        .toList();
  }

  /**
   * The paths of the fields that a line read in the event's step, the most relevant first. Fields
   * without a {@link #history} are left out.
   */
  Stream<String> fieldsRead(int event, Place place) {
    return turn(event).filter(turn -> !turn.isTwinCheck()).stream()
        .flatMap(turn -> fieldsRead(turn, event, place).stream())
        .filter(path -> !history(path).isEmpty());
  }

  private Set<String> fieldsRead(Turn turn, int event, Place place) {
    List<RecordedLine> lines =
        Stream.concat(turn.earlierLines.stream(), turn.lines.stream()).toList();
    int index = execution(turn, lines, event, place);
    return index < 0 ? Set.of() : FieldsRead.by(turn, lines, index);
  }

  /** The index of a line's execution for an event, among a turn's earlier and own lines; or -1. */
  private int execution(Turn turn, List<RecordedLine> lines, int event, Place place) {
    int earlier = turn.earlierLines.size();
    OptionalInt sending =
        sendingIndex(event, place, lines.stream().skip(earlier).map(RecordedLine::place).toList());
    return sending.isPresent() ? earlier + sending.getAsInt() : lastExecution(lines, place, event);
  }

  /** The simulator polls the status of many instances, so only the event's instance counts. */
  private int lastExecution(List<RecordedLine> lines, Place place, int event) {
    String instance =
        run.event(event).orElse(null) instanceof TraceEvent.StatusIs status
            ? String.valueOf(status.seq())
            : null;
    int last = -1;
    boolean pollsOtherInstance = false;
    for (int i = 0; i < lines.size(); i++) {
      RecordedLine line = lines.get(i);
      if (instance != null && line.entersPaxosStatus()) {
        pollsOtherInstance =
            line.arguments().noneMatch(seq -> !seq.isObject() && seq.plainText().equals(instance));
      }
      if (line.place().equals(place) && !(line.inPoll() && pollsOtherInstance)) {
        last = i;
      }
    }
    return last;
  }

  /**
   * Finds the execution of a line that sent an event's request, if the line went on to send other
   * requests in that step, as a loop over instances does. Of a broadcast, the last copy counts.
   *
   * @param stepLines the lines that ran in the event's step
   * @return an index into those; empty also if the executions can't be matched with the requests
   */
  public OptionalInt sendingIndex(int event, Place place, List<Place> stepLines) {
    Turn turn = turnsByEvent.get(event);
    if (turn == null || !(run.event(event).orElse(null) instanceof TraceEvent.Send selected)) {
      return OptionalInt.empty();
    }
    List<Object> requests = new ArrayList<>();
    for (int id : turn.events) {
      if (run.event(id).orElse(null) instanceof TraceEvent.Send send && place.equals(send.at())) {
        requests.add(send.msg());
      }
    }
    int sentSoFar = requests.lastIndexOf(selected.msg()) + 1;
    int[] executions =
        IntStream.range(0, stepLines.size()).filter(i -> stepLines.get(i).equals(place)).toArray();
    if (sentSoFar == 0 || sentSoFar == requests.size() || executions.length == 0) {
      return OptionalInt.empty();
    }
    // A statement that spans several lines passes its first line more than once for each request.
    return executions.length % requests.size() == 0
        ? OptionalInt.of(executions[executions.length / requests.size() * sentSoFar - 1])
        : OptionalInt.empty();
  }

  /** True if the recording includes the twin check, and the check got as far as calling restore. */
  boolean hasTwinCheck() {
    Turn check = covers(NodeStep.TWIN_CHECK) ? turnsByFirstEvent.get(NodeStep.TWIN_CHECK) : null;
    return check != null && check.lines.stream().anyMatch(RecordedLine::beginsRestore);
  }

  List<TapeReader.WaitInterval> waitIntervals() {
    return waits;
  }

  List<Turn> turns() {
    return turns;
  }
}
