package paxoslab.cli.run;

import static paxoslab.cli.run.DebuggerLayout.MAX_LIST_ROWS;
import static paxoslab.cli.run.DebuggerLayout.MAX_WIDTH;
import static paxoslab.cli.run.DebuggerLayout.joinRows;
import static paxoslab.cli.run.DebuggerLayout.wrap;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import paxoslab.debug.ExecutedLine;
import paxoslab.debug.NodeStep;
import paxoslab.debug.VariableChange;
import paxoslab.debug.Wait;
import paxoslab.wire.Place;

/**
 * Formats the lists that {@code ./lab vars} prints: the changes of a field, the executions of a
 * source line, and the tasks that are waiting.
 *
 * @param stepText supplies the source code, the format of values and the level of detail
 */
record DebuggerLists(StepText stepText) {
  private static final int MAX_WAIT_ENTRIES = 8;
  private static final int MAX_CALLERS = 8;
  private static final String INDENT = " ".repeat(8);
  private static final String CONTINUATION_INDENT = " ".repeat(12);

  /** Returns a row for each change, with its event on the left and its source line on the right. */
  String changes(List<VariableChange> changes) {
    List<String> rows =
        changes.stream()
            .map(change -> changeRow(change, change.describe(), placeAndCaller(change)))
            .toList();
    return joinRows(rows, stepText.detail(), MAX_LIST_ROWS, "changes");
  }

  private static String changeRow(VariableChange change, String text, String location) {
    String event = eventColumn(change.event());
    int gap = MAX_WIDTH - event.length() - text.length() - location.length();
    if (gap >= 2) {
      return (event + text + " ".repeat(gap) + location).stripTrailing() + "\n";
    }
    String wrapped = wrap(event, CONTINUATION_INDENT, text);
    return location.isEmpty() ? wrapped : wrapped + ("%" + MAX_WIDTH + "s\n").formatted(location);
  }

  private static String placeAndCaller(VariableChange change) {
    Place place = change.place();
    Place caller = change.caller();
    if (place == null) {
      return "";
    } else if (caller == null || caller.equals(place)) {
      return place.toString();
    }
    return place + " from " + (caller.file().equals(place.file()) ? caller.line() : caller);
  }

  /** Returns a row for each execution of one source line, with its event and its values. */
  String executions(List<ExecutedLine> executions) {
    List<String> rows = new ArrayList<>();
    for (ExecutedLine execution : executions) {
      String event = eventColumn(execution.event());
      StringBuilder row = new StringBuilder();
      for (String annotation : stepText.annotations(execution, /* shownValues= */ Map.of())) {
        row.append(wrap(row.isEmpty() ? event : INDENT, CONTINUATION_INDENT, annotation));
      }
      rows.add(row.isEmpty() ? event.stripTrailing() + "\n" : row.toString());
    }
    return joinRows(rows, stepText.detail(), MAX_LIST_ROWS, "executions");
  }

  /** Lists waiting tasks. Tasks with the same kind of wait and the same stack share an entry. */
  String waits(List<Wait> waits) {
    Map<List<?>, List<Wait>> groups =
        waits.stream()
            .collect(
                Collectors.groupingBy(
                    wait -> List.of(wait.kind(), wait.stack()),
                    LinkedHashMap::new,
                    Collectors.toList()));
    List<String> entries = groups.values().stream().map(this::waitEntry).toList();
    return joinRows(entries, stepText.detail(), MAX_WAIT_ENTRIES, "places");
  }

  private String waitEntry(List<Wait> group) {
    Wait first = group.getFirst();
    String others = group.size() == 1 ? "" : " (and %d more like it)".formatted(group.size() - 1);
    String since = first.since() < 0 ? "the start" : "event " + first.since();
    Place waitingLine = first.stack().getFirst();
    String callers =
        first.stack().stream()
            .skip(1)
            .limit(MAX_CALLERS)
            .map(Place::toString)
            .collect(Collectors.joining(", "));
    return wrap(
            "  ", "    ", "%s: %s since %s%s".formatted(first.task(), first.text(), since, others))
        + wrap("    " + waitingLine + "  ", INDENT, stepText.sourceAt(waitingLine))
        + (callers.isEmpty() ? "" : wrap("    called from ", INDENT, callers));
  }

  /**
   * Returns the event's id, right-aligned, or a label for code that ran before or after all events.
   */
  private static String eventColumn(int event) {
    String label = String.valueOf(event);
    if (event == NodeStep.TWIN_CHECK) {
      label = "check";
    } else if (event < 0) {
      label = "start";
    }
    return "%6s  ".formatted(label);
  }
}
