package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.WorkerCommands;
import paxoslab.course.grading.HandedIn;

/** Bob's peer passes A01, which only notes that it violates the safety rule min-bound. */
@Tag("slow")
class NotedViolationsTest {
  private static final String COURSE =
      "{hints: %s, stages: [{stage: all, lessons: A01}], lessons: [{id: A01, points: 100}]}";

  private static final String EVIDENCE = "starts at 0";

  @TempDir private Path root;
  private GradingFolder folder;
  private String solution;

  @BeforeEach
  void handIn() throws IOException {
    folder = new GradingFolder(root, WorkerCommands::new);
    folder.write("course.json", COURSE.formatted("full"));
    solution = HandedIn.wrongMin(root.resolve("in"), "bob").toString();
  }

  private static JsonObject json(String text) {
    return JsonParser.parseString(text).getAsJsonObject();
  }

  @Test
  void studentSeesTheLimitAndTheViolationOnce() throws IOException {
    Lab lab = new Lab(root);

    lab.run("test", "--solution", solution);

    assertThat(lab.out().replaceAll("\\s+", " "))
        .containsPattern("1 of 1 tests passed 70 / 100 .*min-bound.*A01.*PaxosPeer.java:\\d+")
        .containsOnlyOnce(EVIDENCE);
    JsonObject results = json(folder.read("target/lab/results.json"));
    assertThat(results.get("unsafe"))
        .isEqualTo(json("{rules: [min-bound], share: 70, earnedByTests: 100}"));
    JsonObject test = results.getAsJsonArray("lessons").get(0).getAsJsonObject();
    assertThat(test.get("notedViolations").toString()).contains("min-bound", EVIDENCE);
  }

  @Test
  void tableOfTopicsIsFollowedByTheViolationAlthoughAllTestsPass() throws IOException {
    folder.write("course.json", "{}");
    Lab lab = new Lab(root);

    lab.run("test", "--only", "A,B01,B02,B03,B04,B05,B06", "--seeds", "1", "--solution", solution);

    assertThat(lab.out().replaceAll("\\s+", " "))
        .doesNotContain("FAIL", "problem", "A01 A02")
        .contains("70 %", "min-bound", EVIDENCE);
  }

  @Test
  void graderLimitsThePointsAndSaysWhy() throws IOException {
    folder.handIn("in", "ada");

    folder.grade(0, "--no-sandbox --in in --out r --format csv,html,gradescope,classroom,autolab");

    assertThat(folder.scores("r")).isEqualTo("ada 100, bob 70");
    for (String file :
        new String[] {
          "html/students/bob.html", "gradescope/bob.json", "classroom/bob.json", "autolab/bob.txt"
        }) {
      assertThat(folder.read("r/" + file)).as(file).contains(EVIDENCE, "PaxosPeer.java:");
    }
  }

  @Test
  void courseWithoutHintsHidesTheLine() throws IOException {
    folder.write("course.json", COURSE.formatted("none"));
    Lab lab = new Lab(root);

    lab.run("test", "--solution", solution);
    folder.grade(0, "--no-sandbox --in in --out r --format html,gradescope");

    assertThat(lab.out()).contains(EVIDENCE).doesNotContain("PaxosPeer.java:");
    assertThat(folder.read("r/html/students/bob.html") + folder.read("r/gradescope/bob.json"))
        .contains(EVIDENCE)
        .doesNotContain("PaxosPeer.java:");
  }

  @Test
  void storedResultThatListsTheRuleOnlyAsAWarningKeepsItsGrade() throws IOException {
    folder.grade(0, "--no-sandbox --in in --out r");
    JsonObject stored = json(folder.read("r/submissions/bob/result.json"));
    JsonObject part = stored.getAsJsonArray("parts").get(0).getAsJsonObject();
    assertThat(part.remove("notedViolations")).isNotNull();
    assertThat(part.get("advice").toString()).contains("min-bound");
    folder.write("r/submissions/bob/result.json", stored.toString());

    folder.grade(0, "--out r");

    assertThat(folder.scores("r")).isEqualTo("bob 100");
  }
}
