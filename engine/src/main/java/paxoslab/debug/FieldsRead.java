package paxoslab.debug;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.recorder.Tape.Shape;
import paxoslab.wire.Place;

/** Finds the fields on which a line's execution depended. */
final class FieldsRead {
  private FieldsRead() {}

  /**
   * The paths of the fields that a line read in its last execution in a {@link Turn}, followed by
   * those that its callees read. If there are none, returns the fields that its method read, but
   * didn't change, before it, latest first. Omits constants and references to mutable objects.
   */
  static Set<String> by(Turn turn, Place place) {
    List<RecordedLine> all = Stream.concat(turn.earlier.stream(), turn.lines.stream()).toList();
    int last = all.stream().map(RecordedLine::place).toList().lastIndexOf(place);
    if (last < 0) {
      return Set.of();
    }
    RecordedLine line = all.get(last);
    int end = last + 1;
    while (end < all.size()
        && all.get(end).task() == line.task()
        && all.get(end).depth() > line.depth()) {
      end++;
    }
    // A statement of several lines, or one that waits, returns to its first line.
    List<RecordedLine> backwards = new ArrayList<>();
    int statement = 0;
    for (int i = end - 1; i >= 0; i--) {
      RecordedLine one = all.get(i);
      if (one.task() == line.task()) {
        backwards.add(one);
        statement = one.place().equals(place) ? backwards.size() : statement;
        boolean isLambdaOfLine = place.equals(one.caller());
        if (one.depth() <= line.depth() && one.entry() && !isLambdaOfLine) {
          break;
        }
      }
    }
    List<RecordedLine> own = new ArrayList<>(backwards.subList(0, statement));
    own.sort(Comparator.comparingInt(RecordedLine::depth));
    Set<String> fields = pathsIn(own, turn, true);
    return fields.isEmpty() ? pathsIn(backwards, turn, false) : fields;
  }

  private static Set<String> pathsIn(List<RecordedLine> lines, Turn turn, boolean withChanged) {
    Set<String> paths = new LinkedHashSet<>();
    Set<String> seen = new HashSet<>();
    for (RecordedLine line : lines) {
      for (RecordedLine.Held held : line.values()) {
        HeapValue owner = held.value().of(held.owner());
        if (owner.has(Shape.OBJECT)
            && !held.value().has(Shape.OBJECT)
            && (withChanged || !line.changes(held))
            && seen.add(held.owner() + held.label())) {
          WriteFinder.paths(owner, turn.roots).stream()
              .limit(1)
              .forEach(path -> paths.add((path + held.label()).substring(1)));
        }
      }
    }
    return paths;
  }
}
