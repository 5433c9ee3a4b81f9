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
import raft.api.VoteArgs;
import raft.api.WriteArgs;
import raft.api.WriteReply;

/** Lists the invariants and warnings of Raft and its snapshots, as far as messages show them. */
public final class RaftLaws {
  private static final Pattern OTHER_LAB_RESULT_PREFIX = Pattern.compile("\\d+ ");

  private RaftLaws() {}

  /**
   * All invariants, in the order in which they check each message. Causes come before their
   * effects, and the invariant that records the logs comes before those that read them.
   */
  public static List<Law> all() {
    ServerLogs<List<Integer>> logs = new ServerLogs<>();
    MatchIndexDiagnosis matchIndexes = new MatchIndexDiagnosis();
    ElectedByMajorityLaw votes = new ElectedByMajorityLaw();
    SentEntries entries = new SentEntries(logs);
    UnseenEntryLaws unseen = new UnseenEntryLaws(logs, entries);
    AppliedEntryLaws.Laws applied = AppliedEntryLaws.laws(logs, entries);
    ElectionLaws elections = new ElectionLaws(logs);
    CommitLaws commits = new CommitLaws(logs, entries, matchIndexes);
    Law logRecorder =
        logs.entries(AppendOnlyLaw.law(), EntriesArgs.class, RaftLaws::piece, EntriesReply::ok)
            .sendsNew(EntriesArgs.class, entries::recordRequest);
    List<Law> laws =
        List.of(
            logs.operations(logRecorder, WriteArgs.class, RaftLaws::operation, WriteReply::ok),
            ElectionWinnerLaws.ownAddress(),
            unseen.ownLog(),
            TermLaws.termRises(),
            TermLaws.oldTerm(),
            StepsDownLaw.law(votes),
            elections.oneVote(),
            ElectionTimeoutLaw.law(),
            VoteRequestLaw.law(),
            RandomTimeoutLaw.law(),
            ElectionWinnerLaws.winnerLeads(),
            OverdueElectionLaw.law(),
            HeartbeatLaw.law(),
            FollowsLeaderLaw.law(logs),
            elections.upToDate(),
            DeniedVoteLaw.law(logs),
            votes.law(),
            ElectionLaws.oneLeader(),
            LogMatchingLaw.law(),
            unseen.hasPrevious(),
            KeepsEntriesLaw.law(logs, entries),
            NextIndexDiagnosis.law(),
            UnansweredCommitDiagnosis.addTo(
                DelayedEntryDiagnosis.addTo(IdleLeaderDiagnosis.law(logs))),
            matchIndexes.law(),
            RenumberedRetryLaw.law(logs),
            commits.conflictingEntry(),
            applied.confirmedFirst(),
            applied.countsOnce(),
            commits.clientsEntry(),
            MajorityFirstLaw.law(logs, matchIndexes),
            commits.ownTerm(),
            commits.committedStays(),
            FreshReadLaw.law(logs));
    // These invariants see InstallSnapshot as a heartbeat that follows the snapshot's last entry.
    laws.forEach(law ->
        law.alike(
            EntriesArgs.class,
            SnapshotArgs.class,
            SnapshotLaws::asHeartbeat,
            (args, reply) -> new EntriesReply(reply.term(), reply.term() == args.term())));
    return Stream.concat(SnapshotLaws.all(logs, entries).stream(), laws.stream()).toList();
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

  /** The index of a request's last entry; for a heartbeat, its prevLogIndex. */
  static int lastIndex(EntriesArgs args) {
    return args.prevLogIndex() + args.entries().size();
  }

  /** The index and term with which a candidate says that its log ends. */
  static Place logEnd(VoteArgs vote) {
    return new Place(vote.lastLogIndex(), vote.lastLogTerm());
  }

  /** The key by which {@link ServerLogs} identifies a client's operation. */
  static List<Integer> operation(WriteArgs write) {
    return List.of(write.clientId(), write.opId());
  }

  /**
   * Whether a reply comes from a later lab's state machine, which runs on Raft in place of the
   * string. Such a result begins with a number and a space.
   */
  static boolean isOtherLabResult(WriteReply reply) {
    return reply.text() != null && OTHER_LAB_RESULT_PREFIX.matcher(reply.text()).lookingAt();
  }
}
