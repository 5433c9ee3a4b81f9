package paxoslab.cli.bundle;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.cli.common.CourseFile;
import paxoslab.course.rubric.LabPoints;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

/**
 * Adapts the Markdown pages of the Paxos handout to a course. It regenerates the tables of tests
 * and points, and removes the advice on topics that the course leaves out. A <i>topic</i> is a
 * group of related tests. Hidden tests share one row, without their ids.
 */
record HandoutAdapter(CourseFile course) {
  static final String HIDDEN_TESTS = "Hidden tests";

  /** Matches a table of tests. Group 1 is its header, and group 2 its rows. */
  private static final Pattern TEST_TABLE =
      Pattern.compile(
          "(\\| topic \\| (?:tests|lessons) \\| points \\|\\R\\|[-|]+\\|\\R)((?:\\|.*\\|\\R)+)");

  /**
   * Matches a list item with a bold title (group 1), such as {@code - **Forgetting.** Write …}. The
   * handout's advice on a topic has this form.
   */
  private static final Pattern TITLED_ITEM =
      Pattern.compile("(?m)^- \\*\\*([^*]+)\\.\\*\\*.*\\R(?: +.*\\R)*");

  private static final Pattern TRAILING_NUMBER = Pattern.compile("\\d{1,8}$");
  private static final Set<String> PAXOS_TOPICS =
      Part.A.lessons().stream().map(LessonMethod::topic).collect(Collectors.toSet());

  /** Returns the page with the course's topics and points. */
  String adapt(String page) {
    int bodyStart = page.indexOf('\n') + 1;
    return withCourseTables(
        page.substring(0, bodyStart) + withoutOmittedTopics(page.substring(bodyStart)));
  }

  private String withoutOmittedTopics(String text) {
    Set<String> omitted = new HashSet<>(PAXOS_TOPICS);
    course.includedTests(Part.A).forEach(test -> omitted.remove(test.topic()));
    return TITLED_ITEM
        .matcher(text)
        .replaceAll(
            item -> omitted.contains(item.group(1)) ? "" : Matcher.quoteReplacement(item.group()));
  }

  private String withCourseTables(String text) {
    return TEST_TABLE
        .matcher(text)
        .replaceAll(table ->
            Matcher.quoteReplacement(table.group(1) + tableRows(partListedIn(table.group(2)))));
  }

  /**
   * Returns the part of Paxos that a table is about, judging by the id of each part's first test.
   */
  private static Part partListedIn(String rows) {
    return Stream.of(Part.values())
        .filter(part -> rows.contains(part.lessons().getFirst().id()))
        .findFirst()
        .orElse(Part.A);
  }

  /** Returns the handout of a lab with its own folder, with the course's tests and points. */
  String adaptLab(String page, Assignment lab) {
    LabPoints points = course.points(lab);
    List<LessonMethod> defaults =
        lab.lessons().stream().filter(test -> !test.isWithheld()).toList();
    boolean isDefault = pointsById(points.shown().lessons()).equals(pointsById(defaults));
    return isDefault && points.hiddenPoints() == 0
        ? page
        : new LabPointsTable(points).updateIn(page);
  }

  private static Map<String, Integer> pointsById(List<LessonMethod> tests) {
    return tests.stream().collect(Collectors.toMap(LessonMethod::id, LessonMethod::points));
  }

  /** Returns a row for each topic of a part, and a row with the totals. */
  private String tableRows(Part part) {
    LabPoints points = course.points(part);
    List<LessonMethod> visible = points.shown().lessons();
    Map<String, List<LessonMethod>> byTopic =
        visible.stream()
            .collect(
                Collectors.groupingBy(
                    LessonMethod::topicTitle, LinkedHashMap::new, Collectors.toList()));
    StringBuilder rows = new StringBuilder();
    byTopic.forEach((topic, tests) ->
        rows.append("| %s | %s | %d |\n".formatted(topic, idRanges(tests), totalPoints(tests))));
    if (points.hiddenPoints() > 0) {
      rows.append("| %s | | %d |\n".formatted(HIDDEN_TESTS, points.hiddenPoints()));
    }
    return rows + "| all | %s | %d |\n".formatted(testCount(points), points.maximum());
  }

  /** The number of tests in the row with a lab's maximum. */
  static String testCount(LabPoints points) {
    return points.shown().tests().size()
        + (points.hiddenPoints() > 0 ? " and the hidden ones" : "");
  }

  /** Formats the tests' ids as ranges, such as {@code A01 to A04, A06}. */
  static String idRanges(List<LessonMethod> tests) {
    List<String> ranges = new ArrayList<>();
    int rangeStart = 0;
    for (int i = 1; i <= tests.size(); i++) {
      if (i == tests.size() || !areConsecutive(tests.get(i - 1).id(), tests.get(i).id())) {
        String first = tests.get(rangeStart).id();
        String last = tests.get(i - 1).id();
        ranges.add(rangeStart == i - 1 ? first : first + " to " + last);
        rangeStart = i;
      }
    }
    return String.join(", ", ranges);
  }

  private static boolean areConsecutive(String id, String nextId) {
    Matcher number = TRAILING_NUMBER.matcher(id);
    return number.find()
        && nextId.equals(
            id.substring(0, number.start())
                + "%02d".formatted(Integer.parseInt(number.group()) + 1));
  }

  static int totalPoints(List<LessonMethod> tests) {
    return tests.stream().mapToInt(LessonMethod::points).sum();
  }
}
