package paxoslab.gradebook;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.PointChange;
import paxoslab.diagnose.Hints;
import paxoslab.graded.GradedSuite;

class PlatformResultsTest {
  private static final CourseRubric RUBRIC = Graded.rubric(Hints.FULL);
  private static final Grade GRADE = Graded.grade(Graded.result("ada"), RUBRIC, null);
  private static final Grade REFUSED = Graded.grade(Graded.refused("bob"), RUBRIC, null);

  private final PlatformResults forms = new PlatformResults(RUBRIC, Graded.BEFORE_DUE);

  private static JsonObject json(String text) {
    return JsonParser.parseString(text).getAsJsonObject();
  }

  private static JsonObject test(JsonObject all, int index) {
    return all.getAsJsonArray("tests").get(index).getAsJsonObject();
  }

  @Test
  void gradescopeOutputFollowsItsSpecification() {
    GradescopeFormat.require(json(forms.gradescope(GRADE)));
    GradescopeFormat.require(json(forms.gradescope(REFUSED)));
  }

  @Test
  void gradescopeShowsSecretPartsAfterTheDueDate() {
    JsonObject all = json(forms.gradescope(GRADE));

    assertThat(all.get("score").getAsInt()).isEqualTo(5);
    assertThat(all.get("output").getAsString()).contains("12 points", "maximum is 20");
    assertThat(test(all, 1).get("visibility").getAsString()).isEqualTo("visible");
    assertThat(test(all, 4).get("visibility").getAsString()).isEqualTo("after_due_date");
    assertThat(test(all, 4).get("number").getAsString()).isEqualTo("B05 secret");
    assertThat(
            all.getAsJsonArray("leaderboard").get(0).getAsJsonObject().get("value").getAsDouble())
        .isEqualTo(9.07);
  }

  @Test
  void gradescopeRevealsNoMoreThanTheHintLevelAllows() {
    CourseRubric silent = Graded.rubric(Hints.NONE);
    JsonObject all =
        json(
            new PlatformResults(silent, Graded.BEFORE_DUE)
                .gradescope(Graded.grade(Graded.result("ada"), silent, null)));

    assertThat(test(all, 1).get("output").getAsString())
        .contains("NONE-BLOCK", "1 of 2 seeds fails")
        .doesNotContain("FULL-BLOCK", "PaxosPeer.java:88");
    assertThat(test(json(forms.gradescope(GRADE)), 1).get("output").getAsString())
        .contains("FULL-BLOCK", "PaxosPeer.java:88");
    assertThat(test(all, 2).get("output").getAsString()).contains("The same bug as in B05.");
  }

  /** The wording is that of {@code ./lab test}. */
  @Test
  void summaryBeginsWithTheBugs() {
    String output = json(forms.gradescope(GRADE)).get("output").getAsString();

    assertThat(output)
        .startsWith("1 problem costs 10 of 12 points in 2 tests.\n\n1  seen")
        .contains("\n   PaxosPeer.java:88, 10 points, 2 tests\n");
    // Autolab has only the visible results, so it doesn't name the maximum with the others.
    assertThat(forms.autolab(GRADE))
        .startsWith(output.substring(0, output.indexOf("This feedback")));
  }

  @Test
  void gradescopeShowsLateDaysAndTheirPenalty() {
    Grade late = Graded.grade(Graded.result("ada"), RUBRIC, Graded.DUE.plusSeconds(90_000));
    JsonObject all = json(forms.gradescope(late));

    assertThat(all.get("score").getAsInt()).isEqualTo(4);
    assertThat(all.get("output").getAsString()).contains("2 days late: 1.6 of 2 points remain.");
    assertThat(forms.autolab(late))
        .as("Autolab counts lateness")
        .doesNotContain(" late", "5 points");
  }

  @Test
  void manualPointsAreListedSeparatelyFromTheLatePenalty() {
    Grade late = Graded.grade(Graded.result("ada"), RUBRIC, Graded.DUE.plusSeconds(90_000));
    PointChange change = new PointChange(BigDecimal.TEN, "clear comments", "me");
    JsonObject all =
        json(forms.gradescope(Grade.of(late.result(), late.student(), RUBRIC, List.of(change))));

    assertThat(all.get("score").getAsInt()).isEqualTo(14);
    assertThat(all.get("output").getAsString())
        .contains("1.6 of 2 points remain.\nChanged by the staff: +10, clear comments\n");
  }

  /** One test is hidden, and another failed because of the same bug. */
  @Test
  void outputForStudentsNeverMentionsHiddenParts(@TempDir Path folder) throws IOException {
    String text =
        """
        {"due": "2026-10-01T22:00:00Z", "late": {"percentPerDay": 10},
         "lessons": [{"id": "B05", "visibility": "hidden"}]}\
        """;
    CourseRubric rubric =
        CourseRubric.read(
            Files.writeString(folder.resolve("rubric.json"), text),
            /* lab= */ "",
            GradedSuite.lessons(),
            GradedSuite.lessons(),
            folder);
    Grade out = Graded.grade(Graded.outOfTime("ada"), rubric, Graded.DUE.plusSeconds(90_000));
    PlatformResults some = new PlatformResults(rubric, Graded.BEFORE_DUE);
    JsonObject gradescope = json(some.gradescope(out));

    for (String read :
        List.of(
            gradescope.get("output").getAsString(),
            test(gradescope, 2).get("output").getAsString(),
            some.autolab(out),
            some.classroom(out),
            new JUnitXml(
                    Audience.forStudents(Graded.DUE, false, null).visibleGrade(out, rubric),
                    Hints.FULL)
                .document())) {
      assertThat(read).doesNotContain("B05", "of 5 parts", "of 20", "of 5 points", "secret");
    }
    assertThat(some.autolab(out)).contains("B06");
  }

  @Test
  void gradescopeFlagsAScoreWhoseSecretRunsRanOutOfTime() {
    JsonObject all = json(forms.gradescope(Graded.grade(Graded.outOfTime("ada"), RUBRIC, null)));

    assertThat(all.get("output").getAsString()).contains("out of time");
    assertThat(all.getAsJsonObject("extra_data").get("status").getAsString())
        .isEqualTo("out-of-time");
    assertThat(forms.gradescope(GRADE)).doesNotContain("out of time");
  }

  @Test
  void aRoundScoreIsAPlainNumber() {
    PointChange change = new PointChange(BigDecimal.valueOf(5), "a bonus", "");
    Grade ten = Grade.of(GRADE.result(), GRADE.student(), RUBRIC, List.of(change));

    assertThat(forms.gradescope(ten)).contains("\n  \"score\": 10,\n");
  }

  @Test
  void locationOfAnUnimplementedMethodIsNotRepeated() {
    assertThat(forms.autolab(Graded.grade(Graded.unwritten("ada"), RUBRIC, null)))
        .contains("\n   5 points, 1 test\n")
        .doesNotContain("PaxosPeer.accept, PaxosPeer.java:88");
  }

  @Test
  void outputForARejectedSubmissionGivesTheReason() {
    JsonObject all = json(forms.gradescope(REFUSED));

    assertThat(all.get("score").getAsInt()).isZero();
    assertThat(all.get("output").getAsString()).contains("could not be used", "PaxosPeer.java:1:");
  }

  @Test
  void graderCrashIsReportedWithoutItsDetails() {
    GradeResult all = Graded.refused("bob");
    GradeResult crashed =
        new GradeResult(
            "bob",
            all.inputs(),
            all.graded(),
            Status.CRASHED,
            "the worker ended with status 2: /staff/secret",
            null,
            List.of(),
            null,
            0,
            all.parts(),
            List.of(),
            /* leftOutTests= */ null);

    assertThat(forms.gradescope(Graded.grade(crashed, RUBRIC, null)))
        .contains("The grader failed")
        .doesNotContain("/staff");
  }

  @Test
  void classroomsOutputIsItsResultInBase64() {
    String output = forms.classroomOutput(GRADE);
    assertThat(output).matches("result=[A-Za-z0-9+/=]+\n");
    byte[] decoded = Base64.getDecoder().decode(output.substring(7).strip());

    JsonObject result = json(new String(decoded, StandardCharsets.UTF_8));
    assertThat(result).isEqualTo(json(forms.classroom(GRADE)));
    assertThat(result.get("version").getAsInt()).isEqualTo(1);
    assertThat(result.get("status").getAsString()).isEqualTo("fail");
    assertThat(result.getAsJsonArray("tests"))
        .as("what is not for students yet is not in their repository")
        .hasSize(3)
        .noneMatch(test -> test.toString().contains("HIDDEN-TEXT"));
    assertThat(result.get("max_score").getAsInt()).isEqualTo(12);
    JsonObject failed = test(result, 1);
    assertThat(failed.get("status").getAsString()).isEqualTo("fail");
    assertThat(failed.get("score").getAsInt()).isZero();
    assertThat(failed.get("line_no").getAsInt()).isEqualTo(88);
    assertThat(json(forms.classroom(REFUSED)).get("status").getAsString()).isEqualTo("error");
  }

  @Test
  void autolabsLastLineHasAScoreForEachProblem() {
    String text = forms.autolab(GRADE);
    String last = text.lines().reduce((_, b) -> b).orElseThrow();

    assertThat(json(last).getAsJsonObject("scores"))
        .isEqualTo(json("{\"One proposer\": 2, \"Rivals\": 0}"));
    assertThat(json(last).getAsJsonArray("scoreboard").get(0).getAsInt()).isEqualTo(2);
    assertThat(text).doesNotContain("HIDDEN-TEXT");
    assertThat(forms.autolab(REFUSED)).contains("PaxosPeer.java:1:");
  }
}
