package raft.invariants;

import static java.util.Objects.requireNonNull;
import static paxoslab.lab.ViolationMessage.headline;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.VoteArgs;

/**
 * Detects a server that denies its vote to up-to-date candidates in several terms, which may
 * prevent any election. One term proves nothing, because the server may be about to become a
 * candidate itself, or may have voted just before a crash that lost the reply.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. A <i>played</i> server is scripted by the test. {@code decidedAt(...)}
 * helps the report find the student's line.
 */
final class DeniedVoteLaw {
  private static final int MIN_DENIED_TERMS = 3;

  private final ServerLogs<List<Integer>> logs;

  /** By voter and term: its first unjustified rejection, since it last heard from a leader. */
  private final Map<String, Map<Integer, Moment>> denials = new HashMap<>();

  /** The pairs of a server and a term in which it has voted, for itself or another. */
  private final Set<List<Object>> voted = new HashSet<>();

  /**
   * By server: how far its log may extend beyond what messages show. A leader may append any number
   * of entries without sending them, so the index is unbounded until the server's next vote request
   * reveals it.
   */
  private final Map<String, Place> possibleLogEnds = new HashMap<>();

  private record GrantedVote(int term, String candidate, Moment moment) {}

  /** By server: its latest vote. */
  private final Map<String, GrantedVote> latestVotes = new HashMap<>();

  /**
   * Whether any of the student's servers has granted a vote to a different candidate than before.
   */
  private boolean anyVoterChangedCandidate;

  private DeniedVoteLaw(ServerLogs<List<Integer>> logs) {
    this.logs = logs;
  }

  static Law law(ServerLogs<List<Integer>> logs) {
    DeniedVoteLaw checker = new DeniedVoteLaw(logs);
    return Law.of(
            "good-candidate",
            "A server that hasn't voted in a term votes for a candidate whose log is up-to-date.")
        .notAboutSafety()
        .from("Raft, figure 2, RequestVote step 2, and section 5.4.1")
        .shows("term", "vote")
        .asks(
            "What makes {p} deny a vote? What happens to its vote when a new term begins, and how does it compare two logs?")
        .sends(VoteArgs.class, checker::recordVote)
        .receives(EntriesArgs.class, (now, _) -> checker.denials.remove(now.node()))
        .restarts(now -> checker.denials.remove(now.node()))
        .sends(
            VoteArgs.class,
            (now, vote) -> checker.possibleLogEnds.put(now.node(), RaftLaws.logEnd(vote)))
        .sendsNew(EntriesArgs.class, (now, args) -> checker.recordPossibleLeader(now, args.term()))
        .receivesAnswer(
            VoteArgs.class,
            (now, vote, reply) -> {
              if (reply.ok() && !now.other().equals(now.node())) {
                checker.recordPossibleLeader(now, vote.term());
              }
            })
        .answers(
            VoteArgs.class,
            (now, vote, reply) -> {
              if (reply.ok()) {
                checker.recordVote(now, vote);
              } else if (reply.term() == vote.term()) {
                checker.checkDenial(now, vote);
              }
            });
  }

  private void recordVote(Moment now, VoteArgs vote) {
    voted.add(List.of(now.node(), vote.term()));
    GrantedVote previous =
        latestVotes.put(now.node(), new GrantedVote(vote.term(), vote.candidateId(), now));
    anyVoterChangedCandidate |=
        previous != null
            && !now.isPlayed()
            && !previous.candidate().equals(vote.candidateId())
            && !vote.candidateId().equals(now.node());
  }

  private void recordPossibleLeader(Moment now, int term) {
    Place unbounded = new Place(Integer.MAX_VALUE, term);
    possibleLogEnds.merge(now.node(), unbounded, (old, next) -> old.isBehind(next) ? next : old);
  }

  private void checkDenial(Moment now, VoteArgs vote) {
    Place candidateEnd = RaftLaws.logEnd(vote);
    Place voterEnd = logs.latestSeenBy(now.node());
    boolean mayBeJustified =
        voted.contains(List.of(now.node(), vote.term()))
            || candidateEnd.isBehind(voterEnd)
            || candidateEnd.isBehind(possibleLogEnds.getOrDefault(now.node(), voterEnd));
    if (mayBeJustified) {
      return;
    }
    Map<Integer, Moment> denialsByTerm =
        denials.computeIfAbsent(now.node(), _ -> new LinkedHashMap<>());
    if (denialsByTerm.putIfAbsent(vote.term(), now) == null
        && denialsByTerm.size() == MIN_DENIED_TERMS) {
      reportLikelyCause(now, vote, denialsByTerm);
    }
  }

  /**
   * Chooses between two reports. The server probably sticks to its last vote if it has denied more
   * than one request since, and no voter has ever changed its candidate. Otherwise it probably
   * compares logs wrongly.
   */
  private void reportLikelyCause(Moment now, VoteArgs vote, Map<Integer, Moment> denialsByTerm) {
    GrantedVote lastVote = latestVotes.get(now.node());
    if (lastVote != null && !anyVoterChangedCandidate) {
      int firstDeniedTerm =
          denialsByTerm.keySet().stream()
              .filter(term -> term > lastVote.term())
              .findFirst()
              .orElse(vote.term());
      if (firstDeniedTerm != vote.term() && !lastVote.candidate().equals(vote.candidateId())) {
        Moment firstDenial =
            requireNonNull(denialsByTerm.get(firstDeniedTerm))
                .cause("In term %d, {p} may vote again, but it rejects {other}", firstDeniedTerm)
                .label("denies its vote");
        reportStaleVote(now, vote, lastVote, firstDenial);
        return;
      }
    }
    reportWrongComparison(now, vote);
  }

  private static void reportStaleVote(
      Moment now, VoteArgs vote, GrantedVote lastVote, Moment firstDenial) {
    Moment voteStep =
        lastVote.candidate().equals(now.node())
            ? lastVote.moment().step("{p} is a candidate in term %d", lastVote.term())
            : lastVote
                .moment()
                .step("{p} votes for %s in term %d", lastVote.candidate(), lastVote.term());
    now.step("{p} still denies its vote in term %d", vote.term())
        .label("rejects again")
        .breaks(
            headline(
                    "{p} rejected candidates in %d terms in which it had granted no vote",
                    MIN_DENIED_TERMS)
                .detail(
                    "in term %d it rejected %s, %s",
                    vote.term(), vote.candidateId(), describeLogs(vote)),
            voteStep,
            firstDenial);
  }

  private static void reportWrongComparison(Moment now, VoteArgs vote) {
    Place candidateEnd = RaftLaws.logEnd(vote);
    now.cause(
            "{p} denies its vote, although it has granted none in this term, and has accepted no later entry")
        .label("rejects a good candidate")
        .decidedAt(".lastLogIndex()", ".lastLogTerm()")
        .breaks(
            headline("{p} rejected a candidate with an up-to-date log")
                .detail("it denied its vote to %s, %s", vote.candidateId(), describeLogs(vote)),
            now.sent()
                .step(
                    "{p}'s RequestVote says that its log %s",
                    RaftPhrases.describeLogEnd(candidateEnd))
                .label(RaftPhrases.logEndLabel(candidateEnd)));
  }

  private static String describeLogs(VoteArgs vote) {
    return "whose request says that its log %s; {p} has accepted no later entry"
        .formatted(RaftPhrases.describeLogEnd(RaftLaws.logEnd(vote)));
  }
}
