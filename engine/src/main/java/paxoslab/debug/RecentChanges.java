package paxoslab.debug;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Place;

/**
 * The last changes of the fields that a step read, in the order of time. They are the ends of those
 * fields' {@linkplain Recording#history histories}, and none is suspected more than another.
 *
 * @param event the event of the step that read the fields
 */
public record RecentChanges(int event, List<VariableChange> changes) {
  private static final RecentChanges NONE = new RecentChanges(0, List.of());

  /** For the task that ran a position's line, or else for its whole step. */
  public static RecentChanges ofStep(Recording recording, Position at, int maxChanges) {
    Set<Place> places = at.line() == null ? Set.of() : Set.of(at.line());
    return recording
        .turn(at.event())
        .filter(turn -> !turn.isTwinCheck())
        .map(turn -> of(recording, turn, places, maxChanges))
        .orElse(NONE);
  }

  /**
   * For the last recorded step of the code that waits at a line.
   *
   * @param line null for any line at which a task waits at the end of the recording
   */
  public static RecentChanges ofWaitingCode(
      Recording recording, @Nullable Place line, int maxChanges) {
    List<Turn> turns = recording.turns();
    if (turns.isEmpty()) {
      return NONE;
    }
    Set<Place> places =
        line != null
            ? Set.of(line)
            : recording.waits(turns.getLast().event).stream()
                .map(wait -> wait.stack().getFirst())
                .collect(Collectors.toSet());
    return turns.stream()
        .filter(turn -> turn.lines.stream().anyMatch(ran -> places.contains(ran.place())))
        .reduce((_, later) -> later)
        .map(turn -> of(recording, turn, places, maxChanges))
        .orElse(NONE);
  }

  private static RecentChanges of(
      Recording recording, Turn turn, Set<Place> places, int maxChanges) {
    Predicate<RecordedLine> isOfTask = isOfTaskAt(places, turn);
    Set<String> fields = FieldsRead.byAll(turn, allLines(turn).filter(isOfTask).toList());
    Set<VariableChange> unread = madeAfterLastRead(fields, turn, isOfTask);
    List<List<VariableChange>> histories = new ArrayList<>();
    for (String field : fields) {
      // A map's history would repeat the fields that were read in it, among those of other entries.
      if (fields.stream()
          .noneMatch(part -> !part.equals(field) && HeapValue.containsPath(field, part))) {
        histories.add(
            recording.history(field).stream()
                .filter(change -> 0 <= change.event() && change.event() <= turn.event)
                .filter(change -> !unread.contains(change))
                .toList());
      }
    }
    return new RecentChanges(turn.event, lastOfEach(histories, maxChanges));
  }

  private static Stream<RecordedLine> allLines(Turn turn) {
    return Stream.concat(turn.earlierLines.stream(), turn.lines.stream());
  }

  /** Selects the lines of the tasks that ran one of these; if none did, all lines except polls. */
  private static Predicate<RecordedLine> isOfTaskAt(Set<Place> places, Turn turn) {
    Set<Integer> tasks =
        allLines(turn)
            .filter(line -> places.contains(line.place()))
            .map(RecordedLine::task)
            .collect(Collectors.toSet());
    return line -> tasks.isEmpty() ? !line.inPoll() : tasks.contains(line.task());
  }

  /** The turn's own changes that it didn't read again. They can't have led to what it did. */
  private static Set<VariableChange> madeAfterLastRead(
      Set<String> fields, Turn turn, Predicate<RecordedLine> isOfTask) {
    Set<VariableChange> changes = new HashSet<>();
    Set<String> notYetRead = new HashSet<>(fields);
    for (int i = turn.lines.size() - 1; i >= 0; i--) {
      RecordedLine line = turn.lines.get(i);
      for (Write write : line.writes()) {
        notYetRead.stream()
            .flatMap(field -> Stream.ofNullable(write.narrowTo("." + field)))
            .forEach(narrowed -> changes.add(narrowed.toChange()));
      }
      if (isOfTask.test(line)) {
        notYetRead.removeAll(FieldsRead.byAll(turn, List.of(line)));
      }
    }
    return changes;
  }

  /** Takes the last two changes of one field after another, and older ones if there is room. */
  private static List<VariableChange> lastOfEach(
      List<List<VariableChange>> histories, int maxChanges) {
    Set<VariableChange> taken = new LinkedHashSet<>();
    for (int perField = 2; perField <= Math.max(2, maxChanges); perField++) {
      for (List<VariableChange> history : histories) {
        for (int age = 1;
            age <= Math.min(perField, history.size()) && taken.size() < maxChanges;
            age++) {
          taken.add(history.get(history.size() - age));
        }
      }
    }
    // The histories give the order of a field's changes within one step.
    return histories.stream()
        .flatMap(List::stream)
        .filter(taken::remove)
        .sorted(Comparator.comparingInt(VariableChange::event))
        .toList();
  }
}
