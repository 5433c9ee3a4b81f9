package paxoslab.student.design;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import paxoslab.api.Env;
import paxoslab.student.design.Protocol.Snapshot;
import paxoslab.student.design.Protocol.Vote;

/** The state that survives a crash. Callers sync the disk before others may rely on a change. */
final class Acceptor {
  private static final String PROMISED = "promised";
  private static final String VOTES = "votes";
  private static final String CHECKPOINT = "checkpoint";

  private final Env env;
  private final NavigableMap<Long, Vote> votes = new TreeMap<>();
  private long promised;

  Acceptor(Env env) {
    this.env = env;
    promised = env.disk().read(PROMISED, 0L);
    List<Vote> saved = env.disk().read(VOTES, List.of());
    saved.forEach(vote -> votes.put(vote.slot(), vote));
  }

  long promised() {
    return promised;
  }

  /** Raises the promise to this ballot, or returns false if the promise is already higher. */
  boolean admit(long ballot) {
    if (ballot > promised) {
      promised = ballot;
      env.disk().write(PROMISED, promised);
    }
    return ballot == promised;
  }

  void record(Vote vote) {
    votes.put(vote.slot(), vote);
    writeVotes();
  }

  boolean hasVoted(long slot, long ballot) {
    return votes.containsKey(slot) && votes.get(slot).ballot() == ballot;
  }

  Vote vote(long slot) {
    return votes.get(slot);
  }

  List<Vote> votesAfter(long slot) {
    return List.copyOf(votes.tailMap(slot, false).values());
  }

  Snapshot readCheckpoint() {
    return env.disk().read(CHECKPOINT, new Snapshot(0, List.of(), List.of()));
  }

  /** Replaces the votes that the snapshot covers. */
  void writeCheckpoint(Snapshot snapshot) {
    // A crash loses only the latest writes, so in this order it never loses both copies of a slot.
    env.disk().write(CHECKPOINT, snapshot);
    votes.headMap(snapshot.slot(), true).clear();
    writeVotes();
  }

  private void writeVotes() {
    env.disk().write(VOTES, List.copyOf(votes.values()));
  }
}
