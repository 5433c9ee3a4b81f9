package paxoslab.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import paxoslab.rules.Cause;
import paxoslab.rules.LabRules;
import paxoslab.trace.Anomaly;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Location;

/**
 * Explains a wrong result in a lab that defines its own service. It uses only the requests and
 * replies between clients and servers, because a lab may use any protocol among its servers.
 */
final class ServiceResultDiagnosis extends WrongResultDiagnosis {
  private final List<Kill> crashes;

  /** Caches {@link #missedBy}, which takes several searches. */
  private final Map<ClientOperation, Optional<MissedOperation>> missedOperations = new HashMap<>();

  ServiceResultDiagnosis(ClientHistory history, List<Kill> crashes) {
    super(history, LabRules.ONCE, LabRules.LINEARIZABLE);
    this.crashes = List.copyOf(crashes);
  }

  /**
   * An operation may have taken effect once for each arrival of its request. Operations with a
   * duplicate that arrived after the client's next operation are listed first, because a server is
   * most likely to have forgotten those.
   */
  @Override
  protected Map<ClientOperation, Integer> repeatCandidates(ClientOperation wrongOperation) {
    // A duplicate that arrived after a server first sent the wrong result can't have caused it.
    int cutoffEvent = firstEventWithResult(wrongOperation);
    Map<ClientOperation, Integer> repeatCounts = new LinkedHashMap<>();
    history.operations().stream()
        .filter(candidate -> candidate.arrivalsBefore(cutoffEvent) > 1)
        .filter(candidate -> !wasAlwaysRejected(candidate))
        .filter(candidate -> isPlausibleRepeat(candidate, wrongOperation, cutoffEvent))
        .sorted(Comparator.comparing(candidate -> overtakingOperation(candidate).isEmpty()))
        .forEach(
            candidate -> repeatCounts.put(candidate, candidate.arrivalsBefore(cutoffEvent) - 1));
    return repeatCounts;
  }

  private static boolean wasAlwaysRejected(ClientOperation operation) {
    List<Reply> replies = operation.repliesToRetries();
    return !replies.isEmpty() && replies.stream().allMatch(ClientOperation::isRejection);
  }

  /**
   * Decides whether a repetition of the candidate is at least as likely as the simpler explanation,
   * that the wrong result missed an earlier operation (a stale read or a lost write).
   */
  private boolean isPlausibleRepeat(
      ClientOperation candidate, ClientOperation wrongOperation, int cutoffEvent) {
    Optional<MissedOperation> missed = missedBy(wrongOperation);
    if (missed.isEmpty()) {
      return true;
    }
    long missedCallEvent = missed.get().operation().begin();
    if (candidate.call().id() == missedCallEvent) {
      // A second execution would have had to undo the first, so a lost write is more likely.
      return false;
    }
    // To hide the missed operation, a duplicate must have been accepted after that operation began.
    List<Deliver> accepted =
        candidate.arrivals().stream()
            .filter(
                arrival -> arrival.id() < cutoffEvent && !candidate.wasRejectedImmediately(arrival))
            .toList();
    return accepted.size() > 1 && accepted.getLast().id() > missedCallEvent;
  }

  /** The earlier operation whose effect the wrong result lacks, if there is one. */
  private Optional<MissedOperation> missedBy(ClientOperation wrongOperation) {
    return missedOperations.computeIfAbsent(
        wrongOperation,
        wrong ->
            MissedOperation.find(
                history.entry(wrong),
                new History(history.model, history.upTo(wrong)),
                this::isLinearizable));
  }

  @Override
  boolean isStaleRead(ClientOperation wrongOperation) {
    return missedBy(wrongOperation)
        .filter(missed -> missed.anomaly() == Anomaly.STALE_READ)
        .isPresent();
  }

  /** The id of the first reply that equals the one that the client used, or else of the result. */
  private static int firstEventWithResult(ClientOperation operation) {
    Reply used = operation.lastUsedReply();
    return operation.replies().stream()
        .filter(reply -> used != null && reply.msg().equals(used.msg()))
        .findFirst()
        .map(Reply::id)
        .orElse(operation.result().id());
  }

  /**
   * Says that two replica groups acknowledged the operation, or that a duplicate arrived late, and
   * adds the events that show it to {@code evidence}. Returns "" if neither happened.
   */
  @Override
  protected String describeHandlingAndAddEvidence(
      ClientOperation repeated, List<TraceEvent> evidence) {
    evidence.addAll(executionEvidence(repeated));
    List<Reply> groupReplies = firstReplyPerGroup(repeated);
    if (groupReplies.size() >= 2) {
      return "; %s acknowledged it, and so did %s, in another group"
          .formatted(
              history.nodeName(groupReplies.get(0).from()),
              history.nodeName(groupReplies.get(1).from()));
    }
    ClientOperation overtaking = overtakingOperation(repeated).orElse(null);
    if (overtaking == null) {
      return "";
    }
    evidence.addAll(List.of(overtaking.call(), lastArrival(repeated)));
    return "; the last copy arrived after %s had moved on to %s"
        .formatted(history.nodeName(overtaking.call().peer()), history.describeCall(overtaking));
  }

  /** The servers' replies to an operation, and the events that show why the client retried. */
  private static List<TraceEvent> executionEvidence(ClientOperation repeated) {
    List<Reply> replies = repeated.repliesToRetries();
    List<TraceEvent> evidence = new ArrayList<>(replies);
    replies.stream().findFirst().flatMap(repeated::findDrop).ifPresent(evidence::add);
    // If the first arrival has no reply, the server may have executed the request and then crashed.
    repeated.arrivals().stream()
        .findFirst()
        .filter(first -> replies.stream().noneMatch(reply -> reply.cause() == first.id()))
        .ifPresent(evidence::add);
    return evidence;
  }

  /** The last of the client's later operations that overtook this operation's last duplicate. */
  private Optional<ClientOperation> overtakingOperation(ClientOperation repeated) {
    return history.operations().stream()
        .filter(other -> other.call().peer() == repeated.call().peer())
        .filter(other -> other.call().id() > repeated.call().id())
        .filter(
            other -> other.arrivals().stream().anyMatch(arrival -> overtakes(arrival, repeated)))
        .reduce((_, later) -> later);
  }

  private static boolean overtakes(Deliver arrival, ClientOperation repeated) {
    Deliver duplicate = lastArrival(repeated);
    return arrival.peer() == duplicate.peer() && arrival.id() < duplicate.id();
  }

  private static Deliver lastArrival(ClientOperation repeated) {
    return repeated.arrivals().getLast();
  }

  /** The first reply of each replica group that executed the operation. */
  private List<Reply> firstReplyPerGroup(ClientOperation repeated) {
    Map<Header.Group, Reply> first = new LinkedHashMap<>();
    for (Reply reply : repeated.repliesToRetries()) {
      if (!ClientOperation.isRejection(reply)) {
        history.header.groups().stream()
            .filter(group -> group.nodes().contains(reply.from()))
            .forEach(group -> first.putIfAbsent(group, reply));
      }
    }
    return List.copyOf(first.values());
  }

  @Override
  protected List<TraceEvent> eventsToMark(
      ClientOperation repeated, List<TraceEvent> evidence, ClientOperation wrongOperation) {
    List<Reply> groupReplies = firstReplyPerGroup(repeated);
    return groupReplies.size() < 2
        ? super.eventsToMark(repeated, evidence, wrongOperation)
        : List.copyOf(groupReplies.subList(0, 2));
  }

  /**
   * Looks for the cause in the wrong operation and in the other operations of the evidence. It
   * first looks for a client that returned without an acknowledgement, and then for a server that
   * replied differently to a duplicate request. If it finds neither, it only describes the anomaly.
   */
  @Override
  protected Finding addCause(Finding finding, ClientOperation wrongOperation) {
    List<ClientOperation> suspects =
        history.operations().stream()
            .filter(suspect ->
                suspect == wrongOperation || finding.evidence().contains(suspect.call().id()))
            .filter(suspect -> suspect.isCompleteBy(wrongOperation.result().id()))
            .toList();
    for (ClientOperation suspect : suspects) {
      if (!wasAcknowledged(suspect)) {
        return blameClient(finding, suspect);
      }
    }
    for (ClientOperation suspect : suspects) {
      Optional<ChangedReply> changedReply = ChangedReply.find(this, suspect, wrongOperation);
      if (changedReply.isPresent()) {
        return changedReply.get().blameServer(finding, this);
      }
    }
    return new WrongResultText(this, wrongOperation)
        .describe(finding, missedBy(wrongOperation), crashes);
  }

  private static boolean wasAcknowledged(ClientOperation operation) {
    return operation.usedReplies().anyMatch(reply -> !ClientOperation.isRejection(reply));
  }

  /** Rewrites a violation to blame the client that completed an unacknowledged operation. */
  private Finding blameClient(Finding finding, ClientOperation operation) {
    Reply rejection = operation.lastUsedReply();
    Send lastRequest = operation.sends().isEmpty() ? null : operation.sends().getLast();
    String reason;
    if (rejection != null) {
      reason = history.nodeName(rejection.from()) + " rejected it";
    } else if (lastRequest == null) {
      reason = "no request was sent for it";
    } else {
      reason = "no reply to its request had arrived";
    }

    int eventId = finding.at();
    int blamedClient = operation.call().peer();
    Location sourceLine = lastRequest == null ? null : lastRequest.at();
    return finding
        .followedBy("%s completed although %s".formatted(history.describe(operation), reason))
        .at(eventId, blamedClient)
        .shownBy(finding.evidence(), sourceLine)
        .because(Cause.MADE_UP);
  }
}
