package paxoslab.debug;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Presents a node's recorded state as a flat list of rows, short enough to watch during the
 * animation of a run. The fields of helper objects are listed by path. A collection of such objects
 * shows its keys, and the fields of its last few objects get their own rows:
 *
 * <pre>
 * acceptor.promised      5
 * instances              keys 0–3
 * instances[3].chosen    "x"
 * </pre>
 *
 * <p>A row also has its previous text if it was part of the node's <i>latest change</i>, which is
 * the last step in which the node wrote any field. Objects that the debugger may not read are left
 * out.
 *
 * <p>A {@link Turn} is one recorded step, and a value's <i>slots</i> are its fields or items.
 */
public final class NodeFields {
  private static final int MAX_DEPTH = 4;

  private static final int MAX_OBJECTS_PER_COLLECTION = 12;

  /** A field's previous text if the field didn't exist. */
  private static final String NEWLY_ADDED = "";

  private final Recording recording;
  private final FieldWrites writes;

  /**
   * One row of the list.
   *
   * @param level the indentation: 0 for a field, and more for the parts of an expanded one
   * @param hasParts true if the user can expand the row
   * @param before its text before the latest change; "" if that change added it, and null if it
   *     didn't affect it
   */
  public record Field(
      String path,
      String name,
      String text,
      int level,
      boolean hasParts,
      @Nullable String before) {}

  public NodeFields(Recording recording) {
    this.recording = recording;
    this.writes = new FieldWrites(recording.turns());
  }

  /** Why there are no fields at an event; empty if there are. */
  public Optional<DebugNotice> whyUnavailable(int event) {
    return recording.covers(event) ? Optional.empty() : recording.notices().stream().findFirst();
  }

  /**
   * The rows after an event, sorted by three criteria: fields of the latest change first,
   * collections of objects last, and recently written fields first. A row whose path is in {@code
   * expandedPaths} is followed by rows for its parts.
   */
  public List<Field> rowsAt(int event, Set<String> expandedPaths) {
    Turn current = recording.turn(event).orElse(null);
    if (current == null) {
      return List.of();
    }
    List<EarlierState> earlier =
        writes.turnsBeforeLatestChange(current).stream()
            .map(turn -> new EarlierState(flatVariables(turn)))
            .toList();
    List<Variable> variables = flatVariables(current);
    Set<String> changed =
        variables.stream()
            .filter(field -> previousText(field, earlier) != null)
            .map(Variable::path)
            .collect(Collectors.toSet());
    Comparator<Variable> order =
        Comparator.comparing((Variable field) -> !changed.contains(field.path()))
            .thenComparing(field -> field.value().holdsMutableObjects())
            // lastWriter is the index of the latest turn that wrote the field.
            .thenComparing(field -> -writes.lastWriter(field.path(), current));
    List<Field> rows = new ArrayList<>();
    variables.stream()
        .sorted(order)
        .forEach(field -> addRows(field, /* level= */ 0, expandedPaths, earlier, rows));
    return rows;
  }

  /**
   * The variables of one level of the list, by path, as they were before the latest change. If
   * several handlers wrote fields at the same instant, there is one such state before each of them.
   */
  private record EarlierState(Map<String, Variable> variables) {
    EarlierState(List<Variable> variables) {
      this(
          variables.stream()
              .collect(
                  Collectors.toMap(Variable::path, variable -> variable, (first, _) -> first)));
    }

    EarlierState partsOf(String path) {
      Variable parent = variables.get(path);
      return new EarlierState(parent == null ? List.of() : parent.children());
    }
  }

  /**
   * The field's text in the most recent earlier state in which it differed; null if there is none.
   */
  private static @Nullable String previousText(Variable field, List<EarlierState> earlier) {
    for (EarlierState state : earlier) {
      Variable old = state.variables.get(field.path());
      if (old == null) {
        return NEWLY_ADDED;
      } else if (differ(old, field)) {
        return rowText(old);
      }
    }
    return null;
  }

  /** The text of a long collection leaves items out, so its items are compared too. */
  private static boolean differ(Variable old, Variable current) {
    return !rowText(old).equals(rowText(current))
        || (current.value().isCollection()
            && !Arrays.equals(old.value().slots(), current.value().slots()));
  }

  private static String rowText(Variable variable) {
    return (variable.value().holdsMutableObjects() ? "keys " : "") + FieldSummary.text(variable);
  }

  private static void addRows(
      Variable variable,
      int level,
      Set<String> expandedPaths,
      List<EarlierState> earlier,
      List<Field> rows) {
    String path = variable.path();
    // A collection of mutable objects isn't expanded, because their fields have their own rows.
    boolean hasParts =
        variable.value().slots().length > 0 && !variable.value().holdsMutableObjects();
    String name = level == 0 ? path : variable.name();
    rows.add(
        new Field(path, name, rowText(variable), level, hasParts, previousText(variable, earlier)));
    if (hasParts && expandedPaths.contains(path)) {
      List<EarlierState> parts = earlier.stream().map(state -> state.partsOf(path)).toList();
      variable.children().forEach(part -> addRows(part, level + 1, expandedPaths, parts, rows));
    }
  }

  private List<Variable> flatVariables(int event) {
    return recording.turn(event).map(this::flatVariables).orElse(List.of());
  }

  /** The variables that get a row, with those that are likely to change first. */
  private List<Variable> flatVariables(Turn turn) {
    List<Variable> flat = new ArrayList<>();
    flatten(recording.fields(turn), /* depth= */ 0, /* seen= */ new HashSet<>(), flat);
    flat.sort(Comparator.comparing(variable -> !isLikelyToChange(variable)));
    return flat;
  }

  /**
   * True if the run writes the variable, or if it is a plain or empty field outside any collection.
   */
  private boolean isLikelyToChange(Variable variable) {
    boolean isPlainOrEmpty = variable.value().slots().length == 0;
    boolean isInCollection = variable.path().contains("[");
    return writes.isEverWritten(variable.path()) || (isPlainOrEmpty && !isInCollection);
  }

  /**
   * Adds variables to {@code flat}, replacing each mutable object by its fields. An object that
   * several fields share is listed once; {@code seen} holds the ids of those already taken.
   */
  private static void flatten(
      List<Variable> variables, int depth, Set<Integer> seen, List<Variable> flat) {
    // Take all objects of this level before descending, so that they get the shorter path.
    List<Variable> unseen = new ArrayList<>();
    for (Variable variable : variables) {
      HeapValue value = variable.value();
      int objectId = value.value();
      if (!isOpaque(value) && (!variable.isMutableObject() || seen.add(objectId))) {
        unseen.add(variable);
      }
    }
    for (Variable variable : unseen) {
      if (depth < MAX_DEPTH && variable.isMutableObject()) {
        flatten(variable.children(), depth + 1, seen, flat);
        continue;
      }
      flat.add(variable);
      if (depth < MAX_DEPTH && variable.value().holdsMutableObjects()) {
        List<Variable> items = new ArrayList<>(variable.children());
        Collections.reverse(items);
        flatten(
            items.subList(0, Math.min(items.size(), MAX_OBJECTS_PER_COLLECTION)),
            depth + 1,
            seen,
            flat);
      }
    }
  }

  /** True for an object whose content is hidden, which is recorded as a name like {@code <Env>}. */
  private static boolean isOpaque(HeapValue value) {
    return !value.isObject() && value.text().startsWith("<");
  }

  /**
   * Summarizes the value that a selector such as {@code view.number} names; empty if the node has
   * no such field. {@link FieldSummary} explains selectors.
   */
  public Optional<String> select(String selector, int event) {
    return FieldSummary.select(selector, flatVariables(event));
  }

  /** True if the node's latest change affected the value that a selector names. */
  public boolean hasChanged(String selector, int event) {
    Optional<String> current = select(selector, event);
    return recording.turn(event).stream()
        .flatMap(turn -> writes.turnsBeforeLatestChange(turn).stream())
        .anyMatch(turn -> !FieldSummary.select(selector, flatVariables(turn)).equals(current));
  }

  /**
   * The paths of the fields that change during the run, except durations. Plain values precede
   * objects, and the node's own fields precede those of its helper objects.
   */
  public List<String> changingPaths(int event) {
    Stream<Variable> fields =
        flatVariables(event).stream()
            .filter(field -> writes.isEverWritten(field.path()))
            .filter(field -> NodeTimeouts.parseDurationMicros(field.text()).isEmpty());
    return fields
        .sorted(
            Comparator.comparing((Variable field) -> field.value().isObject())
                .thenComparing(field -> !field.name().equals(field.path())))
        .map(Variable::path)
        .toList();
  }

  /** The paths of the fields that hold a {@link java.time.Duration}. */
  List<String> durationPaths(int event) {
    return flatVariables(event).stream()
        .filter(field -> NodeTimeouts.parseDurationMicros(field.text()).isPresent())
        .map(Variable::path)
        .toList();
  }
}
