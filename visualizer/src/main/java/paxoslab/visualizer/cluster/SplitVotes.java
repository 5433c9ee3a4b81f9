package paxoslab.visualizer.cluster;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;

/** Reports a term whose candidates have got all their replies, and in which nobody ever leads. */
final class SplitVotes {
  private SplitVotes() {}

  /** The headlines by the index of the election's last reply. */
  static Map<Integer, String> in(Timeline run) {
    if (Protocol.of(run).hasPhases()) {
      return Map.of(); // Each ballot has only one candidate.
    }
    Map<Integer, Set<String>> candidates = new HashMap<>();
    Map<Integer, Integer> ends = new HashMap<>();
    Set<Integer> won = new HashSet<>();
    ServerTable table = ServerTable.ofReplication(run);
    for (Arrow arrow : run.arrows()) {
      int term = Roles.of(run).at(arrow.start(), arrow.from()).number();
      if (Roles.of(run).at(arrow.start(), arrow.from()).leads()) {
        won.add(term);
      } else if (table.isOfElection(arrow.start())) {
        if (arrow.kind() == Arrow.Kind.REQUEST) {
          candidates.computeIfAbsent(term, any -> new TreeSet<>()).add(run.laneName(arrow.from()));
        }
        ends.merge(term, arrow.end() < 0 ? run.size() : arrow.end(), Math::max);
      }
    }
    Map<Integer, String> headlines = new HashMap<>();
    ends.forEach(
        (term, end) -> {
          Set<String> names = candidates.getOrDefault(term, Set.of());
          if (names.size() > 1 && !won.contains(term)) {
            String text = "Split vote in %s %d: none of %s has a majority";
            headlines.put(
                end, text.formatted(Roles.of(run).time(), term, String.join(", ", names)));
          }
        });
    return headlines;
  }
}
