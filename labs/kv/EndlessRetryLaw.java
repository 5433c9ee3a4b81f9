package kv;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kv.api.Answer;
import kv.api.Operation;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/**
 * An invariant that ends a run in which a client endlessly retries an operation that has been
 * applied. Either the client ignores ok replies, or the server rejects the operation after waiting
 * for the log. Each retry adds a log entry, so the run would otherwise take minutes, and then fail
 * at an unrelated limit of the log.
 */
final class EndlessRetryLaw {
  /** Far more than a correct client needs, even if it asks every server or waits behind others. */
  private static final int MAX_ROUNDS = 50;

  /**
   * One reply for each round of an operation. A request begins a new round only if it was sent
   * after the previous round's reply, so parallel requests count once.
   */
  private record Rounds(Operation operation, List<Moment> replies) {}

  /** By client: the ok replies that it followed with a retry. */
  private final Map<String, Rounds> ignoredOkReplies = new HashMap<>();

  /** By client: the rejections that servers sent after they had waited for the log. */
  private final Map<String, Rounds> rejections = new HashMap<>();

  /** By client and operation: the ok reply since its last request. */
  private final Map<List<Object>, Moment> okSinceLastRequest = new HashMap<>();

  private EndlessRetryLaw() {}

  static Law law() {
    EndlessRetryLaw check = new EndlessRetryLaw();
    return Law.of(
            "retries-end",
            "Once an operation has been applied, the server replies ok, and the client stops retrying.")
        .notAboutSafety()
        .from("kv handout §1")
        .asks("What does {p} do with a reply whose ok is true?")
        .sends(Operation.class, check::checkRetry)
        .receivesAnswer(Operation.class, check::recordOkReply)
        .answers(Operation.class, check::checkRejection);
  }

  /** Only an immediate retry counts, because a client may ignore replies after its own timeout. */
  private void checkRetry(Moment now, Operation operation) {
    List<Moment> replies = countedReplies(ignoredOkReplies, now.node(), operation, now);
    Moment reply = okSinceLastRequest.remove(List.of(now.node(), operation));
    if (reply != null && reply.time().equals(now.time()) && reply.isPending()) {
      addIfNewRound(replies, reply);
    }
    if (replies.size() >= MAX_ROUNDS) {
      now.cause("{p} sends %s again", now.operation())
          .label("still retries")
          .at(".ok()", ".call()")
          .breaks(
              "{p} retried %s right after an ok reply, at least %d times."
                  .formatted(now.operation(), replies.size()),
              replies.getFirst().step("{p} gets an ok reply from {other}"));
    }
  }

  private void recordOkReply(Moment now, Operation operation, Answer answer) {
    if (answer.ok()) {
      okSinceLastRequest.put(List.of(now.node(), operation), now);
    }
  }

  private void checkRejection(Moment now, Operation operation, Answer answer) {
    // A server "reacts to its base" if a message of the consensus protocol has just woken it.
    if (answer.ok() || !now.reactsToBase()) {
      return;
    }
    List<Moment> replies = countedReplies(rejections, now.other(), operation, now);
    addIfNewRound(replies, now);
    if (replies.size() >= MAX_ROUNDS) {
      now.cause("{p} rejects it after waiting for the log")
          .label("still rejects")
          .asks("Where does {p} get its reply's ok from, once submit has returned?")
          .breaks(
              "%s's %s was rejected at least %d times after a wait for the replicated log."
                  .formatted(now.other(), now.operation(), replies.size()),
              replies.getFirst().step("{p} rejects {other}'s %s", now.operation()));
    }
  }

  /**
   * Returns the client's mutable list of counted replies. The list starts empty again if the
   * request is a different one, or if the client's call has returned.
   */
  private static List<Moment> countedReplies(
      Map<String, Rounds> roundsByClient, String client, Operation operation, Moment now) {
    Rounds rounds = roundsByClient.get(client);
    if (rounds == null || !rounds.operation().equals(operation) || hasReturned(rounds, now)) {
      rounds = new Rounds(operation, new ArrayList<>());
      roundsByClient.put(client, rounds);
    }
    return rounds.replies();
  }

  private static boolean hasReturned(Rounds rounds, Moment now) {
    Moment firstMessage = rounds.replies().isEmpty() ? now : rounds.replies().getFirst();
    return !firstMessage.isPending();
  }

  private static void addIfNewRound(List<Moment> replies, Moment reply) {
    if (replies.isEmpty() || reply.sent().follows(replies.getLast())) {
      replies.add(reply);
    }
  }
}
