package paxoslab.cli.run;

import static paxoslab.cli.run.DebuggerLayout.MAX_LIST_ROWS;
import static paxoslab.cli.run.DebuggerLayout.MAX_WIDTH;
import static paxoslab.cli.run.DebuggerLayout.joinRows;
import static paxoslab.cli.run.DebuggerLayout.wrap;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.run.DebuggerLayout.Detail;
import paxoslab.debug.ExecutedLine;
import paxoslab.debug.LineValue;
import paxoslab.debug.NodeStep;
import paxoslab.report.Screen;
import paxoslab.solution.SourceLine;
import paxoslab.wire.Brief;
import paxoslab.wire.Place;

/**
 * Lists the lines of a student's code that ran in one step, for {@code ./lab vars} and {@code ./lab
 * why --code}. A <i>step</i> is everything that one node executes for one message, timer or call.
 * Each line is followed by its values (│) and by the fields that it changed (*):
 *
 * <pre>{@code
 *   Acceptor.java
 *     41  if (ballot <= promised) return false;
 *           │ ballot = 5, promised = 3
 * >   42  promised = ballot;
 *           * promised 3 → 5
 * }</pre>
 *
 * <p>A {@link Place} is a source line, an {@link ExecutedLine} is one execution of it, and a
 * <i>row</i> is an execution that the listing shows. If the step resumes a task that was waiting,
 * the listing begins with the lines that the task ran at earlier events.
 *
 * <p>An abbreviated listing is shortened in two stages. It first hides repeated executions that
 * show nothing new. If it is still long, it keeps only its first rows and the rows around the
 * <i>focus</i>, a source line that the caller chooses.
 *
 * @param sources the lines of each source file, by file name
 * @param markedLine the line that the failure report blames, which gets a {@code >}; null if there
 *     is none
 * @param command the {@code ./lab vars} command for this run, which hints in the listing quote
 */
record StepText(
    Map<String, List<String>> sources, @Nullable Place markedLine, Detail detail, String command) {
  /** A longer listing loses rows from its middle. */
  private static final int MAX_ROWS = 70;

  /** Cutting off the rows after the focus never makes a listing shorter than this. */
  private static final int MIN_ROWS = 30;

  /** How many rows a shortened listing keeps at its start, and after its focus. */
  private static final int CONTEXT_ROWS = 5;

  /** How many times a source line is shown before its executions may be hidden. */
  private static final int MAX_REPEATS = 3;

  /** Code is indented by one space for each level of calls, up to this many. */
  private static final int MAX_CALL_INDENT = 5;

  /** Values share a line of output while their combined length is below this. */
  private static final int MAX_VALUES_WIDTH = MAX_WIDTH - 20;

  private static final String HIDDEN_MARKER = "     …\n";

  /**
   * An executed line that the listing shows.
   *
   * @param nextPlace the line that ran next, not counting the methods that this one called; null if
   *     none did
   * @param hiddenBefore the hidden executions between the previous row and this one
   */
  private record Row(
      ExecutedLine line, @Nullable Place nextPlace, List<ExecutedLine> hiddenBefore) {}

  /**
   * Returns the listing of a step, in the order of execution.
   *
   * @param focus the line whose last execution must stay visible; null to keep the end of the step
   *     visible
   */
  String lines(NodeStep step, @Nullable Place focus) {
    List<ExecutedLine> lines = relevantLines(step, focus);
    List<Row> rows = hideRepeats(lines, /* isCompared= */ _ -> true);
    if (isAbbreviated() && endIndex(rows, focus) > MAX_ROWS) {
      // A long loop has new values in every iteration, so compare only results and exceptions.
      rows = hideRepeats(lines, LineValue::isOutcome);
    }

    String preamble =
        DebuggerLayout.notices(step.notices()) + changesWithoutLine(step) + hiddenCountNote(rows);
    if (!isAbbreviated()) {
      return preamble + formatRows(rows, step);
    }
    boolean focusIsMarked = focus != null && focus.equals(markedLine);
    return preamble
        + formatAroundFocus(rows, step, focus)
        + (focusIsMarked ? recapOfMarkedLine(rows, step) : "");
  }

  /** Returns the listing of a step's first lines, whose last one is the focus. */
  String firstLines(NodeStep step, int count) {
    List<ExecutedLine> kept = step.lines().subList(0, count);
    NodeStep beginning =
        new NodeStep(
            step.event(), step.events(), step.earlierLines(), kept, step.changes(), step.notices());
    return lines(beginning, kept.get(count - 1).place())
        + omissionNote(step.lines().size() - count);
  }

  private boolean isAbbreviated() {
    return detail == Detail.ABBREVIATED;
  }

  /**
   * Returns the lines to list. Of earlier events, an abbreviated listing keeps only the task that
   * ran the focus.
   */
  private List<ExecutedLine> relevantLines(NodeStep step, @Nullable Place focus) {
    List<ExecutedLine> lines =
        Stream.concat(step.earlierLines().stream(), step.lines().stream()).toList();
    int focusIndex = lines.stream().map(ExecutedLine::place).toList().lastIndexOf(focus);
    if (focusIndex < 0 || !isAbbreviated()) {
      return lines;
    }
    int focusTask = lines.get(focusIndex).task();
    return lines.stream()
        .filter(line -> line.event() == step.event() || line.task() == focusTask)
        .toList();
  }

  /**
   * Turns executions into rows. A source line gets rows for its first few executions and its last.
   * An abbreviated listing hides those in between, unless they change a field or have new values.
   *
   * @param isCompared selects the values that can make an execution count as new
   */
  private List<Row> hideRepeats(List<ExecutedLine> lines, Predicate<LineValue> isCompared) {
    Map<Place, Integer> executionsSoFar = new HashMap<>();
    Map<Place, Long> totalExecutions =
        lines.stream().collect(Collectors.groupingBy(ExecutedLine::place, Collectors.counting()));
    Set<List<?>> seenValues = new HashSet<>(); // Pairs of a source line and its compared values.
    List<Row> rows = new ArrayList<>();
    List<ExecutedLine> hidden = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      ExecutedLine line = lines.get(i);
      int count = executionsSoFar.merge(line.place(), 1, Integer::sum);
      boolean hasNewValues =
          seenValues.add(List.of(line.place(), line.locals().stream().filter(isCompared).toList()));
      if (isOnlyClosingBrackets(line)) {
        continue;
      }
      boolean isInBetween =
          count > MAX_REPEATS && count < totalExecutions.getOrDefault(line.place(), 0L);
      if (isAbbreviated() && isInBetween && line.changes().isEmpty() && !hasNewValues) {
        hidden.add(line);
      } else {
        rows.add(new Row(line, nextPlaceSkippingCalls(lines, i), hidden));
        hidden = new ArrayList<>();
      }
    }
    return rows;
  }

  private boolean isOnlyClosingBrackets(ExecutedLine line) {
    return line.changes().isEmpty()
        && line.locals().isEmpty()
        && sourceAt(line.place()).matches("[\\s});]*");
  }

  private static @Nullable Place nextPlaceSkippingCalls(List<ExecutedLine> lines, int index) {
    int depth = lines.get(index).depth();
    for (ExecutedLine later : lines.subList(index + 1, lines.size())) {
      if (later.depth() <= depth) {
        return later.place();
      }
    }
    return null;
  }

  /** Returns the index after the last row that an abbreviated listing shows. */
  private static int endIndex(List<Row> rows, @Nullable Place focus) {
    int focusIndex = lastIndexOf(rows, focus);
    int end = Math.max(MIN_ROWS, focusIndex + 1 + CONTEXT_ROWS);
    boolean cutSavesSpace = rows.size() - end > 1; // The note on omitted rows takes a line too.
    return focusIndex >= 0 && cutSavesSpace ? end : rows.size();
  }

  private static int lastIndexOf(List<Row> rows, @Nullable Place place) {
    return rows.stream().map(row -> row.line.place()).toList().lastIndexOf(place);
  }

  /** Lists the changes of fields that the recording couldn't attribute to a source line. */
  private String changesWithoutLine(NodeStep step) {
    List<String> changes =
        step.changes().stream()
            .filter(change -> change.place() == null)
            .map(change -> wrap("       * ", "           ", change.text()))
            .toList();
    return changes.isEmpty()
        ? ""
        : "  Changed at an unknown line\n" + joinRows(changes, detail, MAX_LIST_ROWS, "changes");
  }

  private static String hiddenCountNote(List<Row> rows) {
    int count = rows.stream().mapToInt(row -> row.hiddenBefore.size()).sum();
    return count == 0
        ? ""
        : "  (… hides further executions, %d in all; --all of ./lab vars shows them)\n"
            .formatted(count);
  }

  /**
   * Formats the rows until shortly after the focus. If there are too many, it omits some after the
   * first few.
   */
  private String formatAroundFocus(List<Row> rows, NodeStep step, @Nullable Place focus) {
    int end = endIndex(rows, focus);
    String trailer = end < rows.size() ? omissionNote(rows.size() - end) : "";
    int excess = end - MAX_ROWS;
    if (excess <= 1) { // Replacing one row by a note saves nothing.
      return formatRows(rows.subList(0, end), step) + trailer;
    }
    return formatRows(rows.subList(0, CONTEXT_ROWS), step)
        + omissionNote(excess)
        + formatRows(rows.subList(CONTEXT_ROWS + excess, end), step)
        + trailer;
  }

  private String omissionNote(int count) {
    return "  … %d more lines; add --all to %s\n".formatted(count, command);
  }

  /**
   * Repeats the rows that lead to the marked line, if later rows have scrolled them off the
   * terminal.
   */
  private String recapOfMarkedLine(List<Row> rows, NodeStep step) {
    int markedIndex = lastIndexOf(rows, markedLine);
    int end = endIndex(rows, markedLine);
    if (markedIndex < 0 || markedIndex + 1 == end) {
      return "";
    }
    // The marked row and the two before it should still be on the screen when the listing ends.
    String tail = formatRows(rows.subList(Math.max(0, markedIndex - 2), end), step);
    if (tail.lines().count() <= Screen.CODE_ROWS) {
      return "";
    }
    return "\nAgain, up to the marked line\n"
        + formatRows(
            rows.subList(Math.max(0, markedIndex - Screen.CODE_ROWS), markedIndex + 1), step);
  }

  /**
   * Formats rows as a self-contained passage, which begins with a heading and assumes that no
   * values were shown before.
   */
  private String formatRows(List<Row> rows, NodeStep step) {
    StringBuilder out = new StringBuilder();
    Map<String, String> shownValues = new HashMap<>();
    ExecutedLine previous = null;
    for (Row row : rows) {
      // If an event begins with hidden executions, their marker belongs below that event's heading.
      int event = row.line.event();
      boolean beginsEvent = previous == null || previous.event() != event;
      long hiddenBelowHeading =
          beginsEvent ? row.hiddenBefore.stream().filter(line -> line.event() == event).count() : 0;
      long hiddenAboveHeading = row.hiddenBefore.size() - hiddenBelowHeading;
      out.append(hiddenAboveHeading > 0 ? HIDDEN_MARKER : "")
          .append(heading(previous, row.line, step))
          .append(hiddenBelowHeading > 0 ? HIDDEN_MARKER : "")
          .append(formatRow(row, annotations(row.line, shownValues)));
      row.line.locals().forEach(local -> shownValues.put(local.name(), local.text()));
      previous = row.line;
    }
    return out.toString();
  }

  /**
   * Returns a heading if a line begins another file, another event or the simulator's queries of
   * the peer; otherwise no text.
   */
  private static String heading(@Nullable ExecutedLine previous, ExecutedLine line, NodeStep step) {
    String file = line.place().file();
    boolean beginsSimulatorQuery = line.inPoll() && (previous == null || !previous.inPoll());
    if (beginsSimulatorQuery) {
      return "  %s, when the simulator then calls status, min or max\n".formatted(file);
    }
    // A passage may begin after omitted rows, so it names its event if the listing has several.
    boolean hasOtherEvents = !step.earlierLines().isEmpty() || line.event() != step.event();
    boolean namesEvent = previous == null ? hasOtherEvents : previous.event() != line.event();
    if (namesEvent) {
      String template =
          line.event() == step.event() ? "now, at %s" : "earlier, at %s, before the task waited";
      String event = line.event() < 0 ? "the start" : "event " + line.event();
      return "  %s, %s\n".formatted(file, template.formatted(event));
    }
    boolean beginsFile = previous == null || !previous.place().file().equals(file);
    return beginsFile ? "  " + file + "\n" : "";
  }

  private String formatRow(Row row, List<String> annotations) {
    Place place = row.line.place();
    // In a condition that spans several lines, javac gives no line number to a continuation line
    // without a call. So append the continuation lines, up to the one that was recorded next.
    String continuation =
        SourceLine.restOfCondition(
            sources.getOrDefault(place.file(), List.of()),
            place.line(),
            lineNumber -> !new Place(place.file(), lineNumber).equals(row.nextPlace));
    String code = sourceAt(place) + Brief.oneLine(continuation);
    String indent = " ".repeat(Math.min(row.line.depth(), MAX_CALL_INDENT));
    String margin = " ".repeat(8) + indent;
    String mark = place.equals(markedLine) ? ">" : " ";
    return wrap("%s%5d  %s".formatted(mark, place.line(), indent), margin + "    ", code)
        + annotations.stream()
            .map(annotation -> wrap(margin + "  ", margin + "      ", annotation))
            .collect(Collectors.joining());
  }

  /**
   * Returns the lines of output that follow an executed line: its values, and then its changes of
   * fields.
   *
   * @param shownValues the value last shown for each variable, which an abbreviated listing repeats
   *     only on the marked line
   */
  List<String> annotations(ExecutedLine line, Map<String, String> shownValues) {
    boolean showsAllValues = !isAbbreviated() || line.place().equals(markedLine);
    List<String> annotations = new ArrayList<>();
    for (LineValue local : line.locals()) {
      boolean isAlreadyShown =
          local.differences().isEmpty() && local.text().equals(shownValues.get(local.name()));
      if (showsAllValues || local.isOutcome() || !isAlreadyShown) {
        String value = local.describe();
        int last = annotations.size() - 1;
        if (last >= 0 && annotations.get(last).length() + value.length() < MAX_VALUES_WIDTH) {
          annotations.set(last, annotations.get(last) + ", " + value);
        } else {
          annotations.add("│ " + value);
        }
      }
    }
    line.changes().forEach(change -> annotations.add("* " + change.text()));
    return annotations;
  }

  /**
   * Returns the text of a source line without its indent. A line that doesn't exist counts as
   * blank.
   */
  String sourceAt(Place place) {
    List<String> lines = sources.getOrDefault(place.file(), List.of());
    return place.line() < 1 || place.line() > lines.size()
        ? ""
        : Brief.oneLine(lines.get(place.line() - 1).strip());
  }
}
