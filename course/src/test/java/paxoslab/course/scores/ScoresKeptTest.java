package paxoslab.course.scores;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.course.Hold;
import paxoslab.course.Student;
import paxoslab.course.Submission;
import paxoslab.course.grading.HandedIn;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.results.ResultInputs;
import paxoslab.course.rubric.CourseRubric;

/** The files that the staff write and read beside the results. */
class ScoresKeptTest {
  @TempDir private Path root;

  private ResultFolder results() {
    return new ResultFolder(root);
  }

  private static Grade grade(Student student, String version, PointChange... changes)
      throws IOException {
    Path file = Files.createTempFile("ada", ".zip");
    Files.writeString(file, version);
    GradeResult result =
        HandedIn.job(null).notRun(new Submission("ada", file), Status.REFUSED, "empty");
    Files.delete(file);
    return Grade.of(result, student, CourseRubric.DEFAULT, List.of(changes));
  }

  private static Student student(String name, String id) {
    int person = id.isEmpty() ? 1 : Integer.parseInt(id);
    return Student.undated("ada", name, "", id, "", "", "").withPerson(person);
  }

  /** Writes grades, and returns the reasons that the history has now. */
  private List<String> history(Grade... grades) throws IOException {
    ScoreHistory.open(results())
        .append(List.of(grades), List.of(), Instant.EPOCH.atOffset(ZoneOffset.ofHours(2)), "me");
    return Files.readAllLines(root.resolve("history.csv")).stream()
        .skip(1)
        .map(row -> row.replaceFirst("^1970-01-01T02:00:00\\+02:00,me,ada,", ""))
        .toList();
  }

  @Test
  void historyEscapesFormulasAndLogsEachScoreOnce() throws IOException {
    history(grade(student("=1+1", ""), "1"));
    history(grade(student("=1+1", ""), "1"));

    assertThat(root.resolve("history.csv"))
        .hasContent(
            "\uFEFFtime,by,submission,student,before,score,why\n"
                + "1970-01-01T02:00:00+02:00,me,ada,'=1+1,,0,first grade\n");
  }

  @Test
  void historyFollowsACorrectedName() throws IOException {
    PointChange talked = new PointChange(new BigDecimal(15), "talked", "me");
    PointChange bonus = new PointChange(new BigDecimal(5), "bonus", "me");
    history(grade(student("Ada Lovelase", ""), "1", talked));
    history(grade(student("Ada Lovelace", ""), "1", talked));

    assertThat(history(grade(student("Ada King", ""), "2", talked, bonus)))
        .containsExactly("Ada Lovelase,,15,first grade", "Ada King,15,20,changed by hand: bonus");
  }

  @Test
  void gradeThatWasOpenInBetweenIsNoFirstGrade() throws IOException {
    Grade settled = grade(student("Ada", "1"), "1");
    Grade open = settled.withHolds(List.of(new Hold(Hold.Reason.NO_TIME)));
    history(open);
    history(settled);
    history(open);

    assertThat(history(settled))
        .containsExactly(
            "Ada,,0,first grade",
            "Ada,0,,open until the staff have reviewed it",
            "Ada,,0,no longer open");
  }

  private static WrittenScore written(int earned, String version, String... byHand) {
    ResultInputs basis = new ResultInputs("lab", "rubric", "", "A01", version, null);
    List<String> person = List.of("Ada", "", "", "", "");
    return new WrittenScore(
        "ada", person, "1", earned, 15, 0, 0, List.of(byHand), null, basis, false);
  }

  @Test
  void historyListsExactlyTheReasonsForAChange() {
    WrittenScore first = written(10, "1", "+5 talked");

    assertThat(written(12, "2", "+5 talked", "-1 a fault").explainChange(first))
        .isEqualTo("another version counts; changed by hand: a fault");
    assertThat(written(10, "2").explainChange(first)).isEqualTo("a change by hand was undone");
    assertThat(written(12, "1", "+5 talked").explainChange(first)).isEqualTo("graded again");
    assertThat(written(10, "1", "+5 talked").explainChange(first))
        .isEqualTo("the late policy or the free days changed");
  }

  @Test
  void newMemberOfAGroupHasAFirstGrade() throws IOException {
    history(grade(student("Ada", "1"), "1"), grade(student("Max", "2"), "1"));

    assertThat(history(grade(student("Ada", "1"), "1"), grade(student("Zoe", "3"), "1")))
        .containsExactly(
            "Ada,,0,first grade",
            "Max,,0,first grade",
            "Zoe,,0,first grade",
            "Max,0,,the result is missing");
  }

  /** Earlier releases kept no history, or didn't save the details behind a score. */
  @ParameterizedTest
  @ValueSource(strings = {"grades.csv", "history.csv"})
  void previousScoresAreReadFromAnEarlierReleasesTables(String file) throws IOException {
    String name = file.startsWith("grades") ? "name" : "student";
    Files.writeString(root.resolve(file), "\uFEFFsubmission," + name + ",score\nada,ada,12\n");

    assertThat(history(grade(student("Ada", "1"), "1")).get(file.startsWith("grades") ? 0 : 1))
        .isEqualTo("Ada,12,0,the earlier score has no details");
  }

  @Test
  void newGraderVersionIsNotReportedAsADifferentRubric() {
    ResultInputs now = new ResultInputs("lab 2", "rubric 2", "", "A01", "ada", null);

    assertThat(now.differencesTo(new ResultInputs("lab 1", "rubric 1", "", "A01", "ada", null)))
        .containsExactly("another version of Paxos Lab");
    assertThat(now.differencesTo(new ResultInputs("lab 2", "rubric 1", "", "A01", "ada", null)))
        .containsExactly("another rubric");
  }

  @Test
  void corruptResultIsSkippedAndListedAsDamaged() throws IOException {
    Files.createDirectories(results().folderOf("ada"));
    Files.write(results().resultFile("ada"), new byte[] {'{', (byte) 0xff, '}'});

    assertThat(results().readAll()).isEmpty();
    assertThat(results().damagedSubmissions()).containsExactly("ada");
  }
}
