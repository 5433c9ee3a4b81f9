package kv;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import kv.api.Operation;
import kv.api.Operation.Kind;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/**
 * The invariant that a client gives each put and append its own opId, and keeps it in retries. It
 * compares each write that a client sends with that client's highest-numbered earlier one.
 */
final class OperationNumberLaw {
  private record SentWrite(Operation operation, Moment firstSent) {
    /** The report's step in which the client sends this write. */
    Moment step() {
      return firstSent.step("{p} sends %s with opId %d", firstSent.operation(), operation.opId());
    }
  }

  /** By client: its write with the highest opId. */
  private final Map<String, SentWrite> latestWrites = new HashMap<>();

  /** The operations for which a client has received an ok reply. */
  private final Set<Operation> completed = new HashSet<>();

  private OperationNumberLaw() {}

  static Law law() {
    OperationNumberLaw check = new OperationNumberLaw();
    return Law.of(
            "operation-number",
            "Each put and append has its own opId, which stays the same in every retry.")
        .from("kv handout §3")
        .aboutDuplicates()
        .asks("When must {p} use a new opId, and when the same one?")
        .shows("opId")
        .sends(Operation.class, check::checkRequest)
        .receivesAnswer(
            Operation.class,
            (_, request, reply) -> {
              if (reply.ok()) {
                check.completed.add(request);
              }
            });
  }

  private void checkRequest(Moment now, Operation request) {
    if (request.kind() == Kind.GET) {
      return; // A get changes nothing, so servers needn't detect its retries.
    }
    SentWrite previous = latestWrites.get(now.node());
    if (previous == null || previous.operation().opId() < request.opId()) {
      latestWrites.put(now.node(), new SentWrite(request, now));
    }
    if (previous == null || previous.operation().equals(request)) {
      return;
    }
    int previousOpId = previous.operation().opId();
    if (previousOpId == request.opId()) {
      reportReusedOpId(now, previous);
    } else if (previousOpId < request.opId() && !completed.contains(previous.operation())) {
      reportPrematureOpId(now, request, previous);
    }
  }

  private static void reportReusedOpId(Moment now, SentWrite previous) {
    now.cause("{p} gives %s the same opId, so it looks like a duplicate", now.operation())
        .label("same number")
        .at("new Operation")
        .breaks(
            "%s gave %s the opId %d of an earlier operation, so it looks like a duplicate."
                .formatted(now.node(), now.operation(), previous.operation().opId()),
            previous.step());
  }

  private static void reportPrematureOpId(Moment now, Operation request, SentWrite previous) {
    now.cause("{p} has no ok reply yet, and sends %s with opId %d", now.operation(), request.opId())
        .label("takes a new number")
        .at("new Operation")
        .breaks(
            headline(
                    "%s had no ok reply to its request with opId %d",
                    now.node(), previous.operation().opId())
                .clause("and sent %s with opId %d", now.operation(), request.opId()),
            previous.step());
  }
}
