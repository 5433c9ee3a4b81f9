package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Held;
import paxoslab.lab.ServerLogs.Place;
import paxoslab.lab.ViolationMessage;
import raft.api.EntriesArgs;
import raft.api.VoteArgs;
import raft.api.VoteReply;

/**
 * Three invariants on elections, from figures 2 and 3 of the Raft paper: a server votes once in a
 * term, it votes only for an up-to-date log, and a term has one leader. Each {@link Law} states its
 * invariant, and is followed by the methods that check and report it.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code a.follows(b)} means that b came before a or, if a is a reply,
 * before its request arrived. {@code at(...)} and {@code decidedAt(...)} help the report find the
 * student's line.
 */
final class ElectionLaws {
  /** Identifies a vote, to recognize a reply that only repeats it. */
  private record VoteId(int term, String voter, String candidate) {}

  /** Whether a server has to remember a vote after a crash. */
  private enum VoteKind {
    /** A candidate's vote for itself, on which nobody has relied yet. */
    TENTATIVE,
    /** A vote that was sent in a reply, or with which a candidate has won. */
    BINDING
  }

  private record CastVote(String candidate, VoteKind kind, Moment moment) {}

  private final ServerLogs<List<Integer>> logs;

  /** By server and term: its vote. */
  private final Map<List<Object>, CastVote> votes = new HashMap<>();

  /** The pairs of a server and a term in which it has requested votes. */
  private final Set<List<Object>> candidacies = new HashSet<>();

  /** The votes for which the logs have already been compared. */
  private final Set<VoteId> comparedVotes = new HashSet<>();

  ElectionLaws(ServerLogs<List<Integer>> logs) {
    this.logs = logs;
  }

  Law oneVote() {
    return Law.of(
            "one-vote",
            "A server votes for at most one candidate in a term, and a candidate votes for itself.")
        .from("Raft, figure 2, RequestVote step 2")
        .shows("term", "vote")
        .asks(
            "Where does {p} record its vote, including one for itself, what checks it, and what clears it?")
        .sends(
            VoteArgs.class,
            (now, vote) -> {
              candidacies.add(List.of(now.node(), vote.term()));
              checkAndRecordVote(now, vote.term(), now.node(), VoteKind.TENTATIVE);
            })
        .sendsNew(
            EntriesArgs.class,
            (now, args) -> {
              // Leading a term without having been its candidate violates another invariant.
              if (candidacies.contains(List.of(now.node(), args.term()))) {
                checkAndRecordVote(now, args.term(), now.node(), VoteKind.BINDING);
              }
            })
        .answers(
            VoteArgs.class,
            (now, vote, reply) -> {
              if (reply.ok()) {
                checkAndRecordVote(now, vote.term(), vote.candidateId(), VoteKind.BINDING);
              }
            })
        .restarts(now -> forgetTentativeVotes(now.node()));
  }

  private void forgetTentativeVotes(String server) {
    votes
        .values()
        .removeIf(vote -> vote.kind() == VoteKind.TENTATIVE && vote.moment().node().equals(server));
  }

  private void checkAndRecordVote(Moment now, int term, String candidate, VoteKind kind) {
    List<Object> voterAndTerm = List.of(now.node(), term);
    CastVote earlier = votes.get(voterAndTerm);
    if (earlier == null) {
      votes.put(voterAndTerm, new CastVote(candidate, kind, now));
    } else if (!earlier.candidate().equals(candidate)) {
      reportSecondVote(now, term, candidate, earlier);
    } else if (kind == VoteKind.BINDING && earlier.kind() == VoteKind.TENTATIVE) {
      votes.put(voterAndTerm, new CastVote(candidate, kind, earlier.moment()));
    }
  }

  private static void reportSecondVote(Moment now, int term, String candidate, CastVote first) {
    String voter = now.node();
    boolean crashedBetween = now.crashedSince(first.moment());
    // A candidate's vote for itself needs no message, so the report speaks only of its candidacy.
    boolean firstForItself = voter.equals(first.candidate());
    boolean secondForItself = voter.equals(candidate);
    String firstAction = firstForItself ? "was a candidate" : "voted for " + first.candidate();
    String secondAction = secondForItself ? "was a candidate itself" : "voted for " + candidate;
    String when = crashedBetween ? "after a crash" : "then";
    ViolationMessage message =
        firstForItself || secondForItself
            ? headline("%s %s in term %d", voter, firstAction, term)
                .clause("and %s %s in the same term", when, secondAction)
            : headline("%s voted twice in term %d", voter, term)
                .detail("first for %s, and %s for %s", first.candidate(), when, candidate);

    Moment firstStep =
        first
            .moment()
            .step("{p} %s in term %d", firstAction, term)
            .label(firstForItself ? "is a candidate" : "votes for " + first.candidate())
            .at(".candidateId()");
    Moment secondStep = now.cause("{p} %s in the same term", secondAction);
    if (secondForItself) {
      secondStep = secondStep.label("is a candidate, too");
      if (!crashedBetween) {
        secondStep =
            secondStep.asks(
                "What makes {p} request votes, and does it always begin a new term first?");
      }
    } else {
      // Point the student to the condition that granted the vote.
      secondStep =
          secondStep
              .decidedAt(".candidateId()")
              .label((firstForItself ? "votes for " : "also votes for ") + candidate);
    }
    secondStep.involves(first.candidate(), candidate).breaks(message, firstStep);
  }

  Law upToDate() {
    return Law.of("up-to-date", "A candidate whose log is less up-to-date gets no vote.")
        .from("Raft, figure 2, RequestVote step 2, and section 5.4.1")
        .shows("term", "vote")
        .asks(
            "Does {p} still have that entry, and does its vote depend on how the two logs compare: first their last terms, then their lengths?")
        .answers(VoteArgs.class, this::checkCandidateLog);
  }

  /**
   * Compares the candidate's log with the one that the voter had shown before the request arrived.
   */
  private void checkCandidateLog(Moment now, VoteArgs vote, VoteReply reply) {
    // A voter may repeat its vote on a retry, even if its log has grown since.
    boolean isNewVote =
        reply.ok() && comparedVotes.add(new VoteId(vote.term(), now.node(), vote.candidateId()));
    Held voterLog = logs.heldBy(now.node());
    Place candidateEnd = RaftLaws.logEnd(vote);
    if (isNewVote
        && voterLog != null
        && now.follows(voterLog.since())
        && candidateEnd.isBehind(voterLog.last())) {
      String claim = RaftPhrases.describeLogEnd(candidateEnd);
      now.cause("{p} votes for {other}, whose request shows a less up-to-date log")
          .label("votes for the older log")
          .decidedAt(".lastLogIndex()", ".lastLogTerm()")
          .breaks(
              headline("%s voted for a less up-to-date log", now.node())
                  .detail(
                      "%s says that its log %s, but %s had %s",
                      vote.candidateId(),
                      claim,
                      now.node(),
                      RaftPhrases.describeKnownLog(voterLog)),
              RaftPhrases.knownLogStep(voterLog)
                  .label(RaftPhrases.knownLogLabel(voterLog, voterLog.last())),
              now.sent()
                  .step("{p}'s RequestVote says that its log %s", claim)
                  .label(RaftPhrases.logEndLabel(candidateEnd)));
    }
  }

  static Law oneLeader() {
    return Law.of("one-leader", "A term has at most one leader.")
        .from("Raft, figure 3, Election Safety")
        .shows("term")
        .asks("Who voted for {p} in this term, and who for the other leader?")
        .sendsNew(
            EntriesArgs.class,
            (now, args) ->
                now.step("{p} leads term %d", args.term())
                    .mustStay(
                        args.term(),
                        now.node(),
                        headline("Term %d has two leaders", args.term())
                            .detail("first {old}, then {new}")));
  }
}
