package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Held;
import paxoslab.lab.ServerLogs.Place;
import paxoslab.lab.ViolationMessage;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.Entry;
import raft.api.VoteArgs;

/**
 * Two invariants that detect a server that acts as if it had an entry that it has neither accepted
 * nor sent. Either it accepts AppendEntries that needs that entry as the previous one, or its vote
 * request names the entry as the end of its log.
 *
 * <p>A {@link Place} is an entry's index and term. {@link ServerLogs#hasSeen} counts each entry
 * that a server has sent or received, until {@link ServerLogs#refused} takes back those of a
 * rejected request.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code a.follows(b)} means that b came before a or, if a is a reply,
 * before its request arrived. {@code at(...)} and {@code decidedAt(...)} help the report find the
 * student's line.
 */
final class UnseenEntryLaws {
  private final ServerLogs<List<Integer>> logs;
  private final SentEntries entries;

  /** By server and index: the term of the entry that it last acknowledged or sent there. */
  private final Map<String, Map<Integer, Integer>> entryTerms = new HashMap<>();

  /** By server and term: its first vote request. */
  private final Map<List<Object>, Moment> candidacies = new HashMap<>();

  /**
   * The pairs of a server and a term in which another server voted for it. It may have led that
   * term, and created entries that it never sent.
   */
  private final Set<List<Object>> possiblyLedTerms = new HashSet<>();

  UnseenEntryLaws(ServerLogs<List<Integer>> logs, SentEntries entries) {
    this.logs = logs;
    this.entries = entries;
  }

  Law hasPrevious() {
    return Law.of(
            "has-previous", "A server rejects AppendEntries if its log lacks the previous entry.")
        .from("Raft, figure 2, AppendEntries step 2")
        .asks("Does {p} compare prevLogIndex and prevLogTerm with its log in every case?")
        .shows("term", "prevLogIndex", "prevLogTerm")
        .sends(
            VoteArgs.class,
            (now, vote) -> candidacies.putIfAbsent(List.of(now.node(), vote.term()), now))
        .sendsNew(EntriesArgs.class, this::recordEntries)
        .answers(EntriesArgs.class, this::checkReply);
  }

  private void recordEntries(Moment now, EntriesArgs args) {
    int index = args.prevLogIndex();
    for (Entry entry : args.entries()) {
      entryTerms.computeIfAbsent(now.node(), _ -> new HashMap<>()).put(++index, entry.term());
    }
  }

  private void checkReply(Moment now, EntriesArgs args, EntriesReply reply) {
    if (!reply.ok()) {
      // A server may store the entries and still reject them, if a later term begins while it
      // handles
      // the request. So take them back only if its term is known not to have changed meanwhile.
      Moment candidacy = candidacies.get(List.of(now.node(), reply.term()));
      boolean wasAlreadyInReplyTerm = candidacy != null && now.follows(candidacy);
      if (reply.term() == args.term() || wasAlreadyInReplyTerm) {
        logs.refused(now, RaftLaws.piece(args));
      }
      return;
    }
    Place previous = new Place(args.prevLogIndex(), args.prevLogTerm());
    if (!logs.hasSeen(now.node(), previous)) {
      reportUnseenPrevious(now, args, previous);
    }
    recordEntries(now, args);
  }

  private void reportUnseenPrevious(Moment now, EntriesArgs args, Place previous) {
    String requestKind = args.entries().isEmpty() ? "a heartbeat" : "entries";
    boolean isWrite = entries.has(previous) && !entries.entry(previous).word().isEmpty();
    tagIfDuplicated(now)
        .cause(
            "{p} accepts a request that requires %s, although %s",
            previous, describeActualEntry(now, previous))
        .label("accepts it anyway")
        .entry(previous.index())
        .decidedAt(".prevLogIndex()", ".prevLogTerm()")
        .breaks(
            headline(
                    "%s accepted %s without having accepted the previous entry",
                    now.node(), requestKind)
                .detail(
                    "the request requires %s, but %s", previous, describeActualEntry(now, previous))
                .sentence("%s", duplicateNote(now)),
            isWrite ? List.of(entries.sendStep(previous)) : List.of());
  }

  /** An entry that a server's disk has more often than any leader had it. */
  private Optional<Entry> findDuplicatedEntry(Moment now) {
    List<Entry> log = now.onDisk(Entry.class);
    return log.stream()
        .filter(entry ->
            Collections.frequency(log, entry)
                > Math.max(1, logs.entriesOf(List.of(entry.clientId(), entry.opId())).size()))
        .findFirst();
  }

  /** If the disk has a duplicated entry, makes the report group the violation under that bug. */
  private Moment tagIfDuplicated(Moment now) {
    return findDuplicatedEntry(now).isPresent() ? now.bug("appended-again") : now;
  }

  /** A sentence about a duplicated entry on the disk; empty if there is none. */
  private String duplicateNote(Moment now) {
    return findDuplicatedEntry(now)
        .map(entry ->
            "Its disk has %d copies of %s"
                .formatted(
                    Collections.frequency(now.onDisk(Entry.class), entry),
                    RaftPhrases.describeCommand(entry)))
        .orElse("");
  }

  /** Returns a clause that says what the server is known to have at the unseen entry's index. */
  private String describeActualEntry(Moment now, Place place) {
    Integer term = entryTerms.getOrDefault(now.node(), Map.of()).get(place.index());
    if (term != null) {
      return "the last entry %d that it has accepted or sent is of term %d"
          .formatted(place.index(), term);
    }
    // A snapshot may have covered another entry at that index.
    return entries.placesAt(place.index()).stream()
            .anyMatch(other -> logs.hasSeen(now.node(), other))
        ? "it has never accepted or sent that entry"
        : "it has never accepted or sent an entry " + place.index();
  }

  Law ownLog() {
    return Law.of(
            "own-log",
            "A candidate's vote request carries the index and the term of its last log entry.")
        .from("Raft, figure 2, RequestVote")
        .asks("Where does {p} take lastLogIndex and lastLogTerm from, and what is in its log?")
        .shows("term", "lastLogIndex", "lastLogTerm")
        .receivesAnswer(
            VoteArgs.class,
            (now, vote, reply) -> {
              if (reply.ok() && !now.other().equals(now.node())) {
                possiblyLedTerms.add(List.of(now.node(), vote.term()));
              }
            })
        .sends(VoteArgs.class, this::checkVoteRequest);
  }

  private void checkVoteRequest(Moment now, VoteArgs vote) {
    Place claimedEnd = RaftLaws.logEnd(vote);
    if (claimedEnd.index() == 0 && claimedEnd.term() > 0) {
      now.cause(
              "{p}'s lastLogIndex is 0, so its lastLogTerm must be 0, but it asks for votes with %d",
              claimedEnd.term())
          .label("claims an entry of term %d", claimedEnd.term())
          .at("new VoteArgs")
          .breaksByItself(
              headline("%s sent %d as its lastLogTerm", now.node(), claimedEnd.term())
                  .clause("although its lastLogIndex is 0"));
    } else if (!logs.hasSeen(now.node(), claimedEnd)
        && !possiblyLedTerms.contains(List.of(now.node(), claimedEnd.term()))) {
      reportUnseenLogEnd(now, claimedEnd);
    }
  }

  /**
   * Reports a vote request that names an unseen entry. If the claimed log is too long, the report
   * also shows the server's last acknowledgement, at which it may have grown.
   */
  private void reportUnseenLogEnd(Moment now, Place claimedEnd) {
    ViolationMessage message =
        headline("%s's RequestVote says that its log ends with %s", now.node(), claimedEnd)
            .clause("although %s", describeActualEntry(now, claimedEnd))
            .sentence("%s", duplicateNote(now));
    // The last entry that the server must have, and the event that proves it.
    Held knownLog = logs.heldBy(now.node());
    List<Moment> proof = new ArrayList<>();
    if (knownLog != null
        && knownLog.isAcknowledged()
        && claimedEnd.index() > logs.latestSeenBy(now.node()).index()) {
      proof.add(
          knownLog
              .since()
              .step("{p} acknowledges %s", knownLog.last())
              .label(RaftPhrases.knownLogLabel(knownLog, knownLog.last())));
    }
    Moment claim =
        tagIfDuplicated(now)
            .step("{p}'s RequestVote says that its log ends with %s", claimedEnd)
            .label(RaftPhrases.logEndLabel(claimedEnd));
    SavedLog saved =
        SavedLog.read(now, entries).filter(log -> log.endsWith(claimedEnd)).orElse(null);
    if (saved != null) {
      // The disk agrees with the claim, so blame the write that produced this log.
      proof.add(saved.cause());
      claim
          .asks(
              "At which indexes does {p} store the entries of a request, and how does it compute lastLogIndex from its log?")
          .shows("lastLogIndex")
          .breaks(
              message.sentence("%s", duplicateNote(now).isEmpty() ? saved.sentence() : ""), proof);
    } else if (proof.isEmpty()) {
      tagIfDuplicated(now).breaksByItself(message);
    } else {
      claim.breaks(message, proof);
    }
  }
}
