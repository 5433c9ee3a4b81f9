package paxoslab.course.rubric;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import paxoslab.config.JsonFile.Fields;
import paxoslab.course.rubric.CourseRubric.TestSettings;
import paxoslab.runner.LessonMethod;

/**
 * Divides a topic's points among its tests, for an entry such as {@code {"topic": "D", "points":
 * 200}}. Errors are recorded in the {@link Fields}, and not thrown.
 */
public final class TopicPoints {
  private final CourseRubric rubric;
  private final Map<String, TestSettings> settings;
  private final Set<String> coveredIds = new HashSet<>();

  private TopicPoints(CourseRubric rubric) {
    this.rubric = rubric;
    settings = new LinkedHashMap<>(rubric.testSettings());
  }

  /** True if a built-in test is in the topic with this letter, name or title. */
  public static boolean covers(String topic, LessonMethod test) {
    return !test.isOwn()
        && Stream.of(letterOf(test), test.topic(), test.topicTitle())
            .anyMatch(topic::equalsIgnoreCase);
  }

  private static String letterOf(LessonMethod test) {
    return test.id().substring(0, 1);
  }

  /**
   * Returns the rubric with each test's share of its topic's points.
   *
   * @param nameable the tests whose topics the entries may name
   * @param suite the tests to grade
   */
  static CourseRubric apply(
      CourseRubric rubric,
      List<Fields> entries,
      Collection<LessonMethod> nameable,
      Collection<LessonMethod> suite) {
    TopicPoints topics = new TopicPoints(rubric);
    for (Fields entry : entries) {
      Integer points = entry.integer("points", 0);
      if (points == null) {
        continue;
      }
      String topic = entry.require("topic").text("topic");
      if (topic != null && checkName(entry, topic, nameable)) {
        topics.divide(
            entry,
            points,
            rubric.selectTests(suite.stream().filter(test -> covers(topic, test)).toList()));
      }
    }
    return rubric.withTestSettings(topics.settings);
  }

  private static boolean checkName(Fields entry, String topic, Collection<LessonMethod> tests) {
    Set<String> matches = new TreeSet<>();
    for (LessonMethod test : tests) {
      if (covers(topic, test)) {
        matches.add(test.lab() == null ? letterOf(test) : "lab " + test.lab().name());
      }
    }
    if (matches.isEmpty()) {
      entry.reportError(
          "topic",
          "there is no topic %s; write its tests' letter, or its heading in ./lab test --list"
              .formatted(topic));
    } else if (matches.size() > 1) {
      entry.reportError(
          "topic",
          "topic %s may mean %s; write its letter, or move it into its lab's entry"
              .formatted(topic, String.join(" or ", matches)));
    }
    return matches.size() == 1;
  }

  private void divide(Fields entry, int points, List<LessonMethod> tests) {
    Map<String, Integer> weights = new TreeMap<>();
    int fixedPoints = 0;
    for (LessonMethod test : tests) {
      if (!coveredIds.add(test.id())) {
        entry.reportError("topic", "two topics set the points of " + test.id() + "; remove one");
        return;
      }
      int testPoints = rubric.totalPoints(test);
      if (rubric.settingsOf(test.id()).points() != null) {
        fixedPoints += testPoints;
      } else if (testPoints > 0) {
        weights.put(test.id(), testPoints);
      }
    }
    if (fixedPoints > points || (fixedPoints < points && weights.isEmpty() && !tests.isEmpty())) {
      entry.reportError(
          "points",
          "points is %d, but lessons gives this topic's tests %d; change one of them"
              .formatted(points, fixedPoints));
    } else if (!weights.isEmpty()) {
      apportion(points - fixedPoints, weights).forEach((id, share) -> setShare(entry, id, share));
    }
  }

  private void setShare(Fields entry, String id, int share) {
    TestSettings test = rubric.settingsOf(id);
    if (test.secretPoints() != null && test.secretPoints() > share) {
      entry.reportError(
          "points",
          "test %s gets %d of these points, but has %d secretPoints; set its points in lessons"
              .formatted(id, share, test.secretPoints()));
    }
    settings.put(id, test.withTopicShare(share));
  }

  /**
   * Divides points by Webster's method. With it, removing a test and its share changes no other
   * share, so the students' course file can omit hidden tests.
   */
  private static Map<String, Integer> apportion(int points, Map<String, Integer> weights) {
    Map<String, Integer> shares = new HashMap<>();
    weights.keySet().forEach(id -> shares.put(id, 0));
    Comparator<Map.Entry<String, Integer>> byClaim =
        Comparator.comparingDouble(
            test -> test.getValue() / (shares.getOrDefault(test.getKey(), 0) + 0.5));
    for (int i = 0; i < points; i++) {
      shares.merge(Collections.max(weights.entrySet(), byClaim).getKey(), 1, Integer::sum);
    }
    return shares;
  }
}
