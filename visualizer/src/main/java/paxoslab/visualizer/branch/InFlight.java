package paxoslab.visualizer.branch;

import java.util.List;

/**
 * A message under way, and the ends that somebody can choose for it.
 *
 * @param text in words, such as {@code prepare 3 from p0 to p1}
 * @param message the id of its Send or Reply
 * @param from the sender's index
 * @param to the receiver's index
 * @param isPolite true for a reply on which nothing depends
 * @param due if somebody has put it off, the virtual time at which it comes; else 0
 * @param ends it arrives now, is lost, comes later, or twice: each at most once, in this order
 */
public record InFlight(
    String text, int message, int from, int to, boolean isPolite, long due, List<Change> ends) {
  /** True if one of its ends has these words. */
  public boolean has(String step) {
    return ends.stream().anyMatch(end -> end.text().equals(step));
  }

  /** False if somebody has put it off, or if nothing depends on it. */
  public boolean isUrgent() {
    return due == 0 && !isPolite;
  }
}
