package paxoslab.debug;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.recorder.Tape.Shape;

/**
 * A node's state as a flat list that is short enough to watch while a run plays. The fields of
 * helper objects are listed by path, as in {@code acceptor.promised}. Objects that the debugger may
 * not read are left out, and objects that never change come last.
 */
public final class NodeFields {
  private static final int DEEPEST = 4;

  /** The number of a collection's latest objects whose fields are listed. */
  private static final int MOST_OBJECTS = 12;

  private final Recording recording;

  /** The paths that are written after the node's construction, and the paths that lead to them. */
  private final Set<String> changing = new HashSet<>();

  /**
   * One line of the list.
   *
   * @param level 0 for a field, and more for the parts of an opened one
   */
  public record Field(String path, String name, String text, int level, boolean hasParts) {}

  public NodeFields(Recording recording) {
    this.recording = recording;
    Set<String> written = new HashSet<>();
    for (Turn turn : recording.turns()) {
      if (!turn.constructs) {
        turn.writes.forEach(write -> written.addAll(write.paths()));
      }
    }
    for (String path : written) {
      for (int end = 1; end <= path.length(); end++) {
        if (end == path.length() || path.charAt(end) == '.' || path.charAt(end) == '[') {
          changing.add(path.substring(1, end));
        }
      }
    }
  }

  /** Why there are no fields at an event; empty if there are. */
  public Optional<Notice> gap(int event) {
    return recording.covers(event) ? Optional.empty() : recording.notices().stream().findFirst();
  }

  /** The fields after an event, each of those with an {@code opened} path followed by its parts. */
  public List<Field> at(int event, Set<String> opened) {
    List<Field> fields = new ArrayList<>();
    for (Variable variable : flat(event)) {
      add(variable, 0, opened, fields);
    }
    return fields;
  }

  private static void add(Variable variable, int level, Set<String> opened, List<Field> fields) {
    String path = variable.path();
    boolean hasParts = variable.value().slots().length > 0 && !holdsObjects(variable.value());
    String name = level == 0 ? path : variable.name();
    String text = (holdsObjects(variable.value()) ? "keys " : "") + text(variable);
    fields.add(new Field(path, name, text, level, hasParts));
    if (hasParts && opened.contains(path)) {
      variable.children().forEach(part -> add(part, level + 1, opened, fields));
    }
  }

  private List<Variable> flat(int event) {
    List<Variable> flat = new ArrayList<>();
    flatten(recording.fields(event), 0, new HashSet<>(), flat);
    flat.sort(Comparator.comparing(variable -> !isState(variable)));
    return flat;
  }

  /** A plain or empty field will probably change, and shouldn't move to another line then. */
  private boolean isState(Variable variable) {
    boolean plain = variable.value().slots().length == 0;
    return changing.contains(variable.path()) || (plain && !variable.path().contains("["));
  }

  /** An object that several fields share is listed once, by the shortest path. */
  private static void flatten(
      List<Variable> variables, int depth, Set<Integer> seen, List<Variable> flat) {
    List<Variable> unseen = new ArrayList<>();
    for (Variable variable : variables) {
      HeapValue value = variable.value();
      if (!isOpaque(value) && (!variable.isMutableObject() || seen.add(value.value()))) {
        unseen.add(variable);
      }
    }
    for (Variable variable : unseen) {
      if (depth < DEEPEST && variable.isMutableObject()) {
        flatten(variable.children(), depth + 1, seen, flat);
        continue;
      }
      flat.add(variable);
      if (depth < DEEPEST && holdsObjects(variable.value())) {
        List<Variable> items = new ArrayList<>(variable.children());
        Collections.reverse(items);
        flatten(items.subList(0, Math.min(items.size(), MOST_OBJECTS)), depth + 1, seen, flat);
      }
    }
  }

  /** The tape has only a type in angle brackets for an object whose content is hidden. */
  private static boolean isOpaque(HeapValue value) {
    return !value.isObject() && value.text().startsWith("<");
  }

  private static boolean isCollection(HeapValue value) {
    return value.has(Shape.LIST) || value.has(Shape.SET) || value.has(Shape.MAP);
  }

  private static boolean holdsObjects(HeapValue value) {
    int[] slots = value.slots();
    return isCollection(value)
        && slots.length > 0
        && value.of(slots[slots.length - 1]).has(Shape.OBJECT);
  }

  /** A collection of objects is shown by its keys, because the objects' fields follow it. */
  private static String text(Variable variable) {
    return holdsObjects(variable.value())
        ? listed(variable.children().stream().map(NodeFields::key).toList())
        : variable.text();
  }

  private static String key(Variable item) {
    return item.name().substring(1, item.name().length() - 1);
  }

  /** Joins texts, and shortens three or more consecutive numbers to a range. */
  private static String listed(List<String> texts) {
    List<String> parts = new ArrayList<>();
    int first = 0;
    while (first < texts.size()) {
      int last = first;
      while (last + 1 < texts.size() && follows(texts.get(last), texts.get(last + 1))) {
        last++;
      }
      last = last - first < 2 ? first : last;
      parts.add(last == first ? texts.get(first) : texts.get(first) + "–" + texts.get(last));
      first = last + 1;
    }
    return String.join(", ", parts);
  }

  private static boolean follows(String number, String next) {
    return number.matches("\\d{1,9}") && next.equals(String.valueOf(Long.parseLong(number) + 1));
  }

  /**
   * The value that a selector such as {@code view.number} names, in few words; empty if the node
   * has no such field. The first name may belong to a helper object. In a collection, the next name
   * selects that field of each item.
   */
  public Optional<String> select(String selector, int event) {
    List<String> names = List.of(selector.split("\\.", -1));
    return flat(event).stream()
        .filter(field -> field.name().equals(names.get(0)) || field.path().equals(selector))
        .findFirst()
        .flatMap(field -> select(field, field.path().equals(selector) ? List.of() : rest(names)));
  }

  private static List<String> rest(List<String> names) {
    return names.subList(1, names.size());
  }

  private static Optional<String> select(Variable variable, List<String> names) {
    HeapValue value = variable.value();
    if (names.isEmpty()) {
      String text = text(variable);
      boolean bracketed = isCollection(value) && !holdsObjects(value);
      return Optional.of(bracketed ? text.substring(1, text.length() - 1) : text);
    } else if (!isCollection(value)) {
      return variable.children().stream()
          .filter(part -> part.name().equals(names.get(0)))
          .findFirst()
          .flatMap(part -> select(part, rest(names)));
    }
    List<String> items = new ArrayList<>();
    for (Variable item : variable.children()) {
      // Without the next name, the student's items are shown whole.
      String text = select(item, names).orElseGet(item::text);
      if (!text.isEmpty()) {
        boolean keyed = value.has(Shape.MAP) && !item.isMutableObject();
        items.add(keyed ? key(item) + "=" + text : text);
      }
    }
    return Optional.of(listed(items));
  }

  /** The paths of the fields that change, other than times: first the node's own plain values. */
  public List<String> changingPaths(int event) {
    Stream<Variable> fields =
        flat(event).stream()
            .filter(field -> changing.contains(field.path()))
            .filter(field -> Deadlines.micros(field.text()).isEmpty());
    return fields
        .sorted(
            Comparator.comparing((Variable field) -> field.value().isObject())
                .thenComparing(field -> !field.name().equals(field.path())))
        .map(Variable::path)
        .toList();
  }

  /** The paths of the fields that hold a {@link java.time.Duration}. */
  List<String> durations(int event) {
    return flat(event).stream()
        .filter(field -> Deadlines.micros(field.text()).isPresent())
        .map(Variable::path)
        .toList();
  }
}
