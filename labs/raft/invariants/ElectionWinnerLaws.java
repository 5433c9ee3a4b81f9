package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.VoteArgs;
import raft.api.VoteReply;

/**
 * Detects a candidate that has enough votes but never leads, or that stops leading after it has
 * sent a heartbeat to itself. A second invariant checks that candidates and leaders identify
 * themselves by their addresses.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code at(...)} helps the report find the student's line.
 */
final class ElectionWinnerLaws {
  /** A winner may wait for its disk before it sends anything. */
  private static final Duration MAX_TIME_TO_LEAD = Duration.ofMillis(200);

  /** The latest election of a server. */
  private static final class Election {
    private final int term;

    /** By other server: the arrival of its vote. */
    private final Map<String, Moment> votes = new TreeMap<>();

    /** The servers that have accepted its AppendEntries in this term. */
    private final Set<String> followers = new HashSet<>();

    /** The arrival of the vote that completed its majority, counting its own. */
    private @Nullable Moment decidingVote;

    /** The arrival of its rejection of its own vote request. */
    private @Nullable Moment ownRejection;

    /** Whether it has sent any AppendEntries in this term. */
    private boolean hasLed;

    /** The first AppendEntries that it sent to its own address. */
    private @Nullable Moment heartbeatToItself;

    /**
     * Whether it still sent AppendEntries more than {@link #MAX_TIME_TO_LEAD} after that heartbeat.
     */
    private boolean keptLeading;

    /** Whether it has seen a later term. */
    private boolean superseded;

    Election(int term) {
      this.term = term;
    }
  }

  /** By server: its latest election since it started. */
  private final Map<String, Election> elections = new TreeMap<>();

  /** By server: the latest term that it has received. */
  private final Map<String, Integer> highestSeenTerms = new TreeMap<>();

  private ElectionWinnerLaws() {}

  /** Votes are counted by address, so a server must use its own address as its id. */
  static Law ownAddress() {
    return Law.of("own-address", "A server sends its own address as candidateId and leaderId.")
        .notAboutSafety()
        .from("Raft handout §1")
        .asks("What does the list of servers hold, and which element is {p}'s own address?")
        .sends(VoteArgs.class, (now, vote) -> checkAddress(now, "candidateId", vote.candidateId()))
        .sendsNew(EntriesArgs.class, (now, args) -> checkAddress(now, "leaderId", args.leaderId()));
  }

  private static void checkAddress(Moment now, String field, String id) {
    if (!id.equals(now.node())) {
      now.shows(field)
          .breaksByItself(
              headline("%s sent \"%s\" as its %s", now.node(), id, field)
                  .detail("that field must hold its address, \"%s\"", now.node()));
    }
  }

  static Law winnerLeads() {
    ElectionWinnerLaws checker = new ElectionWinnerLaws();
    return Law.of(
            "leads-on",
            "A candidate votes for itself. With the votes of a majority, it sends heartbeats immediately, and continues until it sees a higher term.")
        .notAboutSafety()
        .from("Raft, figure 2, Candidates, and Leaders rule 1")
        .countsVotes()
        .shows("term", "vote")
        .asks(
            "What does {p} do when a vote arrives, what starts its heartbeats, and what makes it stop leading?")
        .receives(VoteArgs.class, (now, vote) -> checker.recordTermSeen(now, vote.term()))
        .receives(EntriesArgs.class, (now, args) -> checker.recordTermSeen(now, args.term()))
        .receivesAnswer(EntriesArgs.class, checker::onEntriesReply)
        .receivesAnswer(VoteArgs.class, checker::onVoteReply)
        .sends(EntriesArgs.class, checker::onEntriesSent)
        .sends(VoteArgs.class, checker::onCandidacy)
        .restarts(now -> checker.elections.remove(now.node()))
        .stalls(checker::explainStall);
  }

  private void onEntriesReply(Moment now, EntriesArgs args, EntriesReply reply) {
    recordTermSeen(now, reply.term());
    Election election = elections.get(now.node());
    if (election != null && reply.ok() && args.term() == election.term) {
      election.followers.add(now.other());
    }
  }

  private void onVoteReply(Moment now, VoteArgs vote, VoteReply reply) {
    recordTermSeen(now, reply.term());
    Election election = elections.get(now.node());
    if (election == null || vote.term() != election.term) {
      return;
    }
    boolean isFromItself = now.other().equals(now.node());
    if (reply.ok()) {
      if (!isFromItself) {
        election.votes.putIfAbsent(now.other(), now);
      }
      if (election.decidingVote == null && election.votes.size() + 1 >= now.majority()) {
        election.decidingVote = now;
      }
    } else if (isFromItself) {
      election.ownRejection = now;
    }
  }

  private void onEntriesSent(Moment now, EntriesArgs args) {
    Election election = elections.get(now.node());
    if (election == null || args.term() != election.term) {
      return;
    }
    election.hasLed = true;
    if (election.heartbeatToItself != null) {
      election.keptLeading |=
          now.millisSince(election.heartbeatToItself) > MAX_TIME_TO_LEAD.toMillis();
    } else if (now.other().equals(now.node())) {
      election.heartbeatToItself = now;
    }
  }

  private void explainStall(Moment end) {
    for (Election election : elections.values()) {
      if (!election.superseded
          && election.decidingVote != null
          && !election.decidingVote.isDown()) {
        checkWinnerLeads(end, election);
      }
    }
  }

  private void recordTermSeen(Moment now, int term) {
    highestSeenTerms.merge(now.node(), term, Math::max);
    Election election = elections.get(now.node());
    if (election != null && term > election.term && !election.superseded) {
      checkWinnerLeads(now, election);
      election.superseded = true;
    }
  }

  /** At the end of a term or of a failed run, reports a winner that had time to lead but didn't. */
  private static void checkWinnerLeads(Moment now, Election election) {
    Moment decidingVote = election.decidingVote;
    if (decidingVote == null
        || election.hasLed
        || now.time().minus(decidingVote.time()).compareTo(MAX_TIME_TO_LEAD) <= 0) {
      return;
    }
    Moment requestStep =
        decidingVote.sent().step("{p} asks {other} for its vote in term %d", election.term);
    // If it needed its own vote and denied that to itself, the rejection is the likelier bug.
    if (election.ownRejection != null && election.votes.size() + 1 == decidingVote.majority()) {
      List<Moment> proof = new ArrayList<>(election.votes.values());
      proof.add(requestStep);
      proof.add(
          election.ownRejection.step("{p} gets its own rejection").label("rejected by itself"));
      decidingVote
          .step("{p} lacks only its own yes, and sends no heartbeat in term %d", election.term)
          .label("lacks its own yes")
          .asks("What makes {p} reject a vote request, and can that hold for its own?")
          .breaks(
              headline(
                      "%s rejected its own vote request in term %d",
                      decidingVote.node(), election.term)
                  .detail("with that vote it would have had a majority, but it sent no heartbeat"),
              proof);
      return;
    }
    decidingVote
        .cause(
            "{p} needs no more votes from other servers, but sends no heartbeat in term %d",
            election.term)
        .label("has enough votes")
        .at(".ok()")
        .breaks(
            headline("%s sent no heartbeat in term %d", decidingVote.node(), election.term)
                .clause("although it had received enough votes")
                .detail(
                    "with its own vote, it had a majority for %d ms",
                    now.millisSince(decidingVote)),
            requestStep);
  }

  /** When a server starts a new election, checks how its previous one ended. */
  private void onCandidacy(Moment now, VoteArgs vote) {
    Election election = elections.get(now.node());
    if (election != null && election.term >= vote.term()) {
      return;
    }
    if (election != null && !election.superseded) {
      checkEndedElection(now, election);
    }
    Election next = new Election(vote.term());
    // A later term may have begun while the candidate waited for its disk.
    next.superseded = highestSeenTerms.getOrDefault(now.node(), 0) > vote.term();
    elections.put(now.node(), next);
  }

  /** Checks an election that its candidate gives up without having seen a later term. */
  private static void checkEndedElection(Moment now, Election election) {
    Moment ownHeartbeat = election.heartbeatToItself;
    if (ownHeartbeat != null && !election.keptLeading && !election.followers.isEmpty()) {
      // It had followers, but fell silent after its heartbeat to itself.
      now.step("{p} starts an election again, although it knows of no later term")
          .breaks(
              headline("%s started an election although it led term %d", now.node(), election.term)
                  .clause("and had heard of no later one")
                  .sentence("It had sent a heartbeat to itself"),
              ownHeartbeat.step("{p} leads term %d, and sends itself a heartbeat", election.term));
    } else {
      checkWinnerLeads(now, election);
    }
  }
}
