package paxoslab.visualizer.drawing;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import paxoslab.debug.Variable;

/**
 * The fields of a node or of one of its objects, as the debugger has recorded them. A field is
 * found by any of the names that the solutions give it, also in a helper object.
 */
record RealFields(List<Variable> variables) {

  private static final int MAX_DEPTH = 5;

  /** The nearest field with one of these names. Collections aren't searched. */
  Optional<Variable> find(String... names) {
    Deque<Variable> open = new ArrayDeque<>(variables);
    List<String> wanted = List.of(names);
    for (int depth = 0; depth < MAX_DEPTH; depth++) {
      for (int left = open.size(); left > 0; left--) {
        Variable field = open.remove();
        if (wanted.contains(field.name())) {
          return Optional.of(field);
        } else if (!field.name().startsWith("[")) {
          open.addAll(field.children());
        }
      }
    }
    return Optional.empty();
  }

  /** The same for a field that may be null. */
  Optional<Variable> value(String... names) {
    return find(names).filter(field -> !field.text().equals("null"));
  }

  Optional<Integer> number(String... names) {
    return find(names).map(Variable::text).map(Integer::parseInt);
  }

  /** A string without its quotes, or an enum's constant. */
  Optional<String> text(String... names) {
    return find(names).map(field -> field.text().replaceFirst("^\"(.*)\"$", "$1"));
  }

  Optional<RealFields> object(String... names) {
    return value(names).map(field -> new RealFields(field.children()));
  }

  /** The objects in a list, or in a map whose keys are numbers. */
  Map<Integer, RealFields> items() {
    Map<Integer, RealFields> items = new TreeMap<>();
    for (Variable item : variables) {
      String key = item.name().substring(1, item.name().length() - 1);
      items.put(Integer.valueOf(key), new RealFields(item.children()));
    }
    return items;
  }
}
