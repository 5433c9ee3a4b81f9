package snapshots;

import static paxoslab.graded.Durations.seconds;
import static snapshots.CompactionSteps.expectRecentSnapshot;
import static snapshots.CompactionSteps.snapshotIndex;

import paxoslab.junit.Service;
import paxoslab.sim.Message;
import paxoslab.sim.Verdict;
import raft.api.EntriesArgs;
import raft.api.Entry;
import raft.api.Snapshot;
import raft.api.Writer;

/**
 * Checks that all servers catch up and compact their logs while the clients are idle. It sends no
 * request, because a new entry could repair a server that would otherwise stay behind.
 */
public final class IdleCompactionCheck {
  /** Far more than the handout's second, because an election may have to come first. */
  private static final int MAX_WAIT_SECONDS = 30;

  private final Service<Writer> raft;

  // The latest leader's state, as its AppendEntries requests show it.
  private int term;
  private int commitIndex;
  private boolean hasEntryOfItsTerm;

  private IdleCompactionCheck(Service<Writer> raft) {
    this.raft = raft;
  }

  /** Call this when all servers are up and connected, and all operations are complete. */
  public static void run(Service<Writer> raft) {
    IdleCompactionCheck check = new IdleCompactionCheck(raft);
    raft.rule((message, _) -> check.observe(message));
    raft.run(seconds(1)); // The limits apply only after an idle second.
    for (int server = 0; server < raft.servers(); server++) {
      check.expectCompacted(server);
    }
  }

  private Verdict observe(Message message) {
    message.as(EntriesArgs.class).filter(sent -> sent.term() >= term).ifPresent(this::follow);
    return Verdict.PASS;
  }

  private void follow(EntriesArgs sent) {
    if (sent.term() > term) {
      // A new leader may know of fewer committed entries than its predecessor.
      term = sent.term();
      commitIndex = 0;
      hasEntryOfItsTerm = false;
    }
    commitIndex = Math.max(commitIndex, sent.leaderCommit());
    hasEntryOfItsTerm |= sent.prevLogTerm() == term;
  }

  private void expectCompacted(int server) {
    for (int waited = 0; waited < MAX_WAIT_SECONDS && !isCompacted(server); waited++) {
      raft.run(seconds(1));
    }
    expectRecentSnapshot(raft, server, commitIndex);
    // Until it has an entry of its term, a leader can neither commit nor overwrite older entries.
    if (hasEntryOfItsTerm) {
      raft.limits().expectOnDisk(server, Entry.class, Snapshot.MOST_ENTRIES);
    }
  }

  private boolean isCompacted(int server) {
    boolean hasRecentSnapshot = commitIndex - snapshotIndex(raft, server) <= Snapshot.MOST_ENTRIES;
    boolean hasFewEntries = raft.onDisk(server, Entry.class).size() <= Snapshot.MOST_ENTRIES;
    return hasRecentSnapshot && (hasFewEntries || !hasEntryOfItsTerm);
  }
}
