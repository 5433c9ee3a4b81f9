package raft.invariants;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.lab.Law;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Piece;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.Entry;
import raft.api.SnapshotArgs;
import raft.api.WriteArgs;
import raft.api.WriteReply;

/** Lists the invariants and warnings of Raft and its snapshots, as far as messages show them. */
public final class RaftLaws {
  private static final Pattern OF_MACHINE = Pattern.compile("\\d+ ");

  private RaftLaws() {}

  /**
   * All invariants, in the order in which they check each message. Causes come before their
   * effects, and the invariant that records the logs comes before those that read them.
   */
  public static List<Law> all() {
    ServerLogs<List<Integer>> logs = new ServerLogs<>();
    MatchIndex matches = new MatchIndex();
    CountedVotes votes = new CountedVotes();
    SentEntries entries = new SentEntries(logs);
    UnseenEntries unseen = new UnseenEntries(logs, entries);
    AppliedEntries.Laws texts = AppliedEntries.laws(logs, entries);
    Law first =
        logs.entries(AppendOnly.law(), EntriesArgs.class, RaftLaws::piece, EntriesReply::ok)
            .sendsNew(EntriesArgs.class, entries::note);
    List<Law> laws =
        List.of(
            logs.operations(first, WriteArgs.class, RaftLaws::operation, WriteReply::ok),
            WonElections.ownAddress(),
            unseen.ownLog(),
            ElectionLaws.termRises(),
            ElectionLaws.oldTerm(),
            StepsDown.law(votes),
            ElectionLaws.oneVote(),
            ElectionTimeout.law(),
            VoteRequests.law(),
            RandomTimeout.law(),
            WonElections.leadsOn(),
            OverdueElection.law(),
            Heartbeats.law(),
            ElectionLaws.followsLeader(logs),
            ElectionLaws.upToDate(logs),
            DeniedVotes.law(logs),
            votes.law(),
            ElectionLaws.oneLeader(),
            LogLaws.logMatching(),
            unseen.hasPrevious(),
            LogLaws.keepsEntries(logs, entries),
            NextIndex.law(),
            UnansweredCommits.in(DelayedEntries.in(IdleLeader.law(logs))),
            matches.law(),
            RenumberedRetries.law(logs),
            CommitLaws.conflictingEntry(logs, entries),
            texts.confirmedFirst(),
            texts.countsOnce(),
            CommitLaws.clientsEntry(logs, entries),
            MajorityFirst.law(logs, matches),
            CommitLaws.ownTerm(logs, entries, matches),
            CommitLaws.committedStays(),
            FreshReads.law(logs));
    // A snapshot counts as a heartbeat after its last entry, so other invariants can ignore it.
    laws.forEach(
        law ->
            law.alike(
                EntriesArgs.class,
                SnapshotArgs.class,
                SnapshotLaws::heartbeat,
                (args, reply) -> new EntriesReply(reply.term(), reply.term() == args.term())));
    return Stream.concat(SnapshotLaws.all(logs, entries).stream(), laws.stream())
        .map(Law::declaresFacts)
        .toList();
  }

  /** The part of the leader's log that a message shows. */
  public static Piece<List<Integer>> piece(EntriesArgs args) {
    List<Integer> terms = new ArrayList<>(args.entries().size());
    List<List<Integer>> operations = new ArrayList<>(args.entries().size());
    for (Entry entry : args.entries()) {
      terms.add(entry.term());
      operations.add(List.of(entry.clientId(), entry.opId()));
    }
    return new Piece<>(
        args.term(), new Place(args.prevLogIndex(), args.prevLogTerm()), terms, operations);
  }

  static List<Integer> operation(WriteArgs write) {
    return List.of(write.clientId(), write.opId());
  }

  /** Whether the server runs another lab's state machine, whose results begin with a count. */
  static boolean isOfMachine(WriteReply reply) {
    return reply.text() != null && OF_MACHINE.matcher(reply.text()).lookingAt();
  }
}
