package paxoslab.visualizer.playback.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import paxoslab.visualizer.playback.Timeline;

/**
 * Dates a Raft leader's commits. A leader states its commit index only with its next request, but
 * it commits as soon as it knows that a majority stores an entry of its own term. That moment
 * counts unless the next request contradicts it.
 */
final class LeaderCommits {
  private record Leadership(int lane, int term) {}

  private final Timeline timeline;
  private final LogHistory log;

  /** The commit index in each of a leader's requests, by event. */
  private final Map<Leadership, NavigableMap<Integer, Integer>> announcements = new HashMap<>();

  /** By follower, the number of entries that it has acknowledged. */
  private final Map<Leadership, Map<Integer, Integer>> matchIndexes = new HashMap<>();

  /** By lane, the length of its log when the last completed sync began. */
  private final Map<Integer, Integer> syncedLengths = new HashMap<>();

  LeaderCommits(Timeline timeline, LogHistory log) {
    this.timeline = timeline;
    this.log = log;
  }

  /** Registers the commit index of a request. Call this for the whole run first. */
  void addAnnouncement(int send, int commitIndex) {
    announcements.computeIfAbsent(senderOf(send), _ -> new TreeMap<>()).put(send, commitIndex);
  }

  /** A leader hears that a follower has accepted a request that ends with entry {@code length}. */
  void onAcknowledgement(int index, int request, int follower, int length) {
    matchIndexes
        .computeIfAbsent(senderOf(request), _ -> new HashMap<>())
        .merge(follower, length, Math::max);
    advance(index, timeline.lane(request));
  }

  /** The sync that a server began at the event {@code start} is complete. */
  void onSynced(int index, int lane, int start) {
    syncedLengths.put(lane, log.at(start, lane).size());
    advance(index, lane);
  }

  private Leadership senderOf(int send) {
    return new Leadership(timeline.lane(send), Roles.of(timeline).epochOfMessage(send, timeline));
  }

  private void advance(int index, int lane) {
    Roles.Role role = Roles.of(timeline).at(index, lane);
    Leadership leadership = new Leadership(lane, role.epoch());
    NavigableMap<Integer, Integer> announced = announcements.get(leadership);
    if (!role.leads() || announced == null || timeline.isScripted(index, lane)) {
      return;
    }
    List<LogHistory.Entry> entries = log.at(index, lane);
    int stored = Math.min(entries.size(), storedByMajority(leadership, entries.size()));
    Map.Entry<Integer, Integer> next = announced.higherEntry(index);
    boolean isConfirmed =
        next == null ? timeline.trace().findings().isEmpty() : next.getValue() >= stored;
    if (stored > 0 && entries.get(stored - 1).epoch() == role.epoch() && isConfirmed) {
      log.raiseCommitIndex(index, lane, stored);
    }
  }

  private int storedByMajority(Leadership leader, int logLength) {
    Map<Integer, Integer> stored = new HashMap<>(matchIndexes.getOrDefault(leader, Map.of()));
    stored.put(leader.lane(), syncedLengths.getOrDefault(leader.lane(), logLength));
    List<Integer> servers =
        timeline.peerLanes().stream()
            .filter(lane -> timeline.group(lane).equals(timeline.group(leader.lane())))
            .toList();
    return servers.stream()
        .map(lane -> stored.getOrDefault(lane, 0))
        .sorted()
        .toList()
        .get((servers.size() - 1) / 2);
  }
}
