package paxoslab.cli.run;

import java.util.List;
import paxoslab.cli.common.CourseFile;
import paxoslab.report.LineWrap;
import paxoslab.report.Palette;
import paxoslab.report.RunAgain;
import paxoslab.report.ScoredBug;
import paxoslab.report.TestSource;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;

/** Formats the output of {@code ./lab test --list}. */
final class TestListing {
  private static final int WIDTH = 79;
  private static final String INDENT = " ".repeat(7);
  private static final String OTHER_LABS = "other labs  ";

  private TestListing() {}

  /**
   * The tests by topic. Each one's source has a line of its own, which editors turn into a link.
   */
  static String format(List<LessonMethod> tests, RunAgain paths, Palette palette) {
    StringBuilder text = new StringBuilder();
    String topic = "";
    for (LessonMethod test : tests) {
      if (!test.topic().equals(topic)) {
        topic = test.topic();
        text.append(palette.strong(test.topicTitle())).append('\n');
      }
      text.append(row("  %-4s %s".formatted(test.id(), test.title()), test.points())).append('\n');
      TestSource.find(test, paths)
          .ifPresent(source -> text.append(INDENT).append(palette.faint(source)).append('\n'));
    }
    int points = tests.stream().mapToInt(LessonMethod::points).sum();
    String total = row("Total: " + ScoredBug.formatCount(tests.size(), "test"), points);
    return text + "\n" + palette.strong(total) + "\n";
  }

  /** A line on how to list the course's other labs; empty if it has none. */
  static String otherLabs(CourseFile course, String listedLab) {
    List<String> names =
        course.labs().stream()
            .map(Assignment::name)
            .filter(name -> !name.equals(listedLab))
            .toList();
    if (names.isEmpty()) {
      return "";
    }
    String text =
        "%s: ./lab test --list --lab %s".formatted(String.join(", ", names), names.get(0));
    return OTHER_LABS + LineWrap.hangingIndent(OTHER_LABS.length(), text) + "\n";
  }

  private static String row(String label, int points) {
    String amount = ScoredBug.formatCount(points, "point");
    return label + " ".repeat(Math.max(2, WIDTH - label.length() - amount.length())) + amount;
  }
}
