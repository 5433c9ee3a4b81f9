package paxoslab.debug;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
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
            : recording.waits(turns.get(turns.size() - 1).event).stream()
                .map(wait -> wait.stack().get(0))
                .collect(Collectors.toSet());
    return turns.stream()
        .filter(turn -> turn.lines.stream().anyMatch(ran -> places.contains(ran.place())))
        .reduce((earlier, later) -> later)
        .map(turn -> of(recording, turn, places, maxChanges))
        .orElse(NONE);
  }

  private static RecentChanges of(
      Recording recording, Turn turn, Set<Place> places, int maxChanges) {
    Set<String> fields = FieldsRead.byAll(turn, linesOfTasksAt(places, turn));
    List<List<VariableChange>> histories = new ArrayList<>();
    for (String field : fields) {
      // A map's history would repeat the fields that were read in it, among those of other entries.
      if (fields.stream()
          .noneMatch(part -> !part.equals(field) && HeapValue.containsPath(field, part))) {
        histories.add(
            recording.history(field).stream()
                .filter(change -> 0 <= change.event() && change.event() <= turn.event)
                .toList());
      }
    }
    return new RecentChanges(turn.event, lastOfEach(histories, maxChanges));
  }

  /** The lines of the tasks that ran one of these lines; if none did, all lines except polls. */
  private static List<RecordedLine> linesOfTasksAt(Set<Place> places, Turn turn) {
    List<RecordedLine> lines =
        Stream.concat(turn.earlierLines.stream(), turn.lines.stream()).toList();
    Set<Integer> tasks =
        lines.stream()
            .filter(line -> places.contains(line.place()))
            .map(RecordedLine::task)
            .collect(Collectors.toSet());
    return lines.stream()
        .filter(line -> tasks.isEmpty() ? !line.inPoll() : tasks.contains(line.task()))
        .toList();
  }

  /** Takes every field's last change, then the one before it, and so on while there is room. */
  private static List<VariableChange> lastOfEach(
      List<List<VariableChange>> histories, int maxChanges) {
    Set<VariableChange> taken = new LinkedHashSet<>();
    for (int age = 1; age <= maxChanges; age++) {
      for (List<VariableChange> history : histories) {
        if (age <= history.size() && taken.size() < maxChanges) {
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
