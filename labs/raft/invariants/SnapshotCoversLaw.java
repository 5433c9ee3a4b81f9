package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.SnapshotArgs;
import raft.api.SnapshotReply;
import raft.api.VoteArgs;
import raft.invariants.SnapshotLaws.SavedSnapshot;

/**
 * Detects a server that forgets that the entries in its snapshot are still part of its log. It
 * compares the latest snapshot on the server's disk with three kinds of message that the server
 * sends: rejections of AppendEntries, vote requests, and its own AppendEntries.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code a.follows(b)} means that b came before a or, if a is a reply,
 * before its request arrived. {@code at(...)} and {@code decidedAt(...)} help the report find the
 * student's line.
 */
final class SnapshotCoversLaw {
  /** How long a server may wait for its disk before it uses a snapshot that it has written. */
  private static final long MAX_SYNC_MILLIS = 100;

  private final SentEntries entries;

  /** By server: the latest snapshot on its disk. */
  private final Map<String, SavedSnapshot> savedSnapshots = new HashMap<>();

  /**
   * The snapshots that servers have received but not acknowledged, as pairs of server and last
   * entry. After a crash, a server may ignore such a snapshot even if it has written it.
   */
  private final Set<List<Object>> installing = new HashSet<>();

  private SnapshotCoversLaw(SentEntries entries) {
    this.entries = entries;
  }

  static Law law(SentEntries entries) {
    SnapshotCoversLaw checker = new SnapshotCoversLaw(entries);
    Law law =
        Law.of(
                "snapshot-covers",
                "The entries in a snapshot still count as entries of the log, with their indexes"
                    + " and terms, and no entry after them has a lower term.")
            // A needless rejection violates it too.
            .notAboutSafety()
            .from("Raft, section 7 and figure 12")
            .shows("term")
            .asks(
                "Where does {p} look for the index and term of an entry that its snapshot covers, and what sets those fields?")
            .receives(SnapshotArgs.class, checker::recordInstallStart)
            .answers(SnapshotArgs.class, checker::recordInstallEnd)
            .answers(EntriesArgs.class, checker::checkRejection)
            .sends(VoteArgs.class, checker::checkVoteRequest)
            .sends(EntriesArgs.class, checker::checkPrevLogTerm);
    return SnapshotLaws.trackSavedSnapshots(law, checker.savedSnapshots);
  }

  private void recordInstallStart(Moment now, SnapshotArgs args) {
    SavedSnapshot saved = savedSnapshots.get(now.node());
    if (saved == null || saved.last().index() < args.snapshot().lastIncludedIndex()) {
      installing.add(List.of(now.node(), SnapshotLaws.lastEntry(args.snapshot())));
    }
  }

  private void recordInstallEnd(Moment now, SnapshotArgs args, SnapshotReply reply) {
    if (reply.term() == args.term()) {
      installing.remove(List.of(now.node(), SnapshotLaws.lastEntry(args.snapshot())));
    }
  }

  private boolean isInstalling(Moment now, SavedSnapshot saved) {
    return installing.contains(List.of(now.node(), saved.last()));
  }

  private void checkRejection(Moment now, EntriesArgs args, EntriesReply reply) {
    SavedSnapshot saved = savedSnapshots.get(now.node());
    if (saved == null || isInstalling(now, saved)) {
      return;
    }
    boolean rejectsLeader = !reply.ok() && reply.term() == args.term();
    boolean coversPrevious = args.prevLogIndex() > 0 && args.prevLogIndex() <= saved.last().index();
    if (rejectsLeader
        && coversPrevious
        && now.follows(saved.since())
        && now.millisSince(saved.since()) > MAX_SYNC_MILLIS) {
      now.cause("{p} rejects prevLogIndex %d", args.prevLogIndex())
          .shows("prevLogIndex")
          .decidedAt(".prevLogIndex()", ".prevLogTerm()")
          .asks(
              "What makes {p} accept AppendEntries, and does that hold if its snapshot covers the previous entry?")
          .breaks(
              headline("%s rejected prevLogIndex %d", now.node(), args.prevLogIndex())
                  .clause(
                      "although the snapshot on its disk covers all entries up to %d",
                      saved.last().index()),
              saved.step());
    }
  }

  private void checkVoteRequest(Moment now, VoteArgs vote) {
    SavedSnapshot saved = savedSnapshots.get(now.node());
    if (saved == null || isInstalling(now, saved)) {
      return;
    }
    Place claimedEnd = RaftLaws.logEnd(vote);
    // A candidate may install a later leader's snapshot while it waits for its disk.
    boolean snapshotPredatesElection = saved.last().term() < vote.term();
    boolean contradictsSnapshot =
        claimedEnd.index() < saved.last().index() || claimedEnd.term() < saved.last().term();
    if (snapshotPredatesElection
        && contradictsSnapshot
        && now.time().minus(saved.since().time()).toMillis() > MAX_SYNC_MILLIS) {
      reportVoteRequest(now, claimedEnd, saved);
    }
  }

  private void reportVoteRequest(Moment now, Place claimedEnd, SavedSnapshot saved) {
    // An older term after the snapshot may belong to an entry that the server really has.
    Moment request =
        claimedEnd.index() > saved.last().index() && claimedEnd.term() > 0
            ? now.asks(
                "Which entries does {p} keep after a snapshot that it installs, and how does it find the term of its last entry?")
            : now;
    // If the log on the disk ends the same way, the cause is the write of that log.
    Optional<Moment> write =
        SavedLog.read(now, entries).filter(log -> log.endsWith(claimedEnd)).map(SavedLog::cause);
    String caption = "{p}'s RequestVote says that its log ends with %s";
    Moment step =
        write.isPresent() ? request.step(caption, claimedEnd) : request.cause(caption, claimedEnd);
    step.label(RaftPhrases.logEndLabel(claimedEnd))
        .entry(claimedEnd.index())
        .at("new VoteArgs")
        .breaks(
            headline("%s's RequestVote says that its log ends with %s", now.node(), claimedEnd)
                .clause("although the snapshot on its disk ends with %s", saved.last()),
            Stream.concat(Stream.of(saved.step()), write.stream()).toList());
  }

  private void checkPrevLogTerm(Moment now, EntriesArgs args) {
    SavedSnapshot saved = savedSnapshots.get(now.node());
    if (saved != null
        && args.prevLogIndex() == saved.last().index()
        && args.term() >= saved.last().term()
        && args.prevLogTerm() != saved.last().term()) {
      now.cause("{p} says that entry %d has the term %d", args.prevLogIndex(), args.prevLogTerm())
          .entry(args.prevLogIndex())
          .at("new EntriesArgs")
          .breaks(
              headline(
                      "%s said that entry %d has the term %d",
                      now.node(), args.prevLogIndex(), args.prevLogTerm())
                  .clause("although the snapshot on its disk ends with %s", saved.last()),
              saved.step());
    }
  }
}
