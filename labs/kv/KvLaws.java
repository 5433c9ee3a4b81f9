package kv;

import static java.util.Objects.requireNonNull;
import static paxoslab.lab.ViolationMessage.headline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kv.api.Answer;
import kv.api.Operation;
import kv.api.Operation.Kind;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/**
 * The invariants on messages between clients and servers. The lab of the consensus protocol below
 * checks the messages among servers.
 *
 * <p>A {@link Law} is an invariant with handlers that observe the run's messages. A {@link Moment}
 * is one event; in its texts, {@code {p}} is its node and {@code {other}} the message's other end.
 * {@code breaks} reports a violation immediately, and {@code explains} only if the client's result
 * turns out to be wrong.
 *
 * <p>{@code at(...)} helps the report find the student's line.
 */
final class KvLaws {
  private KvLaws() {}

  static List<Law> all() {
    return List.of(
        OperationNumberLaw.law(),
        sameAnswer(),
        noLocalReplies(),
        countsOnce(),
        EndlessRetryLaw.law());
  }

  /** Checks only a client's latest operation, because nobody reads replies to earlier ones. */
  private static Law sameAnswer() {
    Map<Integer, Integer> highestOpIds = new HashMap<>(); // by client
    Map<Operation, String> firstResults = new HashMap<>();
    Map<Operation, Moment> firstReplies = new HashMap<>();
    return Law.of("same-answer", "A retried append returns the same result.")
        .from("kv handout §3")
        .aboutDuplicates()
        .asks(
            "Where does {p} get the result for an append that arrives again, before and after save and restore?")
        .receives(
            Operation.class,
            (_, request) -> highestOpIds.merge(request.clientId(), request.opId(), Math::max))
        .answers(
            Operation.class,
            (now, request, reply) -> {
              if (!reply.ok()
                  || request.kind() != Kind.APPEND
                  || request.opId() < requireNonNull(highestOpIds.get(request.clientId()))) {
                return;
              }
              String firstResult = firstResults.putIfAbsent(request, reply.value());
              Moment firstReply = firstReplies.putIfAbsent(request, now);
              if (firstResult != null && !firstResult.equals(reply.value())) {
                reportDifferentResult(now, reply.value(), firstReply, firstResult);
              }
            });
  }

  private static void reportDifferentResult(
      Moment now, String result, Moment firstReply, String firstResult) {
    String firstServer = firstReply.node().equals(now.node()) ? "it" : firstReply.node();
    now.cause("{p} returns \"%s\" for the same operation", result)
        .at(".opId()")
        .breaks(
            headline(
                    "%s returned \"%s\" for %s's %s",
                    now.node(), result, now.other(), now.operation())
                .clause("but %s had returned \"%s\" before", firstServer, firstResult),
            firstReply.step("{p} returns \"%s\" for {other}'s %s", firstResult, now.operation()));
  }

  /**
   * Looks for an append that arrived twice and appears twice in a result. Strings may repeat by
   * chance, so this only explains a result that is known to be wrong.
   */
  private static Law countsOnce() {
    Map<Operation, List<Moment>> writeArrivals = new LinkedHashMap<>();
    return Law.of(
            "counts-once",
            "An append appears once in its key's value, however often its request arrives.")
        .from("kv handout §3")
        .aboutDuplicates()
        .asks(
            "What does the state machine do with an append the first time, and what if it arrives"
                + " again, even after the client's next operation or after save and restore?")
        .receives(
            Operation.class,
            (now, request) -> {
              if (request.kind() != Kind.GET && !request.value().isEmpty()) {
                writeArrivals.computeIfAbsent(request, _ -> new ArrayList<>()).add(now);
              }
            })
        .answers(
            Operation.class,
            (now, request, reply) ->
                findRepeatedAppends(
                    now, request.key(), String.valueOf(reply.value()), writeArrivals));
  }

  private static void findRepeatedAppends(
      Moment now, String key, String result, Map<Operation, List<Moment>> writeArrivals) {
    writeArrivals.forEach((write, arrivals) -> {
      if (arrivals.size() > 1
          && write.kind() == Kind.APPEND
          && write.key().equals(key)
          && containsTwice(result, write.value())
          && isOnlySourceOfItsValue(write, writeArrivals.keySet())) {
        reportRepeatedAppend(now, result, write, arrivals);
      }
    });
  }

  private static boolean containsTwice(String text, String part) {
    return text.indexOf(part) != text.lastIndexOf(part);
  }

  /** Whether no other write to the same key contains the appended string. */
  private static boolean isOnlySourceOfItsValue(Operation append, Set<Operation> writes) {
    long sources =
        writes.stream()
            .filter(write -> write.key().equals(append.key()))
            .filter(write -> write.value().contains(append.value()))
            .count();
    return sources == 1;
  }

  private static void reportRepeatedAppend(
      Moment now, String result, Operation append, List<Moment> arrivals) {
    Moment first = arrivals.getFirst();
    Moment last = arrivals.getLast();
    now.cause("{p} returns a value that has \"%s\" more than once", append.value())
        .at(".opId()")
        .explains(
            now,
            headline(
                    "{p} returned a value that contains %s's %s more than once",
                    first.other(), first.operation())
                .detail(
                    "that request arrived at %s and later at %s, and {p} returned \"%s\"",
                    first.node(), last.node(), result),
            first.step("{p} gets {other}'s %s", first.operation()),
            last.step("The same operation arrives again, at {p}"));
  }

  /** Messages take time, so a reply at the moment of the request can't have used the log. */
  private static Law noLocalReplies() {
    Map<Operation, List<Moment>> arrivals = new HashMap<>();
    return Law.of(
            "own-memory",
            "A server goes through its replicated log (submit or catchUp) before it replies to a new operation.")
        .from("kv handout §4")
        .asks("How can {p} know that its local state isn't stale?")
        .receives(
            Operation.class,
            (now, request) -> arrivals.computeIfAbsent(request, _ -> new ArrayList<>()).add(now))
        .answers(
            Operation.class,
            (now, request, reply) -> {
              List<Moment> requestArrivals = requireNonNull(arrivals.get(request));
              // After an earlier arrival, any server may already know the operation's result.
              if (!reply.ok() || requestArrivals.size() > 1) {
                return;
              }
              boolean waited = requestArrivals.getFirst().time().compareTo(now.time()) < 0;
              if (!waited) {
                reportLocalReply(now, request, reply);
              }
            });
  }

  /** A local write is always a violation, but a local read only if its result is wrong. */
  private static void reportLocalReply(Moment now, Operation request, Answer reply) {
    if (request.kind() == Kind.GET) {
      now.cause("{p} answers {other}'s %s immediately", now.operation())
          .label("replies locally")
          .at(".kind()")
          .explains(
              now,
              headline(
                      "{p} answered %s's %s without waiting for the replicated log",
                      now.other(), now.operation())
                  .detail("it immediately returned \"%s\"", reply.value()));
    } else {
      now.cause("{p} replies to {other} before the operation is replicated")
          .label("replies locally")
          .at("new Answer")
          .breaksByItself(
              "{p} acknowledged %s's %s before the operation was replicated."
                  .formatted(now.other(), now.operation()));
    }
  }
}
