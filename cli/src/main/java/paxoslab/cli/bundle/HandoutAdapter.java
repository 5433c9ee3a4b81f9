package paxoslab.cli.bundle;

import static paxoslab.cli.bundle.CourseFileRedactor.objects;
import static paxoslab.cli.bundle.CourseFileRedactor.textOrEmpty;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.cli.common.CourseFile;
import paxoslab.config.JsonFile;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

/**
 * Adapts the Markdown pages of the Paxos handout to a course. It regenerates the tables of tests
 * and points, removes the advice on topics that the course leaves out, and states the due dates. A
 * <i>topic</i> is a group of related tests. The ids of hidden tests are omitted.
 *
 * @param json the content of the {@code course.json} that {@code course} was read from
 */
record HandoutAdapter(CourseFile course, JsonObject json) {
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

  /** As {@link #adapt}, but also puts the course's title and dates below the page's heading. */
  String adaptWithDates(String page, String courseTitle) {
    int bodyStart = page.indexOf('\n') + 1;
    String dates = "\n" + titleAndDates(courseTitle) + "\n";
    return withCourseTables(
        page.substring(0, bodyStart) + dates + withoutOmittedTopics(page.substring(bodyStart)));
  }

  private String withoutOmittedTopics(String text) {
    Set<String> omitted = new HashSet<>(PAXOS_TOPICS);
    course.includedTests(Assignment.of(Part.A)).forEach(test -> omitted.remove(test.topic()));
    return TITLED_ITEM
        .matcher(text)
        .replaceAll(
            item -> omitted.contains(item.group(1)) ? "" : Matcher.quoteReplacement(item.group()));
  }

  private String withCourseTables(String text) {
    return TEST_TABLE
        .matcher(text)
        .replaceAll(
            table ->
                Matcher.quoteReplacement(table.group(1) + tableRows(partListedIn(table.group(2)))));
  }

  /**
   * Returns the part of Paxos that a table is about, judging by the id of each part's first test.
   */
  private static Part partListedIn(String rows) {
    return Stream.of(Part.values())
        .filter(part -> rows.contains(part.lessons().get(0).id()))
        .findFirst()
        .orElse(Part.A);
  }

  /**
   * Returns a paragraph with the course's title and overall due date, followed by {@link #dates}.
   */
  String titleAndDates(String courseTitle) {
    return ("**" + courseTitle + "**" + dueClause(json) + "." + dateSentences()).strip();
  }

  /**
   * Returns a paragraph on the due dates of the course's stages (milestones) and labs, and on late
   * work.
   */
  String dates() {
    return dateSentences().strip();
  }

  /** Returns the sentences of {@link #dates}, each preceded by a space. */
  private String dateSentences() {
    StringBuilder text = new StringBuilder();
    for (JsonObject stage : objects(json, "stages")) {
      String testIds =
          JsonFile.splitNames(textOrEmpty(stage, "lessons")).stream()
              .filter(id -> !hiddenTestIds().contains(id.toUpperCase(Locale.ROOT)))
              .collect(Collectors.joining(" "));
      if (!testIds.isEmpty()) {
        text.append(
            " %s: tests %s%s.".formatted(textOrEmpty(stage, "stage"), testIds, dueClause(stage)));
      }
    }
    for (JsonObject lab : objects(json, "labs")) {
      if (!textOrEmpty(lab, "due").isEmpty()) {
        String name = textOrEmpty(lab, "lab");
        String kind = name.length() == 1 ? "Part " : "Lab ";
        text.append(" %s%s: due %s.".formatted(kind, name, dueDate(lab)));
      }
    }
    return text + " " + course.rubric().orElseThrow().late().describe();
  }

  private String dueClause(JsonObject settings) {
    return textOrEmpty(settings, "due").isEmpty() ? "" : ", due " + dueDate(settings);
  }

  private String dueDate(JsonObject settings) {
    return course.rubric().orElseThrow().zone().format(textOrEmpty(settings, "due"));
  }

  private Set<String> hiddenTestIds() {
    return course.allTests().stream()
        .filter(this::isHidden)
        .map(LessonMethod::id)
        .collect(Collectors.toSet());
  }

  private boolean isHidden(LessonMethod test) {
    return course.hides(test) || test.isWithheld();
  }

  private List<LessonMethod> visibleTests(Assignment lab) {
    return course.includedTests(lab).stream().filter(test -> !isHidden(test)).toList();
  }

  /** Returns the handout of a lab with its own folder, with the course's tests and points. */
  String adaptLab(String page, Assignment lab) {
    List<LessonMethod> visible = visibleTests(lab);
    List<LessonMethod> defaults =
        lab.lessons().stream().filter(test -> !test.isWithheld()).toList();
    return pointsById(visible).equals(pointsById(defaults))
        ? page
        : new LabPointsTable(visible).updateIn(page);
  }

  private static Map<String, Integer> pointsById(List<LessonMethod> tests) {
    return tests.stream().collect(Collectors.toMap(LessonMethod::id, LessonMethod::points));
  }

  /** Returns a row for each topic of a part, and a row with the totals. */
  private String tableRows(Part part) {
    List<LessonMethod> visible = visibleTests(Assignment.of(part));
    Map<String, List<LessonMethod>> byTopic =
        visible.stream()
            .collect(
                Collectors.groupingBy(
                    LessonMethod::topic, LinkedHashMap::new, Collectors.toList()));
    StringBuilder rows = new StringBuilder();
    byTopic.forEach(
        (topic, tests) ->
            rows.append(
                "| %s | %s | %d |\n".formatted(topic, idRanges(tests), totalPoints(tests))));
    return rows + "| all | %d | %d |\n".formatted(visible.size(), totalPoints(visible));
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
