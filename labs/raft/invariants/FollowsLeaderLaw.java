package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Held;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.VoteArgs;

/**
 * Detects a server that rejects AppendEntries from the leader of its own term although prevLogIndex
 * is 0, which every log matches. This class calls that a <i>wrong rejection</i>.
 *
 * <p>It is reported immediately if the server has been a candidate in that term, or has already
 * followed that leader. Otherwise it is reported only to explain a test that has failed anyway.
 */
final class FollowsLeaderLaw {
  private final ServerLogs<List<Integer>> logs;

  /** By server and term: its first vote request. */
  private final Map<List<Object>, Moment> candidacies = new HashMap<>();

  /** By server: its latest unreported wrong rejection, unless it has replied differently since. */
  private final Map<String, Moment> pendingRejections = new TreeMap<>();

  /**
   * By server: its first unreported wrong rejection. A later candidacy or crash isn't the cause.
   */
  private final Map<String, Moment> firstRejections = new HashMap<>();

  private FollowsLeaderLaw(ServerLogs<List<Integer>> logs) {
    this.logs = logs;
  }

  static Law law(ServerLogs<List<Integer>> logs) {
    FollowsLeaderLaw checker = new FollowsLeaderLaw(logs);
    return Law.of(
            "follows-leader",
            "A follower or candidate accepts AppendEntries from the leader of its term if its log matches at prevLogIndex.")
        .notAboutSafety()
        .from("Raft, figure 2, AppendEntries step 2 and Candidates rule 3")
        .asks(
            "Which conditions make {p} reject AppendEntries, and can one of them hold for its leader and prevLogIndex 0?")
        .shows("term", "vote", "prevLogIndex")
        .sends(
            VoteArgs.class,
            (now, vote) -> checker.candidacies.putIfAbsent(List.of(now.node(), vote.term()), now))
        .answers(EntriesArgs.class, checker::checkReply)
        .stalls(checker::explainStall);
  }

  private void checkReply(Moment now, EntriesArgs args, EntriesReply reply) {
    boolean isWrongRejection =
        !reply.ok()
            && reply.term() == args.term()
            && args.prevLogIndex() == 0
            && args.prevLogTerm() == 0;
    if (!isWrongRejection) {
      pendingRejections.remove(now.node());
      return;
    }
    Moment candidacy = candidacies.get(List.of(now.node(), args.term()));
    if (candidacy == null) {
      checkFollowerRejection(now, args.term());
    } else if (firstRejections.containsKey(now.node())) {
      reportRejection(now, List.of());
    } else {
      reportCandidateRejection(now, args.term(), candidacy);
    }
  }

  /** Reports the rejection if the server has already followed this leader, and else saves it. */
  private void checkFollowerRejection(Moment now, int term) {
    Held knownLog = logs.heldBy(now.node());
    if (knownLog != null && knownLog.leaderTerm() == term && now.follows(knownLog.since())) {
      // A server with a snapshot probably rejects every index that the snapshot covers, so the
      // report groups this violation with those of snapshot-covers.
      boolean hasSnapshot = SnapshotLaws.snapshotOnDisk(now).lastIncludedIndex() > 0;
      reportRejection(
          hasSnapshot ? now.bug("snapshot-covers") : now,
          List.of(RaftPhrases.knownLogStep(knownLog)));
    } else {
      pendingRejections.put(now.node(), now);
      firstRejections.putIfAbsent(now.node(), now);
    }
  }

  private void explainStall(Moment end) {
    for (Moment rejection : pendingRejections.values()) {
      if (end.time().minus(rejection.time()).compareTo(TermLaws.MAX_LEADER_SILENCE) < 0) {
        reportRejection(rejection, List.of());
      }
    }
  }

  private static void reportCandidateRejection(Moment now, int term, Moment candidacy) {
    now.cause("{p} rejects {other}, which leads that term, although prevLogIndex is 0")
        .label("rejects its leader")
        .decidedAt()
        .breaks(
            headline(
                    "%s rejected AppendEntries from %s, the leader of term %d",
                    now.node(), now.other(), term)
                .clause("although prevLogIndex was 0")
                .sentence("%s had been a candidate in that term", now.node()),
            candidacy.step("{p} asks for votes in term %d", term));
  }

  private void reportRejection(Moment reply, List<Moment> proof) {
    // The first rejection is only mentioned. If it were in the proof, a crash after it would be
    // reported as the cause.
    Moment first = firstRejections.getOrDefault(reply.node(), reply);
    String repeatNote =
        reply.follows(first)
            ? "It had already rejected such a request at %d ms".formatted(first.time().toMillis())
            : "";
    reply
        .cause(
            "{p} rejects {other}, the leader of its term, although prevLogIndex is 0%s", repeatNote)
        .label("rejects its leader")
        .decidedAt()
        .breaks(
            headline("{p} rejected AppendEntries from %s, the leader of its term", reply.other())
                .clause("although prevLogIndex was 0, which every log matches")
                .sentence("%s", repeatNote),
            proof);
  }
}
