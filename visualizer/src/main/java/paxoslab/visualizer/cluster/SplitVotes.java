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

/** Finds split votes, which are terms that have several candidates but never get a leader. */
final class SplitVotes {
  private SplitVotes() {}

  /**
   * Returns a headline for each split vote, by the index of the event at which its last message
   * arrives or is lost.
   */
  static Map<Integer, String> findHeadlines(Timeline run) {
    boolean usesPaxosBallots = Protocol.of(run).hasPhases();
    if (usesPaxosBallots) {
      return Map.of(); // Each ballot has only one candidate.
    }
    Map<Integer, Set<String>> candidatesByTerm = new HashMap<>();
    Map<Integer, Integer> lastEventByTerm = new HashMap<>();
    Set<Integer> termsWithLeader = new HashSet<>();
    ServerTable table = ServerTable.ofReplication(run);
    for (Arrow arrow : run.arrows()) {
      int term = Roles.of(run).at(arrow.start(), arrow.from()).epoch();
      if (Roles.of(run).at(arrow.start(), arrow.from()).leads()) {
        termsWithLeader.add(term);
      } else if (table.belongsToElection(arrow.start())) {
        if (arrow.kind() == Arrow.Kind.REQUEST) {
          candidatesByTerm
              .computeIfAbsent(term, _ -> new TreeSet<>())
              .add(run.laneName(arrow.from()));
        }
        lastEventByTerm.merge(term, arrow.end() < 0 ? run.size() : arrow.end(), Math::max);
      }
    }
    Map<Integer, String> headlines = new HashMap<>();
    lastEventByTerm.forEach((term, end) -> {
      Set<String> names = candidatesByTerm.getOrDefault(term, Set.of());
      if (names.size() > 1 && !termsWithLeader.contains(term)) {
        String text = "Split vote in %s %d: none of %s has a majority";
        String wordForTerm = Roles.of(run).epochName();
        headlines.put(end, text.formatted(wordForTerm, term, String.join(", ", names)));
      }
    });
    return headlines;
  }
}
