package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.HashMap;
import java.util.Map;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.Snapshot;
import raft.api.SnapshotArgs;
import raft.api.SnapshotReply;
import raft.api.WriteArgs;
import raft.api.WriteReply;
import raft.invariants.SnapshotStateLaw.LoadedSnapshot;

/**
 * Detects a server that doesn't restore its state from a snapshot that it has installed, or has
 * found on its disk after a crash. The server's later replies to clients reveal this: a retry gets
 * another result than the snapshot's duplicate table records, or the returned string diverges from
 * the snapshot's.
 */
final class SnapshotRestoredLaw {
  /** By server: the snapshot from which it should last have restored its state. */
  private final Map<String, LoadedSnapshot> loadedSnapshots = new HashMap<>();

  /** By client: the highest opId that it has sent. */
  private final Map<Integer, Integer> latestOpIds = new HashMap<>();

  private SnapshotRestoredLaw() {}

  static Law law() {
    SnapshotRestoredLaw checker = new SnapshotRestoredLaw();
    return Law.of(
            "snapshot-restored",
            "A server restores its state from the snapshot after a restart, and after it installs a leader's snapshot.")
        .from("Raft, figure 13, InstallSnapshot step 8")
        .asks("Which of {p}'s fields does the snapshot cover, and which line sets them?")
        .sends(
            WriteArgs.class,
            (_, write) -> checker.latestOpIds.merge(write.clientId(), write.opId(), Math::max))
        .restarts(now -> checker.loadedSnapshots.put(now.node(), LoadedSnapshot.fromDisk(now)))
        .answers(SnapshotArgs.class, checker::recordInstall)
        .answers(WriteArgs.class, checker::checkReply);
  }

  private void recordInstall(Moment now, SnapshotArgs args, SnapshotReply reply) {
    // A deposed leader may send a snapshot that the server already has.
    LoadedSnapshot previous = loadedSnapshots.get(now.node());
    boolean rejected =
        reply.term() > args.term()
            && previous != null
            && previous.snapshot().equals(args.snapshot());
    if (!rejected && SnapshotLaws.snapshotOnDisk(now).equals(args.snapshot())) {
      loadedSnapshots.put(now.node(), LoadedSnapshot.fromLeader(now, args));
    }
  }

  private void checkReply(Moment now, WriteArgs write, WriteReply reply) {
    LoadedSnapshot loaded = loadedSnapshots.get(now.node());
    if (loaded == null || !reply.ok() || reply.text() == null || !now.follows(loaded.moment())) {
      return;
    }
    boolean isLatestWrite =
        !write.word().isEmpty() && write.opId() == latestOpIds.getOrDefault(write.clientId(), 0);
    if (isLatestWrite && recordsOtherResult(loaded.snapshot(), write, reply.text())) {
      reportOtherResult(now, write, loaded);
    } else if (diverges(loaded.snapshot().text(), reply.text())) {
      reportDivergence(now, reply.text(), loaded);
    }
  }

  private static boolean recordsOtherResult(Snapshot snapshot, WriteArgs write, String result) {
    return snapshot.answered().stream()
        .anyMatch(row ->
            row.clientId() == write.clientId()
                && row.opId() == write.opId()
                && !result.equals(row.text()));
  }

  /** The replicated string only grows, so of any two states, one must begin with the other. */
  private static boolean diverges(String savedState, String result) {
    return !SnapshotStateLaw.isOtherLabState(savedState)
        && !result.startsWith(savedState)
        && !savedState.startsWith(result);
  }

  private static void reportOtherResult(Moment now, WriteArgs write, LoadedSnapshot loaded) {
    now.step("{p} answered {other} with a different result")
        .breaks(
            headline("{p}'s reply contradicts its snapshot")
                .detail("%s %s", now.node(), loaded.action())
                .sentence(
                    "That snapshot records %s's %s as executed, but %s didn't return the recorded result",
                    now.other(), RaftPhrases.describeOperation(write), now.node()),
            loaded
                .moment()
                .cause(
                    "{p} %s; the snapshot records the %s as executed",
                    loaded.action(), RaftPhrases.describeOperation(write))
                .label("snapshot has the result")
                .involves(loaded.moment().other())
                .entry(loaded.snapshot().lastIncludedIndex())
                .commands(write.word())
                .at(".answered()"));
  }

  private static void reportDivergence(Moment now, String result, LoadedSnapshot loaded) {
    String savedState = loaded.snapshot().text();
    String savedExcerpt = SnapshotStateLaw.quoteAtDifference(savedState, result);
    String resultExcerpt = SnapshotStateLaw.quoteAtDifference(result, savedState);
    now.step("{p} answered {other} with %s", resultExcerpt)
        .breaks(
            headline("{p}'s reply contradicts its snapshot")
                .detail("%s %s", now.node(), loaded.action())
                .sentence(
                    "That snapshot's state is %s, but %s then answered %s with %s",
                    savedExcerpt, now.node(), now.other(), resultExcerpt),
            loaded
                .moment()
                .step("{p} %s; the snapshot's state is %s", loaded.action(), savedExcerpt)
                .label("has this snapshot")
                .involves(loaded.moment().other()));
  }
}
