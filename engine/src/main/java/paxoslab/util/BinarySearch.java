package paxoslab.util;

import java.util.function.IntPredicate;

/** Searches positions that needn't be a list's. */
public final class BinarySearch {
  private BinarySearch() {}

  /**
   * Returns the first index below {@code end} at which a condition holds, or else {@code end}. The
   * condition must hold at all later indexes too.
   */
  public static int firstIndex(int end, IntPredicate holds) {
    int low = 0;
    int high = end;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (holds.test(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
