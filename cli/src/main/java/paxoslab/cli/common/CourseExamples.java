package paxoslab.cli.common;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;

/**
 * Rewrites example commands, which are written for Paxos or the lab {@code counter}, so that they
 * use a course's first lab.
 *
 * @param testId the id of that lab's last test that isn't hidden
 * @param firstTopic the letter with which the id of its first test begins
 * @param server the name of a server in that test
 */
public record CourseExamples(String lab, String testId, char firstTopic, String server) {
  private static final Pattern EXAMPLE_TEST_ID = Pattern.compile("(?i)\\b(?:[AB]\\d\\d|Z04)\\b");

  public static CourseExamples of(Assignment firstLab) {
    List<LessonMethod> tests = testsOf(firstLab);
    LessonMethod last = tests.getLast();
    return new CourseExamples(
        firstLab.name(),
        last.id(),
        tests.getFirst().id().charAt(0),
        last.cast().names().getFirst());
  }

  /** The tests from which examples may be taken: those that students get, unless there are none. */
  public static List<LessonMethod> testsOf(Assignment lab) {
    List<LessonMethod> handedOut =
        lab.lessons().stream().filter(test -> !test.isWithheld()).toList();
    return handedOut.isEmpty() ? lab.lessons() : handedOut;
  }

  /** Returns the text with this course's test, server and lab in place of the default examples. */
  public String rewrite(String text) {
    return EXAMPLE_TEST_ID
        .matcher(text)
        .replaceAll(id ->
            Character.isLowerCase(id.group().charAt(0)) ? testId.toLowerCase(Locale.ROOT) : testId)
        .replace("--only A\"", "--only " + firstTopic + "\"")
        .replace("-Dtest=A`", "-Dtest=" + firstTopic + "`")
        .replace("--peer p0", "--peer " + server)
        .replace("--lab counter", "--lab " + lab);
  }
}
