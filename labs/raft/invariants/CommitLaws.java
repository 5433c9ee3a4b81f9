package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.WriteArgs;
import raft.api.WriteReply;

/**
 * Four invariants on committed entries, from figures 2, 3 and 8 of the Raft paper. Two of them
 * check a server's ok to a client whose entry is on no majority. The other two check the commit
 * index and the entries that a leader sends.
 *
 * <p>Each {@link Law} states its invariant, and is followed by the methods that check and report
 * it. A {@link Place} is an entry's index and term. A write's {@code word} is its command, which is
 * empty for a read.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code at(...)} and {@code decidedAt(...)} help the report find the
 * student's line.
 */
final class CommitLaws {
  /** Stands for the term of an entry that no message has shown. */
  private static final int UNKNOWN_TERM = 0;

  /** The first AppendEntries that showed an entry, together with a commit index that covers it. */
  private record Announcement(int entryTerm, int leaderTerm, Moment moment) {}

  private final ServerLogs<List<Integer>> logs;
  private final SentEntries entries;

  /** Knows which acknowledgements each leader has received. */
  private final MatchIndexDiagnosis matchIndexes;

  /** By server: the highest commit index that it has sent or received. */
  private final Map<String, Integer> knownCommitIndex = new HashMap<>();

  /** The announced commits, by log index. */
  private final Map<Integer, Announcement> announcements = new HashMap<>();

  CommitLaws(
      ServerLogs<List<Integer>> logs, SentEntries entries, MatchIndexDiagnosis matchIndexes) {
    this.logs = logs;
    this.entries = entries;
    this.matchIndexes = matchIndexes;
  }

  Law conflictingEntry() {
    return Law.of(
            "conflicting-entry",
            "A server deletes an entry that conflicts with its leader's, and appends the leader's.")
        .from("Raft, figure 2, AppendEntries step 3")
        .shows("committed", "term")
        .asks("What does {p} compare if its log already has an entry at that index?")
        .answers(WriteArgs.class, this::checkConflictDeleted);
  }

  /**
   * Reports an ok for an entry that is still on the server's disk, although a later leader has sent
   * a replacement. Without that evidence from the disk, the server may merely have replied too
   * early.
   */
  private void checkConflictDeleted(Moment now, WriteArgs write, WriteReply reply) {
    Set<Place> clientEntries = logs.entriesOf(RaftLaws.operation(write)).keySet();
    if (!reply.ok() || isAnyOnMajority(now, clientEntries)) {
      return;
    }
    for (Place place : clientEntries) {
      Place replacement = logs.replacement(now.node(), place).orElse(null);
      if (replacement != null && entries.isOnDiskInsteadOf(now, place, replacement)) {
        reportKeptConflict(now, write, place, replacement);
      }
    }
  }

  private boolean isAnyOnMajority(Moment now, Set<Place> places) {
    return places.stream().anyMatch(place -> logs.isOnMajority(now, place));
  }

  private void reportKeptConflict(Moment now, WriteArgs write, Place kept, Place replacement) {
    Moment replacementArrived =
        logs.replaced(now.node(), kept)
            .orElseThrow()
            .cause(
                "{p} gets %s from {other}, but its disk keeps the earlier entry",
                entries.describe(replacement))
            .label("keeps the earlier entry")
            .decidedAt();
    now.step("{p} replies to {other} as if its own entry were committed")
        .label("replies ok")
        .entry(kept.index())
        .commands(entries.command(kept), entries.command(replacement))
        .breaks(
            headline("%s kept an entry that conflicts with its leader's", now.node())
                .detail(
                    "its disk has %s instead of %s",
                    entries.describe(kept), entries.describe(replacement))
                .sentence(
                    "Then %s replied ok to %s's %s",
                    now.node(), now.other(), RaftPhrases.describeOperation(write)),
            replacementArrived,
            entries.sendStep(kept));
  }

  Law clientsEntry() {
    return Law.of(
            "clients-entry",
            "A client gets the result of its own entry, never of another entry at the same index.")
        .from("Raft, section 5.3 and figure 2, Leaders rule 2")
        .shows("term")
        .asks(
            "When that index is committed, how does {p} know that the entry there is still its client's?")
        .answers(WriteArgs.class, this::checkEntryNotReplaced);
  }

  /** Reports an ok for a write whose entry a later leader has replaced at this server. */
  private void checkEntryNotReplaced(Moment now, WriteArgs write, WriteReply reply) {
    Map<Place, Moment> firstSends = logs.entriesOf(RaftLaws.operation(write));
    // A leader may serve a read without an entry, even if the read's entry was replaced.
    if (!reply.ok() || write.word().isEmpty() || isAnyOnMajority(now, firstSends.keySet())) {
      return;
    }
    for (Map.Entry<Place, Moment> firstSend : firstSends.entrySet()) {
      boolean sentByThisServer = firstSend.getValue().node().equals(now.node());
      if (sentByThisServer && logs.replaced(now.node(), firstSend.getKey()).isEmpty()) {
        return; // It still has an entry for the write, so its bug is an early commit instead.
      }
    }
    firstSends.forEach((place, sent) -> reportIfReplaced(now, write, place, sent));
  }

  private void reportIfReplaced(Moment now, WriteArgs write, Place place, Moment sent) {
    Moment replacementArrived = logs.replaced(now.node(), place).orElse(null);
    if (replacementArrived == null) {
      return;
    }
    String replacement = entries.describe(logs.replacement(now.node(), place).orElseThrow());
    String operation = RaftPhrases.describeOperation(write);
    now.cause(
            "The leader has another entry %d, but {p} replies ok to {other}'s %s",
            place.index(), operation)
        .label("says that it is done")
        .entry(place.index())
        .commands(write.word())
        .at("new WriteReply")
        .breaks(
            headline("%s replied ok to %s's %s", now.node(), now.other(), operation)
                .clause("although its entry conflicts with a later leader's")
                .detail(
                    "the command is %s, and %s had received %s", place, now.node(), replacement),
            sent.step("{p} sends %s's %s as entry %d", now.other(), operation, place.index()),
            replacementArrived.step("{p} gets %s from the later leader {other}", replacement));
  }

  Law ownTerm() {
    return Law.of(
            "own-term",
            "A leader commits by counting replicas only for entries of its current term.")
        .from("Raft, figure 2, Leaders rule 4, and figure 8")
        .countsVotes()
        .shows("committed", "term")
        .asks(
            "What could a later leader still do to an entry from an earlier term that is stored on a majority?")
        .receives(
            EntriesArgs.class,
            (now, args) -> knownCommitIndex.merge(now.node(), args.leaderCommit(), Math::max))
        .sendsNew(EntriesArgs.class, this::checkCommitIndex);
  }

  /** Reports a commit index whose entry is on a majority, but isn't committed by Raft's rule. */
  private void checkCommitIndex(Moment now, EntriesArgs args) {
    int index = args.leaderCommit();
    // Each commit is checked once, at the leader that first announces it.
    boolean isNew = index > knownCommitIndex.getOrDefault(now.node(), 0);
    // committed() is the highest index that any leader may commit, and onMajority() the highest
    // that a majority has acknowledged, whatever the entry's term.
    if (isNew && index > logs.committed(now) && index <= logs.onMajority(now)) {
      reportOldEntryCommitted(now, args.term(), index);
    }
    knownCommitIndex.merge(now.node(), index, Math::max);
  }

  private void reportOldEntryCommitted(Moment now, int leaderTerm, int index) {
    Place oldEntry = logs.at(leaderTerm, index).orElse(new Place(index, UNKNOWN_TERM));
    // The newest entry at that index that could still overwrite it, as in figure 8.
    Optional<Place> rival =
        entries.placesAt(index).stream()
            .filter(place -> place.term() > oldEntry.term())
            .max(Comparator.comparingInt(Place::term));
    String rivalNote =
        rival
            .map(place ->
                "%s had sent a conflicting %s"
                    .formatted(entries.firstSend(place).node(), entries.describe(place)))
            .orElse("");
    List<Moment> proof = acknowledgementSteps(now, leaderTerm, oldEntry);
    if (entries.has(oldEntry)) {
      proof.add(entries.sendStep(oldEntry));
    }
    rival.map(entries::sendStep).ifPresent(proof::add);
    now.step(
            "{p} announces the commit, although it has no majority for an entry of term %d",
            leaderTerm)
        .label("announces the commit")
        .entry(index)
        .commands(entries.command(oldEntry), rival.map(entries::command).orElse(""))
        .breaks(
            headline("%s announced %s as committed", now.node(), entries.shortName(oldEntry))
                .clause("which is from an earlier term")
                .detail(
                    "it had no majority of acknowledgements for an entry of its own term %d",
                    leaderTerm)
                .sentence("%s", rivalNote),
            proof.stream().filter(moment -> !now.crashedSince(moment)).toList());
  }

  /**
   * Lists the acknowledgements of an entry. Each one after which the leader had a majority is
   * marked as a possible cause.
   */
  private List<Moment> acknowledgementSteps(Moment now, int leaderTerm, Place place) {
    String entryName = entries.shortName(place);
    List<Moment> steps = new ArrayList<>();
    Set<String> followers = new TreeSet<>();
    for (Moment acknowledgement :
        matchIndexes.firstAcknowledgements(now, leaderTerm, place.index())) {
      followers.add(acknowledgement.other());
      int copies = followers.size() + 1;
      if (copies < now.majority()) {
        steps.add(acknowledgement);
      } else {
        steps.add(
            acknowledgement
                .cause(
                    "In term %d, {p} has acknowledgements of %s from %s: with {p}, that is %d of %d servers",
                    leaderTerm, entryName, String.join(", ", followers), copies, now.servers())
                .label("has a majority for %s", entryName)
                .at(".ok()", ".leaderCommit()"));
      }
    }
    return steps;
  }

  Law committedStays() {
    return Law.of("committed-stays", "A committed entry is in the log of each later leader.")
        .from("Raft, figure 3, Leader Completeness")
        .shows("committed", "term")
        .asks("Which server both acknowledged the committed entry and voted for {p}?")
        .sendsNew(EntriesArgs.class, this::checkLeaderCompleteness);
  }

  /** Records newly announced commits, and compares the request's entries with earlier ones. */
  private void checkLeaderCompleteness(Moment now, EntriesArgs args) {
    List<Place> previousAndSentEntries = RaftLaws.piece(args).places();
    for (Place place : previousAndSentEntries) {
      Announcement earlier = announcements.get(place.index());
      if (earlier == null) {
        if (place.index() > 0 && place.index() <= args.leaderCommit()) {
          announcements.put(place.index(), new Announcement(place.term(), args.term(), now));
        }
      } else if (earlier.entryTerm() != place.term() && earlier.leaderTerm() < args.term()) {
        now.step("In term %d, {p}'s request shows %s instead", args.term(), place)
            .breaks(
                headline(
                        "%s contradicts a committed entry as the leader of term %d",
                        now.node(), args.term())
                    .detail(
                        "its request shows %s, but an entry of term %d had been announced as committed at that index",
                        place, earlier.entryTerm()),
                earlier
                    .moment()
                    .step(
                        "{p} announces entry %d of term %d as committed",
                        place.index(), earlier.entryTerm()));
      }
    }
  }
}
