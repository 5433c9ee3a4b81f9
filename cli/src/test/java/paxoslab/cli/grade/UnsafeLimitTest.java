package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.course.grading.HandedIn;
import paxoslab.gradebook.GradescopeFormat;

/** Bob's peer violates safety in B05, and so earns 90 of 100 points in the tests. */
class UnsafeLimitTest {
  private static final String COURSE =
      """
      {%s, stages: [{stage: all, lessons: "A01 B05"}], due: "2020-10-29T23:59:00Z",
       lessons: [{id: A01, points: 90}, {id: B05 %s}]}
      """;

  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void handIn() throws IOException {
    folder = new GradingFolder(root);
    folder.handIn("in", "ada");
    HandedIn.promiseBreaker(root.resolve("in"), "bob");
  }

  private void writeCourse(String settings, String settingsOfB05) throws IOException {
    folder.write("course.json", COURSE.formatted(settings, settingsOfB05));
  }

  private static JsonObject json(String text) {
    return JsonParser.parseString(text).getAsJsonObject();
  }

  @Test
  void limitComesBeforePenaltyAndAppealAndCanChangeAfterGrading() throws IOException {
    String late = "late: {percentPerDay: 10}";
    writeCourse(late + ", unsafe: {share: 100}", "");
    folder.table("roster.csv", "submission,name,submitted|ada,ada,@10-28|bob,bob,@10-30");
    assertThat(folder.grade(0, "--in in --out r --roster roster.csv"))
        .containsPattern("bob .*unsafe");
    assertThat(folder.scores("r")).isEqualTo("ada 100, bob 81");
    assertThat(folder.read("r/html/index.html")).contains("1 unsafe");
    folder.table("r/changes.csv", "student,points,reason|bob,+20,explained the bug");
    writeCourse(late, "");
    folder.grade(0, "--out r");
    assertThat(folder.scores("r")).isEqualTo("ada 100, bob 83");
    assertThat(folder.read("r/grades.csv")).contains(",83,70,100,");
    assertThat(json(folder.read("r/submissions/bob/result.json")).get("earned").getAsInt())
        .isEqualTo(70);

    writeCourse(late + ", unsafe: {share: 70}, labs: [{lab: A, unsafe: {}}]", "");
    folder.grade(0, "--out r");
    assertThat(folder.scores("r")).isEqualTo("ada 100, bob 101");
    assertThat(json(folder.read("r/submissions/bob/result.json")).get("earned").getAsInt())
        .isEqualTo(90);
    assertThat(folder.read("r/history.csv")).containsPattern("83,101,.*unsafe");
  }

  @Test
  void everyPlatformGetsTheLimitedScore() throws IOException {
    writeCourse("hints: full", "");

    folder.grade(0, "--in in --out r --format gradescope,classroom,autolab");

    assertThat(json(folder.read("r/gradescope/bob.json")).get("score").getAsInt()).isEqualTo(70);
    assertThat(
            json(folder.read("r/classroom/bob.json")).getAsJsonArray("tests").asList().stream()
                .mapToInt(test -> test.getAsJsonObject().get("score").getAsInt())
                .sum())
        .isEqualTo(70);
    String lastLine = folder.read("r/autolab/bob.txt").lines().reduce("", (_, later) -> later);
    assertThat(
            json(lastLine).getAsJsonObject("scores").asMap().values().stream()
                .mapToInt(JsonElement::getAsInt)
                .sum())
        .isEqualTo(70);
  }

  @Test
  void violationLimitsWhatStudentsSeeOnlyOnceItIsVisible() throws IOException {
    writeCourse("hints: full", ", visibility: after_published");

    folder.grade(0, "--in in --out r --format csv,html,gradescope");
    assertThat(folder.scores("r")).isEqualTo("ada 100, bob 70");
    assertThat(folder.read("r/html/students/bob.html"))
        .contains("90 of 90")
        .doesNotContain("promise-kept", "70 %");
    assertThat(json(folder.read("r/gradescope/bob.json")).get("output").getAsString())
        .doesNotContain("promise-kept", "70 %");

    GradescopeFormat.require(json(folder.read("r/gradescope/bob.json")));
    List<JsonElement> entries =
        json(folder.read("r/gradescope/bob.json")).getAsJsonArray("tests").asList();
    assertThat(entries)
        .filteredOn(entry -> entry.toString().contains("70 %"))
        .singleElement()
        .matches(entry -> entry.toString().contains("after_published"));

    folder.grade(0, "--out r --publish");
    assertThat(folder.read("r/html/students/bob.html"))
        .contains("70 of 100")
        .contains("promise-kept", "70 %");
  }

  @Test
  void droppedTestLimitsNobody() throws IOException {
    writeCourse("hints: full", "");
    folder.grade(0, "--in in --out r");

    writeCourse("unsafe: {share: 70}, leaveOut: B05", "");
    folder.grade(0, "--out r");

    assertThat(folder.scores("r")).isEqualTo("ada 90, bob 90");
  }

  @Test
  void studentsOwnRunHasTheSameLimit() throws IOException {
    writeCourse("hints: full", "");
    Lab lab = new Lab(root);

    assertThat(lab.run("test", "--solution", root.resolve("in/bob.zip").toString()))
        .as(lab::err)
        .isOne();

    assertThat(lab.out()).containsPattern("Total .* 70 / 100\\R.*promise-kept");
    JsonObject results = json(folder.read("target/lab/results.json"));
    assertThat(results.get("earned").getAsInt()).isEqualTo(70);
    assertThat(results.get("unsafe"))
        .isEqualTo(json("{rules: [promise-kept], share: 70, earnedByTests: 90}"));
  }

  @Test
  void runOfSeveralLabsLimitsEachOfThem() throws IOException {
    folder.write("course.json", "{lessons: [{id: A01, points: 90}, {id: P01, points: 50}]}");
    Lab lab = new Lab(root);

    lab.run(
        "test",
        "--json",
        "--only",
        "A01,B05,P01",
        "--solution",
        root.resolve("in/bob.zip").toString());

    JsonObject results = json(lab.out());
    int byTests = results.getAsJsonObject("unsafe").get("earnedByTests").getAsInt();
    assertThat(results.get("earned").getAsInt()).isEqualTo(byTests - 20);
  }

  @Test
  void copyWithoutHiddenFilesAndRestoredResultsKeepTheLimit() throws IOException {
    writeCourse("hints: full", "");
    folder.grade(0, "--in in --out r");
    VerdictWorkers.copy(root.resolve("r/submissions"), root.resolve("copy/submissions"));
    folder.grade(0, "--out copy");
    assertThat(folder.scores("copy")).isEqualTo("ada 100, bob 70");

    writeCourse("leaveOut: B05", "");
    folder.grade(0, "--out r");
    writeCourse("hints: full", "");
    folder.grade(0, "--out r --merge r/earlier/1");
    assertThat(folder.scores("r")).isEqualTo("ada 100, bob 70");
  }

  @Test
  void violatedApiRequirementIsNotUnsafe() throws IOException {
    writeCourse("unsafe: {share: 0}", "");
    Lab lab = new Lab(root);

    lab.run("test", "--json", "--solution", HandedIn.lockHolder(root, "cy").toString());

    assertThat(lab.out()).contains("lock-held-while-waiting");
    assertThat(json(lab.out()).has("unsafe")).isFalse();
  }
}
