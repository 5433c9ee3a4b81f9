package paxoslab.report;

import paxoslab.runner.LessonResult;

/** Picks the failure to show while a grading goes on. */
public final class FirstFailure {
  private boolean shownStub;
  private boolean shownBug;

  /**
   * The text to show for the latest result, or an empty string. An unimplemented stub doesn't keep
   * the first real bug from being shown. Forbidden code ends a grading in an instant anyway.
   */
  public String of(LessonResult result, Report report) {
    if (result.passed() || shownBug) {
      return "";
    }
    Mistake mistake = Mistake.of(result);
    if (mistake.isBrief() && (shownStub || !mistake.isUnwritten())) {
      return "";
    }
    shownStub = true;
    shownBug = !mistake.isUnwritten();
    return report.early(result);
  }
}
