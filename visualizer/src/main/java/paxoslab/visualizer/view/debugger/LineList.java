package paxoslab.visualizer.view.debugger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.debug.Change;
import paxoslab.debug.Line;
import paxoslab.debug.Local;
import paxoslab.debug.Position;
import paxoslab.debug.Recording;
import paxoslab.debug.Step;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.view.debugger.Excerpts.Excerpt;
import paxoslab.visualizer.view.debugger.Row.Span;
import paxoslab.wire.Place;

/** The lines that a node ran in a step, with their values; a click lists a line's executions. */
final class LineList extends RowList {
  /** The number of a line's executions shown on either side of the current one. */
  private static final int NEAR = 3;

  /** A longer value is shown only on the first line that has it. */
  private static final int SHORT_VALUE = 40;

  private static final double NOTES = 0.6;

  /** The number of latest changes shown for a line that ran often. A click lists all. */
  private static final int MAX_CHANGES = 3;

  /**
   * The list's content.
   *
   * @param file the file to show in full; null for excerpts of the step
   * @param failing the line that the report names, if this is the failing step
   * @param printed what the step printed
   */
  record Content(
      Position at,
      Map<String, List<String>> sources,
      @Nullable String file,
      @Nullable Recording recording,
      @Nullable Step step,
      @Nullable Place failing,
      List<TraceEvent.Log> printed) {}

  private final Consumer<Position> goTo;
  private Content content =
      new Content(new Position(0, -1, null), Map.of(), null, null, null, null, List.of());
  private Map<Place, List<Line>> ran = Map.of();

  /** The line whose executions are listed. */
  private @Nullable Place opened;

  private boolean allExecutions;

  /** The latest long value under each name in the rows so far. */
  private final Map<String, Local> above = new HashMap<>();

  LineList(Consumer<Position> goTo) {
    super("code", "Lines that ran", NOTES);
    this.goTo = goTo;
  }

  void show(Content next) {
    if (next.equals(content)) {
      return;
    }
    content = next;
    ran = new LinkedHashMap<>();
    if (next.step != null) {
      Stream.concat(next.step.earlier().stream(), next.step.lines().stream())
          .forEach(line -> ran.computeIfAbsent(line.place(), any -> new ArrayList<>()).add(line));
    }
    fill();
    first("pointed", "suspect")
        .ifPresentOrElse(
            this::centre, () -> first("ran", "failing", "line").ifPresent(this::raise));
  }

  private void fill() {
    List<Row> rows = new ArrayList<>();
    List<Excerpt> excerpts = excerpts();
    above.clear();
    for (TraceEvent.Log log : content.printed) {
      if (Place.of(log.at())
          .filter(at -> excerpts.stream().anyMatch(one -> one.contains(at)))
          .isEmpty()) {
        rows.add(printed(log));
      }
    }
    for (Excerpt excerpt : excerpts) {
      if (content.file == null) {
        rows.add(heading(excerpt));
      }
      addLines(excerpt, rows);
    }
    show(rows);
  }

  private List<Excerpt> excerpts() {
    if (content.file != null) {
      return List.of(new Excerpt(content.file, 1, source(content.file).size()));
    }
    List<Place> places = new ArrayList<>(ran.keySet());
    Stream.of(content.failing, content.at.line()).filter(Objects::nonNull).forEach(places::add);
    return Excerpts.around(places, content.sources);
  }

  private List<String> source(String file) {
    return content.sources.getOrDefault(file, List.of());
  }

  private Row heading(Excerpt excerpt) {
    String method =
        ran.entrySet().stream()
            .filter(one -> excerpt.contains(one.getKey()))
            .map(one -> " · " + one.getValue().get(0).method())
            .findFirst()
            .orElse("");
    return Row.of("excerpt", 0, "", List.of(new Span(excerpt.file() + method, "quiet")), List.of());
  }

  private void addLines(Excerpt excerpt, List<Row> rows) {
    List<String> texts =
        source(excerpt.file()).subList(excerpt.first() - 1, excerpt.last()).stream()
            .map(text -> text.replace("\t", "    "))
            .toList();
    int indent =
        texts.stream()
            .filter(text -> !text.isBlank())
            .mapToInt(text -> text.length() - text.stripLeading().length())
            .min()
            .orElse(0);
    String unfinished = "";
    for (int i = 0; i < texts.size(); i++) {
      Place place = new Place(excerpt.file(), excerpt.first() + i);
      List<Line> executions = ran.getOrDefault(place, List.of());
      String state = unfinished;
      if (!executions.isEmpty()) {
        state = isOfThisStep(executions) ? "ran" : "earlier";
      }
      String text = texts.get(i).isBlank() ? "" : texts.get(i).substring(indent);
      unfinished = !state.isEmpty() && Excerpts.continues(text) ? state : "";
      rows.add(line(place, text, state, executions));
      content.printed.stream()
          .filter(log -> Place.of(log.at()).equals(Optional.of(place)))
          .forEach(log -> rows.add(printed(log)));
      if (place.equals(opened) && content.recording != null) {
        rows.addAll(
            content.recording.hasCode(place)
                ? executions(content.recording.executions(place))
                : List.of(Row.remark(3, "The compiler made no code for this line.")));
      }
    }
  }

  private boolean isOfThisStep(List<Line> executions) {
    return content.step != null
        && executions.get(executions.size() - 1).event() == content.step.event();
  }

  private Row line(Place place, String text, String state, List<Line> executions) {
    List<Span> notes = new ArrayList<>();
    if (place.equals(content.failing) && state.isEmpty()) {
      notes.add(new Span("named by the report", "quiet"));
    }
    List<Change> changes = executions.stream().flatMap(line -> line.changes().stream()).toList();
    if (!executions.isEmpty()) {
      for (Local local : executions.get(executions.size() - 1).locals()) {
        boolean isRepeated =
            local.text().length() > SHORT_VALUE && local.equals(above.put(local.name(), local));
        if (!isRepeated || local.isOutcome()) {
          notes.add(value(local));
        }
      }
    }
    int hidden = Math.max(0, changes.size() - MAX_CHANGES);
    if (hidden > 0) {
      notes.add(new Span(hidden + " earlier changes", "quiet"));
    }
    notes.addAll(changes(changes.subList(hidden, changes.size())));
    String style =
        "line "
            + (state.isEmpty() && content.step != null ? "skipped" : state)
            + (changes.isEmpty() || !state.equals("ran") ? "" : " changes")
            + (place.equals(content.failing) ? " failing" : "")
            + (place.equals(content.failing) && !state.isEmpty() ? " suspect" : "")
            + (place.equals(content.at.line()) ? " pointed" : "")
            + (place.equals(opened) || content.step == null || !state.isEmpty() ? " wraps" : "");
    Row row = Row.of(style, 0, "" + place.line(), List.of(new Span(text, "code")), notes);
    if (content.recording == null) {
      return row;
    }
    return row.doing(() -> open(place.equals(opened) ? null : place, false));
  }

  private void open(@Nullable Place place, boolean all) {
    opened = place;
    allExecutions = all;
    fill();
  }

  /** Like the hits of a breakpoint, throughout the run. */
  private List<Row> executions(List<Line> lines) {
    if (lines.isEmpty()) {
      return List.of(Row.remark(3, "This node never runs this line."));
    }
    int now = content.step == null ? content.at.event() : content.step.event();
    int here = (int) lines.stream().filter(line -> line.event() < now).count();
    Function<Line, Row> row =
        line -> {
          List<Span> values = new ArrayList<>();
          line.locals().forEach(local -> values.add(value(local)));
          values.addAll(changes(line.changes()));
          String when = line.event() == now ? " here" : "";
          return Row.of("detail wraps" + when, 3, Row.eventName(line.event()), values, List.of())
              .doing(
                  () -> goTo.accept(new Position(content.at.node(), line.event(), line.place())));
        };
    return Row.around(
        lines,
        here - NEAR,
        here + NEAR + 1,
        3,
        row,
        allExecutions ? null : () -> open(opened, true));
  }

  private static List<Span> changes(List<Change> changes) {
    return changes.stream().map(change -> new Span(change.text(), "changed")).toList();
  }

  private static Span value(Local local) {
    return new Span(local.describe(), "local");
  }

  private static Row printed(TraceEvent.Log log) {
    return Row.of("detail wraps", 3, "prints", List.of(new Span(log.text(), "code")), List.of());
  }
}
