package paxoslab.course.results;

import org.jspecify.annotations.Nullable;

/**
 * Identifies the lab or part that was graded. A results folder never mixes two of them.
 *
 * @param part {@code A} (Paxos), {@code B} (the store), {@code D} (crash recovery), or the name of
 *     another lab
 * @param paxos for a lab that builds on a consensus protocol, the implementation used: {@value
 *     #OWN}, {@code reference} or a solution's path; otherwise null
 * @param on the protocol that another lab builds on, such as {@code Paxos}; otherwise null
 */
public record GradedPart(String part, @Nullable String paxos, @Nullable String on) {
  public static final String OWN = "own";

  public static final GradedPart A = new GradedPart("A", null);

  public static final GradedPart D = new GradedPart("D", null);

  public GradedPart(String part, @Nullable String paxos) {
    this(part, paxos, null);
  }

  /** True if the submission ran on a consensus implementation other than its own. */
  public boolean isOnOtherPeers() {
    return paxos != null && !paxos.equals(OWN);
  }

  /** True for a lab other than Paxos. */
  public boolean isNonPaxosLab() {
    return part.length() > 1;
  }

  public String displayName() {
    return (isNonPaxosLab() ? "lab " : "part ") + part;
  }
}
