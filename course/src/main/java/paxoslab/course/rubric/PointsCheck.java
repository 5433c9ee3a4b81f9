package paxoslab.course.rubric;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import paxoslab.config.JsonFile.Fields;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;

/**
 * Rejects the settings of a course file that the resolved points don't fulfil. Errors are recorded
 * in the {@link Fields}, and not thrown.
 *
 * @param settings the fields that {@code rubric} was read from
 */
record PointsCheck(Fields settings, CourseRubric rubric, LabPoints points) {
  /** The total in an entry of {@code topics}; null if it has none. */
  static @Nullable TopicTotal readTotal(Fields entry) {
    Integer points = entry.allowOnly(Set.of("topic", "points")).integer("points", 0);
    String topic = points == null ? null : entry.require("topic").text("topic");
    return points == null || topic == null ? null : new TopicTotal(topic, points);
  }

  /**
   * Records all errors.
   *
   * @param nameable the tests whose topics the file may name
   */
  void run(Collection<LessonMethod> nameable) {
    Set<String> coveredIds = new HashSet<>();
    for (Fields entry : settings.items("topics", "a topic")) {
      TopicTotal topic = readTotal(entry);
      if (topic != null && checkName(entry, topic, nameable)) {
        checkTotal(entry, topic, coveredIds);
      }
    }
    TestSettingsReader.entries(settings).forEach(this::checkSecretPoints);
    checkAttestedShare();
  }

  private static boolean checkName(Fields entry, TopicTotal topic, Collection<LessonMethod> tests) {
    Set<String> matches = new TreeSet<>();
    for (LessonMethod test : tests) {
      if (topic.covers(test)) {
        matches.add(
            Assignment.of(test) instanceof LabAssignment lab
                ? lab.label()
                : TopicTotal.letterOf(test));
      }
    }
    if (matches.isEmpty()) {
      entry.reportError(
          "topic",
          "there is no topic %s; write its tests' letter, or its heading in ./lab test --list"
              .formatted(topic.topic()));
    } else if (matches.size() > 1) {
      entry.reportError(
          "topic",
          "topic %s may mean %s; write its letter, or move it into its lab's entry"
              .formatted(topic.topic(), String.join(" or ", matches)));
    }
    return matches.size() == 1;
  }

  private void checkTotal(Fields entry, TopicTotal topic, Set<String> coveredIds) {
    LabPoints covered = points.counted().only(test -> topic.covers(test.test()));
    for (TestPoints test : covered.tests()) {
      if (!coveredIds.add(test.id())) {
        entry.reportError("topic", "two topics set the points of " + test.id() + "; remove one");
        return;
      }
    }
    int fixedPoints = covered.only(test -> !test.sharesTopicTotal()).maximum();
    boolean isShared = covered.tests().stream().anyMatch(TestPoints::sharesTopicTotal);
    boolean isReached = isShared ? fixedPoints <= topic.points() : fixedPoints == topic.points();
    if (!isReached && !covered.tests().isEmpty()) {
      entry.reportError(
          "points",
          "points is %d, but lessons gives this topic's tests %d; change one of them"
              .formatted(topic.points(), fixedPoints));
    }
  }

  private void checkSecretPoints(Fields entry) {
    String id = entry.text("id");
    Integer secretPoints = entry.integer("secretPoints", 0);
    // The default points of another lab's test are only known when that lab is read.
    List<TestPoints> resolved = points.only(test -> test.id().equals(id)).tests();
    Integer total = entry.integer("points", 0);
    if (!resolved.isEmpty()) {
      total = resolved.getFirst().points();
    }
    if (secretPoints != null && total != null && secretPoints > total) {
      entry.reportError(
          "secretPoints",
          "test %s has %d secretPoints of %d points; lower them, or set its points"
              .formatted(id, secretPoints, total));
    }
  }

  /**
   * Checks that attested tests have at most the rubric's percentage of all points. They rely on the
   * student's process to report its own violations, so a student could cheat in them. Tests that
   * don't count still add to the total, so that a course can teach any one topic.
   */
  private void checkAttestedShare() {
    int maxPercent = rubric.attestedShare();
    Fields source =
        settings.object("attested").has("share") ? settings.object("attested") : settings;
    long totalPoints = 0;
    long attestedPoints = 0;
    List<String> attestedIds = new ArrayList<>();
    for (TestPoints test : points.tests()) {
      totalPoints += test.points();
      if (test.counts() && test.test().attested() && test.points() > 0) {
        attestedPoints += test.points();
        attestedIds.add(test.id());
      }
    }
    if (attestedPoints * 100 > maxPercent * totalPoints) {
      long percentRoundedUp = (attestedPoints * 100 + totalPoints - 1) / totalPoints;
      String remedy =
          "make it no more than %d %%, or say \"attested\": {\"share\": %d}"
              .formatted(maxPercent, percentRoundedUp);
      source.reportError(
          source.has("share") ? "share" : "lessons",
          "%s have %d of %d points, and only the submission's own process can check them; %s"
              .formatted(String.join(", ", attestedIds), attestedPoints, totalPoints, remedy));
    }
  }
}
