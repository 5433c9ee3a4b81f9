package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.EntriesArgs;
import raft.api.VoteArgs;

/**
 * Detects a server that starts an election too early. The upper limit is left to the tests, because
 * a server that sleeps for its timeout and then checks for messages may wait twice as long.
 */
final class ElectionTimeoutLaw {
  private static final Duration MIN_TIMEOUT = Duration.ofMillis(300);

  /** A server may reset its timer shortly before it replies, or time out while it is replying. */
  private static final Duration SLACK = Duration.ofMillis(50);

  private record TimerReset(String reason, Moment moment) {}

  /** By server: the latest event that had to reset its election timer. */
  private final Map<String, TimerReset> lastReset = new HashMap<>();

  /** By server: the highest term in which it has requested votes. */
  private final Map<String, Integer> candidateTerms = new HashMap<>();

  static Law law() {
    ElectionTimeoutLaw checker = new ElectionTimeoutLaw();
    return Law.of(
            "election-timeout",
            "A server starts an election at least 300 ms after it last heard from its leader, granted a vote or started an election.")
        .notAboutSafety()
        .from("Raft, figure 2, Followers rule 2 and Candidates rule 1")
        .shows("vote")
        .asks(
            "What resets {p}'s election timer, how long does it then run, and what does {p} check when it fires?")
        .answers(
            EntriesArgs.class,
            (now, args, reply) -> {
              if (reply.term() == args.term()) {
                String action =
                    reply.ok()
                        ? "accepted a request of its leader "
                        : "rejected a request of its leader ";
                checker.recordReset(now, action + args.leaderId());
              }
            })
        .answers(
            VoteArgs.class,
            (now, vote, reply) -> {
              if (reply.ok() && !vote.candidateId().equals(now.node())) {
                checker.recordReset(now, "voted for " + vote.candidateId());
              }
            })
        .sends(VoteArgs.class, checker::onCandidacy)
        .restarts(now -> checker.lastReset.remove(now.node()));
  }

  private void recordReset(Moment now, String reason) {
    lastReset.put(now.node(), new TimerReset(reason, now));
  }

  private void onCandidacy(Moment now, VoteArgs vote) {
    if (vote.term() <= candidateTerms.getOrDefault(now.node(), 0)) {
      return; // Another request of the same election.
    }
    candidateTerms.put(now.node(), vote.term());
    TimerReset reset = lastReset.get(now.node());
    if (reset != null) {
      Duration waited = now.time().minus(reset.moment().time());
      if (waited.compareTo(SLACK) > 0 && waited.compareTo(MIN_TIMEOUT.minus(SLACK)) < 0) {
        // Its timer may have fired earlier: a candidate waits for its disk before it asks.
        now.step(
                "{p} asks for votes %d ms later, but must wait at least %d ms",
                waited.toMillis(), MIN_TIMEOUT.toMillis())
            .label("asks for votes after only %d ms", waited.toMillis())
            .involves(reset.moment().other())
            .breaks(
                headline(
                        "%s asked for votes only %d ms after it had %s",
                        now.node(), waited.toMillis(), reset.reason())
                    .detail("it must wait at least %d ms", MIN_TIMEOUT.toMillis()),
                reset
                    .moment()
                    .cause(
                        "{p} has %s, so its next election must wait %d ms",
                        reset.reason(), MIN_TIMEOUT.toMillis())
                    .label("must now wait %d ms", MIN_TIMEOUT.toMillis()));
      }
    }
    recordReset(now, "requested votes for term " + vote.term());
  }
}
