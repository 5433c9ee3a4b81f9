package paxoslab.debug;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the last changes of the fields that some lines read. They are the ends of those fields'
 * {@linkplain Recording#history histories}, and none is suspected more than another.
 */
final class RecentChanges {
  private static final int MAX_CHANGES = 4;

  private RecentChanges() {}

  /**
   * The changes of the fields that the shown lines read, in the order of time. If none of those has
   * changed, it is as {@link #ofAllFields}.
   *
   * @param shown some of the lines, the most important first
   */
  static List<VariableChange> ofShownFields(
      Recording recording, List<RecordedLine> lines, List<Decision> shown) {
    Map<String, RecordedLine> readers = new LinkedHashMap<>();
    for (Decision decision : shown) {
      RecordedLine reader = lines.get(decision.index());
      FieldsRead.by(reader.turn(), lines, decision.index())
          .forEach(field -> readers.putIfAbsent(decision.narrowToElement(field), reader));
    }
    List<VariableChange> changes = lastOfEach(histories(recording, readers));
    return changes.isEmpty() ? ofAllFields(recording, lines, shown) : changes;
  }

  /** As {@link #ofShownFields}, and then the fields of the other lines, those of callers first. */
  static List<VariableChange> ofAllFields(
      Recording recording, List<RecordedLine> lines, List<Decision> shown) {
    Map<String, RecordedLine> readers = new LinkedHashMap<>();
    for (Decision decision : shown) {
      for (RecordedLine reader : decision.parts()) {
        FieldsRead.byLine(reader)
            .forEach(field -> readers.putIfAbsent(decision.narrowToElement(field), reader));
      }
    }
    Map<String, RecordedLine> others = new LinkedHashMap<>();
    for (RecordedLine reader :
        lines.stream().sorted(Comparator.comparingInt(RecordedLine::depth)).toList()) {
      FieldsRead.byLine(reader).forEach(field -> others.put(field, reader));
    }
    others.forEach(readers::putIfAbsent);
    return lastOfEach(histories(recording, readers));
  }

  /** The changes that a line may have seen, for each field's path and the line that read it. */
  private static List<List<VariableChange>> histories(
      Recording recording, Map<String, RecordedLine> readers) {
    List<List<VariableChange>> histories = new ArrayList<>();
    readers.forEach((field, reader) -> {
      // A map's history would repeat the fields that were read in it, among those of other entries.
      if (readers.keySet().stream()
          .noneMatch(part -> !part.equals(field) && HeapValue.containsPath(field, part))) {
        Set<VariableChange> unread = madeAfterLastRead(field, reader);
        histories.add(
            recording.history(field).stream()
                .filter(change -> 0 <= change.event() && change.event() <= reader.turn().event)
                .filter(change -> !unread.contains(change) && !isInitialValue(change))
                .toList());
      }
    });
    return histories;
  }

  /** True if the field only came into being with its object. A new element is a real change. */
  private static boolean isInitialValue(VariableChange change) {
    Difference first = change.differences().getFirst();
    return !change.restart()
        && first.label().isEmpty()
        && first.before() == null
        && !change.path().endsWith("]");
  }

  /** The changes in the reader's turn that its task didn't read again, and so can't have seen. */
  private static Set<VariableChange> madeAfterLastRead(String field, RecordedLine reader) {
    Set<VariableChange> changes = new HashSet<>();
    boolean followsReader = true;
    for (RecordedLine line : reader.turn().lines.reversed()) {
      line.writes().stream()
          .flatMap(write -> Stream.ofNullable(write.narrowTo("." + field)))
          .forEach(narrowed -> changes.add(narrowed.toChange()));
      followsReader &= line != reader;
      if (!followsReader
          && line.task() == reader.task()
          && FieldsRead.byLine(line).stream()
              .anyMatch(read -> HeapValue.containsPath(read, field))) {
        break;
      }
    }
    return changes;
  }

  /** Takes the last two changes of one field after another, and older ones if there is room. */
  private static List<VariableChange> lastOfEach(List<List<VariableChange>> histories) {
    Set<VariableChange> taken = new LinkedHashSet<>();
    for (int perField = 2; perField <= MAX_CHANGES; perField++) {
      for (List<VariableChange> history : histories) {
        for (int age = 1;
            age <= Math.min(perField, history.size()) && taken.size() < MAX_CHANGES;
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
