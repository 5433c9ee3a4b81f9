package paxoslab.host.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;
import paxoslab.wire.ValueText;

/** Compares two values. The order of a list doesn't count, because it may come from a map. */
final class ValueDifference {
  private static final int MAX_TEXT_LENGTH = 100;

  private ValueDifference() {}

  /**
   * The first difference, such as {@code the result.value is "" instead of "a"}.
   *
   * @param name what the value is called
   */
  static Optional<String> describe(String name, Value actual, Value expected) {
    if (actual.equals(expected)) {
      return Optional.empty();
    } else if (actual instanceof Value.Sequence actualList
        && expected instanceof Value.Sequence expectedList) {
      return compareLists(name, actualList.items(), expectedList.items());
    } else if (actual instanceof Value.Struct actualRecord
        && expected instanceof Value.Struct expectedRecord
        && actualRecord.type().equals(expectedRecord.type())) {
      Optional<String> first = Optional.empty();
      for (int i = 0; i < actualRecord.fields().size() && first.isEmpty(); i++) {
        Value.Field field = actualRecord.fields().get(i);
        first =
            describe(
                name + "." + field.name(), field.value(), expectedRecord.fields().get(i).value());
      }
      return first;
    }
    boolean lookEqual = format(actual).equals(format(expected));
    return Optional.of(
        "%s is %s instead of %s"
            .formatted(
                name,
                lookEqual ? Brief.beside(actual, expected) : format(actual),
                lookEqual ? Brief.beside(expected, actual) : format(expected)));
  }

  private static Optional<String> compareLists(
      String name, List<Value> actual, List<Value> expected) {
    List<Value> extra = without(actual, expected);
    List<Value> missing = without(expected, actual);
    if (extra.size() > missing.size()) {
      return Optional.of(describeLengths(name, actual, expected, "also has", extra, missing));
    } else if (missing.size() > extra.size()) {
      return Optional.of(describeLengths(name, actual, expected, "lacks", missing, extra));
    }
    return extra.isEmpty()
        ? Optional.empty()
        : describe(
            name + "[" + actual.indexOf(extra.getFirst()) + "]",
            extra.getFirst(),
            missing.getFirst());
  }

  /**
   * Describes lists of different lengths. A surplus item is named only if all other items match.
   */
  private static String describeLengths(
      String name,
      List<Value> actual,
      List<Value> expected,
      String verb,
      List<Value> surplus,
      List<Value> others) {
    return others.isEmpty()
        ? "%s %s %s".formatted(name, verb, format(surplus.getFirst()))
        : "%s has length %d instead of %d".formatted(name, actual.size(), expected.size());
  }

  private static List<Value> without(List<Value> items, List<Value> others) {
    List<String> unmatched =
        new ArrayList<>(others.stream().map(ValueDifference::canonicalText).toList());
    List<Value> rest = new ArrayList<>();
    for (Value item : items) {
      if (!unmatched.remove(canonicalText(item))) {
        rest.add(item);
      }
    }
    return rest;
  }

  private static String canonicalText(Value value) {
    if (value instanceof Value.Sequence list) {
      return list.items().stream()
          .map(ValueDifference::canonicalText)
          .sorted()
          .collect(Collectors.joining(",", "[", "]"));
    } else if (value instanceof Value.Struct struct) {
      return struct.fields().stream()
          .map(field -> canonicalText(field.value()))
          .collect(Collectors.joining(",", struct.type() + "(", ")"));
    }
    return ValueText.encode(value, "");
  }

  /** A value as a student's own code would print it, on one short line. */
  static String format(Value value) {
    return Brief.fit(Brief.escaped(withSimpleNames(value).toString()), MAX_TEXT_LENGTH);
  }

  /** The same value, whose nested types have their simple names. */
  private static Value withSimpleNames(Value value) {
    if (value instanceof Value.Struct struct) {
      return new Value.Struct(
          struct.simpleName(),
          struct.fields().stream()
              .map(field -> new Value.Field(field.name(), withSimpleNames(field.value())))
              .toList());
    }
    return value instanceof Value.Sequence list
        ? new Value.Sequence(list.items().stream().map(ValueDifference::withSimpleNames).toList())
        : value;
  }
}
