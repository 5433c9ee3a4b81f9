package paxoslab.report;

import java.util.List;
import paxoslab.util.Phrases;

/**
 * Whether a solution is safe, and what it earns under a course's limit for unsafe solutions.
 *
 * @param violatedRules the ids of the safety rules that its runs violated, sorted
 * @param share the percentage of the maximum that an unsafe solution can earn
 * @param earnedByTests the sum of the points that it earned in each test
 */
public record SafetyVerdict(List<String> violatedRules, int share, int earnedByTests, int maximum) {
  /** The share in a course that sets none. */
  public static final int NO_LIMIT = 100;

  /** The most points that an unsafe solution can earn, rounded down. */
  public static int limit(int maximum, int share) {
    return (int) ((long) maximum * share / 100);
  }

  public boolean isUnsafe() {
    return !violatedRules.isEmpty();
  }

  /** The points before late penalties and manual changes. */
  public int earned() {
    return isUnsafe() ? Math.min(earnedByTests, limit(maximum, share)) : earnedByTests;
  }

  /** The points that the limit takes. */
  public int cost() {
    return earnedByTests - earned();
  }

  /** Sentences on the violation and the limit; empty for a safe solution. */
  public String describe() {
    if (!isUnsafe()) {
      return "";
    }
    int others = violatedRules.size() - 1;
    String violation =
        "Unsafe: a run violates %s%s."
            .formatted(
                violatedRules.get(0),
                others == 0 ? "" : " (and " + Phrases.count(others, "more safety rule") + ")");
    if (share == NO_LIMIT) {
      return violation;
    }
    return "%s That limits the points to %d %%%s."
        .formatted(
            violation,
            share,
            cost() == 0 ? "" : ": %d instead of %d".formatted(earned(), earnedByTests));
  }
}
