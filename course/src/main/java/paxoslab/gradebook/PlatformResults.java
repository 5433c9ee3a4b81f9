package paxoslab.gradebook;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.course.results.GradeResult.Measure;
import paxoslab.course.results.GradeResult.PartFailure;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.SeedKind;
import paxoslab.course.rubric.Visibility;
import paxoslab.course.scores.Grade;
import paxoslab.diagnose.Hints;
import paxoslab.report.ResultsFile;
import paxoslab.util.Phrases;
import paxoslab.wire.Location;
import paxoslab.wire.Place;

/**
 * Formats one grade for an autograding platform: Gradescope, GitHub Classroom or Autolab.
 *
 * <p>Each entry in the output is a <i>part</i>: the result of one test on either its visible or its
 * secret seeds. The rubric says when students may see a part. Gradescope hides entries itself, so
 * it gets all parts with their visibility, but its summary mentions only the visible ones.
 * Classroom and Autolab get only the parts that students may see by now, without the late penalty.
 */
record PlatformResults(CourseRubric rubric, Audience students) {
  private static final Gson ONE_LINE = new GsonBuilder().serializeNulls().create();

  /**
   * Gradescope's results.json, according to its autograder specification.
   *
   * @see <a href="https://gradescope-autograders.readthedocs.io/en/latest/specs/">the
   *     specification</a>
   */
  String gradescope(Grade grade) {
    Grade visible = visibleParts(grade);
    JsonObject json = new JsonObject();
    // Parse the text so that JSON has 10, not 1E+1.
    json.addProperty("score", new BigDecimal(grade.scoreText()));
    String withheld = GradeText.withheldResults(visible.result(), grade.result());
    json.addProperty(
        "output",
        timeoutWarning(grade)
            + summary(visible)
            + lateNote(visible)
            + manualChangeNotes(visible)
            + (withheld.isEmpty() ? "" : withheld + "\n"));
    json.addProperty("output_format", "text");
    json.addProperty("test_output_format", "text");
    json.addProperty("test_name_format", "text");
    json.addProperty("visibility", Visibility.VISIBLE.toString());
    json.addProperty("stdout_visibility", Visibility.HIDDEN.toString());
    json.add("tests", gradescopeTests(grade));
    json.add("leaderboard", gradescopeLeaderboard(visible));
    JsonObject extra = new JsonObject();
    extra.addProperty("lab", grade.result().inputs().lab());
    extra.addProperty("days_late", grade.daysLate());
    extra.add("status", ResultsFile.GSON.toJsonTree(grade.result().status()));
    if (grade.safety().isUnsafe()) {
      extra.add("unsafe", ResultsFile.unsafe(grade.safety()));
    }
    json.add("extra_data", extra);
    return ResultsFile.GSON.toJson(json) + "\n";
  }

  private JsonArray gradescopeTests(Grade grade) {
    JsonArray tests = new JsonArray();
    for (PartResult part : grade.result().parts()) {
      // A failure may say "The same bug as in X", which must not reveal a part that is still
      // hidden.
      Visibility visibility = visibility(part);
      Predicate<PartResult> mayBeMentioned =
          other -> isVisible(other) || visibility(other) == visibility;
      tests.add(gradescopeTest(grade.result().withoutHiddenReference(part, mayBeMentioned)));
    }
    gradescopeLimit(grade).ifPresent(tests::add);
    return tests;
  }

  /**
   * The summary can't explain a limit whose violation students see only later. So an entry without
   * points does, and appears together with the violation.
   */
  private Optional<JsonObject> gradescopeLimit(Grade grade) {
    if (grade.safety().cost() == 0 || visibleParts(grade).safety().isUnsafe()) {
      return Optional.empty();
    }
    Visibility earliest = Visibility.HIDDEN;
    for (Visibility visibility : List.of(Visibility.AFTER_PUBLISHED, Visibility.AFTER_DUE_DATE)) {
      if (partsWith(visibility, grade).safety().isUnsafe()) {
        earliest = visibility;
      }
    }
    JsonObject entry = new JsonObject();
    entry.addProperty("name", GradeText.UNSAFE_LIMIT);
    entry.addProperty("number", "unsafe");
    entry.addProperty("score", 0);
    entry.addProperty("max_score", 0);
    entry.addProperty("status", "failed");
    entry.add("tags", new JsonArray());
    entry.addProperty(
        "output",
        "A run violates a safety rule, which limits the points to %d %%."
                .formatted(grade.safety().share())
            + notedSafetyViolations(partsWith(earliest, grade)));
    entry.addProperty("visibility", earliest.toString());
    return Optional.of(entry);
  }

  private static JsonArray gradescopeLeaderboard(Grade grade) {
    JsonArray leaderboard = new JsonArray();
    for (Measure measure : grade.result().leaderboard()) {
      JsonObject entry = ResultsFile.GSON.toJsonTree(measure).getAsJsonObject();
      entry.addProperty("order", "asc");
      leaderboard.add(entry);
    }
    return leaderboard;
  }

  /**
   * Warns if the grader ran out of time. Gradescope can't put the grade on hold, and the student
   * may not see the tests that didn't run.
   */
  private static String timeoutWarning(Grade grade) {
    return grade.result().status() == Status.OUT_OF_TIME
        ? "This score is incomplete: the grader ran out of time, which can happen to correct code. Ask the staff to grade it again with a higher limit.\n\n"
        : "";
  }

  private JsonObject gradescopeTest(PartResult part) {
    JsonObject test = new JsonObject();
    test.addProperty("name", title(part));
    test.addProperty("number", part.label());
    test.addProperty("score", part.earned());
    test.addProperty("max_score", part.points());
    test.addProperty("status", part.passed() ? "passed" : "failed");
    PartFailure failure = part.failure();
    String rerun =
        failure == null || rubric.isWithheld(part.lesson())
            ? ""
            : "\nTo run it: "
                + GradeText.rerunCommand(/* staff= */ false, part.lesson(), failure.seed())
                + "\n";
    test.addProperty("output", GradeText.failureDetails(part, rubric.hints()) + rerun);
    test.add("tags", ResultsFile.GSON.toJsonTree(List.of(part.topic())));
    test.addProperty("visibility", visibility(part).toString());
    return test;
  }

  private static String title(PartResult part) {
    return part.part() == SeedKind.SECRET ? part.title() + " (secret seeds)" : part.title();
  }

  private String summary(Grade grade) {
    String unsafe = grade.safety().isUnsafe() ? describeUnsafe(grade) + "\n" : "";
    return GradeText.bugList(grade.result(), rubric.hints()) + unsafe + submissionNotes(grade);
  }

  private String describeUnsafe(Grade grade) {
    return grade.safety().describe() + notedSafetyViolations(grade);
  }

  /** Lines to append, each of which begins with a line feed. */
  private String notedSafetyViolations(Grade grade) {
    return GradeText.notedSafetyViolations(grade, rubric.hints()).stream()
        .map(sentence -> "\n" + sentence)
        .collect(Collectors.joining());
  }

  /**
   * Says why the submission wasn't fully graded, if so, and which files were ignored or repaired.
   */
  private static String submissionNotes(Grade grade) {
    String reason = grade.result().reason();
    String statusNote =
        switch (grade.result().status()) {
          case NOT_SUBMITTED -> "Nothing was submitted.\n";
          case REFUSED, NEEDS_A_LOOK -> "Your submission could not be used.\n" + reason + "\n";
          case CRASHED -> "The grader failed. The staff will look into it.\n";
          case OUT_OF_TIME -> "Your submission ran out of time: " + reason + "\n";
          case GRADED -> "";
        };
    List<String> fileNotes = grade.result().leftOut();
    return statusNote
        + (fileNotes.isEmpty()
            ? ""
            : "Notes on the files:\n  " + String.join("\n  ", fileNotes) + "\n");
  }

  private static String lateNote(Grade grade) {
    if (grade.daysLate() == 0) {
      return "";
    }
    String days = Phrases.count(grade.daysLate(), "day") + " late";
    int earned = grade.safety().earned();
    return earned == 0
        ? days + ".\n"
        : "%s: %s of %d points remain.\n"
            .formatted(days, grade.pointsAfterPenalty().toPlainString(), earned);
  }

  private static String manualChangeNotes(Grade grade) {
    return grade.changes().stream()
        .map(change ->
            "Changed by the staff: %s, %s\n".formatted(change.signedPoints(), change.reason()))
        .collect(Collectors.joining());
  }

  /**
   * The result that a runner of GitHub Classroom's autograding passes to its reporter: version,
   * status, points and one entry for each test. The reporter sums the entries' scores.
   */
  String classroom(Grade fullGrade) {
    Grade grade = students.visibleGrade(fullGrade, rubric);
    boolean ranAllTests = grade.result().status() == Status.GRADED;
    List<PartResult> parts = grade.result().parts();
    boolean allPassed = parts.stream().allMatch(PartResult::passed);
    JsonObject result = new JsonObject();
    result.addProperty("version", 1);
    String verdict = allPassed ? "pass" : "fail";
    result.addProperty("status", ranAllTests ? verdict : "error");
    result.addProperty("max_score", grade.result().points());
    JsonArray tests = new JsonArray();
    parts.forEach(part -> tests.add(classroomTest(grade, part, ranAllTests)));
    if (grade.safety().cost() > 0) {
      tests.add(classroomLimit(grade));
    }
    result.add("tests", tests);
    return ONE_LINE.toJson(result) + "\n";
  }

  /**
   * The {@link #classroom} result as a workflow step's output line: {@code cat} it to {@code
   * $GITHUB_OUTPUT}.
   */
  String classroomOutput(Grade grade) {
    byte[] json = classroom(grade).strip().getBytes(StandardCharsets.UTF_8);
    return "result=" + Base64.getEncoder().encodeToString(json) + "\n";
  }

  private JsonObject classroomLimit(Grade grade) {
    JsonObject entry = new JsonObject();
    entry.addProperty("name", GradeText.UNSAFE_LIMIT);
    entry.addProperty("status", "fail");
    entry.addProperty("score", -grade.safety().cost());
    entry.addProperty("max_score", 0);
    entry.addProperty("message", describeUnsafe(grade));
    entry.addProperty("test_code", "./lab test");
    return entry;
  }

  private JsonObject classroomTest(Grade grade, PartResult part, boolean ranAllTests) {
    JsonObject test = new JsonObject();
    test.addProperty("name", part.label() + " " + title(part));
    String failedStatus = ranAllTests || part.wasRun() ? "fail" : "error";
    test.addProperty("status", part.passed() ? "pass" : failedStatus);
    test.addProperty("score", part.earned());
    test.addProperty("max_score", part.points());
    String message =
        part.wasRun() ? GradeText.failureDetails(part, rubric.hints()) : submissionNotes(grade);
    test.addProperty("message", part.passed() ? null : message);
    test.addProperty("test_code", "./lab test --only " + part.lesson());
    Optional<Place> place = Place.of(permittedLocation(part));
    test.addProperty("filename", place.map(Place::file).orElse(""));
    test.addProperty("line_no", place.map(Place::line).orElse(0));
    test.addProperty("execution_time", 0);
    return test;
  }

  /** The failing line in the student's code; empty if it is unknown or the course hides it. */
  private @Nullable Location permittedLocation(PartResult part) {
    return part.failure() == null || rubric.hints() == Hints.NONE
        ? null
        : part.failure().location();
  }

  private Grade visibleParts(Grade grade) {
    return partsWith(Visibility.VISIBLE, grade);
  }

  private Grade partsWith(Visibility visibility, Grade grade) {
    return grade.restrictedTo(part -> visibility(part) == visibility, rubric);
  }

  private boolean isVisible(PartResult part) {
    return visibility(part) == Visibility.VISIBLE;
  }

  private Visibility visibility(PartResult part) {
    return rubric.visibility(part.lesson(), part.part());
  }

  /** A text report whose last line is for Autolab, with a score per topic (its "problems"). */
  String autolab(Grade fullGrade) {
    Grade grade = students.visibleGrade(fullGrade, rubric);
    StringBuilder out = new StringBuilder(summary(grade)).append('\n');
    Map<String, Integer> scores = new LinkedHashMap<>();
    for (PartResult part : grade.result().parts()) {
      out.append(autolabRow(part)).append('\n');
      scores.merge(part.topic(), part.earned(), Integer::sum);
    }
    // Autolab knows only the topics, so the limit's cost comes off them, in order.
    int cost = grade.safety().cost();
    for (Map.Entry<String, Integer> topic : scores.entrySet()) {
      int deducted = Math.min(cost, topic.getValue());
      topic.setValue(topic.getValue() - deducted);
      cost -= deducted;
    }
    JsonObject lastLine = new JsonObject();
    lastLine.add("scores", ONE_LINE.toJsonTree(scores));
    JsonArray scoreboard = new JsonArray();
    scoreboard.add(grade.safety().earned());
    grade.result().leaderboard().forEach(measure -> scoreboard.add(measure.value()));
    lastLine.add("scoreboard", scoreboard);
    return out.append('\n').append(ONE_LINE.toJson(lastLine)).append('\n').toString();
  }

  private String autolabRow(PartResult part) {
    String reason =
        part.passed()
            ? ""
            : "  " + GradeText.failureSummary(part, rubric.hints()).lines().findFirst().orElse("");
    return "%s  %-10s %3d / %-3d  %s%s"
        .formatted(
            part.passed() ? "ok  " : "FAIL",
            part.label(),
            part.earned(),
            part.points(),
            part.title(),
            reason);
  }
}
