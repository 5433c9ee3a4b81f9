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
 * Results are as if c0's add(5) took effect more than once: c1's get() returned 10.
 * c0 sent add(5) 2 times.
 * </pre>
 *
 * <p>The text says "as if", because a lost write or a stale read may give the same results. It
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
    ClientResultChecks checks, RuleEntry onceRule, ClientOperation wrongOperation) {
  /**
   * If the retries took at least this long, the text says so, because a server may have forgotten
   * the operation.
   */
  private static final int MIN_MENTIONED_RETRY_SECONDS = 10;

  /** In a proof with more operations besides the wrong one, no single operation stands out. */
  private static final int MAX_OTHER_OPERATIONS = 2;

  /** An id field, such as {@code opId}, that had several values in the retries of one request. */
  private record ChangedId(String field, long distinctValues) {}

  /** The claim that an operation was repeated, in full and as a short headline. */
  private record Hypothesis(String text, String shortHeadline) {}

  /**
   * Creates the violation.
   *
   * @param symptom how the wrong operation reveals the repetition, such as {@code returned 10}
   */
  Finding violation(ClientOperation repeated, String symptom) {
    List<Send> sends = sendsBeforeWrongResult(repeated);
    List<TraceEvent> evidence = new ArrayList<>(sends);
    evidence.add(repeated.call());
    ChangedId changedId = findChangedId(sends);
    String retryText =
        describeSends(repeated, changedId)
            + checks.describeHandlingAndAddEvidence(repeated, evidence);
    return changedId == null
        ? blameServers(repeated, symptom, retryText, evidence)
        : blameClient(repeated, symptom, retryText, evidence);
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
      ClientOperation repeated, String symptom, String retryText, List<TraceEvent> evidence) {
    TraceEvent secondExecution = checks.findSecondExecution(repeated, wrongOperation);
    if (secondExecution != null) {
      evidence.add(secondExecution);
    }
    Hypothesis hypothesis = hypothesis(repeated);
    String headline = "Results are " + hypothesis.text();
    String text =
        "%s: %s %s. %s.".formatted(headline, nameWrongOperation(repeated), symptom, retryText);
    Finding finding =
        checks
            .createViolation(onceRule, wrongOperation, /* blamedRequest= */ null, text, evidence)
            .saying(text, List.of(new Step(repeated.call().id(), retryText), resultStep(symptom)))
            .headed(headline, hypothesis.shortHeadline());
    if (secondExecution != null) {
      finding = finding.shownBy(finding.evidence(), secondExecution.at());
    }
    return finding.marking(highlightedEvents(repeated, evidence, wrongOperation.result()));
  }

  /** Points at the source line that sent the client's last retry. */
  private Finding blameClient(
      ClientOperation repeated, String symptom, String retryText, List<TraceEvent> evidence) {
    List<Send> sends = sendsBeforeWrongResult(repeated);
    Send lastRetry = sends.get(sends.size() - 1);
    String headline =
        checks.nodeName(repeated.call().peer()) + " retried an operation with a new id";
    String text =
        "%s, and results are %s: %s %s. %s."
            .formatted(
                headline,
                hypothesis(repeated).text(),
                nameWrongOperation(repeated),
                symptom,
                retryText);
    return checks
        .createViolation(onceRule, wrongOperation, lastRetry, text, evidence)
        .saying(text, List.of(new Step(lastRetry.id(), retryText), resultStep(symptom)))
        .headed(headline)
        .because(Cause.RENUMBERED.id())
        .marking(highlightedEvents(repeated, evidence, lastRetry, wrongOperation.result()));
  }

  /** States the repetition, and a stale read or lost write that would explain the result too. */
  private Hypothesis hypothesis(ClientOperation repeated) {
    String repetition = "as if %s took effect more than once".formatted(checks.describe(repeated));
    if (checks.isStaleRead(wrongOperation)) {
      return new Hypothesis(
          repetition + ", or a read was stale",
          "Results are as if a read was stale or a write ran again");
    }
    Operation lost = findLostWrite().orElse(null);
    if (lost != null) {
      return new Hypothesis(
          repetition + ", or c%d's %s was lost".formatted(lost.client(), OperationText.brief(lost)),
          "Results are as if an operation was lost or ran again");
    }
    return new Hypothesis(repetition, "Results are as if an operation ran again");
  }

  private Optional<Operation> findLostWrite() {
    History history = new History(checks.model, checks.historyUpTo(wrongOperation));
    return LostWrite.find(checks.historyEntry(wrongOperation), history, checks::isLinearizable);
  }

  private String nameWrongOperation(ClientOperation repeated) {
    return wrongOperation == repeated ? "it" : checks.describe(wrongOperation);
  }

  /** The caption that a diagram shows at the wrong result. */
  private Step resultStep(String symptom) {
    return new Step(wrongOperation.result().id(), checks.describe(wrongOperation) + " " + symptom);
  }

  private List<Integer> highlightedEvents(
      ClientOperation repeated, List<TraceEvent> evidence, TraceEvent... additional) {
    return Stream.concat(
            checks.eventsToMark(repeated, evidence, wrongOperation).stream(), Stream.of(additional))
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
                checks.nodeName(repeated.call().peer()), checks.describeCall(repeated), howOften);
    long micros = sends.isEmpty() ? 0 : sends.get(sends.size() - 1).t() - sends.get(0).t();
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
        checks.describe(earlier)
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
