package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Held;
import paxoslab.lab.ServerLogs.Place;
import paxoslab.lab.ViolationMessage;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.Entry;
import raft.api.Snapshot;
import raft.api.SnapshotArgs;
import raft.api.SnapshotReply;

/**
 * Lists the invariants on log compaction, from section 7 and figure 13 of the Raft paper, and
 * implements four of them. Each {@link Law} states its invariant, and is followed by the methods
 * that check it. They inspect the servers' disks as well as their messages. Servers that keep their
 * whole logs can't violate them.
 *
 * <p>A {@link Place} is an entry's index and term. A server's <i>known log</i> ({@link Held}) is
 * what its messages prove it to have: the log of the leader of {@code leaderTerm}, up to the entry
 * {@code last}, as shown by the event {@code since}.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code a.follows(b)} means that b came before a or, if a is a reply,
 * before its request arrived. {@code at(...)} helps the report find the student's line.
 */
final class SnapshotLaws {
  /** The last entry of the snapshot on a server's disk, and the moment since which it is there. */
  record SavedSnapshot(Place last, Moment since) {
    Moment step() {
      return since.step("{p}'s disk has a snapshot that ends with %s", last);
    }
  }

  private final ServerLogs<List<Integer>> logs;

  /** By server: the latest snapshot on its disk. */
  private final Map<String, SavedSnapshot> savedSnapshots = new HashMap<>();

  /** By server and a snapshot's last entry: when the server last received that snapshot. */
  private final Map<List<Object>, Moment> arrivals = new HashMap<>();

  /** By server: when it last wrote a snapshot, or replied to InstallSnapshot. */
  private final Map<String, Moment> lastSnapshotEvents = new HashMap<>();

  /**
   * The servers that have been seen to save {@link Entry} records. The others may use their own
   * format, so a disk without such records proves nothing.
   */
  private final Set<String> serversSavingEntries = new HashSet<>();

  private SnapshotLaws(ServerLogs<List<Integer>> logs) {
    this.logs = logs;
  }

  static List<Law> all(ServerLogs<List<Integer>> logs, SentEntries entries) {
    SnapshotLaws laws = new SnapshotLaws(logs);
    return Stream.of(
            laws.onlyCommitted(),
            laws.newerStays(),
            SnapshotStateLaw.law(logs, entries),
            SnapshotRestoredLaw.law(),
            SnapshotCoversLaw.law(entries),
            laws.onDiskFirst(),
            laws.keepsLaterEntries(),
            AfterSnapshotLaw.law())
        .map(law -> law.taughtIn("snapshots"))
        .toList();
  }

  /** The heartbeat that tells a follower as much about its leader as this snapshot does. */
  static EntriesArgs asHeartbeat(SnapshotArgs args) {
    Place last = lastEntry(args.snapshot());
    return new EntriesArgs(
        args.term(), args.leaderId(), last.index(), last.term(), List.of(), last.index());
  }

  static Place lastEntry(Snapshot snapshot) {
    return new Place(snapshot.lastIncludedIndex(), snapshot.lastIncludedTerm());
  }

  /** The latest snapshot on a server's disk. */
  static Snapshot snapshotOnDisk(Moment now) {
    return now.onDisk(Snapshot.class).stream()
        .max(Comparator.comparingInt(Snapshot::lastIncludedIndex))
        .orElse(Snapshot.NONE);
  }

  /**
   * Adds handlers to an invariant that keep a map of the latest snapshot on each server's disk,
   * which may hold older ones too. The invariant's own checks of a write run first, so they still
   * see the previous snapshot.
   */
  static Law trackSavedSnapshots(Law law, Map<String, SavedSnapshot> byServer) {
    return law.writes(
            Snapshot.class,
            (now, snapshot) -> {
              if (snapshot.lastIncludedIndex() == snapshotOnDisk(now).lastIncludedIndex()) {
                byServer.put(now.node(), new SavedSnapshot(lastEntry(snapshot), now));
              }
            })
        .restarts(now -> {
          // The crash may have undone the latest write.
          Place last = lastEntry(snapshotOnDisk(now));
          byServer.computeIfPresent(
              now.node(),
              (_, saved) -> saved.last().equals(last) ? saved : new SavedSnapshot(last, now));
        });
  }

  private Law onlyCommitted() {
    return Law.of("snapshot-committed", "A snapshot covers committed entries only.")
        .from("Raft, section 7")
        .asks("Up to which entry has {p} applied its log when it creates the snapshot?")
        // Record for all invariants that the receiver may now have the snapshot's entries.
        .receives(
            SnapshotArgs.class, (now, args) -> logs.gotAllUpTo(now, lastEntry(args.snapshot())))
        .writes(Snapshot.class, this::checkCommitted)
        .sends(SnapshotArgs.class, (now, args) -> checkCommitted(now, args.snapshot()));
  }

  private void checkCommitted(Moment now, Snapshot snapshot) {
    Place last = lastEntry(snapshot);
    if (last.index() == 0) {
      return;
    }
    int commitIndex = logs.lastCommitted(now).index();
    if (last.index() > commitIndex) {
      int uncommitted = commitIndex + 1;
      now.cause(
              "{p} has a snapshot up to entry %d, but no leader has the acknowledgements to commit entry %d",
              last.index(), uncommitted)
          .entry(uncommitted)
          .at("new Snapshot")
          .breaks(
              headline("%s created a snapshot up to entry %d", now.node(), last.index())
                  .clause(
                      "although no leader had the acknowledgements to commit entry %d",
                      uncommitted),
              logs.evidence(last.term(), last.index()));
    }
  }

  private Law newerStays() {
    Law law =
        Law.of("newer-snapshot", "A server never replaces its snapshot by an older one.")
            .from("Raft, figure 13, InstallSnapshot step 5")
            .asks("What does {p} compare before it installs a snapshot, or writes one to its disk?")
            .receives(
                SnapshotArgs.class,
                (now, args) -> arrivals.put(List.of(now.node(), lastEntry(args.snapshot())), now))
            .writes(Snapshot.class, this::checkNotOlder);
    return trackSavedSnapshots(law, savedSnapshots);
  }

  private void checkNotOlder(Moment now, Snapshot snapshot) {
    SavedSnapshot previous = savedSnapshots.get(now.node());
    int index = snapshot.lastIncludedIndex();
    if (previous == null || snapshotOnDisk(now).lastIncludedIndex() >= previous.last().index()) {
      return;
    }
    ViolationMessage message = headline("{p} went back to an older snapshot");
    String before = "{p} had a snapshot up to entry " + previous.last().index();
    Moment arrival = arrivals.get(List.of(now.node(), lastEntry(snapshot)));
    if (arrival != null && arrival.follows(previous.since())) {

      now.cause("{p} gets a stale snapshot up to entry %d, and installs it", index)
          .label("goes back to entry %d", index)
          .entry(index)
          .at(".lastIncludedIndex()")
          .breaks(
              message.detail("%s, and replaced it with a stale snapshot up to %d", before, index),
              previous.step(),
              arrival);
    } else {
      now.breaks(
          message.detail("%s, and then wrote a snapshot up to entry %d", before, index),
          previous.since());
    }
  }

  private Law onDiskFirst() {
    return Law.of("snapshot-on-disk", "A server writes a snapshot to its disk before it replies.")
        .from("Raft, figure 13, InstallSnapshot step 5")
        .asks(
            "When does {p} install and save a snapshot, and what would be left of this one if {p} crashed right after its reply?")
        .answers(SnapshotArgs.class, this::checkSavedBeforeReply);
  }

  private void checkSavedBeforeReply(Moment now, SnapshotArgs args, SnapshotReply reply) {
    Place last = lastEntry(args.snapshot());
    // A follower that already has the snapshot's last entry need not save the snapshot.
    if (reply.term() == args.term()
        && !logs.gotAsEntry(now.node(), last)
        && snapshotOnDisk(now).lastIncludedIndex() < last.index()) {
      now.step("{p} acknowledges the snapshot, but its disk doesn't hold it")
          .label("not on its disk")
          .involves(now.other())
          .breaksByItself(
              headline(
                      "%s acknowledged %s's snapshot up to entry %d",
                      now.node(), now.other(), last.index())
                  .clause("but its disk doesn't hold that Snapshot"));
    }
  }

  private Law keepsLaterEntries() {
    return Law.of(
            "snapshot-keeps-rest",
            "A server whose log contains a snapshot's last entry keeps the entries after that entry.")
        .from("Raft, section 7, and figure 13, InstallSnapshot step 6")
        .asks(
            "Which entries does the snapshot cover, and has {p} acknowledged any later entries to a leader?")
        .answers(EntriesArgs.class, this::checkNewEntriesKept)
        .writes(Snapshot.class, (now, _) -> checkAcknowledgedEntriesKept(now))
        .answers(SnapshotArgs.class, (now, _, _) -> checkAcknowledgedEntriesKept(now));
  }

  /**
   * Records a snapshot event. Then reports a disk that has no entries after the snapshot, although
   * the server has acknowledged some that don't conflict with it.
   */
  private void checkAcknowledgedEntriesKept(Moment now) {
    lastSnapshotEvents.put(now.node(), now);
    Held knownLog = logs.heldBy(now.node());
    if (knownLog == null
        || !knownLog.isAcknowledged()
        || !serversSavingEntries.contains(now.node())) {
      return;
    }
    int acknowledgedIndex = knownLog.last().index();
    Place snapshotEnd = lastEntry(snapshotOnDisk(now));
    if (acknowledgedIndex > snapshotEnd.index()
        && now.onDisk(Entry.class).isEmpty()
        && !conflicts(knownLog, snapshotEnd)) {
      Moment deletion =
          now.cause(
              "{p}'s disk has a snapshot up to entry %d, but no entry %d",
              snapshotEnd.index(), acknowledgedIndex);
      reportDeletedEntries(deletion, snapshotEnd.index(), knownLog.since(), acknowledgedIndex);
    }
  }

  /** True if the log that a server acknowledged has another entry at the snapshot's last index. */
  private boolean conflicts(Held knownLog, Place snapshotEnd) {
    return logs.at(knownLog.leaderTerm(), snapshotEnd.index())
        .filter(place -> !place.equals(snapshotEnd))
        .isPresent();
  }

  /**
   * As {@link #checkAcknowledgedEntriesKept}, for a snapshot that a server wrote while it handled
   * AppendEntries. At that write, it had not yet acknowledged the request's entries, so they are
   * checked at the reply. Also updates {@link #serversSavingEntries}.
   */
  private void checkNewEntriesKept(Moment now, EntriesArgs args, EntriesReply reply) {
    int lastIndex = RaftLaws.lastIndex(args);
    if (lastIndex > 0
        && !serversSavingEntries.contains(now.node())
        && !now.onDisk(Entry.class).isEmpty()) {
      serversSavingEntries.add(now.node());
    }
    Moment snapshotEvent = lastSnapshotEvents.get(now.node());
    if (snapshotEvent == null || now.follows(snapshotEvent)) {
      return; // There has been no snapshot since the request arrived.
    }
    if (!reply.ok() || !serversSavingEntries.contains(now.node())) {
      return;
    }
    int snapshotIndex = snapshotOnDisk(now).lastIncludedIndex();
    boolean snapshotIsCommitted = snapshotIndex <= args.leaderCommit();
    boolean acknowledgesLaterEntries = snapshotIndex < lastIndex;
    if (snapshotIsCommitted && acknowledgesLaterEntries && now.onDisk(Entry.class).isEmpty()) {
      Moment deletion =
          snapshotEvent.cause(
              "{p} has a snapshot up to entry %d, and its disk then has no entry %d",
              snapshotIndex, lastIndex);
      reportDeletedEntries(deletion, snapshotIndex, now, lastIndex);
    }
  }

  private static void reportDeletedEntries(
      Moment deletion, int snapshotIndex, Moment acknowledgement, int acknowledgedIndex) {
    deletion
        .label("its disk has no entry")
        .entry(acknowledgedIndex)
        .at(".clear()")
        .breaks(
            headline(
                    "%s's disk has no entry after its snapshot up to entry %d",
                    deletion.node(), snapshotIndex)
                .clause("although it acknowledged the entries up to %d", acknowledgedIndex),
            acknowledgement
                .step("{p} acknowledges the entries up to %d", acknowledgedIndex)
                .label("confirms entry %d", acknowledgedIndex));
  }
}
