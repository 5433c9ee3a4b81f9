package paxoslab.lab;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Cause;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Brief;
import paxoslab.wire.LabReply;

/**
 * Stores the suspicious actions that invariants mark with {@link Moment#explains}, and finds the
 * one that caused a failure.
 *
 * <p>A correct solution may compensate for such an action, so it isn't a violation by itself. It is
 * reported, in place of the symptom, only if its client operation later returns a wrong result or
 * stalls, or if its server throws an index-out-of-bounds exception.
 *
 * <p>Failures and violations are both {@link Finding}s, whose {@code at()} is an event's id, and
 * whose {@code where()} is the student's source line.
 */
final class CandidateCauses {
  private final RunIndex run;

  /** Each client's latest operation. */
  private final Map<Integer, Invoke> latestCalls = new HashMap<>();

  /** For each client, the id of the event at which its last operation returned. */
  private final Map<Integer, Integer> lastReturnIds = new HashMap<>();

  /** The operation for which a client sent each request. */
  private final Map<Integer, Invoke> callsBySendId = new HashMap<>();

  /** A suspected violation, and the reply that it affected; null if the event wasn't a reply. */
  private record SuspectReply(@Nullable Reply reply, Supplier<Finding> violation) {}

  private final Map<Invoke, List<SuspectReply>> suspectReplies = new HashMap<>();

  /** A suspected cause of an index exception, kept until the node next sends to the other one. */
  private record SuspectIndex(int node, int other, Supplier<Finding> violation) {}

  private final List<SuspectIndex> suspectIndexes = new ArrayList<>();

  CandidateCauses(RunIndex run) {
    this.run = run;
  }

  /** Tracks which client operation each request belongs to. Receives every event of the run. */
  void on(TraceEvent event) {

    if (event instanceof Invoke call) {
      latestCalls.put(call.peer(), call);
    } else if (event instanceof Return result) {
      lastReturnIds.put(result.peer(), result.id());
    } else if (event instanceof Send send && latestCalls.containsKey(send.from())) {
      callsBySendId.put(send.id(), latestCalls.get(send.from()));
    } else if (event instanceof Send send && !suspectIndexes.isEmpty()) {
      suspectIndexes.removeIf(
          suspect -> suspect.node() == send.from() && suspect.other() == send.to());
    }
  }

  /** The client operation to which a message belongs; empty for a message between servers. */
  Optional<Invoke> operation(TraceEvent message) {
    return run.request(message).map(send -> callsBySendId.get(send.id()));
  }

  /** Whether a message belongs to a client operation that hasn't returned yet. */
  boolean isPending(TraceEvent message) {
    return operation(message)
        .filter(call -> lastReturnIds.getOrDefault(call.peer(), TraceEvent.NONE) < call.id())
        .isPresent();
  }

  /** Describes the operation of a client's request; "" for a message between servers. */
  String describeOperation(TraceEvent message) {
    return operation(message)
        .map(call ->
            call.arguments().stream()
                .map(Brief::ofField)
                .collect(joining(", ", call.op() + "(", ")")))
        .orElse("");
  }

  /**
   * Keeps a suspected violation. It is built lazily, because few of thousands are reported.
   *
   * @param message the message that the action may have made wrong. If it belongs to no client
   *     operation, the action can only explain an index exception
   * @param node the node that acted
   * @param other the node at the other end of the action's message
   */
  void add(TraceEvent message, int node, int other, Supplier<Finding> violation) {
    Optional<Invoke> call = operation(message);
    if (call.isEmpty()) {
      suspectIndexes.add(new SuspectIndex(node, other, violation));
      return;
    }
    Reply reply = run.reply(message).orElse(null);
    suspectReplies
        .computeIfAbsent(call.get(), _ -> new ArrayList<>())
        .add(new SuspectReply(reply, () -> violation.get().at(message.id(), node)));
  }

  /** Returns the suspected violation that caused a failure, or else the failure itself. */
  Finding causeOf(Finding failure) {
    Optional<Finding> wrongIndex =
        suspectIndexes.stream()
            .filter(suspect -> suspect.node() == failure.peer())
            .findFirst()
            .map(suspect -> suspect.violation().get());
    if (wrongIndex.isPresent() && failure.hasCause(Cause.BAD_INDEX)) {
      return withException(wrongIndex.get(), failure);
    }
    if (failure.hasCause(Cause.MADE_UP)) {
      return failure; // The client returned a result that no reply had.
    }
    TraceEvent symptom = run.event(failure.at()).orElse(null);
    int resultId = symptom instanceof Result ? failure.at() : TraceEvent.NONE;
    // Take the operation's latest suspect that fits. Report it at the wrong result, if there is
    // one.
    return failedOperation(failure, symptom).stream()
        .flatMap(call -> suspectReplies.getOrDefault(call, List.of()).stream())
        .filter(suspect -> suspect.reply() == null || canCause(suspect.reply(), symptom))
        .reduce((_, later) -> later)
        .map(suspect -> suspect.violation().get())
        .map(cause -> reportedAt(cause, Math.max(resultId, cause.at()), failure.severity()))
        .orElse(failure);
  }

  /** Appends the index exception to the violation that probably caused it. */
  private static Finding withException(Finding cause, Finding exception) {
    // The text says only "then", because the trace doesn't prove that one led to the other.
    int lastId = Math.max(cause.at(), exception.at());
    return cause
        .withSteps(new Finding.Step(lastId, "Then an index is out of bounds"))
        .followedBy("Then " + exception.sentence().text())
        .headed(
            cause.summary().brief() + ", and then threw an exception: an index is out of bounds",
            cause.summary().brief())
        .at(lastId, cause.peer())
        .shownBy(cause.evidence(), exception.where())
        .causedBy(cause);
  }

  /** The client operation that a failure is about. The symptom is the event of the failure. */
  private Optional<Invoke> failedOperation(Finding failure, @Nullable TraceEvent symptom) {
    if (symptom instanceof Return result) {
      return run.eventsBefore(result.id(), Invoke.class)
          .filter(call -> call.peer() == result.peer() && call.seq() == result.seq())
          .reduce((_, later) -> later);
    }
    return Optional.ofNullable(symptom)
        .flatMap(this::operation)
        .or(() -> stalledOperation(failure));
  }

  /** A wrong result can come only from a successful reply, and a stall only from a rejection. */
  private boolean canCause(Reply suspect, @Nullable TraceEvent symptom) {
    if (symptom instanceof Result) {
      return !isRejection(suspect) && reachedClientBefore(suspect, symptom);
    }
    if (symptom instanceof Reply wrongReply && !isRejection(wrongReply)) {
      return wrongReply.msg().equals(suspect.msg());
    }
    return isRejection(suspect);
  }

  /** Whether this reply, or an equal one, arrived at the client before it returned its result. */
  private boolean reachedClientBefore(Reply suspect, TraceEvent result) {
    return run.eventsBefore(result.id(), DeliverReply.class)
        .filter(arrival -> arrival.to() == suspect.to() && arrival.id() > suspect.id())
        .flatMap(arrival -> run.reply(arrival).stream())
        .anyMatch(reply -> reply.msg().equals(suspect.msg()));
  }

  private static boolean isRejection(Reply reply) {
    return reply.msg() instanceof LabReply lab && lab.isRejection();
  }

  /** The operation that didn't complete in time, which is the first call in the evidence. */
  private Optional<Invoke> stalledOperation(Finding finding) {
    return finding.evidence().stream()
        .flatMap(id -> run.event(id).stream())
        .filter(Invoke.class::isInstance)
        .map(Invoke.class::cast)
        .findFirst();
  }

  /**
   * Moves a violation to the given event, adds that event to its evidence, and highlights all the
   * evidence.
   */
  private static Finding reportedAt(Finding violation, int eventId, Severity severity) {
    List<Integer> proof = violation.evidenceWith(Stream.of(eventId));
    return violation
        .as(severity)
        .at(eventId, violation.peer())
        .shownBy(proof, violation.where())
        .marking(proof);
  }
}
