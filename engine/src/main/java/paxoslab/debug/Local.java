package paxoslab.debug;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A local variable's value. A line's result and its exception go by Java's keywords.
 *
 * @param before the first value that it had in the line, if that was another one
 */
public record Local(String name, String text, @Nullable String before) {
  static final String RETURN = "return";
  static final String THROWS = "throws";

  public Local(String name, String text) {
    this(name, text, null);
  }

  /** One for each name, from the values that a line had in turn. */
  static List<Local> merged(List<Local> values) {
    Map<String, Local> first = new HashMap<>();
    Map<String, Local> merged = new LinkedHashMap<>();
    for (Local now : values) {
      Local old = first.computeIfAbsent(now.name, any -> now);
      merged.put(now.name, old.equals(now) ? now : new Local(now.name, now.text, old.text));
    }
    return List.copyOf(merged.values());
  }

  /** True for a line's result or exception. */
  public boolean isOutcome() {
    return name.equals(RETURN) || name.equals(THROWS);
  }

  /**
   * Such as {@code term = 2}, {@code pause = 10 → 20}, {@code returns 5} or {@code THROWS
   * NullPointerException}.
   */
  public String describe() {
    return switch (name) {
      case RETURN -> "returns " + text;
      case THROWS -> "THROWS " + text;
      default -> name + " = " + (before == null ? "" : before + " → ") + text;
    };
  }
}
