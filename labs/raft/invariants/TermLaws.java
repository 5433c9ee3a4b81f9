package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ViolationMessage;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.VoteArgs;
import raft.api.VoteReply;

/**
 * Two invariants on terms, from figure 2 of the Raft paper: a server adopts each later term that it
 * sees, and rejects requests from earlier terms. Both take a server's current term from its
 * replies.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code at(...)} and {@code decidedAt(...)} help the report find the
 * student's line.
 */
final class TermLaws {
  private static final ViolationMessage TERM_FELL =
      headline("The term in {p}'s replies fell from {old} to {new}");
  private static final ViolationMessage TERM_FELL_IN_CRASH =
      headline("{p} replied in term {old} before a crash").clause("and in term {new} after it");
  private static final ViolationMessage TERM_OF_REQUEST =
      headline("{p} replied with the request's term {new}")
          .clause("although it had replied in term {old}");
  private static final ViolationMessage OLD_TERM_ACCEPTED =
      headline("{p} accepted a request from {other} in term {new}")
          .clause("although it had already replied in term {old}");

  /** A server that waits for several replies may read one only when its slowest call ends. */
  private static final Duration MAX_TIME_TO_READ_REPLY = Duration.ofSeconds(1);

  /**
   * How long a server may believe in a silent leader. That is twice the longest election timeout,
   * for a server that sleeps and then checks for messages, plus some time for the disk.
   */
  static final Duration MAX_LEADER_SILENCE = Duration.ofMillis(2 * 600 + 20);

  /** By server: the highest term in a reply to its AppendEntries, since its last restart. */
  private final Map<String, Integer> highestReplyTerms = new HashMap<>();

  /** By server: the arrival of the first reply with that term. */
  private final Map<String, Moment> highestReplyArrivals = new HashMap<>();

  /** By server: when it last had reason to believe that there is a leader, itself included. */
  private final Map<String, Duration> lastLeaderContacts = new HashMap<>();

  /** By server: the latest reply that it sent. */
  private final Map<String, Moment> lastReplies = new HashMap<>();

  private TermLaws() {}

  static Law termRises() {
    TermLaws checker = new TermLaws();
    return Law.of("term-rises", "A server adopts each later term, and its term never decreases.")
        .from("Raft, figure 2, Rules for All Servers")
        .shows("term")
        .asks("What does {p} do when it sees a higher term, and does that term survive a crash?")
        .receives(EntriesArgs.class, (now, _) -> checker.recordLeaderContact(now))
        .sends(EntriesArgs.class, (now, _) -> checker.recordLeaderContact(now))
        // A winner leads before its first heartbeat, and a restarted server may have had a leader.
        .receivesAnswer(
            VoteArgs.class,
            (now, _, reply) -> {
              if (reply.ok() && !now.other().equals(now.node())) {
                checker.recordLeaderContact(now);
              }
            })
        .restarts(checker::recordLeaderContact)
        .answers(VoteArgs.class, checker::checkVoteReply)
        .answers(
            EntriesArgs.class,
            (now, args, reply) -> checker.checkReplyTerm(now, args.term(), reply.term()))
        .receivesAnswer(
            EntriesArgs.class, (now, _, reply) -> checker.recordReceivedReply(now, reply))
        .sends(EntriesArgs.class, checker::checkLeaderSteppedDown)
        // A term that a server received but never sent need not be on its disk.
        .restarts(now -> checker.highestReplyTerms.remove(now.node()));
  }

  private void recordLeaderContact(Moment now) {
    lastLeaderContacts.put(now.node(), now.time());
  }

  private void recordReceivedReply(Moment now, EntriesReply reply) {
    if (reply.term() > highestReplyTerms.getOrDefault(now.node(), 0)) {
      highestReplyTerms.put(now.node(), reply.term());
      highestReplyArrivals.put(now.node(), now);
    }
  }

  private void checkVoteReply(Moment now, VoteArgs vote, VoteReply reply) {
    Duration lastContact = lastLeaderContacts.get(now.node());
    // Section 6, and 4.2.3 of Ongaro's thesis: a server that has a leader, or is one, may
    // disregard candidates without adopting their term.
    boolean mayDisregard =
        !reply.ok()
            && lastContact != null
            && now.time().minus(lastContact).compareTo(MAX_LEADER_SILENCE) <= 0;
    checkReplyTerm(now, mayDisregard ? 0 : vote.term(), reply.term());
  }

  /**
   * Checks that a reply's term is below neither the server's earlier replies nor the request.
   *
   * @param requestTerm the request's term, or 0 if the server need not adopt it
   */
  private void checkReplyTerm(Moment now, int requestTerm, int replyTerm) {
    // Check for a decreasing term first, because the server may have adopted the request's term.
    Moment previousReply = lastReplies.put(now.node(), now);
    ViolationMessage message = TERM_FELL;
    if (previousReply != null && now.crashedSince(previousReply)) {
      message = TERM_FELL_IN_CRASH;
    } else if (replyTerm == requestTerm) {
      message = TERM_OF_REQUEST;
    }
    now.step("{p} replied to {other} in term %d", replyTerm)
        .label("replies in term %d", replyTerm)
        .at(".term()")
        .mustNotFall(now.node(), replyTerm, message);
    if (replyTerm < requestTerm) {
      now.cause("{p} must be in term %d now, but replies in term %d", requestTerm, replyTerm)
          .label("replies in term %d", replyTerm)
          .asks("What must {p} do with the term of a request before it replies?")
          .breaks(
              "%s replied to a request of term %d with the older term %d."
                  .formatted(now.node(), requestTerm, replyTerm),
              now.sent()
                  .step("{p} sends {other} a request of term %d", requestTerm)
                  .label("asks in term %d", requestTerm));
    }
  }

  /** Reports a leader that still sends AppendEntries long after a reply showed it a later term. */
  private void checkLeaderSteppedDown(Moment now, EntriesArgs args) {
    Moment arrival = highestReplyArrivals.get(now.node());
    int replyTerm = highestReplyTerms.getOrDefault(now.node(), 0);
    if (arrival != null
        && replyTerm > args.term()
        && now.time().minus(arrival.time()).compareTo(MAX_TIME_TO_READ_REPLY) > 0) {
      now.step("{p} still sends as the leader of term %d", args.term())
          .label("still leads term %d", args.term())
          .asks("What does {p} do with the term in a reply?")
          .breaks(
              headline("%s still sends as the leader of term %d", now.node(), args.term())
                  .clause(
                      "although it got a reply of term %d from %s %d ms earlier",
                      replyTerm, arrival.other(), now.millisSince(arrival)),
              arrival
                  .cause("{other}'s reply tells {p} of term %d, so {p} must step down", replyTerm)
                  .label("hears of term %d", replyTerm)
                  .at(".term()", ".ok()"));
    }
  }

  static Law oldTerm() {
    return Law.of("old-term", "A server rejects requests from an earlier term.")
        .from("Raft, figure 2, AppendEntries step 1 and RequestVote step 1")
        .shows("term")
        .asks("Does {p} compare the term of a request with its own before it accepts the request?")
        .answers(
            EntriesArgs.class,
            (now, args, reply) -> checkStaleRequest(now, args.term(), reply.term(), reply.ok()))
        .answers(
            VoteArgs.class,
            (now, vote, reply) -> checkStaleRequest(now, vote.term(), reply.term(), reply.ok()));
  }

  /**
   * Compares an accepted request's term with the replies that the server sent before the request
   * arrived. This reply's own term proves nothing, because it may have begun while the server
   * waited for its disk.
   */
  private static void checkStaleRequest(
      Moment now, int requestTerm, int replyTerm, boolean accepted) {
    int knownTerm = accepted ? Math.max(requestTerm, replyTerm) : replyTerm;
    now.step("{p} replies in term %d", knownTerm)
        .label("replies in term %d", knownTerm)
        .learns(now.node(), knownTerm);
    if (accepted) {
      now.cause("{p} accepts {other}'s request from the stale term %d", requestTerm)
          .label("says yes to term %d", requestTerm)
          .decidedAt(".term()")
          .mustNotFall(now.node(), requestTerm, OLD_TERM_ACCEPTED);
    }
  }
}
