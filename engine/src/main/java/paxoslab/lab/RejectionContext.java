package paxoslab.lab;

import java.util.List;
import java.util.Optional;
import paxoslab.rules.Cause;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Sentence;
import paxoslab.trace.TraceEvent;

/**
 * Facts from a run's messages about an operation that servers keep rejecting or ignoring. They
 * blame no node.
 *
 * @param text whole sentences
 * @param evidence the moments that get a row in the report
 */
public record RejectionContext(String text, List<Moment> evidence) {
  private static final List<Cause> CAUSES = List.of(Cause.SERVER_REFUSES, Cause.SERVER_SILENT);

  public RejectionContext {
    evidence = List.copyOf(evidence);
  }

  /**
   * If a violation says that servers rejected or ignored an operation, adds the first context that
   * an invariant offers.
   */
  static Finding addTo(Finding finding, List<Law> laws, Header header, List<TraceEvent> run) {
    // After a warning the run continued, so its end says nothing about that operation.
    if (finding.severity() == Severity.ADVICE
        || finding.kind() != Finding.Kind.PROGRESS
        || !finding.hasAnyCause(CAUSES)) {
      return finding;
    }
    Optional<String> client =
        RunIndex.eventsOfType(run, TraceEvent.Call.class)
            .filter(call -> finding.evidence().contains(call.id()))
            .findFirst()
            .map(call -> header.nodes().get(call.peer()).name());
    return laws.stream()
        .flatMap(law -> law.rejectionDescribers.stream())
        .flatMap(context -> client.flatMap(context).stream())
        .findFirst()
        .map(context -> context.addTo(finding))
        .orElse(finding);
  }

  private Finding addTo(Finding finding) {
    return finding
        .followedBy(Sentence.of(text).text())
        .alsoShownBy(evidence.stream().map(moment -> moment.event().id()));
  }
}
