package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.course.grading.HandedIn;

/** A submission that is added later gets the dates that the roster had for it. */
@Tag("slow")
class LaterSubmissionTest {
  private static final String COURSE =
      """
      {"late": {"percentPerDay": 20}, "labs": [
        {"lab": "A", "weight": 60, "due": "2020-10-01T22:00:00Z",
         "leaveOut": "A02 A03 A04 A05 A06 A07 A08 A09 A1 B C D E F G"},
        {"lab": "B", "weight": 40, "due": "2020-11-01T22:00:00Z",
         "leaveOut": "L M N O S K02 K03 K04 K05"}]}
      """;

  @TempDir private Path root;
  private Lab lab;

  @BeforeEach
  void handIn() throws IOException {
    lab = new Lab(root, new VerdictWorkers());
    Files.writeString(root.resolve("course.json"), COURSE);
    HandedIn.correct(root.resolve("in"), "ada");
    HandedIn.correct(root.resolve("later"), "zoe");
    HandedIn.store(root.resolve("stores"), "zoe");
  }

  /** Writes the roster; | separates its rows. */
  private void roster(String rows) throws IOException {
    Files.writeString(root.resolve("roster.csv"), rows.replace('|', '\n') + "\n");
  }

  private String grade(String arguments) throws IOException {
    assertThat(lab.run(("grade --out r " + arguments).split(" ")))
        .as(lab.out() + lab.err())
        .isZero();
    return Files.readString(root.resolve("r/grades.csv"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "submission,name,submitted|ada,Ada,|zoe,Zoe Zed,2020-10-03T10:00Z; 36",
        "submission,submitted|ada,|zoe,2020-10-03T10:00Z; 36",
        "name,login,submitted|Ada,ada,|Zoe Zed,ZOE,2020-10-03T10:00Z; 36",
        "submission,name,submitted|ada,Kim Lee,|zoe,Kim Lee,2020-10-03T10:00Z; 36",
        "submission,submitted,due|ada,,|zoe,2020-10-03T10:00Z,2020-10-02T22:00Z; 48",
        "submission,submitted,late_days|ada,,|zoe,2020-10-03T10:00Z,1; 48"
      })
  void rosterDatesApplyToALaterSubmission(String rows, int points) throws IOException {
    roster(rows);
    grade("--in in --roster roster.csv");
    grade("--in in");

    assertThat(grade("later/zoe")).contains(",%d,,%d".formatted(points, points));
  }

  @Test
  void datesOfANamelessRowApplyToALaterSubmissionInASingleLabFolder() throws IOException {
    roster("submission,submitted|ada,|zoe,2020-10-03T10:00Z");
    grade("--lab A --in in --roster roster.csv");

    assertThat(grade("--lab A later/zoe")).contains("zoe,zoe,,graded,3,");
  }

  @Test
  void timeIsKeptForALabWithoutSubmissions() throws IOException {
    roster("submission,name|ada,Ada|zoe,Zoe");
    grade("--in in later/zoe --roster roster.csv");
    roster("submission,name,submitted|ada,Ada,|zoe,Zoe,2020-11-02T10:00Z");
    grade("--in in --roster roster.csv");

    assertThat(grade("stores/zoe")).contains("Zoe,,60,32,92");
  }

  @Test
  void laterTableCorrectsOnlyTheColumnsThatItHas() throws IOException {
    roster("submission,name,submitted|ada,Ada,|zoe,Zoe,2020-10-04T10:00Z");
    grade("--in in --roster roster.csv");
    roster("submission,name,submitted|ada,Ada,|zoe,Zoe,2020-10-02T10:00Z");
    grade("--in in --roster roster.csv");
    roster("submission,name|ada,Ada|zoe,Zoe");
    grade("--in in --roster roster.csv");

    assertThat(grade("later/zoe")).contains("Zoe,,48,,48");
  }

  @Test
  void timeIsUsedOnceAndNotForTheNextLab() throws IOException {
    roster("submission,name,submitted|ada,Ada,|zoe,Zoe,2020-11-02T10:00Z");
    grade("--in in --roster roster.csv");
    grade("later/zoe");
    grade("--in in --roster roster.csv");

    assertThat(grade("stores/zoe")).contains("Zoe,,0,40,40");
  }

  @Test
  void rowForAnotherSubmissionOfTheSameStudentStaysPending() throws IOException {
    HandedIn.store(root.resolve("in"), "zoe1");
    roster("submission,email,submitted|zoe1,z@x,2020-10-01T10:00Z|zoe,z@x,2020-11-02T10:00Z");
    grade("--in in --roster roster.csv");

    assertThat(grade("stores/zoe --lab B")).contains("z@x,60,32,92");
  }

  @Test
  void datesSurviveAMerge() throws IOException {
    roster("submission,name,submitted|ada,Ada,|zoe,Zoe,2020-10-03T10:00Z");
    lab.run("grade", "--in", "in", "--roster", "roster.csv", "--out", "part");
    grade("--merge part");

    assertThat(grade("later/zoe")).contains("Zoe,,36,,36");
  }
}
