package paxoslab.debug;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.wire.Place;

/**
 * The source files of the Paxos below a store's server. A server's calls run many of their lines,
 * which would crowd out the server's own in a report on the store.
 */
record PaxosLayer(Set<String> files) {
  /** Hides no line. */
  static final PaxosLayer NONE = new PaxosLayer(Set.of());

  /** The peer's file and those that it calls, unless the server calls them too. */
  static PaxosLayer of(Recording recording, String serverFile, String peerFile) {
    Map<String, Set<String>> callees = new HashMap<>();
    for (Turn turn : recording.turns()) {
      for (RecordedLine line : turn.lines) {
        Place caller = line.caller();
        if (caller != null && !line.place().file().equals(peerFile)) {
          callees.computeIfAbsent(caller.file(), _ -> new HashSet<>()).add(line.place().file());
        }
      }
    }
    Set<String> files = reachableFrom(peerFile, callees);
    files.removeAll(reachableFrom(serverFile, callees));
    return new PaxosLayer(files);
  }

  private static Set<String> reachableFrom(String first, Map<String, Set<String>> callees) {
    Set<String> reached = new HashSet<>();
    Deque<String> pending = new ArrayDeque<>(List.of(first));
    while (!pending.isEmpty()) {
      String file = pending.remove();
      if (reached.add(file)) {
        pending.addAll(callees.getOrDefault(file, Set.of()));
      }
    }
    return reached;
  }

  boolean contains(Place line) {
    return files.contains(line.file());
  }

  /** The lines that don't belong to this layer. */
  List<RecordedLine> linesAbove(List<RecordedLine> lines) {
    return lines.stream().filter(line -> !contains(line.place())).toList();
  }
}
