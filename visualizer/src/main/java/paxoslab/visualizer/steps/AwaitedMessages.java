package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.CountedVotes;

/** Finds the messages that a node has waited for when it acts, among those of a chapter. */
final class AwaitedMessages {
  private final Timeline run;

  /** By lane and by the index of their arrival, the messages that a node receives. */
  private final Map<Integer, NavigableMap<Integer, Arrow>> received = new HashMap<>();

  AwaitedMessages(Timeline run, List<Arrow> arrows) {
    this.run = run;
    for (Arrow arrow : arrows) {
      if (arrow.isHeard()) {
        received.computeIfAbsent(arrow.to(), _ -> new TreeMap<>()).put(arrow.end(), arrow);
      }
    }
  }

  /**
   * Returns the message to which an event reacts and the votes that allow it. If the node has been
   * collecting replies, for a round or to serve a request, it adds the last one from each sender.
   */
  List<Arrow> at(int index) {
    NavigableMap<Integer, Arrow> inbox =
        received.getOrDefault(run.lane(index), Collections.emptyNavigableMap());
    List<Arrow> awaited = new ArrayList<>();
    for (Arrow vote : CountedVotes.of(run).votesFor(index)) {
      if (inbox.containsKey(vote.end())) {
        awaited.add(vote);
      }
    }
    int waitsSince = index;
    for (int cause : new int[] {Origins.trigger(run, index), Origins.stimulus(run, index)}) {
      Arrow message = inbox.get(cause);
      if (message == null) {
        continue;
      }
      awaited.add(message);
      if (message.phase() == Phase.OTHER || message.rejected()) {
        waitsSince =
            Math.min(
                waitsSince,
                message.kind() == Arrow.Kind.REPLY ? run.matter().requestIndex(cause) : cause);
      }
    }
    Set<Integer> senders = new HashSet<>();
    for (Arrow message : inbox.subMap(waitsSince, true, index, true).descendingMap().values()) {
      if (message.kind() == Arrow.Kind.REPLY && senders.add(message.from())) {
        awaited.add(message);
      }
    }
    return awaited;
  }
}
