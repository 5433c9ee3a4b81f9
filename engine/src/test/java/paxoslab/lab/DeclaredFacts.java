package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TextOnlyFindings;
import paxoslab.trace.Trace;

/** Compares the facts that an invariant declares with the sentences of a real violation. */
final class DeclaredFacts {
  private DeclaredFacts() {}

  /** Unless votes count, a diagram may leave out a server that the facts lack. */
  static void assertHaveTheHeadlinesServers(InstalledLab lab, Finding violation, Trace trace) {
    boolean ofLaw =
        lab.declaration().laws().stream()
            .anyMatch(law -> law.rule().id().equals(violation.ruleId()));
    if (!ofLaw || violation.facts().countsVotes()) {
      return;
    }
    Finding withoutSteps = violation.saying(violation.text());
    Finding guessed =
        TextOnlyFindings.inferFactsAndSummary(
            withoutSteps, trace.header(), new RunIndex(trace.events()));
    assertThat(guessed.facts().nodes())
        .filteredOn(node -> trace.header().nodes().get(node).isPeer())
        .as("%s must declare its servers with involves(): %s", violation.ruleId(), violation.text())
        .isSubsetOf(violation.facts().nodes());
  }
}
