package paxoslab.history;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.trace.Anomaly;
import paxoslab.trace.Finding;
import paxoslab.trace.Summary;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Value;

/** Words a lab's wrong result whose cause is unknown: its anomaly, and a crash that may matter. */
record WrongResultText(AnswerChecks checks, ClientOperation misfit) {
  /**
   * The violation with its headline.
   *
   * @param crashes all of the run so far
   */
  Finding of(Finding finding, Optional<MissedOperation> missed, List<Kill> crashes) {
    return withCrash(
        missed.map(one -> named(finding, one)).orElseGet(() -> headed(finding)), crashes);
  }

  private Finding named(Finding finding, MissedOperation missed) {
    ClientOperation earlier =
        checks.operations().stream()
            .filter(one -> one.call().id() == missed.operation().begin())
            .findFirst()
            .orElseThrow();
    Anomaly anomaly = missed.anomaly();
    Value result = earlier.result().value();
    List<String> right = finding.facts().expected();
    String returned = " returned " + OperationText.value(misfit.result().value());
    String headline =
        anomaly.before(checks.describe(misfit) + returned)
            + (right.isEmpty() ? "" : " instead of " + String.join(" or ", right));
    String text =
        "%s, although %s had %s before it began."
            .formatted(
                headline,
                checks.describe(earlier),
                result == null ? "completed" : "returned " + OperationText.value(result));
    List<Integer> evidence =
        Stream.concat(
                finding.evidence().stream(), Stream.of(earlier.call().id(), earlier.result().id()))
            .sorted()
            .distinct()
            .toList();
    return finding
        .saying(text)
        .with(Summary.NONE)
        .headed(
            headline,
            anomaly.before(
                checks.name(misfit.call().peer()) + "'s " + misfit.call().op() + returned))
        .with(finding.facts().withAnomaly(anomaly))
        .shownBy(evidence, finding.where())
        .marking(List.of(earlier.result().id(), misfit.result().id()));
  }

  private Finding headed(Finding finding) {
    List<String> right = finding.facts().expected();
    String returned =
        checks.describe(misfit) + " returned " + OperationText.value(misfit.result().value());
    return right.size() == 1 ? finding.headed(returned + " instead of " + right.get(0)) : finding;
  }

  /**
   * Adds the run's crashes if they all happened at one moment during the proof. Among several such
   * moments, the results can't show which one matters.
   */
  private Finding withCrash(Finding finding, List<Kill> crashes) {
    int begin = finding.evidence().get(0);
    if (crashes.isEmpty()
        || crashes.get(0).id() < begin
        || crashes.get(0).t() != crashes.get(crashes.size() - 1).t()) {
      return finding;
    }
    List<String> names =
        crashes.stream().map(crash -> checks.name(crash.peer())).distinct().toList();
    int last = names.size() - 1;
    String others = last == 0 ? "" : String.join(", ", names.subList(0, last)) + " and ";
    String time = VirtualTime.exact(OperationText.rounded(crashes.get(0).t()));
    return finding
        .saying(finding.sentence().then(others + names.get(last) + " crashed at " + time).closed())
        .shownBy(
            Stream.concat(finding.evidence().stream(), crashes.stream().map(Kill::id))
                .sorted()
                .toList(),
            finding.where());
  }
}
