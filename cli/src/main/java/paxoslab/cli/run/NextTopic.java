package paxoslab.cli.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.bundle.TestSources;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.LabContents;
import paxoslab.cli.common.OptionSyntax;
import paxoslab.report.ScoredBug;
import paxoslab.report.Shell;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.TopicNames;
import paxoslab.store.Assignment;

/**
 * The tests to work on next: the earliest of several topics that fail, or else the topics that have
 * passed and the one after them. A report ends with their command.
 *
 * @param selection the prefixes of its tests' ids, or else the names of its topics, separated by
 *     commas
 * @param lab the lab to name with them, if another may have the same ids or topics; else null
 */
public record NextTopic(String selection, @Nullable String lab) {
  private static final String LABEL = "next topic  ";

  /** What the students' pom accepts as ids in {@code -Dtest}. */
  private static final String MAVEN_IDS = "[A-Za-z]\\d*(,[A-Za-z]\\d*)*";

  /**
   * Finds the topic; empty if there is none, or if its command would repeat the same tests.
   *
   * @param results in the order of the report
   */
  public static Optional<NextTopic> of(List<LessonResult> results, CourseFile course) {
    List<LessonMethod> ran = new ArrayList<>();
    List<LessonMethod> failed = new ArrayList<>();
    for (LessonResult result : results) {
      if (course.grades(result.lesson())) {
        ran.add(result.lesson());
        if (!result.passed()) {
          failed.add(result.lesson());
        }
      }
    }
    if (ran.isEmpty()) {
      return Optional.empty();
    }
    LessonMethod current = failed.isEmpty() ? ran.getLast() : failed.getFirst();
    Assignment assignment = Assignment.of(current);
    List<LessonMethod> labTests = course.includedTests(assignment);
    Set<String> ranIds = ran.stream().map(LessonMethod::id).collect(Collectors.toSet());
    Set<String> topics =
        failed.isEmpty() ? passedTopicsAndNext(labTests, ranIds) : earliestFailingTopics(failed);

    List<String> selected = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (LessonMethod test : labTests) {
      (topics.contains(test.topic()) ? selected : others).add(test.id());
    }
    if (selected.isEmpty() || ranIds.equals(Set.copyOf(selected))) {
      return Optional.empty();
    }
    boolean mayClash =
        course.labs().stream().anyMatch(taught -> !LabContents.isBuiltIn(taught.name()))
            || !LabContents.isBuiltIn(assignment.name());
    Set<String> prefixes = shortestPrefixes(selected, others);
    if (prefixes.size() <= topics.size()) {
      return Optional.of(
          new NextTopic(String.join(",", prefixes), mayClash ? assignment.name() : null));
    }
    String names =
        labTests.stream()
            .filter(test -> topics.contains(test.topic()))
            .map(TopicNames::argumentFor)
            .distinct()
            .collect(Collectors.joining(","));
    return Optional.of(new NextTopic(names, assignment.name()));
  }

  /** Empty unless several topics have failed. */
  private static Set<String> earliestFailingTopics(List<LessonMethod> failed) {
    if (failed.stream().map(LessonMethod::topic).distinct().count() < 2) {
      return Set.of();
    }
    LessonMethod earliest = failed.getFirst();
    Set<String> topics = new HashSet<>(List.of(earliest.topic()));
    // The first topic's remaining failures may wait for the second, which then belongs with it.
    failed.stream()
        .filter(test -> !ScoredBug.needsSecondStep(test))
        .findFirst()
        .filter(test -> test.stage() == earliest.stage() + 1)
        .ifPresent(test -> topics.add(test.topic()));
    return topics;
  }

  /** Empty if only a part of a topic has run, or if no topic follows those that passed. */
  private static Set<String> passedTopicsAndNext(
      List<LessonMethod> labTests, Set<String> passedIds) {
    Set<String> topics = new HashSet<>();
    Set<String> untestedTopics = new HashSet<>();
    String next = null;
    for (LessonMethod test : labTests) {
      if (passedIds.contains(test.id())) {
        topics.add(test.topic());
        next = null;
      } else {
        untestedTopics.add(test.topic());
        next = next == null ? test.topic() : next;
      }
    }
    if (next == null || topics.isEmpty() || !Collections.disjoint(topics, untestedTopics)) {
      return Set.of();
    }
    topics.add(next);
    return topics;
  }

  private static Set<String> shortestPrefixes(List<String> selected, List<String> others) {
    Set<String> prefixes = new LinkedHashSet<>();
    for (String id : selected) {
      int length = 1;
      while (length < id.length() && beginsAny(id.substring(0, length), others)) {
        length++;
      }
      prefixes.add(id.substring(0, length));
    }
    return prefixes;
  }

  private static boolean beginsAny(String prefix, List<String> ids) {
    return ids.stream().anyMatch(id -> id.startsWith(prefix));
  }

  /**
   * The report's last line for {@code ./lab test}.
   *
   * @param command the command with {@link #selection}, and with the round's solution
   */
  String launcherLine(String command) {
    return LABEL + command + (lab == null ? "" : " " + OptionSyntax.LAUNCHER.lab(lab)) + "\n";
  }

  String watchLine() {
    return LABEL + "type \"only " + selection + "\" and Enter\n";
  }

  /** The report's last line for {@code mvn test}, which repeats the user's kind of option. */
  public String mavenLine(Path root) {
    boolean usedLabOnly =
        System.getProperty("test") == null && !System.getProperty("lab.only", "").isBlank();
    // In a clone, -Dtest selects only classes.
    boolean takesTest = TestSources.isStudentTree(root) && selection.matches(MAVEN_IDS);
    StringBuilder command = new StringBuilder("mvn test ");
    if (takesTest && !usedLabOnly) {
      String option = "-Dtest=" + selection;
      command.append(selection.contains(",") ? '"' + option + '"' : option);
    } else {
      command.append("\"-Dlab.only=").append(selection).append('"');
    }
    if (lab != null) {
      command.append(' ').append(OptionSyntax.MAVEN.lab(lab));
    }
    String solution = System.getProperty("lab.solution", TestCommand.STUDENTS);
    if (!solution.isBlank() && !solution.equals(TestCommand.STUDENTS)) {
      command.append(' ').append(Shell.ofProcess().quoted("-Dlab.solution=" + solution));
    }
    return LABEL + command + "\n";
  }
}
