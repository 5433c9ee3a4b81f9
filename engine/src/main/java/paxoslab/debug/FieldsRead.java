package paxoslab.debug;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import paxoslab.recorder.Tape.Shape;
import paxoslab.wire.Place;

/** Finds the fields on which a line's execution depended. */
final class FieldsRead {
  private FieldsRead() {}

  /**
   * Returns the paths of the fields that the line at an index read in a {@link Turn}, followed by
   * those that its callees read. If there are none, falls back to the fields that earlier lines of
   * its method read without changing them, latest first. Omits constants and references to mutable
   * objects.
   */
  static Set<String> by(Turn turn, List<RecordedLine> lines, int index) {
    Place place = lines.get(index).place();
    List<RecordedLine> backwards = linesBackToMethodEntry(lines, index);
    // A statement that spans several lines, or that waits, passes its first line more than once.
    int statementLength =
        backwards.stream().map(RecordedLine::place).toList().lastIndexOf(place) + 1;
    List<RecordedLine> statement = new ArrayList<>(backwards.subList(0, statementLength));
    statement.sort(Comparator.comparingInt(RecordedLine::depth));
    Set<String> fields = pathsIn(statement, turn, (_, _) -> true);
    return fields.isEmpty()
        ? pathsIn(backwards, turn, (line, read) -> !line.changes(read))
        : fields;
  }

  /** Returns the paths of the fields that a line read itself. */
  static Set<String> byLine(RecordedLine line) {
    return pathsIn(List.of(line), line.turn(), (_, _) -> true);
  }

  /**
   * The lines of one task, from the last callee of the line at an index back to its method's entry.
   */
  private static List<RecordedLine> linesBackToMethodEntry(List<RecordedLine> lines, int index) {
    RecordedLine line = lines.get(index);
    int end = index + 1;
    while (end < lines.size()
        && lines.get(end).task() == line.task()
        && lines.get(end).depth() > line.depth()) {
      end++;
    }
    List<RecordedLine> backwards = new ArrayList<>();
    for (int i = end - 1; i >= 0; i--) {
      RecordedLine candidate = lines.get(i);
      if (candidate.task() == line.task()) {
        backwards.add(candidate);
        boolean isLambdaOfLine = line.place().equals(candidate.caller());
        if (candidate.depth() <= line.depth() && candidate.isMethodEntry() && !isLambdaOfLine) {
          break;
        }
      }
    }
    return backwards;
  }

  private static Set<String> pathsIn(
      List<RecordedLine> lines,
      Turn turn,
      BiPredicate<RecordedLine, RecordedLine.NamedValue> filter) {
    Set<String> paths = new LinkedHashSet<>();
    Set<String> seen = new HashSet<>();
    for (RecordedLine line : lines) {
      for (RecordedLine.NamedValue read : line.values()) {
        HeapValue owner = read.value().resolve(read.owner());
        if (owner.hasShape(Shape.OBJECT)
            && !read.value().hasShape(Shape.OBJECT)
            && filter.test(line, read)
            && seen.add(read.owner() + read.label())) {
          WriteFinder.paths(owner, turn.roots).stream()
              .limit(1)
              .forEach(path -> paths.add((path + read.label()).substring(1)));
        }
      }
    }
    return paths;
  }
}
