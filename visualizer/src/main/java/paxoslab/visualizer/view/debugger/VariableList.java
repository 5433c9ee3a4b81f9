package paxoslab.visualizer.view.debugger;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import paxoslab.debug.Change;
import paxoslab.debug.Notice;
import paxoslab.debug.Position;
import paxoslab.debug.Step;
import paxoslab.debug.Variable;
import paxoslab.visualizer.view.debugger.Row.Span;
import paxoslab.wire.Place;

/** A node's variables as a tree, with the history of the one that the user follows. */
final class VariableList extends RowList {
  /** A changed collection with at most this many elements shows which of them changed. */
  private static final int INLINE = 7;

  /**
   * Maximum characters for showing a variable's elements in one row. Longer text would be cut off,
   * so the changed elements then get their own rows.
   */
  private static final int INLINE_LETTERS = 32;

  /** The number of changes that a history shows on either side of the current step's. */
  private static final int NEAR = 2;

  private static final int MAX_PER_STEP = 20;

  private final Consumer<Position> goTo;
  private final Consumer<String> follow;
  private final Set<String> expanded = new HashSet<>();
  private Position at = new Position(0, -1, null);
  private List<Variable> fields = List.of();
  private List<String> read = List.of();
  private int stepEvent;
  private @Nullable Watch watch;
  private boolean allChanges;

  /** {@code follow} gets the path of a variable that is clicked. */
  VariableList(Consumer<Position> goTo, Consumer<String> follow) {
    super("variables", "Variables", 1);
    this.goTo = goTo;
    this.follow = follow;
  }

  /** {@code fieldsRead} are the paths to show even if the step didn't change them. */
  void show(
      Position next,
      @Nullable NodeRecording node,
      @Nullable Watch followed,
      List<String> fieldsRead) {
    boolean moved = !next.equals(at) || fields.isEmpty();
    boolean same = Objects.equals(followed, watch);
    allChanges &= same;
    at = next;
    read = fieldsRead;
    watch = followed;
    fields = List.of();
    stepEvent = at.event();
    if (node != null) {
      // Constants come last. The order is the same at every step, so that nothing jumps.
      fields =
          node.recording().fields(at.event()).stream()
              .sorted(Comparator.comparing(field -> !node.changing().contains(field.path())))
              .toList();
      stepEvent = node.recording().step(at.event()).map(Step::event).orElse(at.event());
    }
    fill();
    if (watch != null && (!same || (moved && !allChanges))) {
      first("here", "latest", "followed").ifPresent(this::raise);
    } else if (moved) {
      first("here", "followed", "read", "changes").ifPresent(this::reveal);
    }
  }

  private void fill() {
    List<Row> rows = new ArrayList<>();
    fields.forEach(field -> add(field, 0, rows));
    if (watch != null && rows.stream().noneMatch(row -> row.is("followed"))) {
      // Its node or its row isn't shown, but its history should stay at hand.
      rows.addAll(0, history(watch, 1));
      Span hint = new Span("click to stop following it", "quiet");
      rows.add(
          0,
          Row.of("variable followed", 0, watch.path(), List.of(hint), List.of())
              .doing(() -> follow.accept("")));
    }
    show(rows);
  }

  private void add(Variable variable, int depth, List<Row> rows) {
    String path = variable.path();
    Watch own =
        watch != null && watch.node() == at.node() && watch.path().equals(path) ? watch : null;
    List<Variable> children = variable.children();
    Optional<Notice> notice = variable.notice();
    boolean open = expanded.contains(path);
    boolean changed = variable.changed();
    boolean isRead = read.contains(path);
    List<Variable> listed = children;
    if (!open) {
      listed = own == null ? notable(variable, children) : List.of();
    }
    String style =
        "variable"
            + (own == null ? "" : " followed")
            + (open ? " open" : "")
            + (changed ? " changes" : "")
            + (isRead ? " read" : "")
            + (changed || isRead ? " wraps" : "");
    Runnable toggle = children.isEmpty() ? null : () -> toggle(path);
    rows.add(
        new Row(
            style,
            depth,
            variable.name(),
            listed.isEmpty() ? value(variable, changed, children) : List.of(),
            List.of(),
            () -> follow.accept(own == null ? path : ""),
            toggle));
    if (own != null) {
      rows.addAll(history(own, depth + 1));
    }
    if (open || children.isEmpty()) {
      notice.ifPresent(one -> rows.add(Row.remark(depth + 1, one.text())));
    }
    listed.forEach(child -> add(child, depth + 1, rows));
  }

  /** A change or a read deep inside an object would be invisible in its one-line value. */
  private List<Variable> notable(Variable variable, List<Variable> children) {
    if (stepEvent == Step.TWIN_CHECK && fields.contains(variable)) {
      // What the restore left unchanged matters most.
      return children;
    }
    boolean leadsToRead =
        read.stream().anyMatch(path -> variable.contains(path) && !path.equals(variable.path()));
    if (!leadsToRead && (!variable.changed() || isInline(children))) {
      return List.of();
    }
    return children.stream()
        .filter(child -> child.changed() || read.stream().anyMatch(child::contains))
        .limit(INLINE)
        .toList();
  }

  private static boolean isInline(List<Variable> children) {
    return children.size() <= INLINE
        && children.stream().anyMatch(Variable::changed)
        && children.stream().mapToInt(child -> item(child).length() + 1).sum() <= INLINE_LETTERS;
  }

  private static String item(Variable child) {
    return child.name().replaceAll("^\\[|]$", "") + "=" + child.text();
  }

  private List<Span> value(Variable variable, boolean changed, List<Variable> children) {
    if (changed && isInline(children)) {
      return children.stream()
          .map(child -> new Span(item(child), child.changed() ? "changed" : "code"))
          .toList();
    }
    String unchanged = read.contains(variable.path()) ? "local" : "code";
    return List.of(new Span(variable.text(), changed ? "changed" : unchanged));
  }

  private void toggle(String path) {
    if (!expanded.remove(path)) {
      expanded.add(path);
    }
    fill();
  }

  private List<Row> history(Watch of, int depth) {
    if (of.changes().isEmpty()) {
      return List.of(Row.remark(depth, "It never changes."));
    }
    int now = of.node() == at.node() ? stepEvent : at.event();
    int past = (int) of.changes().stream().filter(change -> change.event() <= now).count();
    int before = (int) of.changes().stream().filter(change -> change.event() < now).count();
    Runnable showAll =
        () -> {
          allChanges = true;
          fill();
        };
    return Row.around(
        of.changes(),
        Math.max(before, past - MAX_PER_STEP) - NEAR,
        past + NEAR,
        depth,
        change ->
            row(of, change, now, past > 0 && change.equals(of.changes().get(past - 1)), depth),
        allChanges ? null : showAll);
  }

  private Row row(Watch of, Change change, int now, boolean isLatest, int depth) {
    String text = change.textWithin(of.path());
    String when = "";
    if (change.event() == now) {
      when = " here";
    } else if (change.event() > now) {
      when = " future";
    }
    Span what = new Span(text, change.event() == now ? "changed" : "plain");
    return Row.of(
            "detail wraps" + when + (isLatest ? " latest" : ""),
            depth,
            Row.eventName(change.event()),
            List.of(what),
            List.of(new Span(where(change), "quiet")))
        .doing(() -> goTo.accept(new Position(of.node(), change.event(), change.place())));
  }

  private static String where(Change change) {
    Place place = change.place();
    Place caller = change.caller();
    if (change.restart() || place == null) {
      return change.restart() ? "after a restart" : "";
    }
    boolean sameFile = caller != null && caller.file().equals(place.file());
    return "line " + place.line() + (caller != null && sameFile ? " from " + caller.line() : "");
  }
}
