package paxoslab.visualizer.view.debugger;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.debug.DebugNotice;
import paxoslab.debug.NodeStep;
import paxoslab.debug.Position;
import paxoslab.debug.Variable;
import paxoslab.debug.VariableChange;
import paxoslab.visualizer.view.debugger.Row.Span;
import paxoslab.wire.Place;

/**
 * The debugger's tree of a node's variables after one step, which is the code that the node ran for
 * one message, timer or call. A variable is identified by its path from the node's top-level
 * fields.
 *
 * <p>Variables that the step changed are highlighted, and so are those that a failing line read.
 * They are visible even if their parent is collapsed. A click on a variable starts <i>watching</i>
 * it, which lists its changes throughout the run below its row.
 */
final class VariableList extends RowList {
  /** The maximum number of children that a collapsed variable shows, within its row or below it. */
  private static final int MAX_PREVIEWED_CHILDREN = 7;

  /**
   * Maximum characters for showing a variable's elements in one row. Longer text would be cut off,
   * so the changed elements then get their own rows.
   */
  private static final int MAX_INLINE_CHARS = 32;

  /** The number of changes that a history shows before and after those of the current step. */
  private static final int NEARBY_CHANGES = 2;

  private static final int MAX_CHANGES_PER_STEP = 20;

  private final Consumer<String> startWatching;
  private final Runnable stopWatching;
  private final Set<String> expandedPaths = new HashSet<>();
  private Position position = new Position(0, /* event= */ -1, /* line= */ null);
  private List<Variable> fields = List.of();
  private List<String> readPaths = List.of();

  /** The id of the event that triggered the shown step. */
  private int stepEvent;

  private @Nullable VariableWatch watch;
  private boolean showsWholeHistory;

  /**
   * Creates an empty list. {@code startWatching} receives the path of a variable that is clicked.
   */
  VariableList(Consumer<Position> goTo, Consumer<String> startWatching, Runnable stopWatching) {
    super("variables", "Variables", RIGHT_ALIGNED, goTo);
    this.startWatching = startWatching;
    this.stopWatching = stopWatching;
  }

  /**
   * Shows a node's variables at a position.
   *
   * @param node null while the node hasn't been recorded
   * @param fieldsRead the paths to highlight even if the step didn't change them
   */
  void show(
      Position newPosition,
      @Nullable NodeRecording node,
      @Nullable VariableWatch newWatch,
      List<String> fieldsRead) {
    boolean hasMoved = !newPosition.equals(position) || fields.isEmpty();
    boolean isSameWatch = Objects.equals(newWatch, watch);
    showsWholeHistory &= isSameWatch;
    position = newPosition;
    readPaths = fieldsRead;
    watch = newWatch;
    fields = List.of();
    stepEvent = position.event();
    if (node != null) {
      // Constants come last. The order is the same at every step, so that nothing jumps.
      fields =
          node.recording().fields(position.event()).stream()
              .sorted(Comparator.comparing(field -> !node.changingFields().contains(field.path())))
              .toList();
      stepEvent =
          node.recording().step(position.event()).map(NodeStep::event).orElse(position.event());
    }
    rebuildRows();
    // Scroll to the most relevant row, which is found by its style class. "followed" marks the
    // watched variable, "here" its changes in this step, and "latest" its last change so far.
    if (watch != null && (!isSameWatch || (hasMoved && !showsWholeHistory))) {
      firstRowWithStyle("here", "latest", "followed").ifPresent(this::scrollNearTop);
    } else if (hasMoved) {
      firstRowWithStyle("here", "followed", "read", "changes").ifPresent(this::scrollIntoView);
    }
  }

  private void rebuildRows() {
    List<Row> rows = new ArrayList<>();
    fields.forEach(field -> addRows(field, /* depth= */ 0, rows));
    if (watch != null && rows.stream().noneMatch(row -> row.hasStyle("followed"))) {
      // The watched variable is hidden or belongs to another node, so show its history at the top.
      rows.addAll(0, historyRows(watch, /* depth= */ 1));
      Span hint = new Span("click to stop following it", "quiet");
      rows.addFirst(
          Row.of("variable followed", /* depth= */ 0, watch.path(), hint).withAction(stopWatching));
    }
    show(rows);
  }

  /**
   * Adds the rows of a variable: its own, its history if it is watched, and those of its visible
   * children.
   */
  private void addRows(Variable variable, int depth, List<Row> rows) {
    String path = variable.path();
    VariableWatch ownWatch =
        watch != null && watch.node() == position.node() && watch.path().equals(path)
            ? watch
            : null;
    List<Variable> children = variable.children();
    Optional<DebugNotice> notice = variable.notice();
    boolean isExpanded = expandedPaths.contains(path);
    boolean changed = variable.changed();
    boolean isRead = readPaths.contains(path);
    List<Variable> listedChildren = children;
    if (!isExpanded) {
      listedChildren = ownWatch == null ? notableChildren(variable, children) : List.of();
    }
    String style =
        "variable"
            + (ownWatch == null ? "" : " followed")
            + (isExpanded ? " open" : "")
            + (changed ? " changes" : "")
            + (isRead ? " read" : "")
            + (changed || isRead ? " wraps" : "");
    Runnable toggle = children.isEmpty() ? null : () -> toggle(path);
    rows.add(
        new Row(
            style,
            depth,
            variable.name(),
            listedChildren.isEmpty() ? valueSpans(variable, changed, children) : List.of(),
            List.of(),
            ownWatch == null ? () -> startWatching.accept(path) : stopWatching,
            toggle));
    if (ownWatch != null) {
      rows.addAll(historyRows(ownWatch, depth + 1));
    }
    if (isExpanded || children.isEmpty()) {
      notice.ifPresent(remark -> rows.add(Row.remark(depth + 1, remark.text())));
    }
    listedChildren.forEach(child -> addRows(child, depth + 1, rows));
  }

  /**
   * Returns the children to list below a collapsed variable: those with a change or a read that its
   * one-line value would hide.
   */
  private List<Variable> notableChildren(Variable variable, List<Variable> children) {
    if (stepEvent == NodeStep.TWIN_CHECK && fields.contains(variable)) {
      // This pseudo step shows a copy of the state machine after a failed restore. List all
      // children, because the unchanged ones are those that the restore may have forgotten.
      return children;
    }
    boolean leadsToRead =
        readPaths.stream()
            .anyMatch(path -> variable.contains(path) && !path.equals(variable.path()));
    if (!leadsToRead && (!variable.changed() || fitsInline(children))) {
      return List.of();
    }
    return children.stream()
        .filter(child -> child.changed() || readPaths.stream().anyMatch(child::contains))
        .limit(MAX_PREVIEWED_CHILDREN)
        .toList();
  }

  /**
   * True if some child has changed, and all children fit in their parent's row as name=value pairs.
   */
  private static boolean fitsInline(List<Variable> children) {
    return children.size() <= MAX_PREVIEWED_CHILDREN
        && children.stream().anyMatch(Variable::changed)
        && children.stream().mapToInt(child -> inlineText(child).length() + 1).sum()
            <= MAX_INLINE_CHARS;
  }

  /**
   * Formats a child without the brackets of an index, so that the element {@code [2]} becomes
   * {@code 2=x}.
   */
  private static String inlineText(Variable child) {
    return child.name().replaceAll("^\\[|]$", "") + "=" + child.text();
  }

  private List<Span> valueSpans(Variable variable, boolean changed, List<Variable> children) {
    if (changed && fitsInline(children)) {
      return children.stream()
          .map(child -> new Span(inlineText(child), child.changed() ? "changed" : "code"))
          .toList();
    }
    String unchangedStyle = readPaths.contains(variable.path()) ? "local" : "code";
    return List.of(new Span(variable.text(), changed ? "changed" : unchangedStyle));
  }

  private void toggle(String path) {
    if (!expandedPaths.remove(path)) {
      expandedPaths.add(path);
    }
    rebuildRows();
  }

  /**
   * Lists the watched variable's changes around the current step, or all of them if the user has
   * asked for that.
   */
  private List<Row> historyRows(VariableWatch watched, int depth) {
    List<VariableChange> changes = watched.changes();
    if (changes.isEmpty()) {
      return List.of(Row.remark(depth, "It never changes."));
    }
    int currentEvent = watched.node() == position.node() ? stepEvent : position.event();
    // The current step's changes have the indexes from stepStart up to, but excluding, stepEnd.
    int stepStart = (int) changes.stream().filter(change -> change.event() < currentEvent).count();
    int stepEnd = (int) changes.stream().filter(change -> change.event() <= currentEvent).count();
    VariableChange latest = stepEnd > 0 ? changes.get(stepEnd - 1) : null;
    Function<VariableChange, Row> toRow =
        change -> changeRow(watched, change, currentEvent, change.equals(latest), depth);
    if (showsWholeHistory) {
      return changes.stream().map(toRow).toList();
    }
    int start = Math.max(stepStart, stepEnd - MAX_CHANGES_PER_STEP) - NEARBY_CHANGES;
    return Row.forRange(
        changes, start, stepEnd + NEARBY_CHANGES, depth, toRow, this::showWholeHistory);
  }

  private void showWholeHistory() {
    showsWholeHistory = true;
    rebuildRows();
  }

  private Row changeRow(
      VariableWatch watched, VariableChange change, int currentEvent, boolean isLatest, int depth) {
    boolean isInCurrentStep = change.event() == currentEvent;
    String style =
        "detail wraps"
            + (isInCurrentStep ? " here" : "")
            + (change.event() > currentEvent ? " future" : "")
            + (isLatest ? " latest" : "");
    Span description =
        new Span(change.textWithin(watched.path()), isInCurrentStep ? "changed" : "plain");
    Span origin = new Span(describeOrigin(change), "quiet");
    return Row.of(style, depth, Row.eventName(change.event()), description, origin)
        .withAction(
            () -> goTo.accept(new Position(watched.node(), change.event(), change.place())));
  }

  /**
   * Says where a change was made, such as "line 40 from 12" for line 40 of a method that line 12
   * called.
   */
  private static String describeOrigin(VariableChange change) {
    if (change.restart()) {
      return "after a restart";
    }
    Place place = change.place();
    if (place == null) {
      return "";
    }
    Place caller = change.caller();
    if (caller != null && caller.file().equals(place.file())) {
      return "line " + place.line() + " from " + caller.line();
    }
    return "line " + place.line();
  }
}
