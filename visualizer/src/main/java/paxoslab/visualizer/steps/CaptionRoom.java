package paxoslab.visualizer.steps;

import java.util.List;
import java.util.stream.Stream;

/**
 * The number of characters that are left for a step's caption. A caption states one fact, and adds
 * a detail only if a slide can still show it at full size.
 */
record CaptionRoom(int length) {
  static final CaptionRoom LINE = new CaptionRoom(84);

  CaptionRoom without(String text) {
    return new CaptionRoom(length - text.length());
  }

  boolean fits(String text) {
    return text.length() <= length;
  }

  /** The first wording that fits, or else the last. */
  String firstFitting(String... wordings) {
    return Stream.of(wordings).filter(this::fits).findFirst().orElse(wordings[wordings.length - 1]);
  }

  /** A fact with the first detail that fits, if any. Empty details don't count. */
  String withDetail(String fact, List<String> details) {
    return details.stream()
        .filter(detail -> !detail.isEmpty())
        .map(fact::concat)
        .filter(this::fits)
        .findFirst()
        .orElse(fact);
  }
}
