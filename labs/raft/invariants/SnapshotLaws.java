package raft.invariants;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Held;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.Entry;
import raft.api.Snapshot;
import raft.api.SnapshotArgs;
import raft.api.VoteArgs;

/**
 * Invariants on log compaction, from section 7 and figure 13 of the Raft paper. Servers that keep
 * their whole logs can't violate them.
 */
final class SnapshotLaws {
  /** The last entry of a server's snapshot, and the moment since which the server has it. */
  private record Kept(Place last, Moment since) {
    Moment step() {
      return since.step("{p}'s disk has a snapshot that ends with %s", last);
    }
  }

  /** How long a server may take to save a snapshot. It exceeds any disk sync. */
  private static final long TO_SYNC_MILLIS = 100;

  private static final String DELETED =
      "%s's disk has no entry after its snapshot up to entry %d, although it acknowledged the entries up to %d.";

  private SnapshotLaws() {}

  static List<Law> all(ServerLogs<List<Integer>> logs, SentEntries entries) {
    return Stream.of(
            committed(logs),
            newerStays(),
            SnapshotContents.state(logs, entries),
            SnapshotContents.restored(),
            covers(entries),
            onDiskFirst(logs),
            keepsRest(logs),
            ConfirmedSnapshots.law())
        .map(law -> law.taughtIn("snapshots"))
        .toList();
  }

  /** The heartbeat that tells a follower as much about its leader as this snapshot does. */
  static EntriesArgs heartbeat(SnapshotArgs args) {
    Place last = last(args.snapshot());
    return new EntriesArgs(
        args.term(), args.leaderId(), last.index(), last.term(), List.of(), last.index());
  }

  static Place last(Snapshot snapshot) {
    return new Place(snapshot.lastIncludedIndex(), snapshot.lastIncludedTerm());
  }

  /** The latest snapshot on a server's disk. */
  static Snapshot onDisk(Moment now) {
    return now.onDisk(Snapshot.class).stream()
        .max(Comparator.comparingInt(Snapshot::lastIncludedIndex))
        .orElse(Snapshot.NONE);
  }

  private static Law committed(ServerLogs<List<Integer>> logs) {
    Law.OfRequest<Snapshot> judge =
        (now, snapshot) -> {
          Place last = last(snapshot);
          Place end = last.index() == 0 ? last : logs.lastCommitted(now);
          if (last.index() > end.index()) {
            now.cause(
                    "{p} has a snapshot up to entry %d, but no leader has the acknowledgements to commit entry %d",
                    last.index(), end.index() + 1)
                .entry(end.index() + 1)
                .at("new Snapshot")
                .breaks(
                    "%s created a snapshot up to entry %d, although no leader had the acknowledgements to commit entry %d."
                        .formatted(now.node(), last.index(), end.index() + 1),
                    logs.evidence(last.term(), last.index()));
          }
        };
    return Law.of("snapshot-committed", "A snapshot covers committed entries only.")
        .from("Raft, section 7")
        .asks("Up to which entry has {p} applied its log when it creates the snapshot?")
        .receives(SnapshotArgs.class, (now, args) -> logs.gotAllUpTo(now, last(args.snapshot())))
        .writes(Snapshot.class, judge)
        .sends(SnapshotArgs.class, (now, args) -> judge.judge(now, args.snapshot()));
  }

  /**
   * Makes an invariant track the latest snapshot on each server's disk, which may hold older ones
   * too. The invariant's own checks of a write run before this update.
   */
  private static Law follows(Law law, Map<String, Kept> kept) {
    return law.writes(
            Snapshot.class,
            (now, its) -> {
              if (its.lastIncludedIndex() == onDisk(now).lastIncludedIndex()) {
                kept.put(now.node(), new Kept(last(its), now));
              }
            })
        .restarts(
            now -> {
              Place last = last(onDisk(now));
              kept.computeIfPresent(
                  now.node(), (node, its) -> its.last().equals(last) ? its : new Kept(last, now));
            });
  }

  private static Law newerStays() {
    Map<String, Kept> kept = new HashMap<>();
    Map<List<Object>, Moment> arrived = new HashMap<>();
    return follows(
        Law.of("newer-snapshot", "A server never replaces its snapshot by an older one.")
            .from("Raft, figure 13, InstallSnapshot step 5")
            .asks("What does {p} compare before it installs a snapshot, or writes one to its disk?")
            .receives(
                SnapshotArgs.class,
                (now, args) -> arrived.put(List.of(now.node(), last(args.snapshot())), now))
            .writes(
                Snapshot.class,
                (now, snapshot) -> {
                  Kept its = kept.get(now.node());
                  int index = snapshot.lastIncludedIndex();
                  if (its == null || onDisk(now).lastIncludedIndex() >= its.last().index()) {
                    return;
                  }
                  String text =
                      "{p} went back to an older snapshot: {p} had a snapshot up to entry %d, "
                          .formatted(its.last().index());
                  Moment late = arrived.get(List.of(now.node(), last(snapshot)));
                  if (late != null && late.follows(its.since())) {
                    text += "and replaced it with a stale snapshot up to %d.";
                    now.cause("{p} gets a stale snapshot up to entry %d, and installs it", index)
                        .label("goes back to entry %d", index)
                        .entry(index)
                        .at(".lastIncludedIndex()")
                        .breaks(text.formatted(index), its.step(), late);
                  } else {
                    now.breaks(
                        text + "and then wrote a snapshot up to entry " + index + ".", its.since());
                  }
                }),
        kept);
  }

  private static Law covers(SentEntries entries) {
    // By node: snapshots that it is installing. After a crash, it may ignore one that it has
    // written.
    Set<List<Object>> unanswered = new HashSet<>();
    Map<String, Kept> kept = new HashMap<>();
    return follows(
        Law.of(
                "snapshot-covers",
                "The entries in a snapshot still count as entries of the log, with their indexes"
                    + " and terms, and no entry after them has a lower term.")
            .from("Raft, section 7 and figure 12")
            .shows("term")
            .asks(
                "Where does {p} look for the index and term of an entry that its snapshot covers, and what sets those fields?")
            .receives(
                SnapshotArgs.class,
                (now, args) -> {
                  Kept its = kept.get(now.node());
                  if (its == null || its.last().index() < args.snapshot().lastIncludedIndex()) {
                    unanswered.add(List.of(now.node(), last(args.snapshot())));
                  }
                })
            .answers(
                SnapshotArgs.class,
                (now, args, reply) -> {
                  if (reply.term() == args.term()) {
                    unanswered.remove(List.of(now.node(), last(args.snapshot())));
                  }
                })
            .answers(
                EntriesArgs.class,
                (now, args, reply) -> {
                  Kept its = kept.get(now.node());
                  // A follower may wait for its disk before it uses a snapshot that it has written.
                  if (its != null
                      && !unanswered.contains(List.of(now.node(), its.last()))
                      && !reply.ok()
                      && reply.term() == args.term()
                      && args.prevLogIndex() > 0
                      && args.prevLogIndex() <= its.last().index()
                      && now.follows(its.since())
                      && now.millisSince(its.since()) > TO_SYNC_MILLIS) {
                    now.cause("{p} rejects prevLogIndex %d", args.prevLogIndex())
                        .shows("prevLogIndex")
                        .decidedAt(".prevLogIndex()", ".prevLogTerm()")
                        .asks(
                            "What makes {p} accept AppendEntries, and does that hold if its snapshot covers the previous entry?")
                        .breaks(
                            "%s rejected prevLogIndex %d, although the snapshot on its disk covers all entries up to %d."
                                .formatted(now.node(), args.prevLogIndex(), its.last().index()),
                            its.step());
                  }
                })
            .sends(
                VoteArgs.class,
                (now, vote) -> {
                  Kept its = kept.get(now.node());
                  Place end = new Place(vote.lastLogIndex(), vote.lastLogTerm());
                  // A candidate may install a later leader's snapshot while it waits for its disk.
                  if (its != null
                      && !unanswered.contains(List.of(now.node(), its.last()))
                      && its.last().term() < vote.term()
                      && (end.index() < its.last().index() || end.term() < its.last().term())
                      && now.time().minus(its.since().time()).toMillis() > TO_SYNC_MILLIS) {
                    // An older term after the snapshot may belong to an entry that the server
                    // really has.
                    Moment says =
                        end.index() > its.last().index() && end.term() > 0
                            ? now.asks(
                                "Which entries does {p} keep after a snapshot that it installs, and how does it find the term of its last entry?")
                            : now;
                    String words = "{p}'s RequestVote says that its log ends with %s";
                    Optional<Moment> write =
                        SavedLog.of(now, entries)
                            .filter(log -> log.endsWith(end))
                            .map(SavedLog::cause);
                    (write.isPresent() ? says.step(words, end) : says.cause(words, end))
                        .label(Commands.claims(end))
                        .entry(end.index())
                        .at("new VoteArgs")
                        .breaks(
                            "%s's RequestVote says that its log ends with %s, although the snapshot on its disk ends with %s."
                                .formatted(now.node(), end, its.last()),
                            Stream.concat(Stream.of(its.step()), write.stream()).toList());
                  }
                })
            .sends(
                EntriesArgs.class,
                (now, args) -> {
                  Kept its = kept.get(now.node());
                  if (its != null
                      && args.prevLogIndex() == its.last().index()
                      && args.term() >= its.last().term()
                      && args.prevLogTerm() != its.last().term()) {
                    now.cause(
                            "{p} says that entry %d has the term %d",
                            args.prevLogIndex(), args.prevLogTerm())
                        .entry(args.prevLogIndex())
                        .at("new EntriesArgs")
                        .breaks(
                            "%s said that entry %d has the term %d, although the snapshot on its disk ends with %s."
                                .formatted(
                                    now.node(),
                                    args.prevLogIndex(),
                                    args.prevLogTerm(),
                                    its.last()),
                            its.step());
                  }
                }),
        kept);
  }

  /** A follower that has the snapshot's last entry already needs nothing else on its disk. */
  private static Law onDiskFirst(ServerLogs<List<Integer>> logs) {
    return Law.of("snapshot-on-disk", "A server writes a snapshot to its disk before it replies.")
        .from("Raft, figure 13, InstallSnapshot step 5")
        .asks(
            "When does {p} install and save a snapshot, and what would be left of this one if {p} crashed right after its reply?")
        .answers(
            SnapshotArgs.class,
            (now, args, reply) -> {
              Place last = last(args.snapshot());
              if (reply.term() == args.term()
                  && !logs.gotAsEntry(now.node(), last)
                  && onDisk(now).lastIncludedIndex() < last.index()) {
                now.step("{p} acknowledges the snapshot, but its disk doesn't hold it")
                    .label("not on its disk")
                    .involves(now.other())
                    .breaksByItself(
                        "%s acknowledged %s's snapshot up to entry %d, but its disk doesn't hold that Snapshot."
                            .formatted(now.node(), now.other(), last.index()));
              }
            });
  }

  /** True if the log that a server acknowledged has another entry at the snapshot's last index. */
  private static boolean conflicts(ServerLogs<List<Integer>> logs, Held held, Place last) {
    return logs.at(held.leaderTerm(), last.index()).filter(its -> !its.equals(last)).isPresent();
  }

  private static Law keepsRest(ServerLogs<List<Integer>> logs) {
    // A server may store entries in its own format, in which case its disk proves nothing.
    Set<String> keepEntries = new HashSet<>();
    Map<String, Moment> made = new HashMap<>();
    Law.OfRequest<Snapshot> judge =
        (now, snapshot) -> {
          made.put(now.node(), now);
          Held its = logs.heldBy(now.node());
          if (its != null
              && its.isAcknowledged()
              && keepEntries.contains(now.node())
              && its.last().index() > onDisk(now).lastIncludedIndex()
              && now.onDisk(Entry.class).isEmpty()
              && !conflicts(logs, its, last(onDisk(now)))) {
            now.cause(
                    "{p}'s disk has a snapshot up to entry %d, but no entry %d",
                    onDisk(now).lastIncludedIndex(), its.last().index())
                .label("its disk has no entry")
                .entry(its.last().index())
                .at(".clear()")
                .breaks(
                    DELETED.formatted(
                        now.node(), onDisk(now).lastIncludedIndex(), its.last().index()),
                    its.since()
                        .step("{p} acknowledges the entries up to %d", its.last().index())
                        .label("confirms entry %d", its.last().index()));
          }
        };
    return Law.of(
            "snapshot-keeps-rest",
            "A server whose log contains a snapshot's last entry keeps the entries after that entry.")
        .from("Raft, section 7, and figure 13, InstallSnapshot step 6")
        .asks(
            "Which entries does the snapshot cover, and has {p} acknowledged any later entries to a leader?")
        .answers(
            EntriesArgs.class,
            (now, args, reply) -> {
              int end = args.prevLogIndex() + args.entries().size();
              if (end > 0
                  && !keepEntries.contains(now.node())
                  && !now.onDisk(Entry.class).isEmpty()) {
                keepEntries.add(now.node());
              }
              // The entries of this very message are acknowledged only now.
              Moment write = made.get(now.node());
              if (write != null
                  && !now.follows(write)
                  && reply.ok()
                  && keepEntries.contains(now.node())) {
                int last = onDisk(now).lastIncludedIndex();
                if (last <= args.leaderCommit()
                    && last < end
                    && now.onDisk(Entry.class).isEmpty()) {
                  write
                      .cause(
                          "{p} has a snapshot up to entry %d, and its disk then has no entry %d",
                          last, end)
                      .label("its disk has no entry")
                      .entry(end)
                      .at(".clear()")
                      .breaks(
                          DELETED.formatted(now.node(), last, end),
                          now.step("{p} acknowledges the entries up to %d", end)
                              .label("confirms entry %d", end));
                }
              }
            })
        .writes(Snapshot.class, judge)
        .answers(SnapshotArgs.class, (now, args, reply) -> judge.judge(now, args.snapshot()));
  }
}
