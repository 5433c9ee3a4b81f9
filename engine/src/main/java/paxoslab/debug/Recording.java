package paxoslab.debug;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.solution.bytecode.TracedClasses;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Place;

/**
 * One node's executed lines and its variables throughout a run. Immutable. Events are the ids of
 * the trace that the {@link Debugger} was opened with.
 */
public final class Recording {
  private final int node;
  private final List<TracedClasses.Method> methods;
  private final Heap heap;
  private final List<Turn> turns;
  private final RunIndex run;
  private final @Nullable Place failure;
  private final List<TapeReader.Waiting> waits;
  private final List<Notice> notices;
  private final int firstUncovered;
  private final Map<Integer, Turn> byOwnEvent = new HashMap<>();
  private final NavigableMap<Integer, Turn> byStart = new TreeMap<>();

  /** The last {@link Turn}, if it has no event because the run failed in status, min or max. */
  private final @Nullable Turn failed;

  Recording(
      int node,
      TapeReader tape,
      RunIndex run,
      int firstUncovered,
      List<Notice> notices,
      @Nullable Place failure) {
    this.node = node;
    this.methods = tape.code.methods();
    this.heap = tape.heap;
    this.turns = tape.turns.stream().filter(turn -> !turn.isTwinCheck()).toList();
    this.run = run;
    this.failure = failure;
    this.waits = tape.waits;
    this.firstUncovered = firstUncovered;
    this.notices = List.copyOf(notices);
    Turn last = turns.isEmpty() ? null : turns.get(turns.size() - 1);
    boolean unseen =
        last != null
            && last.events.isEmpty()
            && last.lines.stream().anyMatch(line -> line.asked() && line.place().equals(failure));
    this.failed = unseen ? last : null;
    for (Turn turn : tape.turns) {
      turn.events.forEach(event -> byOwnEvent.put(event, turn));
      if (turn.constructs || !turn.events.isEmpty() || !turn.writes.isEmpty()) {
        byStart.put(turn.event, turn);
      }
    }
  }

  public int node() {
    return node;
  }

  /** Notices on what the recording lacks, and why. */
  public List<Notice> notices() {
    return notices;
  }

  /** False if the recording ends before this event; its first notice gives the reason. */
  public boolean covers(int event) {
    return event < firstUncovered;
  }

  Optional<Turn> turn(int event) {
    return covers(event)
        ? Optional.ofNullable(byOwnEvent.get(event))
            .or(() -> Optional.ofNullable(byStart.floorEntry(event)).map(Map.Entry::getValue))
        : Optional.empty();
  }

  /**
   * The node's {@link Step} that contains the event, or else its last one before the event. It
   * includes a call of status, min or max only if that matters to the event or the failure.
   */
  public Optional<Step> step(int event) {
    return turn(event).map(turn -> step(turn, run.event(event).orElse(null)));
  }

  private Step step(Turn turn, @Nullable TraceEvent chosen) {
    Stream<RecordedLine> lines = turn.lines.stream();
    if (failed != null && turn.events.contains(failed.event)) {
      // The failed query calls min and max again.
      lines =
          Stream.concat(
              lines.filter(line -> !line.asked()),
              failed.lines.stream().filter(RecordedLine::asked));
    }
    String cut =
        "This step is too long to record in full: some of its lines are missing, and its later changes have no line.";
    return new Step(
        turn.event,
        turn.events,
        turn.earlier.stream().map(RecordedLine::line).toList(),
        Polls.without(lines.toList(), chosen, failure).stream().map(RecordedLine::line).toList(),
        turn.writes.stream().map(Write::change).toList(),
        turn.cut ? List.of(new Notice(Notice.Kind.TRUNCATED, cut)) : List.of());
  }

  /** The events at which the node's steps with at least one line begin, in order. */
  public List<Integer> steps() {
    return byStart.values().stream()
        .filter(turn -> turn.cut || turn.lines.stream().anyMatch(line -> !line.asked()))
        .map(turn -> turn.event)
        .toList();
  }

  /**
   * The fields of the peer, server or client after that step. The node's other objects, such as a
   * state machine, follow as one variable each.
   */
  public List<Variable> fields(int event) {
    return turn(event).map(this::fields).orElse(List.of());
  }

  List<Variable> fields(Turn turn) {
    List<Variable> fields = new ArrayList<>();
    for (Turn.Root root : turn.roots) {
      Variable object =
          new Variable(null, root.label(), new HeapValue(heap, root.id(), turn.time), turn);
      if (root.label().isEmpty()) {
        fields.addAll(object.children());
      } else if (!object.children().isEmpty() && !WriteFinder.isHeld(root, turn.roots, heap)) {
        fields.add(object);
      }
    }
    return fields;
  }

  /**
   * Each change of a variable or of a part of it, across crashes. For a constructor, it has only
   * the final value.
   */
  public List<Change> history(String path) {
    String own = "." + path;
    List<Change> history = new ArrayList<>();
    for (Turn turn : turns) {
      List<Write> writes =
          turn.writes.stream().map(write -> write.of(own)).filter(Objects::nonNull).toList();
      HeapValue first = turn.constructs ? value(turn, own) : null;
      if (first != null || (turn.constructs && !history.isEmpty())) {
        RecordedLine line = writes.isEmpty() ? null : writes.get(writes.size() - 1).line();
        history.add(
            new Change(
                turn.event,
                path,
                Difference.between(null, first),
                line == null ? null : line.place(),
                line == null ? null : line.caller(),
                turn.event >= 0));
      } else {
        writes.forEach(write -> history.add(write.change()));
      }
    }
    return history;
  }

  /** A variable's value after each step that changes its text. */
  public List<Sample> values(String path) {
    String own = "." + path;
    List<Sample> samples = new ArrayList<>();
    String before = null;
    for (Turn turn : turns) {
      if (turn.constructs || turn.writes.stream().anyMatch(write -> write.concerns(own))) {
        HeapValue value = value(turn, own);
        String text = value == null ? null : value.text();
        if (!Objects.equals(before, text)) {
          samples.add(new Sample(turn.event, text));
        }
        before = text;
      }
    }
    return samples;
  }

  private @Nullable HeapValue value(Turn turn, String path) {
    return turn.roots.stream()
        .filter(root -> HeapValue.contains(root.label(), path))
        .map(
            root ->
                new HeapValue(heap, root.id(), turn.time)
                    .find(path.substring(root.label().length())))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /** The paths of all variables that a step changes, in the order of their first change. */
  public List<String> changedPaths() {
    return turns.stream()
        .flatMap(turn -> turn.writes.stream())
        .map(write -> write.paths().get(0).substring(1))
        .distinct()
        .toList();
  }

  /** False for a line that can't run, such as a comment or most closing braces. */
  public boolean hasCode(Place place) {
    return methods.stream()
        .anyMatch(one -> one.file().equals(place.file()) && one.lines().contains(place.line()));
  }

  /** Each execution of a line, like the hits of a breakpoint. */
  public List<Line> executions(Place place) {
    return Stream.concat(turns.stream(), Stream.ofNullable(byStart.get(Step.TWIN_CHECK)))
        .flatMap(turn -> turn.lines.stream())
        .filter(line -> line.place().equals(place))
        .map(RecordedLine::line)
        .toList();
  }

  /** The tasks that wait after that step, oldest first. */
  public List<Wait> waits(int event) {
    return turn(event).stream()
        .flatMap(
            turn -> waits.stream().filter(one -> one.from <= turn.index && turn.index < one.until))
        .map(one -> one.wait)
        .toList();
  }

  /** The fields with a history that a line read in the step of an event, the closest first. */
  Stream<String> fieldsRead(int event, Place place) {
    return turn(event).filter(turn -> !turn.isTwinCheck()).stream()
        .flatMap(turn -> FieldsRead.by(turn, place).stream())
        .filter(path -> !history(path).isEmpty());
  }

  /** True if the twin check is recorded, with a restore. */
  boolean hasTwinCheck() {
    Turn check = covers(Step.TWIN_CHECK) ? byStart.get(Step.TWIN_CHECK) : null;
    return check != null && check.lines.stream().anyMatch(RecordedLine::beginsRestore);
  }

  List<Turn> turns() {
    return turns;
  }
}
