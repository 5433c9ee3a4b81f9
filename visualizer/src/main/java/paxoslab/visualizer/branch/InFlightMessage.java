package paxoslab.visualizer.branch;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * A message in flight, and the fates that the user can choose for it.
 *
 * @param text a description, such as {@code prepare 3 from p0 to p1}
 * @param spoken the description as a lecturer would say it
 * @param sendId the id of its Send or Reply
 * @param ballot its Paxos ballot, or -1
 * @param from the sender's index
 * @param to the receiver's index
 * @param isIrrelevantReply true for a reply on which nothing depends
 * @param delayedUntil the virtual arrival time if the user has delayed it; else 0
 * @param fates the fates: deliver, drop, delay, twice and sooner, each at most once and in this
 *     order
 */
public record InFlightMessage(
    String text,
    String spoken,
    int sendId,
    int ballot,
    int from,
    int to,
    boolean isIrrelevantReply,
    long delayedUntil,
    List<WhatIfChange> fates) {
  /** True if one of its fates has this description. */
  public boolean hasFate(String description) {
    return fates.stream().anyMatch(fate -> fate.text().equals(description));
  }

  /** True if it is the next message to arrive in the recorded run. */
  public boolean comesNext() {
    return fates.getFirst().isUnchanged() && fates.getLast().kind() != WhatIfChange.Kind.SOONER;
  }

  /** False if the user has delayed it, or if nothing depends on it. */
  public boolean isUrgent() {
    return delayedUntil == 0 && !isIrrelevantReply;
  }

  /** The fates that it didn't have in the run. */
  public List<WhatIfChange> otherFates() {
    return fates.stream().filter(fate -> !fate.isUnchanged()).toList();
  }

  /**
   * The fate to compare the unchanged run with: the message's loss, or the first other fate if it
   * was lost anyway.
   */
  public WhatIfChange contrastingFate() {
    return Collections.max(
        otherFates(), Comparator.comparing(fate -> fate.kind() == WhatIfChange.Kind.DROP));
  }

  /** The question that asks the user to choose a fate. */
  public String question() {
    return "What happens to " + spoken + (delayedUntil > 0 ? ", which is late?" : "?");
  }
}
