package snapshots;

import static paxoslab.graded.Durations.millis;
import static raft.Steps.cutOff;
import static raft.Steps.leader;
import static raft.Steps.leaderAfter;
import static raft.Steps.term;

import java.util.List;
import paxoslab.junit.Service;
import raft.api.EntriesArgs;
import raft.api.Entry;
import raft.api.Snapshot;
import raft.api.Writer;

/** Steps that several tests share, and the check that a log has been compacted. */
public final class CompactionSteps {
  /** Enough writes to make each server compact its log. */
  public static final int MANY_WRITES = Snapshot.MOST_ENTRIES + 5;

  private CompactionSteps() {}

  /** A client writes this many strings, such as a7 and a8, and the test waits for them. */
  public static void writeAndWait(Service<Writer> raft, int client, int count) {
    for (int number = 0; number < count; number++) {
      String text = "%c%d".formatted('a' + client, number);
      raft.client(client).ask(c -> c.write(text));
    }
    raft.await(List.of(raft.client(client)));
  }

  /**
   * Waits a second, and expects every server to have compacted its log. Tests need this check,
   * because keeping the whole log violates no invariant.
   */
  public static void expectCompacted(Service<Writer> raft) {
    raft.run(millis(1_000));
    for (int server = 0; server < raft.servers(); server++) {
      expectCompacted(raft, server);
    }
  }

  public static void expectCompacted(Service<Writer> raft, int server) {
    int commitIndex = raft.latest(EntriesArgs.class).map(EntriesArgs::leaderCommit).orElse(0);
    expectRecentSnapshot(raft, server, commitIndex);
    raft.limits().expectOnDisk(server, Entry.class, Snapshot.MOST_ENTRIES);
  }

  /** Expects that the snapshot on a server's disk is not too far behind this commit index. */
  public static void expectRecentSnapshot(Service<Writer> raft, int server, int commitIndex) {
    String name = raft.name(server);
    int snapshotIndex = snapshotIndex(raft, server);
    String snapshot =
        snapshotIndex == 0 ? "no Snapshot" : "a snapshot up to entry " + snapshotIndex;
    raft.expect(
        commitIndex - snapshotIndex <= Snapshot.MOST_ENTRIES,
        "%s's disk has %s, although the latest commit index is %d; a snapshot may lag by at most %d entries"
            .formatted(name, snapshot, commitIndex, Snapshot.MOST_ENTRIES),
        "When does a server create or install a snapshot, as a leader and as a follower, and where does it store it?");
  }

  /** The last index that a snapshot on the server's disk covers; 0 if there is none. */
  public static int snapshotIndex(Service<Writer> raft, int server) {
    return raft.onDisk(server, Snapshot.class).stream()
        .mapToInt(Snapshot::lastIncludedIndex)
        .max()
        .orElse(0);
  }

  /**
   * Makes this one of three servers the leader: the third misses a write, and the old leader is
   * then cut off.
   */
  public static void makeLeader(Service<Writer> raft, int server) {
    int oldLeader = leader(raft);
    if (oldLeader != server) {
      int thirdServer = 3 - server - oldLeader; // The three indexes add up to 3.
      cutOff(raft, thirdServer);
      writeAndWait(raft, raft.clients() - 1, 1);
    }
    if (leader(raft) == oldLeader && oldLeader != server) {
      cutOff(raft, oldLeader);
      leaderAfter(term(raft), raft);
    }
    raft.heal();
  }
}
