package paxoslab.report;

import java.util.List;
import java.util.stream.Stream;
import paxoslab.util.Phrases;

/**
 * Whether a solution is safe, and what it earns under a course's limit for unsafe solutions.
 *
 * @param violatedRules the ids of the safety rules that its runs violated, sorted
 * @param share the percentage of the maximum that an unsafe solution can earn
 * @param earnedByTests the sum of the points that it earned in each test
 * @param cost the points that the limit takes
 */
public record SafetyVerdict(List<String> violatedRules, int share, int earnedByTests, int cost) {
  /** The share in a course that sets none. */
  public static final int DEFAULT_SHARE = 70;

  public static final int NO_LIMIT = 100;

  /** The verdict on one lab, whose tests have {@code maximum} points. */
  public static SafetyVerdict of(
      List<String> violatedRules, int share, int earnedByTests, int maximum) {
    int cost = violatedRules.isEmpty() ? 0 : Math.max(0, earnedByTests - limit(maximum, share));
    return new SafetyVerdict(violatedRules, share, earnedByTests, cost);
  }

  /** The verdict on two labs together. It has the lower share of those that are unsafe. */
  SafetyVerdict plus(SafetyVerdict other) {
    return new SafetyVerdict(
        Stream.concat(violatedRules.stream(), other.violatedRules.stream())
            .distinct()
            .sorted()
            .toList(),
        Math.min(isUnsafe() ? share : NO_LIMIT, other.isUnsafe() ? other.share : NO_LIMIT),
        earnedByTests + other.earnedByTests,
        cost + other.cost);
  }

  /** The most points that an unsafe solution can earn, rounded down. */
  public static int limit(int maximum, int share) {
    return (int) ((long) maximum * share / 100);
  }

  public boolean isUnsafe() {
    return !violatedRules.isEmpty();
  }

  /** The points before late penalties and manual changes. */
  public int earned() {
    return earnedByTests - cost;
  }

  /** Sentences on the violation and the limit; empty for a safe solution. */
  public String describe() {
    if (!isUnsafe()) {
      return "";
    }
    int others = violatedRules.size() - 1;
    String violation =
        "Unsafe: a run violates the rule \"%s\"%s."
            .formatted(
                violatedRules.getFirst(),
                others == 0 ? "" : " (and " + Phrases.count(others, "more safety rule") + ")");
    if (share == NO_LIMIT) {
      return violation;
    }
    return "%s That limits the lab's points to %d %%%s."
        .formatted(
            violation,
            share,
            cost == 0 ? "" : ": %d instead of %d".formatted(earned(), earnedByTests));
  }
}
