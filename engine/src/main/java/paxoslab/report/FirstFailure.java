package paxoslab.report;

import java.util.ArrayList;
import java.util.List;
import paxoslab.runner.LessonResult;

/** Picks the failure to show while a grading goes on. It keeps its number in the report. */
public final class FirstFailure {
  private final List<String> shown = new ArrayList<>();
  private boolean shownBug;

  /** The value for {@link Grading#numbered}. */
  public List<String> numbered() {
    return List.copyOf(shown);
  }

  /**
   * The text to show for the latest result, or an empty string. An unimplemented stub doesn't keep
   * the first real bug from being shown. Forbidden code ends a grading in an instant anyway.
   */
  public String of(LessonResult result, Report report) {
    if (result.passed() || shownBug) {
      return "";
    }
    Mistake mistake = Mistake.of(result);
    if (mistake.isBrief() && (!shown.isEmpty() || !mistake.isUnwritten())) {
      return "";
    }
    shown.add(result.lesson().id());
    shownBug = !mistake.isUnwritten();
    return report.early(result, shown.size());
  }
}
