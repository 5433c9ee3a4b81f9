package paxoslab.debug;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.RunIndex;
import paxoslab.trace.SeenValues;
import paxoslab.trace.SeenValues.Reading;
import paxoslab.trace.SeenValues.Scene;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Brief;
import paxoslab.wire.Place;

/**
 * Selects the few lines of a recording whose values a report shows. These are the lines that the
 * report names, and conditions: if something failed to happen, those that kept the most code from
 * running; otherwise the last ones before the failure.
 *
 * @param namedLines the lines that the report quotes as involved
 */
record ValueSelector(Recording recording, RunIndex run, Set<Place> namedLines) {
  private static final int MAX_LINES = 3;

  /** The room for one line's values, which is about two rows of a report. */
  private static final int MAX_TEXT_LENGTH = 110;

  private static final int MAX_VALUE_LENGTH = 70;

  private static final Comparator<Decision> LATEST_FIRST =
      Comparator.comparingInt(Decision::index).reversed();

  private static final Comparator<Decision> MOST_SKIPPED =
      Comparator.comparingInt((Decision decision) -> -decision.skipped().size())
          .thenComparing(LATEST_FIRST);

  /** For a step that did something wrong at a line, which is null if it is unknown. */
  Optional<SeenValues> ofWrongStep(int event, List<RecordedLine> lines, @Nullable Place line) {
    Set<Place> path = pathTo(line, lines);
    List<Decision> shown =
        best(
            lines,
            decision ->
                decision.place().equals(line)
                    || isNamed(decision)
                    || (decision.isCondition() && path.contains(decision.place())),
            Comparator.comparing((Decision decision) -> !decision.place().equals(line))
                .thenComparing(decision -> !isNamed(decision))
                .thenComparing(LATEST_FIRST));
    return values(
        Scene.STEP,
        event,
        /* waitsAt= */ null,
        readings(shown, Map.of()),
        RecentChanges.ofAllFields(recording, lines, shown));
  }

  /** For a step that should have made progress. */
  Optional<SeenValues> ofIdleStep(int event, List<RecordedLine> lines) {
    List<Decision> shown = obstacles(lines, MOST_SKIPPED);
    return values(
        Scene.STEP,
        event,
        /* waitsAt= */ null,
        readings(shown, skips(shown)),
        RecentChanges.ofShownFields(recording, lines, shown));
  }

  Optional<SeenValues> ofWaitingTask(WaitingTask task) {
    Wait wait = task.waiting().wait;
    Place waitsAt = wait.stack().getFirst();
    if (task.repeats()) {
      List<Decision> shown =
          obstacles(task.lines(), task.waiting().isOpen() ? MOST_SKIPPED : untakenExitsFirst(task));
      return values(
          Scene.LOOP,
          wait.since(),
          waitsAt,
          readings(shown, skips(shown)),
          RecentChanges.ofShownFields(recording, task.lines(), shown));
    }
    // The end of a first wait depends on the callbacks, and on the variables that they share.
    List<Decision> shown =
        best(task.lines(), Decision::isCondition, LATEST_FIRST).stream()
            .limit(MAX_LINES - 1)
            .toList();
    List<Reading> readings = new ArrayList<>(readings(shown, Map.of()));
    Optional<Reading> ignored = ignoredOutcome(task);
    if (ignored.isPresent()) {
      readings.replaceAll(
          reading -> new Reading(reading.line(), reading.text(), /* isKey= */ false));
      readings.add(ignored.get());
    }
    locals(task.ownLines().getLast(), List.of(), readings.isEmpty()).ifPresent(readings::add);
    return values(
        Scene.WAIT,
        wait.since(),
        waitsAt,
        readings,
        RecentChanges.ofShownFields(recording, task.lines(), shown));
  }

  /** For a task that was stopped at one of these lines: that line, its callers and its locals. */
  Optional<SeenValues> ofStoppedTask(List<RecordedLine> lines, RecordedLine stopped) {
    List<Place> stack = new ArrayList<>(List.of(stopped.place()));
    int depth = stopped.depth();
    for (RecordedLine line : lines.reversed()) {
      if (line.depth() < depth) {
        stack.add(line.place());
        depth = line.depth();
      }
    }
    List<Decision> shown =
        best(
            lines,
            decision -> stack.contains(decision.place()),
            Comparator.comparingInt(decision -> stack.indexOf(decision.place())));
    List<LineValue> own =
        shown.stream()
            .filter(decision -> decision.place().equals(stopped.place()))
            .flatMap(decision -> decision.values().stream())
            .toList();
    List<Reading> readings = new ArrayList<>(readings(shown, Map.of()));
    locals(stopped, own, readings.isEmpty()).ifPresent(readings::add);
    return values(
        Scene.STOPPED,
        stopped.turn().event,
        /* waitsAt= */ null,
        readings,
        RecentChanges.ofShownFields(recording, lines, shown));
  }

  /** The lines that ran on the way to a line, without the methods that had returned by then. */
  private static Set<Place> pathTo(@Nullable Place target, List<RecordedLine> lines) {
    Set<Place> path = new HashSet<>();
    boolean isReached = lines.stream().noneMatch(line -> line.place().equals(target));
    int depth = Integer.MAX_VALUE;
    for (RecordedLine line : lines.reversed()) {
      isReached |= line.place().equals(target);
      if (isReached && line.depth() <= depth) {
        path.add(line.place());
        depth = target == null ? depth : line.depth();
      }
    }
    return path;
  }

  /** A handler that gave up has missed an exit of its loop, whatever its callees have skipped. */
  private static Comparator<Decision> untakenExitsFirst(WaitingTask handler) {
    int loopDepth = handler.depth();
    return Comparator.comparing((Decision decision) -> decision.skipped().isEmpty())
        .thenComparingInt(decision -> Math.abs(decision.parts().getFirst().depth() - loopDepth))
        .thenComparing(MOST_SKIPPED);
  }

  /** The named lines and the conditions. A named line leads only if it is a condition. */
  private List<Decision> obstacles(List<RecordedLine> lines, Comparator<Decision> order) {
    Comparator<Decision> namedFirst = Comparator.comparing(decision -> !isNamed(decision));
    return best(
            lines,
            decision -> decision.isCondition() || isNamed(decision),
            namedFirst.thenComparing(order))
        .stream()
        .sorted(Comparator.comparing(decision -> !decision.isCondition()))
        .toList();
  }

  private boolean isNamed(Decision decision) {
    return namedLines.contains(decision.place());
  }

  private static List<Decision> best(
      List<RecordedLine> lines, Predicate<Decision> isCandidate, Comparator<Decision> order) {
    return Decision.in(lines).stream()
        .filter(isCandidate)
        .filter(decision -> !decision.values().isEmpty())
        .sorted(order)
        .limit(MAX_LINES)
        .toList();
  }

  private static Map<Place, String> skips(List<Decision> decisions) {
    Map<Place, String> remarks = new LinkedHashMap<>();
    for (Decision decision : decisions) {
      List<Integer> lines = decision.skipped();
      if (lines.size() == 1) {
        remarks.put(decision.place(), "; skips line " + lines.getFirst());
      } else if (!lines.isEmpty()) {
        remarks.put(
            decision.place(), "; skips lines %d–%d".formatted(lines.getFirst(), lines.getLast()));
      }
    }
    return remarks;
  }

  /** Puts ranked lines into the order of execution. The best one is the key reading. */
  private static List<Reading> readings(List<Decision> ranked, Map<Place, String> remarks) {
    return ranked.stream()
        .sorted(Comparator.comparingInt(Decision::index))
        .map(decision ->
            new Reading(
                decision.place(),
                join(decision.values()) + remarks.getOrDefault(decision.place(), ""),
                decision == ranked.getFirst()))
        .toList();
  }

  private Optional<Reading> locals(RecordedLine line, List<LineValue> shown, boolean isKey) {
    Set<String> names = shown.stream().map(LineValue::name).collect(Collectors.toSet());
    List<LineValue> others =
        LocalVariables.at(line, recording.turns()).stream()
            .filter(variable -> !names.contains(variable.name()))
            .toList();
    String label = shown.isEmpty() ? "local variables: " : "other local variables: ";
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(new Reading(line.place(), label + join(others), isKey));
  }

  private Optional<Reading> ignoredOutcome(WaitingTask task) {
    if (task.ignoredOutcomes().isEmpty()) {
      return Optional.empty();
    }
    TraceEvent outcome = task.ignoredOutcomes().getLast();
    String end = outcome instanceof TraceEvent.Timeout ? "timed out" : "got its reply";
    String text = "its call %s at event %d, and no callback ran".formatted(end, outcome.id());
    return run.request(outcome)
        .flatMap(task::lineOf)
        .map(line -> new Reading(line, text, /* isKey= */ true));
  }

  /** Joins as many values as fit. It leaves out the longest first, which are rarely decisive. */
  private static String join(List<LineValue> values) {
    List<String> texts = new ArrayList<>();
    values.forEach(value -> texts.add(Brief.fit(value.describe(), MAX_VALUE_LENGTH)));
    while (texts.size() > 1 && String.join(", ", texts).length() > MAX_TEXT_LENGTH) {
      texts.remove(texts.stream().max(Comparator.comparingInt(String::length)).orElseThrow());
    }
    return String.join(", ", texts) + (texts.size() < values.size() ? ", …" : "");
  }

  private Optional<SeenValues> values(
      Scene scene,
      int event,
      @Nullable Place waitsAt,
      List<Reading> readings,
      List<VariableChange> recent) {
    List<SeenValues.FieldChange> changes =
        recent.stream()
            .map(change ->
                new SeenValues.FieldChange(change.event(), change.describe(), change.place()))
            .toList();
    return readings.isEmpty() && changes.isEmpty()
        ? Optional.empty()
        : Optional.of(new SeenValues(recording.node(), scene, event, waitsAt, readings, changes));
  }
}
