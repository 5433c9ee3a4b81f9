package paxoslab.report;

import java.util.ArrayList;
import java.util.List;
import paxoslab.runner.LessonResult;

/**
 * Announces the first failure while the remaining tests still run, so that the student can start on
 * it. It has no number, because the final report may begin with a better-explained problem.
 */
public final class FirstFailure {
  private final List<String> announcedTests = new ArrayList<>();
  private boolean hasAnnouncedBug;

  /** The ids of the tests whose failures were announced, in order, for {@link Grading#numbered}. */
  public List<String> announcedTestIds() {
    return List.copyOf(announcedTests);
  }

  /**
   * Returns a paragraph that says where the report has the announced failure; empty if the report
   * begins with it.
   */
  public String relateTo(Grading grading) {
    if (announcedTests.isEmpty()) {
      return "";
    }
    String id = announcedTests.getLast();
    List<Mistake> problems = grading.mistakes();
    String leadingTest = problems.getFirst().first().lesson().id();
    if (announcedTests.contains(leadingTest)) {
      return "";
    }
    int index = problems.stream().takeWhile(bug -> !bug.lessonIds().contains(id)).toList().size();
    String text =
        index == 0
            ? "%s's failure is part of problem 1, which %s shows better.".formatted(id, leadingTest)
            : "%s's failure is problem %d. Begin with problem 1, which %s shows."
                .formatted(id, index + 1, leadingTest);
    return text + "\n\n";
  }

  /**
   * Returns the text to print for the latest result, which is usually empty. The first real bug is
   * announced, and so is an unimplemented stub that is the first failure of all. Forbidden code is
   * not, because the final report follows immediately. Nor is a test that needs a later step than
   * those after it.
   */
  public String announce(LessonResult result, Report report) {
    if (result.passed() || hasAnnouncedBug || ScoredBug.needsSecondStep(result.lesson())) {
      return "";
    }
    Mistake mistake = Mistake.of(result);
    if (mistake.isBrief() && (!announcedTests.isEmpty() || !mistake.isUnwritten())) {
      return "";
    }
    announcedTests.add(result.lesson().id());
    hasAnnouncedBug = !mistake.isUnwritten();
    return report.early(result, /* isFirst= */ announcedTests.size() == 1);
  }
}
