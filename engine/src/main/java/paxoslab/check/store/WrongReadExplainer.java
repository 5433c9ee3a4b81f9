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
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/**
 * Finds out why a get returned a wrong value. A server's proposals, decisions and calls of done
 * distinguish stale state, a result meant for another operation, and a lost write.
 */
record WrongReadExplainer(StoreChecks store, ServerLog log) {
  /** Explains the violation if the client returned something other than the server's reply. */
  Optional<Finding> altered(Finding finding, ClientOperation get) {
    Reply answer = StoreChecks.answer(get);
    if (answer == null
        || !(answer.msg() instanceof GetReply reply)
        || reply.value().equals(StoreChecks.text(get))) {
      return Optional.empty();
    }
    String text =
        "%s replied %s to %s"
            .formatted(
                store.server(answer), Brief.of(new Value.Text(reply.value())), store.numbered(get));
    String asked = get.sends().get(0).at();
    return withReason(finding, answer, text, Cause.DONE_IGNORED)
        .map(found -> found.at(found.at(), get.call().peer()).shownBy(found.evidence(), asked));
  }

  /** Explains the violation if the server replied with another operation's result. */
  Optional<Finding> wrongOperation(Finding finding, ClientOperation one) {
    Reply answer = StoreChecks.answer(one);
    if (answer == null || store.hasDuplicateId(one) || !decidedBy(answer, one).isEmpty()) {
      return Optional.empty();
    }
    Call start = log.start(answer, StoreChecks.parts(one));
    Call done = log.doneWith(answer);
    int seq = -1;
    if (start != null) {
      seq = start.seq();
    } else if (done != null && !log.isImmediate(answer)) {
      seq = done.seq();
    }
    Result decision = log.decision(seq, answer.t());
    if (decision == null) {
      return Optional.empty();
    }
    Optional<ClientOperation> other = store.operationIn(decision, StoreChecks.number(one));
    if (start == null
        && other.filter(o -> StoreChecks.number(o).equals(StoreChecks.number(one))).isEmpty()) {
      return Optional.empty(); // The server's encoding of it may be unrecognized.
    }
    String text =
        "%s answered %s, but instance %d had chosen %s"
            .formatted(
                store.server(answer),
                store.numbered(one),
                seq,
                other.map(store::numbered).orElse("another value"));
    return withReason(
            finding, done == null ? answer : done, text, Cause.ANSWERS_ANOTHER, answer, decision)
        .map(
            found ->
                found.marking(
                    Stream.of(found.marks(), List.of(answer.id()))
                        .flatMap(List::stream)
                        .distinct()
                        .sorted()
                        .toList()));
  }

  /** Explains the violation if the get's server called done for a write that it had not learned. */
  Optional<Finding> unlearnt(Finding finding, ClientOperation get, List<ClientOperation> others) {
    Reply answer = StoreChecks.answer(get);
    if (answer == null) {
      return Optional.empty();
    }
    for (ClientOperation write : others) {
      Result decision =
          StoreChecks.isRead(write) || write.sends().isEmpty()
              ? null
              : decidedBy(answer, write).stream().findFirst().orElse(null);
      Call done = decision == null ? null : log.doneUnheard(answer, decision.seq());
      if (decision != null && done != null) {
        String text =
            "%s called done(%d) before it had learned the operation chosen in instance %d: %s";
        text =
            text.formatted(store.server(answer), done.seq(), decision.seq(), store.numbered(write));
        return withReason(finding, done, text, Cause.SERVER_DONE_EARLY, decision);
      }
    }
    return Optional.empty();
  }

  private List<Result> decidedBy(Reply answer, ClientOperation one) {
    return store.instancesOf(one).stream().filter(known -> known.t() <= answer.t()).toList();
  }

  /**
   * Explains why a get doesn't show a write, if the run proves a reason.
   *
   * @param others the operations on its key that were called before it was complete
   */
  Optional<Finding> of(Finding finding, ClientOperation get, List<ClientOperation> others) {
    Reply answer = StoreChecks.answer(get);
    if (answer == null) {
      return Optional.empty();
    }
    Read read = new Read(get, answer, decidedBy(answer, get));
    Lost lost = lastLostWrite(read, others);
    if (lost == null) {
      return Optional.empty();
    }
    for (ClientOperation one : others) {
      if (StoreChecks.isAppend(one) && isShown(one, get)) {
        Optional<Finding> explained = replaced(finding, lost, one);
        if (explained.isPresent()) {
          return explained;
        }
      }
    }
    return of(finding, read, lost, others);
  }

  /** The last write that was complete and chosen before a get, but is missing from its result. */
  private @Nullable Lost lastLostWrite(Read read, List<ClientOperation> others) {
    Lost last = null;
    for (ClientOperation one : others) {
      boolean isEarlierWrite =
          !StoreChecks.isRead(one) && one.isCompleteBy(read.operation().call().id());
      if (!isEarlierWrite || isShown(one, read.operation())) {
        continue;
      }
      List<Result> decisions = decidedBy(read.answer(), one);
      if (decisions.isEmpty()) {
        continue;
      }
      Lost lost = new Lost(one, decisions.get(0));
      boolean isMissing = lost.seq() < read.seq() && !isHidden(lost, read, others);
      if (isMissing && (last == null || lost.seq() > last.seq())) {
        last = lost;
      }
    }
    return last;
  }

  /**
   * A get and its reply.
   *
   * @param decisions the instances that had chosen it by the time of the reply
   */
  private record Read(ClientOperation operation, Reply answer, List<Result> decisions) {
    /** The instance in which it took effect; after all others if none has chosen it. */
    int seq() {
      return decisions.isEmpty() ? Integer.MAX_VALUE : decisions.get(0).seq();
    }

    /** True if it had taken effect before this server was asked, or took effect again. */
    boolean isRepeated() {
      return decisions.size() > 1
          || decisions.stream().anyMatch(known -> known.id() < answer.cause());
    }
  }

  /** A write that a get doesn't show, with the first decision on it. */
  private record Lost(ClientOperation write, Result decision) {
    int seq() {
      return decision.seq();
    }
  }

  private static boolean isShown(ClientOperation write, ClientOperation read) {
    return StoreChecks.text(read).contains(StoreChecks.text(write));
  }

  private boolean isRepeatedPut(ClientOperation one, Read read) {
    return !StoreChecks.isRead(one)
        && !StoreChecks.isAppend(one)
        && isShown(one, read.operation)
        && decidedBy(read.answer, one).size() > 1;
  }

  /** Whether a put took effect between a write and a get, and so overwrote the write. */
  private boolean isHidden(Lost lost, Read read, List<ClientOperation> others) {
    return others.stream()
        .filter(one -> !StoreChecks.isRead(one) && !StoreChecks.isAppend(one))
        .flatMap(put -> decidedBy(read.answer, put).stream().limit(1))
        .anyMatch(put -> put.seq() > lost.seq() && put.seq() < read.seq());
  }

  private Optional<Finding> of(
      Finding finding, Read read, Lost lost, List<ClientOperation> others) {
    Reply answer = read.answer;
    String write = store.numbered(lost.write);
    String get = store.numbered(read.operation);
    Call done = log.done(answer, lost.seq());
    if (read.isRepeated() || others.stream().anyMatch(one -> isRepeatedPut(one, read))) {
      return Optional.empty(); // The write may have been applied. The report lists the instances.
    } else if (done != null) {
      String text =
          "%s called done(%d), but its reply to the get doesn't reflect the operation chosen in instance %d:"
              + " %s";
      text = text.formatted(store.server(answer), done.seq(), lost.seq(), write);
      return withReason(finding, done, text, Cause.WRITE_LOST, lost.decision);
    } else if (read.decisions.isEmpty() && log.isImmediate(answer)) {
      String text = "%s answered %s immediately, without the operation chosen in instance %d: %s";
      text = text.formatted(store.server(answer), get, lost.seq(), write);
      return withReason(finding, answer, text, Cause.LOCAL_READ, lost.decision);
    } else if (!read.decisions.isEmpty()) {
      String text =
          "%s's reply to %s, which was chosen in instance %d, doesn't reflect the operation"
              + " chosen in instance %d: %s";
      text = text.formatted(store.server(answer), get, read.seq(), lost.seq(), write);
      return withReason(
          finding, answer, text, Cause.READ_TOO_SOON, lost.decision, read.decisions.get(0));
    }
    return Optional.empty();
  }

  /**
   * Explains the violation if a server executed an append as a put of the whole value. It points to
   * the line that replies to an append, because the server handles appends there.
   */
  private Optional<Finding> replaced(Finding finding, Lost lost, ClientOperation append) {
    Result decision = store.instancesOf(append).stream().findFirst().orElse(null);
    Call start = decision == null ? null : log.start(decision.seq(), StoreChecks.parts(append));
    if (decision == null || start == null || decision.seq() < lost.seq()) {
      return Optional.empty();
    }
    String whole = putInstead(start.value(), StoreChecks.text(append));
    if (whole == null) {
      return Optional.empty();
    }
    String text =
        "To execute %s, %s proposed a put of %s, which overwrote %s"
            .formatted(
                store.numbered(append),
                store.server(start),
                Brief.of(new Value.Text(whole)),
                Brief.of(lost.write.call().value()));
    Reply handled = StoreChecks.answer(StoreChecks.isAppend(lost.write) ? lost.write : append);
    return withReason(finding, start, text, Cause.APPEND_AS_PUT, lost.decision, decision)
        .map(found -> handled == null ? found : found.shownBy(found.evidence(), handled.at()));
  }

  /** The string that a proposal puts although the client asked only to append its end, or null. */
  private static @Nullable String putInstead(@Nullable Value proposal, String end) {
    if (proposal == null || !OperationMatcher.isPut(proposal)) {
      return null;
    }
    List<String> texts = new ArrayList<>();
    proposal.withTexts(
        text -> {
          texts.add(text);
          return text;
        });
    return texts.stream().filter(text -> text.endsWith(end)).findFirst().orElse(null);
  }

  /** Prefixes the violation with its reason, and adds the event that shows this reason. */
  static Optional<Finding> withReason(
      Finding finding, TraceEvent shows, String reason, Cause cause, TraceEvent... more) {
    String text = "%s. Then %s".formatted(reason, finding.text());
    return Optional.of(
        shownAt(
            shows,
            finding.extended(text, new Finding.Step(shows.id(), reason)).headed(reason),
            cause,
            more));
  }

  /** Points the violation at the peer and the line of the event that shows its cause. */
  static Finding shownAt(TraceEvent shows, Finding finding, Cause cause, TraceEvent... more) {
    List<Integer> evidence =
        Stream.concat(
                finding.evidence().stream(),
                Stream.concat(Stream.of(shows), Stream.of(more)).map(TraceEvent::id))
            .distinct()
            .sorted()
            .toList();
    return finding
        .at(finding.at(), shows.peer())
        .shownBy(evidence, shows.at())
        .because(cause.id())
        .marking(List.of(shows.id(), finding.at()));
  }
}
