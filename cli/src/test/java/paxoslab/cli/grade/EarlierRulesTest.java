package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.course.grading.HandedIn;

/** A lab in a folder of version 1 keeps its rules. Bob's peer is unsafe, and passes 90 of 100. */
@Tag("slow")
class EarlierRulesTest {
  private static final String COURSE =
      """
      {zone: "America/New_York", due: "2020-10-31T23:59:00-04:00", late: {percentPerDay: 10},
       stages: [{stage: one, lessons: "A01 B05"}, {stage: two, lessons: A02}],
       lessons: [{id: A01, points: 90}]}
      """;

  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void gradeFirstStage() throws IOException {
    folder = new GradingFolder(root);
    folder.write("course.json", COURSE);
    folder.handIn("in", "ada");
    HandedIn.promiseBreaker(root.resolve("in"), "bob");
    folder.table("roster.csv", "submission,name,submitted|ada,ada,2020-11-01 23:30|bob,bob,@10-30");
    folder.grade(0, "--in in --out r --stage one --roster roster.csv");
  }

  private void markAsVersion1(String results) throws IOException {
    folder.write(results + "/.folder.json", "{\"version\": 1, \"assumed\": []}");
  }

  @Test
  void labKeepsItsRulesUntilTheCourseStatesALimit() throws IOException {
    assertThat(folder.scores("r")).isEqualTo("ada 90, bob 70");
    markAsVersion1("r");

    assertThat(folder.grade(0, "--out r")).containsOnlyOnce("converted");
    assertThat(folder.grade(0, "--out r")).doesNotContain("converted");
    assertThat(folder.scores("r")).isEqualTo("ada 80, bob 90");

    folder.write("course.json", COURSE.replace("{zone", "{unsafe: {share: 70}, zone"));
    folder.grade(0, "--out r");
    assertThat(folder.scores("r")).isEqualTo("ada 80, bob 70");
  }

  @Test
  void mergeBringsTheRulesOnlyIntoAFolderWithoutThatLab() throws IOException {
    folder.grade(0, "--merge r --out graded");
    markAsVersion1("r");

    folder.grade(0, "--merge r --out graded");
    folder.grade(0, "--merge r --out empty");
    folder.grade(0, "--out empty");

    assertThat(folder.scores("graded")).isEqualTo("ada 90, bob 70");
    assertThat(folder.scores("empty")).isEqualTo("ada 80, bob 90");
  }

  @Test
  void labThatBeginsAfterTheConversionHasTheLimit() throws IOException {
    folder.write(
        "course.json",
        "{labs: [{lab: A, stages: [{stage: all, lessons: 'A01 B05'}], lessons: [{id: A01, points: 90}]}, B]}");
    folder.table("class.csv", "name|ada|bob");
    folder.grade(0, "--out course --roster class.csv");
    markAsVersion1("course");

    folder.grade(0, "--in in --out course --lab A");

    assertThat(folder.scores("course/labs/A")).isEqualTo("ada 100, bob 70");
  }

  @Test
  void appealRewritesTheSumOfALaterStageAlsoInOlderFolders() throws IOException {
    folder.grade(0, "--in in --out elsewhere/r2 --stage two --after r --roster roster.csv");
    folder.grade(0, "--in in --out r2 --stage two --after r --roster roster.csv");
    folder.table("r/changes.csv", "student,points,reason|bob,+7,appeal");
    folder.grade(0, "--out r");
    assertThat(folder.read("elsewhere/r2/sum.csv")).contains("bob,,77,");

    Files.delete(root.resolve("r/.before"));
    markAsVersion1("r");
    markAsVersion1("r2");
    folder.grade(0, "--out r");
    assertThat(folder.read("r2/sum.csv")).contains("bob,,97,");
  }
}
