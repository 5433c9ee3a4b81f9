package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Held;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.Entry;
import raft.api.VoteArgs;

/**
 * Detects a server that acts as if it lacked an entry that it has acknowledged, or sent as a
 * leader.
 *
 * <p>A server's <i>known log</i> ({@link Held}) is what its messages prove it to have: the log of
 * the leader of {@code leaderTerm}, up to the entry {@code last}, as shown by the event {@code
 * since}. A {@link Place} is an entry's index and term.
 *
 * <p>A server contradicts its known log if it rejects AppendEntries whose previous entry is in that
 * log, or if its RequestVote describes a less up-to-date log. Either is a violation. The rest of
 * this class only chooses the report that is closest to the bug, by examining the server's disk and
 * earlier messages.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code a.follows(b)} means that b came before a or, if a is a reply,
 * before its request arrived. {@code at(...)} helps the report find the student's line.
 */
final class KeepsEntriesLaw {
  /**
   * AppendEntries from a server's leader that ends before the server's known log does, such as a
   * delayed request up to entry 3 after the server has acknowledged entry 5.
   */
  private record ShortRequest(int lastIndex, Moment arrival) {}

  private final ServerLogs<List<Integer>> logs;
  private final SentEntries entries;

  /** By server: the first short request that it received after its known log had last grown. */
  private final Map<String, ShortRequest> shortRequests = new HashMap<>();

  private KeepsEntriesLaw(ServerLogs<List<Integer>> logs, SentEntries entries) {
    this.logs = logs;
    this.entries = entries;
  }

  static Law law(ServerLogs<List<Integer>> logs, SentEntries entries) {
    KeepsEntriesLaw checker = new KeepsEntriesLaw(logs, entries);
    return Law.of(
            "keeps-entries",
            "A server keeps the entries that it has acknowledged, until a later leader replaces"
                + " them.")
        .from("Raft, figure 2, AppendEntries steps 3 and 4, and persistent state")
        .shows("term")
        .asks(
            "At which index does {p} store an entry that it acknowledges, how does it look that entry up, and what may remove it?")
        .receives(EntriesArgs.class, checker::recordShortRequest)
        .restarts(now -> checker.shortRequests.remove(now.node()))
        .answers(EntriesArgs.class, checker::checkRejection)
        .sends(VoteArgs.class, checker::checkVoteRequest);
  }

  private void recordShortRequest(Moment now, EntriesArgs args) {
    Held knownLog = logs.heldBy(now.node());
    if (knownLog == null || knownLog.leaderTerm() != args.term()) {
      return;
    }
    int lastIndex = RaftLaws.lastIndex(args);
    if (lastIndex < knownLog.last().index() && shortRequestSince(now.node(), knownLog) == null) {
      shortRequests.put(now.node(), new ShortRequest(lastIndex, now));
    }
  }

  /** The first short request since the server has had this known log; null if there was none. */
  private @Nullable ShortRequest shortRequestSince(String server, Held knownLog) {
    ShortRequest request = shortRequests.get(server);
    return request != null && request.arrival().follows(knownLog.since()) ? request : null;
  }

  private void checkRejection(Moment now, EntriesArgs args, EntriesReply reply) {
    Held knownLog = logs.heldBy(now.node());
    Place previous = new Place(args.prevLogIndex(), args.prevLogTerm());
    // If the terms are equal, the only reason to reject is that the previous entry is missing.
    boolean rejectsPrevious = !reply.ok() && reply.term() == args.term() && previous.index() > 0;
    if (!rejectsPrevious || knownLog == null || !now.follows(knownLog.since())) {
      return;
    }
    // A leader's log only grows, so for requests of the same leader, the index is enough.
    boolean hadPrevious =
        knownLog.last().equals(previous)
            || (knownLog.leaderTerm() == args.term()
                && knownLog.last().index() >= previous.index());
    if (!hadPrevious) {
      return;
    }
    Conflict conflict = findConflictOnDisk(now, knownLog);
    ShortRequest shortRequest = shortRequestSince(now.node(), knownLog);
    if (conflict != null) {
      reportConflict(now, knownLog, conflict);
    } else if (shortRequest != null && shortRequest.lastIndex() < previous.index()) {
      reportTruncation(now, knownLog, args.term(), previous, shortRequest.arrival());
    } else {
      reportMissingEntry(
          now.shows("prevLogIndex"),
          knownLog,
          previous,
          "rejected prevLogIndex " + previous.index());
    }
  }

  private void checkVoteRequest(Moment now, VoteArgs vote) {
    Held knownLog = logs.heldBy(now.node());
    Place claimedEnd = RaftLaws.logEnd(vote);
    // Only a log from before the election's term can contradict the request.
    if (knownLog == null
        || knownLog.leaderTerm() >= vote.term()
        || !claimedEnd.isBehind(knownLog.last())) {
      return;
    }
    String claim = RaftPhrases.describeLogEnd(claimedEnd);
    Conflict conflict = findConflictOnDisk(now, knownLog);
    if (conflict != null) {
      reportConflict(now, knownLog, conflict);
    } else if (claimedEnd.index() > knownLog.last().index()) {
      // The log is longer than before, but ends in an earlier term.
      LogMatchingLaw.tagDecreasingTerms(now)
          .step("{p}'s RequestVote says that its log %s", claim)
          .breaks(
              headline("%s's RequestVote says that its log %s", now.node(), claim)
                  .clause("although it had %s", RaftPhrases.describeKnownLog(knownLog))
                  .detail("terms never decrease along a log"),
              RaftPhrases.knownLogStep(knownLog));
    } else if (entries.isOnDisk(now, knownLog.last()) && !now.crashedSince(knownLog.since())) {
      // The server still has the entry, and only describes its log wrongly.
      now.step("{p}'s RequestVote says that its log %s", claim)
          .breaks(
              headline("%s's RequestVote says that its log %s", now.node(), claim)
                  .clause("although it has %s on its disk", knownLog.last()),
              RaftPhrases.knownLogStep(knownLog));
    } else {
      reportMissingEntry(
          now, knownLog, knownLog.last(), "said in RequestVote that its log " + claim);
    }
  }

  /** An entry on a server's disk, and the leader's entry that should have replaced it. */
  private record Conflict(Place onDisk, Place fromLeader) {}

  /** Finds the first index of the known log at which the disk has an entry of an earlier term. */
  private @Nullable Conflict findConflictOnDisk(Moment now, Held knownLog) {
    List<Place> leaderLog = logs.of(knownLog.leaderTerm());
    for (Place fromLeader : leaderLog) {
      if (fromLeader.index() > knownLog.last().index()) {
        continue;
      }
      for (int term = 1; term < fromLeader.term(); term++) {
        Place older = new Place(fromLeader.index(), term);
        if (entries.isOnDiskInsteadOf(now, older, fromLeader)) {
          return new Conflict(older, fromLeader);
        }
      }
    }
    return null;
  }

  private void reportConflict(Moment now, Held knownLog, Conflict conflict) {
    String onDisk = entries.describe(conflict.onDisk());
    String fromLeader = entries.describe(conflict.fromLeader());
    int index = conflict.onDisk().index();
    now.step("{p}'s disk still has %s", onDisk)
        .entry(index)
        .commands(entries.command(conflict.onDisk()), entries.command(conflict.fromLeader()))
        .breaks(
            headline("%s's disk has an entry that conflicts with its leader's", now.node())
                .detail(
                    "%s instead of %s, although %s had %s",
                    onDisk, fromLeader, now.node(), RaftPhrases.describeKnownLog(knownLog)),
            RaftPhrases.knownLogStep(knownLog)
                .label(RaftPhrases.knownLogLabel(knownLog, "entry " + index)));
  }

  /** Reports a server that seems to have truncated its log when a short request arrived. */
  private void reportTruncation(
      Moment now, Held knownLog, int leaderTerm, Place missing, Moment shortRequest) {
    // The evidence for an entry begins with the request that first carried it.
    Moment entryFirstSent = logs.evidence(leaderTerm, missing.index()).getFirst();
    boolean predatesEntry = entryFirstSent.follows(shortRequest.sent());
    String entryName = entries.shortName(missing);
    String message = predatesEntry ? "an old message" : "a message";
    String reason =
        predatesEntry
            ? shortRequest.other() + " had sent that message before the entry"
            : "that message ends before the entry";
    shortRequest
        .cause("{p} got %s, without %s", message, entryName)
        .label("arrives without %s", entryName)
        .at(".clear()", ".remove()", ".subList()")
        .asks(
            "What does {p} do with the entries of its log that follow the last entry of an AppendEntries request?")
        .breaks(
            headline("%s acts as if it lacked %s after %s arrived", now.node(), entryName, message)
                .detail("%s", reason)
                .sentence(
                    "%s had %s, and then rejected a request that needs the entry",
                    now.node(), RaftPhrases.describeKnownLog(knownLog)),
            hadEntryStep(knownLog, entryName),
            now.entry(missing.index())
                .commands(entries.command(missing))
                .step("{p} rejected a request that needs %s", entryName)
                .label("seems to lack %s", entryName));
  }

  /**
   * Reports the general case: the server has lost an entry, or looks it up wrongly.
   *
   * @param action what the server did, such as {@code rejected prevLogIndex 3}
   */
  private void reportMissingEntry(Moment now, Held knownLog, Place missing, String action) {
    String entryName = entries.shortName(missing);
    String when = now.crashedSince(knownLog.since()) ? "after a crash" : "later";
    now.step("{p} %s", action)
        .entry(missing.index())
        .commands(entries.command(missing))
        .label("seems to lack %s", entryName)
        .breaks(
            headline("%s acts as if it lacked %s", now.node(), entryName)
                .detail(
                    "%s had %s, but %s %s",
                    now.node(), RaftPhrases.describeKnownLog(knownLog), when, action),
            proofOfMissingEntry(now, knownLog, missing));
  }

  /**
   * Returns the earlier events that {@link #reportMissingEntry} shows. If the disk lacks an
   * acknowledged entry too, one of them is marked as the cause.
   */
  private List<Moment> proofOfMissingEntry(Moment now, Held knownLog, Place missing) {
    Moment hadEntry = hadEntryStep(knownLog, entries.shortName(missing));
    // Name no cause after a crash, which reports explain separately; for a leader, which need not
    // have saved what it sent; or for an entry whose contents no request has shown.
    if (now.crashedSince(knownLog.since()) || !knownLog.isAcknowledged() || !entries.has(missing)) {
      return List.of(hadEntry);
    }
    // This is null if the disk's entries can't be interpreted, or their last write is unknown.
    SavedLog diskLog = SavedLog.read(now, entries).orElse(null);
    boolean diskLacksEntry =
        diskLog != null ? diskLog.lacks(missing) : isDiskWronglyEmpty(now, missing);
    if (!diskLacksEntry) {
      return List.of(hadEntry);
    }
    if (diskLog != null && !knownLog.since().follows(diskLog.lastWrite())) {
      // The server has written its log since the acknowledged request arrived, so blame that write.
      return List.of(hadEntry, diskLog.cause());
    }
    // No write is to blame, so the server seems to have acknowledged the entry without saving it.
    return List.of(hadEntry.cause("{p} %s", RaftPhrases.describeKnownLog(knownLog)));
  }

  /**
   * Whether the server's disk has no entries, although it should have this one. A solution may save
   * entries in its own format, so this also requires the entry on the disk of its sender, which
   * runs the same code.
   */
  private boolean isDiskWronglyEmpty(Moment now, Place missing) {
    return now.onDisk(Entry.class).isEmpty()
        && missing.index() > SnapshotLaws.snapshotOnDisk(now).lastIncludedIndex()
        && entries.isOnDisk(entries.firstSend(missing), missing);
  }

  /**
   * As {@link RaftPhrases#knownLogStep}, but labelled with one entry, and pointing to the student's
   * line that adds it to a list.
   */
  private static Moment hadEntryStep(Held knownLog, String entryName) {
    boolean countedOwnCopyAsLeader = knownLog.isCounted();
    return knownLog
        .since()
        .step(
            "{p} %s%s",
            RaftPhrases.describeKnownLog(knownLog),
            countedOwnCopyAsLeader ? ", and needed its own copy to reply to a client" : "")
        .label("%s", RaftPhrases.knownLogLabel(knownLog, entryName))
        .at(".add()");
  }
}
