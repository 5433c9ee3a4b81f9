package paxoslab.visualizer.chapters;

import java.util.Collection;
import java.util.List;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Timeline;

/** Names nodes in a chapter's sentence, or counts them if a list would be too long. */
final class NodeNames {
  private static final int MAX_LISTED = 3;

  private NodeNames() {}

  /** Such as {@code s0 and s2}, {@code 4 clients} or {@code all servers}. */
  static String of(Collection<Integer> nodes, Timeline run) {
    List<Integer> sorted = nodes.stream().distinct().sorted().toList();
    String server = run.isPaxosAlone() ? "peer" : "server";
    if (sorted.size() > 2 && sorted.equals(run.peerLanes())) {
      return "all " + server + "s";
    } else if (sorted.size() <= MAX_LISTED) {
      return Phrases.joinWithAnd(sorted.stream().map(run::laneName).toList());
    }
    return Phrases.count(sorted.size(), run.isClient(sorted.getFirst()) ? "client" : server);
  }
}
