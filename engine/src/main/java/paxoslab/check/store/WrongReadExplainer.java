package paxoslab.check.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.GetReply;
import paxoslab.history.ClientOperation;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Brief;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/**
 * Finds out why a get of the key-value store returned a wrong value. A correct server proposes each
 * operation to Paxos with {@code start}, applies the chosen operations in order, replies, and calls
 * {@code done} for the instances that it has applied. This class compares those calls with the
 * decisions and replies.
 *
 * <p>Each {@code explain} method tests for one family of bugs. It returns the violation with a
 * further sentence, such as "s1 answered c0's get(k) op 2, but instance 4 had chosen c1's get(k) op
 * 2", or empty if the run doesn't show that bug. The parameter {@code others} holds the other
 * operations on the key that were called before the wrong get completed.
 *
 * <p>A {@link Finding} is immutable: {@code at} returns a copy with another event and blamed node,
 * {@code shownBy} with other evidence and another source line, and {@code marking} with other
 * highlighted events. An event's {@code at()} is its source line.
 */
record WrongReadExplainer(StoreResultDiagnosis store, StoreOperationIndex index, PaxosCallLog log) {
  /** Explains the violation if the client returned something other than the server's reply. */
  Optional<Finding> explainAlteredReply(Finding finding, ClientOperation get) {
    Reply reply = StoreOperations.completingReply(get);
    if (reply == null
        || !(reply.msg() instanceof GetReply getReply)
        || getReply.value().equals(StoreOperations.stringValue(get))) {
      return Optional.empty();
    }
    String text =
        "%s replied %s to %s"
            .formatted(
                store.serverName(reply),
                Brief.of(new Value.Text(getReply.value())),
                store.describeWithOpId(get));
    Location clientLine = get.sends().getFirst().at();
    return withReason(finding, reply, text, Cause.DONE_IGNORED)
        .map(explained ->
            explained
                .at(explained.at(), get.call().peer())
                .shownBy(explained.evidence(), clientLine));
  }

  /**
   * Explains the violation if the server replied before any instance had chosen the operation,
   * because it mistook another operation's decision for it.
   */
  Optional<Finding> explainMixUp(Finding finding, ClientOperation operation) {
    Reply reply = StoreOperations.completingReply(operation);
    if (reply == null
        || index.hasDuplicateId(operation)
        || !decisionsKnownAt(reply, operation).isEmpty()) {
      return Optional.empty();
    }
    // The server waited for the instance in which it proposed, or else for the one it has just
    // applied.
    Start start = log.lastStartBefore(reply, StoreOperationIndex.idFields(operation));
    Done done = log.doneAtReply(reply);
    int seq;
    if (start != null) {
      seq = start.seq();
    } else if (done != null && !log.isImmediate(reply)) {
      seq = done.seq();
    } else {
      seq = TraceEvent.NONE;
    }
    StatusIs decision = log.decision(seq, reply.t());
    if (decision == null) {
      return Optional.empty();
    }
    Object opId = StoreOperationIndex.opId(operation);
    Optional<ClientOperation> chosen = store.operationIn(decision, opId);
    boolean hasSameOpId = chosen.isPresent() && StoreOperationIndex.opId(chosen.get()).equals(opId);
    if (start == null && !hasSameOpId) {
      // The instance may have chosen this operation after all, in an encoding that isn't
      // recognized.
      return Optional.empty();
    }
    String text =
        "%s answered %s, but instance %d had chosen %s"
            .formatted(
                store.serverName(reply),
                store.describeWithOpId(operation),
                seq,
                chosen.map(store::describeWithOpId).orElse("another value"));
    TraceEvent causeEvent = done == null ? reply : done;
    return withReason(finding, causeEvent, text, Cause.ANSWERS_ANOTHER, reply, decision)
        .map(explained -> highlight(explained, reply));
  }

  /** Adds an event to those that the report and the diagram point at. */
  private static Finding highlight(Finding finding, TraceEvent event) {
    return finding.marking(
        Stream.concat(finding.marks().stream(), Stream.of(event.id()))
            .distinct()
            .sorted()
            .toList());
  }

  /** Returns the decisions for an operation that some peer had reported by the time of a reply. */
  private List<StatusIs> decisionsKnownAt(Reply reply, ClientOperation operation) {
    return index.decisionsOf(operation).stream()
        .filter(decision -> decision.t() <= reply.t())
        .toList();
  }

  /** Explains the violation if the get's result lacks a write that had completed before the get. */
  Optional<Finding> explainMissingWrite(
      Finding finding, ClientOperation get, List<ClientOperation> others) {
    Reply reply = StoreOperations.completingReply(get);
    if (reply == null) {
      return Optional.empty();
    }
    Read read = new Read(get, reply, decisionsKnownAt(reply, get));
    MissingWrite missing = lastMissingWrite(read, others);
    if (missing == null) {
      return Optional.empty();
    }
    for (ClientOperation other : others) {
      if (StoreOperations.isAppend(other) && appearsIn(other, get)) {
        Optional<Finding> explained = explainAppendAsPut(finding, missing, other);
        if (explained.isPresent()) {
          return explained;
        }
      }
    }
    return explainStaleReply(finding, read, missing, others);
  }

  /** The last write that was complete and chosen before a get, but is missing from its result. */
  private @Nullable MissingWrite lastMissingWrite(Read read, List<ClientOperation> others) {
    MissingWrite last = null;
    for (ClientOperation other : others) {
      boolean isEarlierWrite =
          !StoreOperations.isRead(other) && other.isCompleteBy(read.operation().call().id());
      if (!isEarlierWrite || appearsIn(other, read.operation())) {
        continue;
      }
      List<StatusIs> decisions = decisionsKnownAt(read.reply(), other);
      if (decisions.isEmpty()) {
        continue;
      }
      MissingWrite missing = new MissingWrite(other, decisions.getFirst());
      boolean isMissing = missing.seq() < read.seq() && !isOverwritten(missing, read, others);
      if (isMissing && (last == null || missing.seq() > last.seq())) {
        last = missing;
      }
    }
    return last;
  }

  /**
   * A get and its reply.
   *
   * @param decisions the instances that had chosen it by the time of the reply
   */
  private record Read(ClientOperation operation, Reply reply, List<StatusIs> decisions) {
    /**
     * The first instance that chose the get. If none did, it counts as later than all instances.
     */
    int seq() {
      return decisions.isEmpty() ? Integer.MAX_VALUE : decisions.getFirst().seq();
    }

    /** True if the get was chosen twice, or before its request reached the server that replied. */
    boolean isRepeated() {
      return decisions.size() > 1
          || decisions.stream().anyMatch(decision -> decision.id() < reply.cause());
    }
  }

  /** A write that a get's result lacks, with the first decision that chose it. */
  private record MissingWrite(ClientOperation write, StatusIs decision) {
    int seq() {
      return decision.seq();
    }
  }

  private static boolean appearsIn(ClientOperation write, ClientOperation read) {
    return StoreOperations.stringValue(read).contains(StoreOperations.stringValue(write));
  }

  private static boolean isPut(ClientOperation operation) {
    return !StoreOperations.isRead(operation) && !StoreOperations.isAppend(operation);
  }

  /** True for a put that the get's result shows, and that several instances chose. */
  private boolean isRepeatedPut(ClientOperation other, Read read) {
    return isPut(other)
        && appearsIn(other, read.operation)
        && decisionsKnownAt(read.reply, other).size() > 1;
  }

  /** Whether a put took effect between a write and a get, and so overwrote the write. */
  private boolean isOverwritten(MissingWrite missing, Read read, List<ClientOperation> others) {
    return others.stream()
        .filter(WrongReadExplainer::isPut)
        .flatMap(put -> decisionsKnownAt(read.reply, put).stream().limit(1))
        .anyMatch(put -> put.seq() > missing.seq() && put.seq() < read.seq());
  }

  /**
   * Distinguishes three reasons for a missing write. The server passed the write's instance without
   * applying it, or it read its local state without Paxos, or it proposed the get but read the
   * value too early.
   */
  private Optional<Finding> explainStaleReply(
      Finding finding, Read read, MissingWrite missing, List<ClientOperation> others) {
    Reply reply = read.reply;
    String write = store.describeWithOpId(missing.write);
    String get = store.describeWithOpId(read.operation);
    Done done = log.doneBeforeRequest(reply, missing.seq());
    if (read.isRepeated() || others.stream().anyMatch(other -> isRepeatedPut(other, read))) {
      // The server may have applied the write correctly, and a repeated operation hides it.
      return Optional.empty();
    } else if (done != null) {
      String text =
          "%s called done(%d), but its reply to the get doesn't reflect the operation chosen in instance %d:"
              + " %s";
      text = text.formatted(store.serverName(reply), done.seq(), missing.seq(), write);
      return withReason(finding, done, text, Cause.WRITE_LOST, missing.decision);
    } else if (read.decisions.isEmpty() && log.isImmediate(reply)) {
      String text = "%s answered %s immediately, without the operation chosen in instance %d: %s";
      text = text.formatted(store.serverName(reply), get, missing.seq(), write);
      return withReason(finding, reply, text, Cause.LOCAL_READ, missing.decision);
    } else if (!read.decisions.isEmpty()) {
      String text =
          "%s's reply to %s, which was chosen in instance %d, doesn't reflect the operation"
              + " chosen in instance %d: %s";
      text = text.formatted(store.serverName(reply), get, read.seq(), missing.seq(), write);
      return withReason(
          finding, reply, text, Cause.READ_TOO_SOON, missing.decision, read.decisions.getFirst());
    }
    return Optional.empty();
  }

  /**
   * Explains the violation if a server executed an append as a put of the whole value. It points to
   * the line that replies to an append, because the server handles appends there.
   */
  private Optional<Finding> explainAppendAsPut(
      Finding finding, MissingWrite missing, ClientOperation append) {
    StatusIs decision = index.decisionsOf(append).stream().findFirst().orElse(null);
    Start start =
        decision == null
            ? null
            : log.firstStartIn(decision.seq(), StoreOperationIndex.idFields(append));
    if (decision == null || start == null || decision.seq() < missing.seq()) {
      return Optional.empty();
    }
    String putValue = putValueEndingWith(start.value(), StoreOperations.stringValue(append));
    if (putValue == null) {
      return Optional.empty();
    }
    String text =
        "To execute %s, %s proposed a put of %s, which overwrote %s"
            .formatted(
                store.describeWithOpId(append),
                store.serverName(start),
                Brief.of(new Value.Text(putValue)),
                Brief.of(missing.write.call().value()));
    Reply appendReply =
        StoreOperations.completingReply(
            StoreOperations.isAppend(missing.write) ? missing.write : append);
    return withReason(finding, start, text, Cause.APPEND_AS_PUT, missing.decision, decision)
        .map(explained ->
            appendReply == null
                ? explained
                : explained.shownBy(explained.evidence(), appendReply.at()));
  }

  /** If a proposal is a put, returns its first string that ends with the suffix; otherwise null. */
  private static @Nullable String putValueEndingWith(@Nullable Value proposal, String suffix) {
    if (proposal == null || !OperationMatcher.isPut(proposal)) {
      return null;
    }
    List<String> texts = new ArrayList<>();
    // Visit each string in the proposal. The unchanged copy that this returns is not needed.
    proposal.withTexts(text -> {
      texts.add(text);
      return text;
    });
    return texts.stream().filter(text -> text.endsWith(suffix)).findFirst().orElse(null);
  }

  /** Appends the reason to the violation, and adds the event that shows this reason. */
  static Optional<Finding> withReason(
      Finding finding,
      TraceEvent causeEvent,
      String reason,
      Cause cause,
      TraceEvent... moreEvidence) {
    Finding explained =
        finding.withSteps(new Finding.Step(causeEvent.id(), reason)).followedBy(reason);
    List<Integer> evidence =
        finding.evidenceWith(
            Stream.concat(Stream.of(causeEvent), Stream.of(moreEvidence)).map(TraceEvent::id));
    return Optional.of(
        explained
            .at(finding.at(), causeEvent.peer())
            .shownBy(evidence, causeEvent.at())
            .because(cause)
            .marking(List.of(causeEvent.id(), finding.at())));
  }
}
