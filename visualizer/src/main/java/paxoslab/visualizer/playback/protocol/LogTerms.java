package paxoslab.visualizer.playback.protocol;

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
  /** The end of a phrase about a position, counted from 0, such as {@code " in slot 1"}. */
  public String positionSuffix(int offset) {
    return positionName.isEmpty() ? "" : " in " + positionName + " " + (offset + firstPosition);
  }
}
