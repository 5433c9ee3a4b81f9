package paxoslab.report;

import paxoslab.diagnose.Explanation;
import paxoslab.trace.Finding;

/** How much a report knows about the cause of a violation, from most to least. */
enum Certainty {
  /** A replay has shown that the violation depends on the reported line. */
  PROVED,
  /** The run shows which step of which node went wrong. */
  OBSERVED,
  /** Only the effect is known, such as a wrong result or the line at which a server waits. */
  SYMPTOM;

  static Certainty of(Finding finding) {
    if (finding.origin().proved()) {
      return PROVED;
    }
    return Explanation.isSymptom(finding) ? SYMPTOM : OBSERVED;
  }
}
