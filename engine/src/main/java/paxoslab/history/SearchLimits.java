package paxoslab.history;

import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The limits of the search for one key, after which its verdict is "unknown".
 *
 * @param concurrent the most operations on a key that may be concurrent, 1 to 64; a pending write
 *     counts from its invocation to the end, unless no get could have seen it
 * @param configurations the most configurations to examine, 1 or more. A configuration is a set of
 *     operations that have taken effect, with the resulting state. A million of them take at most a
 *     few hundred megabytes
 * @param budget a total that this search shares with others, or null; no search begins once it is
 *     spent
 * @param proofBudget null for a search that decides the verdict; any other ends when it is spent
 */
public record SearchLimits(
    int concurrent,
    int configurations,
    @Nullable ConfigurationBudget budget,
    @Nullable ProofBudget proofBudget) {
  /** The number of bits in which a set of operations is stored. */
  static final int MAX_CONCURRENT = Long.SIZE;

  /** The least budget for an explanation; it takes a second or two. */
  private static final int MIN_EXPLANATION_BUDGET = 300_000;

  /** Limits that suit a present-day machine. */
  public static final SearchLimits DEFAULT = new SearchLimits(MAX_CONCURRENT, 1_000_000);

  /** Limits for each search by itself. */
  public SearchLimits(int concurrent, int configurations) {
    this(concurrent, configurations, /* budget= */ null, /* proofBudget= */ null);
  }

  /** The same limits for searches that report their configurations. */
  public SearchLimits withMeter(LongConsumer meter) {
    return new SearchLimits(
        concurrent, configurations, new ConfigurationBudget(Long.MAX_VALUE, meter), proofBudget);
  }

  /** The same limits with a new budget, for all proofs of a history of so many operations. */
  SearchLimits forProofs(int operations) {
    return new SearchLimits(concurrent, configurations, budget, new ProofBudget(operations));
  }

  /** The same limits with a new budget, for all searches that explain one wrong result. */
  SearchLimits forExplaining() {
    return new SearchLimits(
        concurrent,
        configurations,
        new ConfigurationBudget(Math.max(configurations, MIN_EXPLANATION_BUDGET), this::spend),
        proofBudget);
  }

  SearchLimits withMaxConfigurations(int maxConfigurations) {
    return new SearchLimits(
        concurrent, Math.min(configurations, maxConfigurations), budget, proofBudget);
  }

  void spend(long examined) {
    if (budget != null) {
      budget.spend(examined);
    }
  }

  void spendSteps(long steps) {
    if (proofBudget != null) {
      proofBudget.spend(steps);
    }
  }

  boolean isOutOfSteps() {
    return proofBudget != null && proofBudget.isSpent();
  }

  boolean isSpent() {
    return isOutOfSteps() || (budget != null && budget.isSpent());
  }
}
