package paxoslab.visualizer.view.debugger;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.debug.NodeStep;

/**
 * A row of one of the debugger's lists. Copying the row puts its {@code toString()} on the
 * clipboard.
 *
 * @param style classes of the style sheet, separated by spaces
 * @param depth the indentation level
 * @param head the left column, such as a line number or a variable's name
 * @param body the main text, such as source code or a value
 * @param notes the right column
 * @param action what a click or Enter does
 * @param toggle what a click on the head's arrow does; null if the row has no children
 */
record Row(
    String style,
    int depth,
    String head,
    List<Span> body,
    List<Span> notes,
    @Nullable Runnable action,
    @Nullable Runnable toggle) {
  /** A piece of text with its class of the style sheet. */
  record Span(String text, String style) {}

  static Row of(String style, int depth, String head, List<Span> body, List<Span> notes) {
    return new Row(style, depth, head, body, notes, null, null);
  }

  static Row of(String style, int depth, String head, Span body, Span... notes) {
    return of(style, depth, head, List.of(body), List.of(notes));
  }

  /** A remark, which takes as many lines as it needs. */
  static Row remark(int depth, String text) {
    return of("remark wraps", depth, "", new Span(text, "quiet"));
  }

  static String eventName(int event) {
    if (event == NodeStep.TWIN_CHECK) {
      return "check";
    }
    return event < 0 ? "start" : "event " + event;
  }

  /**
   * Returns rows for the items from index {@code first} up to but excluding {@code end}; both are
   * clamped to the list. The items omitted on either side are replaced by a row that counts them,
   * and that runs {@code showAll} when clicked.
   */
  static <T> List<Row> forRange(
      List<T> items, int first, int end, int depth, Function<T, Row> toRow, Runnable showAll) {
    int from = Math.max(0, first);
    int to = Math.min(items.size(), end);
    List<Row> rows = new ArrayList<>();
    if (from > 0) {
      rows.add(remark(depth, from + " earlier; click to show all").withAction(showAll));
    }
    items.subList(from, to).forEach(item -> rows.add(toRow.apply(item)));
    if (to < items.size()) {
      rows.add(remark(depth, items.size() - to + " later; click to show all").withAction(showAll));
    }
    return rows;
  }

  Row withAction(Runnable onClick) {
    return new Row(style, depth, head, body, notes, onClick, toggle);
  }

  boolean hasStyle(String styleClass) {
    return List.of(style.split(" ")).contains(styleClass);
  }

  @Override
  public String toString() {
    return Stream.concat(
            Stream.of(head), Stream.concat(body.stream(), notes.stream()).map(Span::text))
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining("  "));
  }
}
