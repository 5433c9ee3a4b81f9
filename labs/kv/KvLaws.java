package kv;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kv.api.Operation;
import kv.api.Operation.Kind;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/** Invariants on messages between clients and servers. The log's own lab checks the others. */
final class KvLaws {
  /** A client's latest operation, and the moment at which it was first sent. */
  private record Latest(Operation operation, Moment sent) {}

  private KvLaws() {}

  static List<Law> all() {
    return Stream.of(ownNumber(), sameAnswer(), ownMemory(), countsOnce(), EndlessRetries.law())
        .map(Law::declaresFacts)
        .toList();
  }

  private static Law ownNumber() {
    Map<String, Latest> latest = new HashMap<>();
    Set<Operation> answered = new HashSet<>();
    return Law.of(
            "operation-number",
            "Each put and append has its own opId, which stays the same in every retry.")
        .from("kv handout §3")
        .aboutDuplicates()
        .asks("When must {p} use a new opId, and when the same one?")
        .shows("opId")
        .sends(
            Operation.class,
            (now, asked) -> {
              if (asked.kind() == Kind.GET) {
                return; // A get changes nothing, so servers needn't detect its retries.
              }
              Latest its = latest.get(now.node());
              if (its == null || its.operation().opId() < asked.opId()) {
                latest.put(now.node(), new Latest(asked, now));
              }
              if (its == null || its.operation().equals(asked)) {
                return;
              }
              int number = its.operation().opId();
              if (number == asked.opId()) {
                now.cause(
                        "{p} gives %s the same opId, so it looks like a duplicate", now.operation())
                    .label("same number")
                    .at("new Operation")
                    .breaks(
                        "%s gave %s the opId %d of an earlier operation, so it looks like a duplicate."
                            .formatted(now.node(), now.operation(), number),
                        its.sent()
                            .step("{p} sends %s with opId %d", its.sent().operation(), number));
              } else if (number < asked.opId() && !answered.contains(its.operation())) {
                now.cause(
                        "{p} has no ok reply yet, and sends %s with opId %d",
                        now.operation(), asked.opId())
                    .label("takes a new number")
                    .at("new Operation")
                    .breaks(
                        "%s had no ok reply to its request with opId %d, and sent %s with opId %d."
                            .formatted(now.node(), number, now.operation(), asked.opId()),
                        its.sent()
                            .step("{p} sends %s with opId %d", its.sent().operation(), number));
              }
            })
        .receivesAnswer(
            Operation.class,
            (now, asked, answer) -> {
              if (answer.ok()) {
                answered.add(asked);
              }
            });
  }

  private static Law sameAnswer() {
    Map<Integer, Integer> latest = new HashMap<>(); // by client
    Map<Operation, String> answers = new HashMap<>();
    Map<Operation, Moment> given = new HashMap<>();
    return Law.of("same-answer", "A retried append returns the same result.")
        .from("kv handout §3")
        .aboutDuplicates()
        .asks(
            "Where does {p} get the result for an append that arrives again, before and after save and restore?")
        .receives(
            Operation.class,
            (now, asked) -> latest.merge(asked.clientId(), asked.opId(), Math::max))
        .answers(
            Operation.class,
            (now, asked, answer) -> {
              if (!answer.ok()
                  || asked.kind() != Kind.APPEND
                  || asked.opId() < requireNonNull(latest.get(asked.clientId()))) {
                return;
              }
              String before = answers.putIfAbsent(asked, answer.value());
              Moment first = given.putIfAbsent(asked, now);
              if (before != null && !before.equals(answer.value())) {
                now.cause("{p} returns \"%s\" for the same operation", answer.value())
                    .at(".opId()")
                    .breaks(
                        "%s returned \"%s\" for %s's %s, but %s had returned \"%s\" before."
                            .formatted(
                                now.node(),
                                answer.value(),
                                now.other(),
                                now.operation(),
                                first.node().equals(now.node()) ? "it" : first.node(),
                                before),
                        first.step("{p} returns \"%s\" for {other}'s %s", before, now.operation()));
              }
            });
  }

  /** Values may be equal by chance, so this only explains a result that is known to be wrong. */
  private static Law countsOnce() {
    Map<Operation, List<Moment>> writes = new LinkedHashMap<>();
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
            (now, asked) -> {
              if (asked.kind() != Kind.GET && !asked.value().isEmpty()) {
                writes.computeIfAbsent(asked, any -> new ArrayList<>()).add(now);
              }
            })
        .answers(
            Operation.class,
            (now, asked, answer) ->
                writes.forEach(
                    (append, arrivals) -> {
                      if (arrivals.size() > 1
                          && append.kind() == Kind.APPEND
                          && append.key().equals(asked.key())
                          && isTwiceIn(String.valueOf(answer.value()), append, writes.keySet())) {
                        Moment first = arrivals.get(0);
                        Moment again = arrivals.get(arrivals.size() - 1);
                        now.cause(
                                "{p} returns a value that has \"%s\" more than once",
                                append.value())
                            .at(".opId()")
                            .explains(
                                now,
                                "{p} returned a value that contains %s's %s more than once: that request arrived at %s and later at %s, and {p} returned \"%s\"."
                                    .formatted(
                                        first.other(),
                                        first.operation(),
                                        first.node(),
                                        again.node(),
                                        answer.value()),
                                first.step("{p} gets {other}'s %s", first.operation()),
                                again.step("The same operation arrives again, at {p}"));
                      }
                    }));
  }

  private static boolean isTwiceIn(String value, Operation append, Set<Operation> all) {
    return value.indexOf(append.value()) != value.lastIndexOf(append.value())
        && all.stream()
                .filter(other -> other.key().equals(append.key()))
                .filter(other -> other.value().contains(append.value()))
                .count()
            == 1;
  }

  /** Messages take time, so a reply at the moment of the request can't have used the log. */
  private static Law ownMemory() {
    Map<Operation, List<Moment>> arrivals = new HashMap<>();
    return Law.of(
            "own-memory",
            "A server goes through its replicated log (submit or catchUp) before it replies to a new operation.")
        .from("kv handout §4")
        .asks("How can {p} know that its local state isn't stale?")
        .receives(
            Operation.class,
            (now, asked) -> arrivals.computeIfAbsent(asked, any -> new ArrayList<>()).add(now))
        .answers(
            Operation.class,
            (now, asked, answer) -> {
              List<Moment> so = requireNonNull(arrivals.get(asked));
              // Any server may know the operation already from an earlier request.
              if (!answer.ok() || so.size() > 1 || so.get(0).time().compareTo(now.time()) < 0) {
                return;
              } else if (asked.kind() == Kind.GET) {
                now.cause("{p} answers {other}'s %s immediately", now.operation())
                    .label("replies locally")
                    .at(".kind()")
                    .explains(
                        now,
                        "{p} answered %s's %s without waiting for the replicated log: it immediately returned \"%s\"."
                            .formatted(now.other(), now.operation(), answer.value()));
              } else {
                now.cause("{p} replies to {other} before the operation is replicated")
                    .label("replies locally")
                    .at("new Answer")
                    .breaksByItself(
                        "{p} acknowledged %s's %s before the operation was replicated."
                            .formatted(now.other(), now.operation()));
              }
            });
  }
}
