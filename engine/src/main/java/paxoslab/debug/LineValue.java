package paxoslab.debug;

import java.util.List;

/**
 * The value of a variable or an expression in a line. A line's result is named {@code return}, and
 * its exception {@code throws}.
 *
 * @param differences how it changed during the line; empty if it stayed the same
 */
public record LineValue(String name, String text, List<Difference> differences) {
  static final String RETURN = "return";
  static final String THROWS = "throws";

  /** True for a line's result or exception. */
  public boolean isOutcome() {
    return name.equals(RETURN) || name.equals(THROWS);
  }

  /**
   * Returns text such as {@code term = 2}, {@code pause 10 → 20}, {@code returns 5} or {@code
   * THROWS NullPointerException}.
   */
  public String describe() {
    return switch (name) {
      case RETURN -> "returns " + text;
      case THROWS -> "THROWS " + text;
      default -> name + (differences.isEmpty() ? " = " + text : Difference.text(differences));
    };
  }
}
