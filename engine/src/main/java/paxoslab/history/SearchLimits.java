package paxoslab.history;

/**
 * The limits of the search for one key, after which its verdict is "unknown".
 *
 * @param concurrent the most operations on a key that may be concurrent, 1 to 64; a pending write
 *     counts from its invocation to the end, unless no get could have seen it
 * @param configurations the number of configurations to examine, 1 or more: sets of operations that
 *     may have taken effect, with the value that they leave; a million take some hundred megabytes
 *     at most
 */
public record SearchLimits(int concurrent, int configurations) {
  /** The number of bits in which a set of operations is stored. */
  static final int MOST_CONCURRENT = Long.SIZE;

  /** Limits that suit a present-day machine. */
  public static final SearchLimits DEFAULT = new SearchLimits(MOST_CONCURRENT, 1_000_000);
}
