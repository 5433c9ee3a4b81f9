package paxoslab.debug;

import org.jspecify.annotations.Nullable;

/**
 * The value of a variable or an expression in a line. A line's result and its exception go by
 * Java's keywords.
 *
 * @param before the first value that it had in the line, if that was another one
 */
public record Local(String name, String text, @Nullable String before) {
  static final String RETURN = "return";
  static final String THROWS = "throws";

  public Local(String name, String text) {
    this(name, text, null);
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
