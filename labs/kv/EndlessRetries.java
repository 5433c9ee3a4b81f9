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
 * Ends a run in which a client retries an operation that the log has applied. Each retry adds an
 * entry, so waiting for the deadline would take minutes, and fail at a limit of the log instead.
 */
final class EndlessRetries {
  /** A correct client may ask every server, or wait behind other commands: far fewer rounds. */
  private static final int MAX_ROUNDS = 50;

  /** Replies to one operation, each to a request that was sent after the reply before it. */
  private record Rounds(Operation operation, List<Moment> replies) {}

  /** By client: the ok replies that it followed with a retry. */
  private final Map<String, Rounds> acknowledged = new HashMap<>();

  private final Map<String, Rounds> rejected = new HashMap<>();

  /** By client and operation: the ok reply since its last request. */
  private final Map<List<Object>, Moment> justAcknowledged = new HashMap<>();

  private EndlessRetries() {}

  static Law law() {
    EndlessRetries all = new EndlessRetries();
    return Law.of(
            "retries-end",
            "Once an operation has been applied, the server replies ok, and the client stops retrying.")
        .from("kv handout §1")
        .asks("What does {p} do with a reply whose ok is true?")
        .sends(Operation.class, all::sends)
        .receivesAnswer(Operation.class, all::receives)
        .answers(Operation.class, all::replies);
  }

  /** Only an immediate retry counts, because a client may ignore replies after its own timeout. */
  private void sends(Moment now, Operation operation) {
    List<Moment> replies = rounds(acknowledged, now.node(), operation, now);
    Moment reply = justAcknowledged.remove(List.of(now.node(), operation));
    if (reply != null && reply.time().equals(now.time()) && reply.isPending()) {
      add(replies, reply);
    }
    if (replies.size() >= MAX_ROUNDS) {
      now.cause("{p} sends %s again", now.operation())
          .label("still retries")
          .at(".ok()", ".call()")
          .breaks(
              "{p} retried %s right after an ok reply, at least %d times."
                  .formatted(now.operation(), replies.size()),
              replies.get(0).step("{p} gets an ok reply from {other}"));
    }
  }

  private void receives(Moment now, Operation operation, Answer answer) {
    if (answer.ok()) {
      justAcknowledged.put(List.of(now.node(), operation), now);
    }
  }

  private void replies(Moment now, Operation operation, Answer answer) {
    if (answer.ok() || !now.reactsToBase()) {
      return;
    }
    List<Moment> replies = rounds(rejected, now.other(), operation, now);
    add(replies, now);
    if (replies.size() >= MAX_ROUNDS) {
      now.cause("{p} rejects it after waiting for the log")
          .label("still rejects")
          .asks("Where does {p} get its reply's ok from, once submit has returned?")
          .breaks(
              "%s's %s was rejected at least %d times after a wait for the replicated log."
                  .formatted(now.other(), now.operation(), replies.size()),
              replies.get(0).step("{p} rejects {other}'s %s", now.operation()));
    }
  }

  /** The count starts again with each other request, and whenever an operation returns. */
  private static List<Moment> rounds(
      Map<String, Rounds> all, String client, Operation operation, Moment now) {
    Rounds known = all.get(client);
    if (known == null
        || !known.operation().equals(operation)
        || !(known.replies().isEmpty() ? now : known.replies().get(0)).isPending()) {
      known = new Rounds(operation, new ArrayList<>());
      all.put(client, known);
    }
    return known.replies();
  }

  private static void add(List<Moment> replies, Moment reply) {
    if (replies.isEmpty() || reply.sent().follows(replies.get(replies.size() - 1))) {
      replies.add(reply);
    }
  }
}
