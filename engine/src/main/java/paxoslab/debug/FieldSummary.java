package paxoslab.debug;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import paxoslab.recorder.Tape.Shape;

/**
 * Summarizes a field of a node in a few words, for {@link NodeFields}.
 *
 * <p>A <i>selector</i> picks the field by names joined with dots, such as {@code view.number}. The
 * first name may be a field of the node or of one of its helper objects. After a collection, the
 * next name selects that field of each item, so {@code log.term} may yield {@code 1, 1, 2}.
 */
final class FieldSummary {
  private static final int MIN_RANGE_LENGTH = 3;

  private FieldSummary() {}

  /**
   * A variable's text. A collection of mutable objects is shown by its keys, as in {@code 0–3, 7}.
   */
  static String text(Variable variable) {
    return variable.value().holdsMutableObjects()
        ? joinWithRanges(variable.children().stream().map(FieldSummary::key).toList())
        : variable.text();
  }

  /** Summarizes the first of the fields that the selector matches; empty if it selects nothing. */
  static Optional<String> select(String selector, List<Variable> fields) {
    List<String> names = List.of(selector.split("\\.", -1));
    for (Variable field : fields) {
      if (field.path().equals(selector)) {
        return selectWithin(field, List.of());
      } else if (field.name().equals(names.getFirst())) {
        return selectWithin(field, withoutFirst(names));
      }
    }
    return Optional.empty();
  }

  /** Follows a selector's remaining names from a variable. */
  private static Optional<String> selectWithin(Variable variable, List<String> names) {
    HeapValue value = variable.value();
    if (names.isEmpty()) {
      String text = text(variable);
      boolean bracketed = value.isCollection() && !value.holdsMutableObjects();
      return Optional.of(bracketed ? withoutBrackets(text) : text);
    } else if (!value.isCollection()) {
      return variable.children().stream()
          .filter(part -> part.name().equals(names.getFirst()))
          .findFirst()
          .flatMap(part -> selectWithin(part, withoutFirst(names)));
    }
    List<String> items = new ArrayList<>();
    for (Variable item : variable.children()) {
      // The student may have named the field differently. Then show the whole item.
      String text = selectWithin(item, names).orElseGet(item::text);
      if (!text.isEmpty()) {
        boolean showsKey = value.hasShape(Shape.MAP) && !item.isMutableObject();
        items.add(showsKey ? key(item) + "=" + text : text);
      }
    }
    return Optional.of(joinWithRanges(items));
  }

  private static List<String> withoutFirst(List<String> names) {
    return names.subList(1, names.size());
  }

  private static String key(Variable item) {
    return withoutBrackets(item.name());
  }

  private static String withoutBrackets(String text) {
    return text.substring(1, text.length() - 1);
  }

  /** Joins texts with commas, and shortens three or more consecutive numbers to a range. */
  private static String joinWithRanges(List<String> texts) {
    List<String> parts = new ArrayList<>();
    int first = 0;
    while (first < texts.size()) {
      int last = first;
      while (last + 1 < texts.size() && areConsecutive(texts.get(last), texts.get(last + 1))) {
        last++;
      }
      if (last - first + 1 >= MIN_RANGE_LENGTH) {
        parts.add(texts.get(first) + "–" + texts.get(last));
        first = last + 1;
      } else {
        parts.add(texts.get(first));
        first++;
      }
    }
    return String.join(", ", parts);
  }

  private static boolean areConsecutive(String number, String next) {
    return number.matches("\\d{1,9}") && next.equals(String.valueOf(Long.parseLong(number) + 1));
  }
}
