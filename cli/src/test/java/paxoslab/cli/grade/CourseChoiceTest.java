package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.course.grading.HandedIn;

/**
 * Which course file a grading uses, and what it says about the settings and parts that it skips.
 */
class CourseChoiceTest {
  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void handIn() throws IOException {
    folder = new GradingFolder(root);
    folder.handIn("in", "ada");
  }

  @Test
  void rubricThatReplacesTheCourseFileIsReportedByEveryCommand() throws IOException {
    folder.removePenalty();
    folder.write("other.json", "{\"leaveOut\": \"B C D E F G\"}");

    assertThat(folder.grade(0, "--in in --out r --rubric other.json"))
        .contains("replaces course.json");
    assertThat(folder.grade(0, "--out r")).contains("replaces course.json");
    assertThat(folder.grade(0, "--in in --out s --rubric course.json")).doesNotContain("replaces");
  }

  @Test
  void withoutListedLabsTheOtherSubmittedPartsAreNamed() throws IOException {
    HandedIn.store(root.resolve("in"), "bob");
    Files.delete(root.resolve("course.json"));

    assertThat(folder.grade(0, "--in in --out r"))
        .containsPattern("B.*bob")
        .contains("--lab B")
        .doesNotContain("--lab D");
    assertThat(folder.grade(0, "--in in --out r --lab A")).doesNotContain("--lab B");
    folder.write("course.json", "{\"labs\": \"A\"}");
    assertThat(folder.grade(0, "--in in --out r")).doesNotContain("--lab B");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
  void savedCopyOfAHandWrittenFileGivesTheSameGrades(String encoding) throws IOException {
    String course =
        """
        {"assignment": "Übung {1,}", "leaveOut": "B C D E F G", // don't grade these
         "due": "2020-10-29T23:59:00Z", "late": {"percentPerDay": 12.5,}, /* "hints": "none" */
        }
        """;
    Files.write(root.resolve("course.json"), course.getBytes(encoding));
    folder.table("times.csv", "submission,submitted|ada,@11-01");
    folder.grade(0, "--in in --roster times.csv --out r");
    Files.delete(root.resolve("course.json"));

    folder.grade(0, "--out r");

    // Three days cost 37.5% of 55 points.
    assertThat(folder.scores("r")).isEqualTo("ada 34.38");
    assertThat(folder.read("r/html/students/ada.html")).contains("Übung {1,}", "37.5%");
  }

  @Test
  void twoDifferentCourseFilesNeedAChoice() throws IOException {
    folder.write("desk/course.json", "{\"leaveOut\": \"B C D E F G\"}");
    Lab lab = new Lab(root, new VerdictWorkers());
    String command = "grade --in ../in --out r";

    assertThat(lab.runIn(root.resolve("desk"), command.split(" "))).isEqualTo(2);
    assertThat(lab.err()).contains("--rubric");
    assertThat(lab.runIn(root.resolve("desk"), (command + " --rubric course.json").split(" ")))
        .isZero();
    assertThat(folder.scores("desk/r")).isEqualTo("ada 55");
  }
}
