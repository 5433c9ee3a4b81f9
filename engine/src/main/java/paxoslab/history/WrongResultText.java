package paxoslab.history;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.trace.Anomaly;
import paxoslab.trace.Finding;
import paxoslab.trace.Summary;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.VirtualTime;
import paxoslab.util.Phrases;
import paxoslab.wire.Value;

/**
 * Writes the text for a wrong result of a lab's service when the cause is unknown. The text names
 * the anomaly (a stale read or a lost write), the correct result and a related crash, as far as
 * these are known.
 */
record WrongResultText(WrongResultDiagnosis diagnosis, ClientOperation wrongOperation) {
  /**
   * Returns the violation with that text and a headline.
   *
   * @param missed the earlier operation whose effect the result lacks, if there is one
   * @param crashes all crashes of the run so far
   */
  Finding describe(Finding finding, Optional<MissedOperation> missed, List<Kill> crashes) {
    return withCrash(
        missed
            .map(operation -> withAnomaly(finding, operation))
            .orElseGet(() -> withExpectedResult(finding)),
        crashes);
  }

  private Finding withAnomaly(Finding finding, MissedOperation missed) {
    ClientOperation earlier =
        diagnosis.history.operations().stream()
            .filter(operation -> operation.call().id() == missed.operation().begin())
            .findFirst()
            .orElseThrow();
    Anomaly anomaly = missed.anomaly();
    Value result = earlier.result().value();
    List<String> expected = finding.facts().expected();
    String returned = " returned " + OperationText.value(wrongOperation.result().value());
    String headline =
        anomaly.prependTitle(diagnosis.history.describe(wrongOperation) + returned)
            + (expected.isEmpty() ? "" : " instead of " + String.join(" or ", expected));
    String text =
        "%s, although %s had %s before it began."
            .formatted(
                headline,
                diagnosis.history.describe(earlier),
                result == null ? "completed" : "returned " + OperationText.value(result));
    List<Integer> evidence =
        finding.evidenceWith(Stream.of(earlier.call().id(), earlier.result().id()));
    return finding
        .saying(text)
        .with(Summary.NONE)
        .headed(
            headline,
            anomaly.prependTitle(
                diagnosis.history.nodeName(wrongOperation.call().peer())
                    + "'s "
                    + wrongOperation.call().op()
                    + returned))
        .with(finding.facts().withAnomaly(anomaly))
        .shownBy(evidence, finding.where())
        .marking(List.of(earlier.result().id(), wrongOperation.result().id()));
  }

  private Finding withExpectedResult(Finding finding) {
    List<String> expected = finding.facts().expected();
    String returned =
        diagnosis.history.describe(wrongOperation)
            + " returned "
            + OperationText.value(wrongOperation.result().value());
    return expected.size() == 1
        ? finding.headed(returned + " instead of " + expected.getFirst())
        : finding;
  }

  /**
   * Mentions the run's crashes if they all happened at the same time, after the evidence begins. If
   * they happened at different times, the results can't show which of them matters.
   */
  private Finding withCrash(Finding finding, List<Kill> crashes) {
    int firstEvidence = finding.evidence().getFirst();
    if (crashes.isEmpty()
        || crashes.getFirst().id() < firstEvidence
        || crashes.getFirst().t() != crashes.getLast().t()) {
      return finding;
    }
    List<String> names =
        crashes.stream().map(crash -> diagnosis.history.nodeName(crash.peer())).distinct().toList();
    String time = VirtualTime.formatExact(OperationText.roundToMillis(crashes.getFirst().t()));
    return finding
        .saying(
            finding
                .sentence()
                .followedBy(Phrases.joinWithAnd(names) + " crashed at " + time)
                .withFullStop())
        .shownBy(
            Stream.concat(finding.evidence().stream(), crashes.stream().map(Kill::id))
                .sorted()
                .toList(),
            finding.where());
  }
}
