package paxoslab.visualizer.chapters;

import java.util.List;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.LogTerms;
import paxoslab.visualizer.playback.protocol.Protocol;

/** Names places of a log in a chapter's sentence, or counts them if a list would be too long. */
final class PositionNames {
  static final int MAX_LISTED = 3;

  private PositionNames() {}

  /** Such as {@code instances 12 to 40}, or {@code 9 slots between 3 and 20}. */
  static String of(List<Integer> positions, Timeline run) {
    LogTerms terms = Protocol.of(run).logTerms().orElseThrow();
    List<Integer> numbers =
        positions.stream().sorted().map(position -> position + terms.firstPosition()).toList();

    if (numbers.size() == 1) {
      return terms.describePosition(positions.getFirst());
    }
    String plural = terms.pluralName();
    if (numbers.size() > 2 && numbers.getLast() - numbers.getFirst() + 1 == numbers.size()) {
      return "%s %d to %d".formatted(plural, numbers.getFirst(), numbers.getLast());
    }
    return numbers.size() <= MAX_LISTED
        ? plural + " " + Phrases.joinWithAnd(numbers.stream().map(String::valueOf).toList())
        : "%d %s between %d and %d"
            .formatted(numbers.size(), plural, numbers.getFirst(), numbers.getLast());
  }
}
