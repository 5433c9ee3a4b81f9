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
import java.util.stream.Collectors;
import paxoslab.course.results.GradeResult.Measure;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.SeedKind;
import paxoslab.course.rubric.Visibility;
import paxoslab.course.scores.Grade;
import paxoslab.diagnose.Hints;
import paxoslab.report.ResultsFile;
import paxoslab.report.ScoredBug;
import paxoslab.wire.Place;

/** Formats one grade for an autograding platform: Gradescope, GitHub Classroom or Autolab. */
record PlatformResults(CourseRubric rubric) {
  private static final Gson ONE_LINE = new GsonBuilder().serializeNulls().create();

  /**
   * Gradescope's results.json, according to its autograder specification.
   *
   * @see <a href="https://gradescope-autograders.readthedocs.io/en/latest/specs/">its pages</a>
   */
  String gradescope(Grade given) {
    // Gradescope requires a score, so an unreadable date causes no late penalty there.
    Grade grade = given.unreadDates().isEmpty() ? given : given.withoutLateDays();
    Grade shown = visibleParts(grade);
    JsonObject all = new JsonObject();
    // Parse the text so that JSON has 10, not 1E+1.
    all.addProperty("score", new BigDecimal(grade.scoreText()));
    all.addProperty("output", incomplete(grade) + summary(shown) + late(shown) + changes(shown));
    all.addProperty("output_format", "text");
    all.addProperty("test_output_format", "text");
    all.addProperty("test_name_format", "text");
    all.addProperty("visibility", Visibility.VISIBLE.toString());
    all.addProperty("stdout_visibility", Visibility.HIDDEN.toString());
    JsonArray tests = new JsonArray();
    for (PartResult part : grade.result().parts()) {
      Visibility when = visibility(part);
      tests.add(
          gradescopeTest(
              grade.result().withoutOthers(part, p -> isVisible(p) || visibility(p) == when)));
    }
    all.add("tests", tests);
    JsonArray leaderboard = new JsonArray();
    for (Measure measure : shown.result().leaderboard()) {
      JsonObject entry = ResultsFile.GSON.toJsonTree(measure).getAsJsonObject();
      entry.addProperty("order", "asc");
      leaderboard.add(entry);
    }
    all.add("leaderboard", leaderboard);
    JsonObject extra = new JsonObject();
    extra.addProperty("lab", grade.result().basis().lab());
    extra.addProperty("days_late", grade.daysLate());
    extra.add("status", ResultsFile.GSON.toJsonTree(grade.result().status()));
    all.add("extra_data", extra);
    return ResultsFile.GSON.toJson(all) + "\n";
  }

  /** Gradescope can't hold a grade, and its score includes tests that the student can't see. */
  private static String incomplete(Grade grade) {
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
    test.addProperty("output", GradeText.inFull(part, rubric.hints()));
    test.add("tags", ResultsFile.GSON.toJsonTree(List.of(part.topic())));
    test.addProperty("visibility", visibility(part).toString());
    return test;
  }

  private static String title(PartResult part) {
    return part.part() == SeedKind.SECRET ? part.title() + " (secret seeds)" : part.title();
  }

  private String summary(Grade grade) {
    return GradeText.bugs(grade.result(), rubric.hints()) + notes(grade);
  }

  private static String notes(Grade grade) {
    String reason = grade.result().reason();
    String state =
        switch (grade.result().status()) {
          case REFUSED, NEEDS_A_LOOK -> "Your submission could not be used.\n" + reason + "\n";
          case CRASHED -> "The grader failed. The staff will look into it.\n";
          case OUT_OF_TIME -> "Your submission ran out of time: " + reason + "\n";
          case GRADED -> "";
        };
    List<String> files = grade.result().leftOut();
    return state
        + (files.isEmpty() ? "" : "Notes on the files:\n  " + String.join("\n  ", files) + "\n");
  }

  private static String late(Grade grade) {
    if (grade.daysLate() == 0) {
      return "";
    }
    String days = ScoredBug.counted(grade.daysLate(), "day") + " late";
    int earned = grade.result().earned();
    return earned == 0
        ? days + ".\n"
        : "%s: %s of %d points remain.\n".formatted(days, grade.inTime().toPlainString(), earned);
  }

  private static String changes(Grade grade) {
    return grade.changes().stream()
        .map(change -> "Changed by the staff: %s, %s\n".formatted(change.signed(), change.reason()))
        .collect(Collectors.joining());
  }

  /**
   * The result that a runner of GitHub Classroom's autograding passes to its reporter: version,
   * status, points and one entry for each test. The reporter sums the entries' scores.
   */
  String classroom(Grade whole) {
    Grade grade = visibleParts(whole);
    boolean graded = grade.result().status() == Status.GRADED;
    List<PartResult> shown = grade.result().parts();
    boolean all = shown.stream().allMatch(PartResult::passed);
    JsonObject result = new JsonObject();
    result.addProperty("version", 1);
    String verdict = all ? "pass" : "fail";
    result.addProperty("status", graded ? verdict : "error");
    result.addProperty("max_score", grade.result().points());
    JsonArray tests = new JsonArray();
    shown.forEach(part -> tests.add(classroomTest(grade, part, graded)));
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

  private JsonObject classroomTest(Grade grade, PartResult part, boolean graded) {
    JsonObject test = new JsonObject();
    test.addProperty("name", part.label() + " " + title(part));
    String failure = graded || part.wasRun() ? "fail" : "error";
    test.addProperty("status", part.passed() ? "pass" : failure);
    test.addProperty("score", part.earned());
    test.addProperty("max_score", part.points());
    String message = part.wasRun() ? GradeText.inFull(part, rubric.hints()) : notes(grade);
    test.addProperty("message", part.passed() ? null : message);
    test.addProperty("test_code", "./lab test --only " + part.lesson());
    Optional<Place> place = Place.of(permittedLocation(part));
    test.addProperty("filename", place.map(Place::file).orElse(""));
    test.addProperty("line_no", place.map(Place::line).orElse(0));
    test.addProperty("execution_time", 0);
    return test;
  }

  /** The failing line in the student's code; empty if it is unknown or the course hides it. */
  private String permittedLocation(PartResult part) {
    String where = part.failure() == null ? null : part.failure().where();
    return where == null || rubric.hints() == Hints.NONE ? "" : where;
  }

  private Grade visibleParts(Grade grade) {
    return grade.only(this::isVisible, rubric);
  }

  private boolean isVisible(PartResult part) {
    return visibility(part) == Visibility.VISIBLE;
  }

  private Visibility visibility(PartResult part) {
    return rubric.visibility(part.lesson(), part.part());
  }

  /** A text report whose last line is for Autolab, with a score per topic (its "problems"). */
  String autolab(Grade whole) {
    Grade grade = visibleParts(whole);
    StringBuilder out = new StringBuilder(summary(grade)).append('\n');
    Map<String, Integer> scores = new LinkedHashMap<>();
    for (PartResult part : grade.result().parts()) {
      out.append(row(part)).append('\n');
      scores.merge(part.topic(), part.earned(), Integer::sum);
    }
    JsonObject last = new JsonObject();
    last.add("scores", ONE_LINE.toJsonTree(scores));
    JsonArray scoreboard = new JsonArray();
    scoreboard.add(grade.result().earned());
    grade.result().leaderboard().forEach(measure -> scoreboard.add(measure.value()));
    last.add("scoreboard", scoreboard);
    return out.append('\n').append(ONE_LINE.toJson(last)).append('\n').toString();
  }

  private String row(PartResult part) {
    String why =
        part.passed()
            ? ""
            : "  " + GradeText.why(part, rubric.hints()).lines().findFirst().orElse("");
    return "%s  %-10s %3d / %-3d  %s%s"
        .formatted(
            part.passed() ? "ok  " : "FAIL",
            part.label(),
            part.earned(),
            part.points(),
            part.title(),
            why);
  }
}
