package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * Words the label of a message on the ring, in several lengths, so that {@link MessageMarks} can
 * use the first that fits.
 */
record MessageLabelTexts(Timeline run, PlaybackMoment now) {
  /** The possible texts, most detailed first. A routine reply has none unless it is selected. */
  List<String> candidates(Flight flight, boolean isSelected) {
    String suffix = flight.isWaiting(now.micros()) ? " (delayed)" : "";
    List<String> candidates = new ArrayList<>();
    for (String content : contents(flight, isSelected)) {
      if (flight.arrow().loopback()) {
        candidates.add("to itself: " + content + suffix);
        continue;
      }
      if (flight.isPast()) {
        candidates.add(run.laneName(flight.arrow().from()) + " sent: " + content + suffix);
      }
      // Omit the sender before shortening the content, which matters more.
      candidates.add(content + suffix);
    }
    return candidates.stream().distinct().toList();
  }

  private List<String> contents(Flight flight, boolean isSelected) {
    Arrow arrow = flight.arrow();
    MessageLabel label = MessageLabel.of(arrow, run);
    if (flight.routine() && !isSelected) {
      return arrow.kind() == Arrow.Kind.REPLY ? List.of() : List.of(label.brief());
    } else if (isFollowerRejectingClient(arrow, label)) {
      // A bare "rejected" that passes near the leader would seem to reject the leader.
      return List.of("not the leader");
    }
    // A shorter form is of no use if it ends in the middle of a phrase.
    return Stream.of(label.text(), label.brief(), label.name())
        .map(text -> text.equals(label.text()) || !text.endsWith("…") ? text : label.word())
        .toList();
  }

  private boolean isFollowerRejectingClient(Arrow arrow, MessageLabel label) {
    Protocol protocol = Protocol.of(run);
    return label.kind() == MessageLabel.Kind.REJECTION
        && run.isClient(arrow.to())
        && run.lab().filter(lab -> !lab.leaders().isEmpty()).isPresent()
        && protocol.logTerms().isPresent()
        && !protocol.node(arrow.start(), arrow.from()).leads();
  }
}
