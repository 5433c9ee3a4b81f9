package paxoslab.visualizer.branch;

import paxoslab.visualizer.branch.RunSummary.Ending;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;

/**
 * The texts that compare a what-if branch, in which the user has changed the fate of one message,
 * with its parent run.
 *
 * @param heading one sentence, such as {@code If accept 3 "a" from p0 to p1 is lost, "b" is chosen
 *     instead}
 * @param detail further sentences; may be empty
 * @param parentSummary the summary of the parent
 * @param branchSummary the summary of the branch
 * @param remark a few words for the branch's {@link #shortVerdict}, such as {@code 96 ms later},
 *     {@code Same bug} or {@code No verdict}; may be empty
 * @param isSameOutcome true if neither run violates a rule, and both reach the same milestone or
 *     none
 */
public record WhatIfOutcome(
    String heading,
    String detail,
    RunSummary parentSummary,
    RunSummary branchSummary,
    String remark,
    boolean isSameOutcome) {
  /**
   * Compares a branch with its parent.
   *
   * @param parentWithNotes the parent run, with its lecture notes if it has any
   */
  public static WhatIfOutcome of(Branch branch, Timeline parentWithNotes, RunSources code) {
    return WhatIfComparison.compare(branch, parentWithNotes, code);
  }

  /** The summary of the parent, or else of the branch. */
  public RunSummary summary(boolean ofParent) {
    return ofParent ? parentSummary : branchSummary;
  }

  /** The shortest description of one run's ending that distinguishes it from the other's. */
  public String shortVerdict(boolean ofParent) {
    RunSummary summary = summary(ofParent);
    if (summary.hasViolation() && parentSummary.ending() == Ending.TWO_VALUES) {
      return summary.ending() == Ending.TWO_VALUES ? "Two values" : "One value, rule violated";
    } else if (!ofParent && isSameOutcome) {
      return remark.isEmpty() ? "Same outcome" : "Same, " + remark;
    } else if (summary.hasViolation()) {
      return ofParent || remark.isEmpty() ? "A rule is violated" : remark;
    } else if (summary.hasHiddenBug()) {
      return remark.isEmpty() ? "Bug hidden" : remark;
    }
    return summary.verdict();
  }

  /** The heading for the parent run, such as {@code As it ran, "a" is chosen}. */
  public String parentHeading() {
    return parentSummary.title() + ", " + parentSummary.verdictAsClause();
  }
}
