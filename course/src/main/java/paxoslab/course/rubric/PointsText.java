package paxoslab.course.rubric;

import java.util.ArrayList;
import java.util.List;
import paxoslab.course.rubric.TestPoints.Followed;
import paxoslab.course.rubric.TestPoints.Source;

/** Explains to the staff why a test's points differ from the default. */
public final class PointsText {
  private PointsText() {}

  /** A few words on where a test's points come from; empty if they are its annotation's. */
  public static String source(TestPoints test) {
    int declared = test.test().declaredPoints();
    if (test.points() == declared) {
      return "";
    }
    String source =
        switch (test.source()) {
          case ANNOTATION, EDITED_RUBRIC -> "set in rubric.json";
          case REPLACED_TEST -> "has the points of a test that one of yours replaces";
          case LESSONS -> "set in lessons";
          case TOPIC -> "its share of the topic's points";
          case SECRET_POINTS -> "raised for its secretPoints";
          case ORIGIN_IN_RUBRIC, ORIGIN_IN_COURSE -> "follows " + test.test().splitFrom();
        };
    return "%s; default: %d".formatted(source, declared);
  }

  /** A line for each test that follows the settings of the test that it was split from. */
  public static List<String> followers(LabPoints points) {
    List<String> lines = new ArrayList<>();
    for (TestPoints test : points.tests()) {
      List<String> effects = effects(test);
      if (!effects.isEmpty()) {
        String remedy =
            test.source() == Source.ORIGIN_IN_RUBRIC
                ? "give it an entry in rubric.json"
                : "list it in lessons";
        lines.add(
            "%s follows %s, from which it was split: it %s; to separate them, %s"
                .formatted(
                    test.id(), test.test().splitFrom(), String.join(" and ", effects), remedy));
      }
    }
    return lines;
  }

  private static List<String> effects(TestPoints test) {
    if (!test.counts()) {
      return test.followed().contains(Followed.LEAVE_OUT) ? List.of("is left out too") : List.of();
    }
    List<String> effects = new ArrayList<>();
    if (test.source() == Source.ORIGIN_IN_COURSE || test.source() == Source.ORIGIN_IN_RUBRIC) {
      effects.add("has no points of its own");
    }
    if (test.followed().contains(Followed.STAGE)) {
      effects.add("is in the same stage");
    }
    if (test.followed().contains(Followed.VISIBILITY)) {
      effects.add("has the same visibility");
    }
    return effects;
  }
}
