package paxoslab.visualizer.playback.protocol;

import java.util.ArrayList;
import java.util.List;

/**
 * A protocol's terminology for its log.
 *
 * @param positionName the word for a position, such as {@code slot}; "" if the run has only one
 *     position
 * @param firstPosition the number of the first position
 * @param tentativeLabel the word for an entry that may still change, such as {@code accepted}
 * @param finalLabel the word for an entry that is final, such as {@code committed}
 * @param epochName the word for the number that each entry carries, such as {@code ballot} or
 *     {@code term}
 */
public record LogTerms(
    String positionName,
    int firstPosition,
    String tentativeLabel,
    String finalLabel,
    String epochName) {
  static final String INDEX = "index";

  private static final int MAX_DESCRIBED = 5;

  /** The end of a phrase about a position, counted from 0, such as {@code " in slot 1"}. */
  public String positionSuffix(int offset) {
    return positionName.isEmpty() ? "" : " in " + positionName + " " + (offset + firstPosition);
  }

  /** The word for a value that can no longer change, whether or not a server knows that. */
  public String chosenLabel() {
    return hasEntries() ? finalLabel : "chosen";
  }

  /** A position, counted from 0, as the subject of a sentence, such as {@code slot 1}. */
  public String describePosition(int offset) {
    if (positionName.isEmpty()) {
      return "the value";
    }
    return (hasEntries() ? "entry" : positionName) + " " + (offset + firstPosition);
  }

  /** The subject for several positions, such as {@code slots}. */
  public String pluralName() {
    return hasEntries() ? "entries" : positionName + "s";
  }

  /** A Raft log has an entry at each index, whereas slots and instances stand for their values. */
  private boolean hasEntries() {
    return positionName.equals(INDEX);
  }

  /** Describes the last entries of a log for screen readers, as in "a learned in slot 1". */
  public List<String> describeEnd(List<NodeState.Cell> log) {
    List<String> entries = new ArrayList<>();
    for (int position = Math.max(0, log.size() - MAX_DESCRIBED);
        position < log.size();
        position++) {
      NodeState.Cell cell = log.get(position);
      if (cell.status() == NodeState.Cell.Status.FORGOTTEN) {
        entries.add("value forgotten" + positionSuffix(position));
      } else if (!cell.isEmpty()) {
        String status = cell.decided() ? finalLabel : tentativeLabel;
        String number = cell.epoch() < 0 ? "" : ", " + epochName + " " + cell.epoch();
        entries.add(cell.labelWithRequest() + " " + status + positionSuffix(position) + number);
      }
    }
    return entries;
  }
}
