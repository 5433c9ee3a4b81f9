package paxoslab.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Cause;
import paxoslab.rules.RuleEntry;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/**
 * Writes the violation for an operation that seems to have taken effect more than once, such as:
 *
 * <pre>
 * c1's get() returned 10, expected 5. Executing c0's add(5) more than once would give that result.
 * c0 sent add(5) 2 times.
 * </pre>
 *
 * <p>The text says "would", because a lost write or a stale read may give the same results. It
 * blames the client if the operation's id changed between retries, since no server can detect such
 * a duplicate. Otherwise it blames the servers.
 *
 * <p>The violation is an immutable {@link Finding} that is built up in copies: {@code saying} sets
 * its text and the diagram's captions, {@code headed} its headline, {@code shownBy} its evidence
 * and source line, {@code because} its cause, and {@code marking} the events to highlight.
 *
 * @param onceRule the rule that an operation takes effect exactly once
 * @param wrongOperation the operation whose wrong result reveals the repetition
 */
record RepeatedExecutionReport(
    WrongResultDiagnosis diagnosis, RuleEntry onceRule, ClientOperation wrongOperation) {
  /**
   * If the retries took at least this long, the text says so, because a server may have forgotten
   * the operation.
   */
  private static final int MIN_MENTIONED_RETRY_SECONDS = 10;

  /** In a proof with more operations besides the wrong one, no single operation stands out. */
  private static final int MAX_OTHER_OPERATIONS = 2;

  /** An id field, such as {@code opId}, that had several values in the retries of one request. */
  private record ChangedId(String field, long distinctValues) {}

  /** The violation for an operation whose repetition would explain the wrong result. */
  Finding suspect(ClientOperation repeated) {
    Optional<String> alternative =
        diagnosis.isStaleRead(wrongOperation)
            ? Optional.of("a stale read")
            : findLostWrite()
                .map(lost -> "losing c%d's %s".formatted(lost.client(), OperationText.brief(lost)));
    return violation(
        repeated,
        "Executing %s more than once would give that result%s"
            .formatted(
                diagnosis.history.describe(repeated),
                alternative.map(", and so would "::concat).orElse("")));
  }

  /**
   * Creates the violation.
   *
   * @param repetition a sentence on how the wrong result reveals the repetition
   */
  Finding violation(ClientOperation repeated, String repetition) {
    List<Send> sends = sendsBeforeWrongResult(repeated);
    List<TraceEvent> evidence = new ArrayList<>(sends);
    evidence.add(repeated.call());
    ChangedId changedId = findChangedId(sends);
    String retryText =
        describeSends(repeated, changedId)
            + diagnosis.describeHandlingAndAddEvidence(repeated, evidence);
    String text =
        "%s. %s. %s.".formatted(diagnosis.describeResult(wrongOperation), repetition, retryText);
    return changedId == null
        ? blameServers(repeated, text, retryText, evidence)
        : blameClient(repeated, text, retryText, evidence);
  }

  private static @Nullable ChangedId findChangedId(List<Send> sends) {
    for (String field : ClientOperation.ID_FIELDS) {
      long distinctValues =
          sends.stream().flatMap(send -> ClientOperation.idFields(send, field)).distinct().count();
      if (distinctValues > 1) {
        return new ChangedId(field, distinctValues);
      }
    }
    return null;
  }

  /** Points at the source line of the second execution, or else at that of the server's reply. */
  private Finding blameServers(
      ClientOperation repeated, String text, String retryText, List<TraceEvent> evidence) {
    TraceEvent secondExecution = diagnosis.findSecondExecution(repeated, wrongOperation);
    if (secondExecution != null) {
      evidence.add(secondExecution);
    }
    Finding finding =
        diagnosis
            .createViolation(onceRule, wrongOperation, /* blamedRequest= */ null, text, evidence)
            .saying(text, List.of(new Step(repeated.call().id(), retryText), resultStep(repeated)))
            .headed(diagnosis.describeResult(wrongOperation));
    if (secondExecution != null) {
      finding = finding.shownBy(finding.evidence(), secondExecution.at());
    }
    return finding.marking(highlightedEvents(repeated, evidence, wrongOperation.result()));
  }

  /** Points at the source line that sent the client's last retry. */
  private Finding blameClient(
      ClientOperation repeated, String text, String retryText, List<TraceEvent> evidence) {
    List<Send> sends = sendsBeforeWrongResult(repeated);
    Send lastRetry = sends.getLast();
    String headline =
        diagnosis.history.nodeName(repeated.call().peer()) + " retried an operation with a new id";
    return diagnosis
        .createViolation(onceRule, wrongOperation, lastRetry, text, evidence)
        .saying(text, List.of(new Step(lastRetry.id(), retryText), resultStep(repeated)))
        .headed(headline)
        .because(Cause.RENUMBERED)
        .marking(highlightedEvents(repeated, evidence, lastRetry, wrongOperation.result()));
  }

  private Optional<Operation> findLostWrite() {
    History history = new History(diagnosis.history.model, diagnosis.history.upTo(wrongOperation));
    return LostWrite.find(
        diagnosis.history.entry(wrongOperation), history, diagnosis::isLinearizable);
  }

  /** The caption that a diagram shows at the wrong result. */
  private Step resultStep(ClientOperation repeated) {
    return new Step(
        wrongOperation.result().id(),
        "%s returned %s, as if %s had been executed more than once"
            .formatted(
                diagnosis.history.describe(wrongOperation),
                OperationText.value(wrongOperation.result().value()),
                repeated == wrongOperation ? "it" : diagnosis.history.describe(repeated)));
  }

  private List<Integer> highlightedEvents(
      ClientOperation repeated, List<TraceEvent> evidence, TraceEvent... additional) {
    return Stream.concat(
            diagnosis.eventsToMark(repeated, evidence, wrongOperation).stream(),
            Stream.of(additional))
        .map(TraceEvent::id)
        .distinct()
        .sorted()
        .toList();
  }

  private List<Send> sendsBeforeWrongResult(ClientOperation repeated) {
    return repeated.mainRequestSends().stream()
        .filter(send -> send.id() < wrongOperation.result().id())
        .toList();
  }

  /** Returns a clause such as {@code c0 sent add(5) 3 times over 12 s with 2 different opIds}. */
  private String describeSends(ClientOperation repeated, @Nullable ChangedId changedId) {
    List<Send> sends = sendsBeforeWrongResult(repeated);
    String howOften = sends.size() == 1 ? "once" : sends.size() + " times";
    String text =
        "%s sent %s %s"
            .formatted(
                diagnosis.history.nodeName(repeated.call().peer()),
                diagnosis.history.describeCall(repeated),
                howOften);
    long micros = sends.isEmpty() ? 0 : sends.getLast().t() - sends.getFirst().t();
    long seconds = micros / 1_000_000;
    if (seconds >= MIN_MENTIONED_RETRY_SECONDS) {
      text += " over " + seconds + " s";
    }
    if (changedId != null) {
      text += " with %d different %ss".formatted(changedId.distinctValues(), changedId.field());
    }
    int arrivals = repeated.countArrivals(sends);
    if (arrivals > sends.size()) {
      text += ", and the network delivered it %d times".formatted(arrivals);
    }
    return text;
  }

  /**
   * Adds a sentence about the earlier operation that the wrong result contradicts, unless the
   * violation already points at that operation.
   *
   * @param proof a few operations, including the wrong one, that have no valid order
   */
  Finding withContradictedOperation(Finding violation, List<ClientOperation> proof) {
    ClientOperation earlier = findContradictedOperation(proof).orElse(null);
    if (earlier == null || pointsAt(violation, earlier.call().id())) {
      return violation;
    }
    Value result = earlier.result().value();
    String clause =
        diagnosis.history.describe(earlier)
            + (result == null ? " had completed" : " had returned " + Brief.of(result));
    List<Integer> evidence =
        violation.evidenceWith(
            Stream.of(earlier.call().id(), earlier.result().id(), wrongOperation.call().id()));
    return violation
        .extended(
            "%s Before that %s, %s."
                .formatted(violation.text(), wrongOperation.call().op(), clause),
            new Step(earlier.result().id(), clause))
        .shownBy(evidence, violation.where());
  }

  /** The last operation of a small proof that completed before the wrong operation began. */
  private Optional<ClientOperation> findContradictedOperation(List<ClientOperation> proof) {
    List<ClientOperation> others = proof.stream().filter(other -> other != wrongOperation).toList();
    if (others.size() > MAX_OTHER_OPERATIONS) {
      return Optional.empty();
    }
    return others.stream()
        .filter(other -> other.isCompleteBy(wrongOperation.call().id()))
        .max(Comparator.comparingInt(other -> other.result().id()));
  }

  private static boolean pointsAt(Finding violation, int event) {
    return violation.steps().stream().anyMatch(step -> step.event() == event)
        || violation.marks().contains(event);
  }
}
