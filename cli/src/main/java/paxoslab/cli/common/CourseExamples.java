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
 * @param lesson the id of that lab's last test
 * @param server the name of a server in that test
 */
public record CourseExamples(String lab, String lesson, String server) {
  private static final Pattern LESSON = Pattern.compile("(?i)\\b(?:[AB]\\d\\d|Z04)\\b");

  public static CourseExamples of(Assignment first) {
    List<LessonMethod> lessons = first.lessons();
    LessonMethod last = lessons.get(lessons.size() - 1);
    return new CourseExamples(first.name(), last.id(), last.cast().names().get(0));
  }

  public String in(String text) {
    return LESSON
        .matcher(text)
        .replaceAll(
            id ->
                Character.isLowerCase(id.group().charAt(0))
                    ? lesson.toLowerCase(Locale.ROOT)
                    : lesson)
        .replace("--only A\"", "--only " + lesson.charAt(0) + "\"")
        .replace("--peer p0", "--peer " + server)
        .replace("--lab counter", "--lab " + lab);
  }
}
