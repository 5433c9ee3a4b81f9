package paxoslab.visualizer.chapters;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;

/** Names some messages by what they have in common, as in {@code accepts for slot 4 from s1}. */
final class MessageNames {
  private static final int MAX_NODES = 2;

  private MessageNames() {}

  static String of(List<Arrow> messages, Timeline run) {
    List<Integer> senders = messages.stream().map(Arrow::from).distinct().toList();
    List<Integer> receivers = messages.stream().map(Arrow::to).distinct().toList();
    List<String> nouns =
        messages.stream().map(message -> noun(message, messages.size() == 1)).distinct().toList();
    if (messages.stream().map(Arrow::kind).distinct().count() > 1) {
      return "messages";
    }
    return (nouns.size() == 1 ? nouns.getFirst() + positions(messages, run) : "requests")
        + (senders.size() <= MAX_NODES ? " from " + NodeNames.of(senders, run) : "")
        + (receivers.size() <= MAX_NODES ? " to " + NodeNames.of(receivers, run) : "");
  }

  private static String noun(Arrow message, boolean isOne) {
    if (message.kind() == Arrow.Kind.REPLY) {
      return isOne ? "reply" : "replies";
    }
    String noun =
        switch (message.phase()) {
          case PREPARE -> "prepare";
          case ACCEPT -> "accept";
          case DECIDE, FORGET, OTHER -> "request";
        };
    return isOne ? noun : noun + "s";
  }

  /** The places in the log that requests between servers are for, if they are few. */
  private static String positions(List<Arrow> messages, Timeline run) {
    Protocol protocol = Protocol.of(run);
    boolean hasPositions =
        protocol.logTerms().filter(terms -> !terms.positionName().isEmpty()).isPresent();
    if (!hasPositions
        || run.hasGroups()
        || messages.stream()
            .anyMatch(message -> message.kind() == Arrow.Kind.REPLY || message.isOfClient(run))) {
      return "";
    }
    Set<Integer> positions = new HashSet<>();
    for (Arrow message : messages) {
      List<Integer> own = protocol.logPositions(message.start(), message.start());
      positions.addAll(own);
      if (own.isEmpty() || positions.size() > PositionNames.MAX_LISTED) {
        return "";
      }
    }
    return " for " + PositionNames.of(List.copyOf(positions), run);
  }
}
