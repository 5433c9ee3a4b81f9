package paxoslab.visualizer.playback.protocol;

/**
 * A protocol's terminology for its log.
 *
 * @param position such as {@code slot}
 * @param first the number of the first position
 * @param tentativeLabel an entry that may still change, such as {@code accepted}
 * @param finalLabel an entry that is final, such as {@code committed}
 * @param number what an entry's number counts, such as {@code ballot}
 */
public record LogTerms(
    String position, int first, String tentativeLabel, String finalLabel, String number) {}
