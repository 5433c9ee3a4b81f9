package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.course.grading.HandedIn;

/** The commands report the settings that do more or less than they seem to. */
class CourseNotesTest {
  @TempDir private Path root;

  private List<String> warnings(String course) throws IOException {
    Path file = Files.writeString(root.resolve("course.json"), course);
    return CourseFile.read(file, root).idleSettings(file, "course.json", List.of());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {topics: [{topic: D}]}                                             | topic D
          {leaveOut: D, topics: [{topic: D, points: 9}]}                     | topic D
          {leaveOut: G, lessons: [{id: G08, partial: true}]}                 | G08
          {leaveOut: B24, lessons: [{id: B24, seeds: 3}]}                    | B24
          {labs: B, lessons: [{id: A01, points: 9}]}                         | A01
          {labs: B, leaveOut: F24}                                           | F24
          {labs: [{lab: A}, {lab: B, lessons: [{id: A01, points: 9}]}]}      | A01
          {labs: [{lab: A, lessons: []}, B], lessons: [{id: A01, seeds: 9}]} | A01
          {labs: [{lab: A, leaveOut: G}], leaveOut: F24}                     | leaveOut
          {labs: [{lab: A, unsafe: {share: 5}}], unsafe: {share: 70}}        | unsafe
          {unsafe: {}}                                                       | unsafe
          {stages: [{stage: One, lessons: A}], lessons: [{id: B01, calls: 9}]} | B01
          {stages: [{stage: One, lessons: "A G"}], leaveOut: G}              | G in stage One
          {laws: {max-law: "A04 F0"}}                                        | F0
          {lessons: [{id: A01, title: Mine}]}                                | title
          """)
  void settingWithoutEffectGetsAWarning(String course, String subject) throws IOException {
    assertThat(warnings(course)).singleElement().asString().contains("course.json:1:", subject);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{leaveOut: 'G K01', lessons: [{id: A01, points: 5}], topics: [{topic: D, points: 99}]}",
        "{labs: [A, {lab: B, unsafe: {}, leaveOut: K01}], unsafe: {share: 70}, leaveOut: G}",
        "{leaveOut: 'B24 G', lessons: [{id: B27}, {id: G01}], laws: {max-law: none}}"
      })
  void effectiveSettingsGetNone(String course) throws IOException {
    assertThat(warnings(course)).isEmpty();
  }

  @Test
  void gradeWarnsAboutASettingWithoutEffect() throws IOException {
    Files.writeString(root.resolve("course.json"), "{topics: [{topic: E}]}");
    Lab lab = new Lab(root, new VerdictWorkers());
    HandedIn.correct(root.resolve("in"), "ada");

    assertThat(lab.run("grade", "--in", "in", "--out", "results")).isZero();
    assertThat(lab.err()).containsPattern("warning: .*topic E");
  }

  @Test
  void stageAndOnlySelectTheListedLabThatHasTheirTests() throws IOException {
    Files.writeString(
        root.resolve("course.json"),
        "{labs: 'A B', stages: [{stage: Peer, lessons: A01}, {stage: Store, lessons: 'K01 K02'}]}");
    Lab lab = new Lab(root, new VerdictWorkers());
    HandedIn.store(root.resolve("in"), "ada");

    for (String options : List.of("--out r1 --stage Store", "--out r1", "--out r2 --only K01")) {
      assertThat(lab.run(("grade --in in " + options).split(" "))).as(lab::err).isZero();
    }

    assertThat(root.resolve("r1/grades.csv")).content().contains(",K01,K02,").doesNotContain("A01");
    assertThat(root.resolve("r2/grades.csv")).content().contains(",K01,").doesNotContain("K02");
  }

  @Test
  void staffCanListTheirHiddenTests() throws IOException {
    Files.createDirectories(root.resolve("reference-solution/src/durable/java/paxoslab/reference"));
    Files.writeString(
        root.resolve("course.json"), "{lessons: [{id: B14, points: 17, visibility: hidden}]}");
    Lab lab = new Lab(root, new VerdictWorkers());

    assertThat(lab.run("test", "--list")).isZero();
    assertThat(lab.out()).containsPattern("B14.* 17");
    assertThat(lab.run("test", "--list", "--only", "B14")).isZero();
    assertThat(lab.out()).containsPattern("B14.* 17");
  }

  @Test
  void resultWithoutARestoredTestIsOpenUntilItIsGradedAgain() throws IOException {
    Path course = root.resolve("course.json");
    Files.writeString(course, "{leaveOut: A01, lessons: [{id: A01, points: 1000}]}");
    Lab lab = new Lab(root, new VerdictWorkers());
    HandedIn.correct(root.resolve("in"), "ada");
    assertThat(lab.run("grade", "--in", "in", "--out", "results")).isZero();

    Files.writeString(course, "{lessons: [{id: A01, points: 1000}]}");

    assertThat(lab.run("grade", "--out", "results")).isEqualTo(1);

    assertThat(lab.out()).contains("A01");
    assertThat(lab.run("grade", "--in", "in", "--out", "results")).isZero();
  }
}
