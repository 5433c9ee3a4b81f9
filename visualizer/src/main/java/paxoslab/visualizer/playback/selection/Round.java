package paxoslab.visualizer.playback.selection;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * The equal requests that a node sends at one time, to one or more nodes, with their replies.
 *
 * @param requests at most one for each receiver, in order
 * @param messages the requests, the replies, and the network's duplicates of both
 */
public record Round(List<Arrow> requests, List<Arrow> messages) {
  /** The content is a Paxos message, or another message's label. */
  private record Key(int from, long time, Object content) {}

  /** Groups messages, which are given in order. A reply without its request is ignored. */
  public static List<Round> group(List<Arrow> arrows, Timeline run) {
    List<Round> rounds = new ArrayList<>();
    Map<Key, Round> latest = new HashMap<>();
    Map<Integer, Round> bySend = new HashMap<>();
    Map<Integer, Round> lastBySender = new HashMap<>();
    for (Arrow arrow : arrows) {
      if (arrow.kind() == Arrow.Kind.REQUEST && !arrow.copy()) {
        Object content =
            arrow.phase() == Phase.OTHER
                ? MessageLabel.of(arrow, run).text()
                : Objects.requireNonNull(run.carries(arrow.start()));
        Key key = new Key(arrow.from(), run.time(arrow.start()), content);
        Round round = latest.get(key);
        // Paxos instances may interleave their broadcasts, but other requests keep their order.
        boolean isInterrupted =
            arrow.phase() == Phase.OTHER && round != lastBySender.get(arrow.from());
        if (round == null || isInterrupted || round.asks(arrow.to())) {
          round = new Round(new ArrayList<>(), new ArrayList<>());
          latest.put(key, round);
          rounds.add(round);
        }
        round.requests.add(arrow);
        lastBySender.put(arrow.from(), round);
        bySend.put(arrow.start(), round);
      }
      Round owner = bySend.get(run.matter().requestIndex(arrow.start()));
      if (owner != null) {
        owner.messages.add(arrow);
      }
    }
    return rounds;
  }

  public boolean asks(int lane) {
    for (Arrow request : requests) {
      if (request.to() == lane) {
        return true;
      }
    }
    return false;
  }

  public Arrow first() {
    return requests.getFirst();
  }

  /** The index of its first event. */
  public int start() {
    return first().start();
  }

  public boolean isHeartbeat(Timeline run) {
    return first().phase() == Phase.OTHER
        && ServerTable.ofReplication(run).isHeartbeat(Objects.requireNonNull(run.carries(start())));
  }
}
