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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.debug.ExecutedLine;
import paxoslab.debug.LineValue;
import paxoslab.debug.NodeStep;
import paxoslab.debug.Position;
import paxoslab.debug.Recording;
import paxoslab.debug.VariableChange;
import paxoslab.trace.TraceEvent;
import paxoslab.util.Phrases;
import paxoslab.visualizer.view.debugger.Excerpts.Excerpt;
import paxoslab.visualizer.view.debugger.Row.Span;
import paxoslab.wire.Place;

/**
 * The debugger's source listing for one step, which is the code that a node ran for one message,
 * timer or call. It shows excerpts around the lines that ran, or a whole file on request. Beside
 * each line that ran are its local values and the fields that it changed, and below it is anything
 * that it printed.
 *
 * <p>A click on a line expands it to list its executions throughout the run, like the hits of a
 * breakpoint. A {@link Place} is a line of source code, and an {@link ExecutedLine} is one
 * execution of it.
 */
final class LineList extends RowList {
  /** The number of a line's executions shown on either side of the current one. */
  private static final int NEARBY_EXECUTIONS = 3;

  /** A longer value is shown only on the first line that has it. */
  private static final int MAX_REPEATED_VALUE_CHARS = 40;

  private static final double VALUES_COLUMN_FRACTION = 0.6;

  /** The indentation level of the rows below a source line. */
  private static final int DETAIL_DEPTH = 3;

  /** The number of latest changes shown for one execution. A click lists all. */
  private static final int MAX_CHANGES = 3;

  /**
   * The list's content.
   *
   * @param position the node and event to show, and perhaps a line to point out
   * @param sources the lines of each source file, by file name
   * @param file the file to show in full; null for excerpts of the step
   * @param recording everything that the node executed in the run; null if that isn't available
   * @param step the step to show; null if no lines were recorded
   * @param blamedLine the line that the failure report blames, if the failure is in this step
   * @param printed what the step printed
   */
  record Content(
      Position position,
      Map<String, List<String>> sources,
      @Nullable String file,
      @Nullable Recording recording,
      @Nullable NodeStep step,
      @Nullable Place blamedLine,
      List<TraceEvent.Log> printed) {
    static final Content EMPTY =
        new Content(
            new Position(/* node= */ 0, /* event= */ -1, /* line= */ null),
            Map.of(),
            /* file= */ null,
            /* recording= */ null,
            /* step= */ null,
            /* blamedLine= */ null,
            List.of());
  }

  /** Whether a source line ran. */
  private enum Coverage {
    RAN_IN_STEP,
    /** A task ran the line in an earlier step, and then waited until this one. */
    RAN_EARLIER,
    NOT_RUN
  }

  private Content content = Content.EMPTY;
  private Map<Place, List<ExecutedLine>> executionsByLine = Map.of();

  private Map<Place, ExecutedLine> shownExecutions = Map.of();

  /** The line whose executions are listed; null for none. */
  private @Nullable Place expandedLine;

  private boolean showsAllExecutions;

  /** While the rows are built, the last long value shown for each local variable's name. */
  private final Map<String, LineValue> lastLongValues = new HashMap<>();

  LineList(Consumer<Position> goTo) {
    super("code", "Lines that ran", VALUES_COLUMN_FRACTION, goTo);
  }

  void show(Content newContent) {
    if (newContent.equals(content)) {
      return;
    }
    content = newContent;
    List<ExecutedLine> lines =
        newContent.step == null
            ? List.of()
            : Stream.concat(
                    newContent.step.earlierLines().stream(), newContent.step.lines().stream())
                .toList();
    executionsByLine =
        lines.stream()
            .collect(
                Collectors.groupingBy(
                    ExecutedLine::place, LinkedHashMap::new, Collectors.toList()));
    shownExecutions = ShownExecutions.around(focus(lines), lines);
    rebuildRows();
    // Scroll to the most relevant line, which is found by the classes that styleClasses gave it.
    firstRowWithStyle("pointed", "suspect")
        .ifPresentOrElse(
            this::scrollToMiddle,
            () -> firstRowWithStyle("ran", "failing", "line").ifPresent(this::scrollNearTop));
  }

  /**
   * The position of the execution that matters most: the last change made by a line that the user
   * was led to, or else the execution that got furthest in the blamed statement, or else the end.
   */
  private int focus(List<ExecutedLine> lines) {
    Place pointed = content.position.line();
    Place blamed = content.blamedLine;
    List<Place> places = lines.stream().map(ExecutedLine::place).toList();
    if (pointed != null && !pointed.equals(blamed) && places.contains(pointed)) {
      return IntStream.range(0, lines.size())
          .filter(i -> places.get(i).equals(pointed) && !lines.get(i).changes().isEmpty())
          .max()
          .orElse(places.lastIndexOf(pointed));
    }
    int focus = lines.size();
    if (blamed != null) {
      List<String> source = source(blamed.file());
      for (int number = Math.max(1, blamed.line()); number <= source.size(); number++) {
        int last = places.lastIndexOf(new Place(blamed.file(), number));
        focus = last < 0 ? focus : last;
        if (!Excerpts.continuesOnNextLine(source.get(number - 1))) {
          break;
        }
      }
    }
    return focus;
  }

  private void rebuildRows() {
    List<Row> rows = new ArrayList<>();
    List<Excerpt> excerpts = excerpts();
    lastLongValues.clear();
    for (TraceEvent.Log log : content.printed) {
      // Output normally appears below its source line. If that line isn't shown, put it first.
      boolean isLineShown =
          Place.of(log.at())
              .filter(place -> excerpts.stream().anyMatch(excerpt -> excerpt.contains(place)))
              .isPresent();
      if (!isLineShown) {
        rows.add(outputRow(log));
      }
    }
    for (Excerpt excerpt : excerpts) {
      if (content.file == null) {
        rows.add(headingRow(excerpt));
      }
      addLines(excerpt, rows);
    }
    show(rows);
  }

  private List<Excerpt> excerpts() {
    if (content.file != null) {
      return List.of(new Excerpt(content.file, 1, source(content.file).size()));
    }
    List<Place> places = new ArrayList<>(executionsByLine.keySet());
    Stream.of(content.blamedLine, content.position.line())
        .filter(Objects::nonNull)
        .forEach(places::add);
    return Excerpts.around(places, content.sources);
  }

  private List<String> source(String file) {
    return content.sources.getOrDefault(file, List.of());
  }

  private Row headingRow(Excerpt excerpt) {
    String method =
        executionsByLine.entrySet().stream()
            .filter(entry -> excerpt.contains(entry.getKey()))
            .map(entry -> " · " + entry.getValue().getFirst().method())
            .findFirst()
            .orElse("");
    return Row.of(
        "excerpt", /* depth= */ 0, /* head= */ "", new Span(excerpt.file() + method, "quiet"));
  }

  /** Returns an excerpt's lines without their common indentation. */
  private List<String> unindentedLines(Excerpt excerpt) {
    List<String> texts =
        source(excerpt.file()).subList(excerpt.first() - 1, excerpt.last()).stream()
            .map(text -> text.replace("\t", "    "))
            .toList();
    int commonIndent =
        texts.stream()
            .filter(text -> !text.isBlank())
            .mapToInt(text -> text.length() - text.stripLeading().length())
            .min()
            .orElse(0);
    return texts.stream().map(text -> text.isBlank() ? "" : text.substring(commonIndent)).toList();
  }

  private void addLines(Excerpt excerpt, List<Row> rows) {
    List<String> texts = unindentedLines(excerpt);
    // The continuation lines of a statement inherit the coverage of the line before.
    Coverage inherited = Coverage.NOT_RUN;
    for (int i = 0; i < texts.size(); i++) {
      Place place = new Place(excerpt.file(), excerpt.first() + i);
      List<ExecutedLine> executions = executionsByLine.getOrDefault(place, List.of());
      Coverage coverage = inherited;
      if (!executions.isEmpty()) {
        coverage = isOfThisStep(executions) ? Coverage.RAN_IN_STEP : Coverage.RAN_EARLIER;
      }
      String text = texts.get(i);
      inherited =
          coverage != Coverage.NOT_RUN && Excerpts.continuesOnNextLine(text)
              ? coverage
              : Coverage.NOT_RUN;
      rows.add(sourceRow(place, text, coverage, executions));
      content.printed.stream()
          .filter(log -> Place.of(log.at()).equals(Optional.of(place)))
          .forEach(log -> rows.add(outputRow(log)));
      if (place.equals(expandedLine) && content.recording != null) {
        rows.addAll(executionRows(place, content.recording));
      }
    }
  }

  private boolean isOfThisStep(List<ExecutedLine> executions) {
    return content.step != null && executions.getLast().event() == content.step.event();
  }

  private Row sourceRow(
      Place place, String text, Coverage coverage, List<ExecutedLine> executions) {
    List<Span> notes = new ArrayList<>();
    if (place.equals(content.blamedLine) && coverage == Coverage.NOT_RUN) {
      notes.add(new Span("named by the report", "quiet"));
    }
    ExecutedLine shown = shownExecutions.get(place);
    List<VariableChange> ownChanges = shown == null ? List.of() : shown.changes();
    if (shown != null) {
      addLocalValues(shown, notes);
    } else if (!executions.isEmpty()) {
      notes.add(new Span("ran in another pass", "quiet"));
    }
    List<VariableChange> listed =
        ownChanges.subList(Math.max(0, ownChanges.size() - MAX_CHANGES), ownChanges.size());
    notes.addAll(changeSpans(listed));
    List<VariableChange> changes =
        executions.stream().flatMap(line -> line.changes().stream()).toList();
    if (changes.size() > listed.size()) {
      notes.add(new Span(Phrases.count(changes.size() - listed.size(), "other change"), "quiet"));
    }
    String style = styleClasses(place, coverage, changes);
    Row row =
        Row.of(style, /* depth= */ 0, "" + place.line(), List.of(new Span(text, "code")), notes);
    return content.recording == null ? row : row.withAction(() -> toggleExecutions(place));
  }

  /**
   * Adds an execution's local values, except long ones already shown above. A result or exception
   * is always added.
   */
  private void addLocalValues(ExecutedLine execution, List<Span> notes) {
    for (LineValue local : execution.locals()) {
      boolean isRepeated = false;
      if (local.text().length() > MAX_REPEATED_VALUE_CHARS) {
        LineValue previous = lastLongValues.put(local.name(), local);
        isRepeated = local.equals(previous);
      }
      if (!isRepeated || local.isOutcome()) {
        notes.add(valueSpan(local));
      }
    }
  }

  private String styleClasses(Place place, Coverage coverage, List<VariableChange> changes) {
    String coverageStyle =
        switch (coverage) {
          case RAN_IN_STEP -> changes.isEmpty() ? "ran" : "ran changes";
          case RAN_EARLIER -> "earlier";
          case NOT_RUN -> content.step == null ? "" : "skipped";
        };
    boolean hasRun = coverage != Coverage.NOT_RUN;
    boolean isBlamed = place.equals(content.blamedLine);
    boolean wraps = hasRun || content.step == null || place.equals(expandedLine);
    return "line "
        + coverageStyle
        + (isBlamed ? " failing" : "")
        + (isBlamed && hasRun ? " suspect" : "")
        + (place.equals(content.position.line()) ? " pointed" : "")
        + (wraps ? " wraps" : "");
  }

  // ---- the executions of an expanded line ----

  private void toggleExecutions(Place place) {
    expandedLine = place.equals(expandedLine) ? null : place;
    showsAllExecutions = false;
    rebuildRows();
  }

  private void showAllExecutions() {
    showsAllExecutions = true;
    rebuildRows();
  }

  /**
   * Lists a line's executions around the current step, or all of them if the user has asked for
   * that.
   */
  private List<Row> executionRows(Place place, Recording recording) {
    if (!recording.hasCode(place)) {
      return List.of(Row.remark(DETAIL_DEPTH, "The compiler made no code for this line."));
    }
    List<ExecutedLine> executions = recording.executions(place);
    if (executions.isEmpty()) {
      return List.of(Row.remark(DETAIL_DEPTH, "This node never runs this line."));
    }
    int currentEvent = content.step == null ? content.position.event() : content.step.event();
    Function<ExecutedLine, Row> toRow = execution -> executionRow(execution, currentEvent);
    if (showsAllExecutions) {
      return executions.stream().map(toRow).toList();
    }
    int earlierCount =
        (int) executions.stream().filter(line -> line.event() < currentEvent).count();
    int start = earlierCount - NEARBY_EXECUTIONS;
    int end = earlierCount + NEARBY_EXECUTIONS + 1;
    return Row.forRange(executions, start, end, DETAIL_DEPTH, toRow, this::showAllExecutions);
  }

  private Row executionRow(ExecutedLine execution, int currentEvent) {
    List<Span> values = new ArrayList<>();
    execution.locals().forEach(local -> values.add(valueSpan(local)));
    values.addAll(changeSpans(execution.changes()));
    String style = "detail wraps" + (execution.event() == currentEvent ? " here" : "");
    return Row.of(style, DETAIL_DEPTH, Row.eventName(execution.event()), values, List.of())
        .withAction(() ->
            goTo.accept(
                new Position(content.position.node(), execution.event(), execution.place())));
  }

  private static List<Span> changeSpans(List<VariableChange> changes) {
    return changes.stream().map(change -> new Span(change.text(), "changed")).toList();
  }

  private static Span valueSpan(LineValue local) {
    return new Span(local.describe(), "local");
  }

  private static Row outputRow(TraceEvent.Log log) {
    return Row.of("detail wraps", DETAIL_DEPTH, "prints", new Span(log.text(), "code"));
  }
}
