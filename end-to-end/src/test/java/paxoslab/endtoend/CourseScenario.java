package paxoslab.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The steps from the students' zip to the grade whose outcome depends on the course. A subclass
 * defines the course, and adds the steps that only it can change.
 */
@EndToEnd
abstract class CourseScenario {
  /** Leaves A01 and B01 to B09 of part A, which have 70 points. */
  static final String MOST_OF_A = "A02 A03 A04 A05 A06 A07 A08 A09 A1 B1 B2 B3 C D E F G";

  /** Gradescope unpacks an uploaded zip. */
  static final String UPLOAD_CORRECT_ZIP = "unzip -q ../submissions/zoe.zip -d submission";

  static final String UPLOAD_DRAFT_FOLDER = "cp -a ../submissions/bob submission";

  private static final int TWO_SCREENS = 72;
  private static final String DEADLINE =
      "\"due\": \"2026-10-01T23:59:00+02:00\", \"late\": {\"percentPerDay\": 25}";

  private final Solution solution;
  private final int points;

  private Terminal student;
  private Terminal grader;

  Terminal home;
  Terminal staff;
  Score draft;
  String failingRun;

  /**
   * A course.
   *
   * @param points those of the solution's lab in this course
   */
  CourseScenario(Solution solution, int points) {
    this.solution = solution;
    this.points = points;
  }

  /** Does what the instructor does before making the zip. */
  abstract void setUp(Terminal instructor) throws IOException;

  /**
   * Writes {@code paxos-lab.zip} to {@link #home}, and returns the subfolder in which staff grade.
   */
  Terminal publish() throws IOException, InterruptedException {
    Checkout.bundle(staff);
    return staff;
  }

  /** The points of the course's first lab, which a student has before beginning any. */
  int pointsOfFirstLab() {
    return points;
  }

  /** Writes a {@code course.json} with these fields and a deadline. */
  static void writeCourse(Terminal instructor, String fields) throws IOException {
    instructor.write("course.json", "{" + DEADLINE + ", " + fields + "}");
  }

  @BeforeAll
  void handOut(Checkout checkout, @TempDir Path folder) throws Exception {
    home = new Terminal(folder);
    staff = checkout.copyTo(folder);
    setUp(staff);
    grader = publish();
    student = Checkout.handOut(staff);
  }

  @Test
  @Order(1)
  void theStubGetsNoPointsAndItsReportFitsTwoScreens() throws Exception {
    Screen maven = student.run("mvn test").exitsWith(1);

    assertThat(maven.total()).isEqualTo(new Score(0, pointsOfFirstLab()));
    assertThat(maven.text()).containsSubsequence("First failure", "BUILD FAILURE");
    assertThat(maven.text())
        .doesNotContain("Tests run:", "dump files", "--lab", "MyFirstTest", "[ERROR]");
    // Maven warns if the user's mirror doesn't serve its list of prefixes.
    assertThat(
            maven
                .text()
                .lines()
                .filter(
                    line -> !line.startsWith("running: ") && !line.contains(".meta/prefixes.txt")))
        .hasSizeLessThanOrEqualTo(TWO_SCREENS);
  }

  @Test
  @Order(2)
  void aDraftLosesPointsAndTheCommandsOfItsReportWork() throws Exception {
    solution.writeDraft(staff, student);

    Screen maven = testWithBothCommands();

    draft = maven.total();
    assertThat(draft.points()).isEqualTo(points);
    assertThat(draft.earned()).isBetween(1, points - 1);
    assertThat(maven.offeredCommands()).contains("./lab why 1");
    Screen why = student.succeed("./lab why 1");
    String failingTest = why.find("\\./lab view \\S+").substring("./lab view ".length());
    failingRun = failingTest + "-" + why.find("seed \\d+").substring("seed ".length()) + ".jsonl";
    assertThat(why.offeredCommands()).isNotEmpty();
    for (String command : why.offeredCommands()) {
      // With --debug, a replay would wait for a debugger.
      assertThat(student.succeed(command.replace(" --debug", "")).text()).isNotBlank();
    }
    assertHasCompiledNoLab(student);
    home.succeed("mkdir submissions && cp -a student submissions/bob");
  }

  @Test
  @Order(3)
  void aCorrectSolutionGetsFullPoints() throws Exception {
    solution.writeCorrect(staff, student);

    assertThat(student.succeed("mvn test").total()).isEqualTo(new Score(points, points));
    String zip = student.succeed("./lab submit").find("target/lab/submission[\\w-]*\\.zip");
    home.succeed("cp student/%s submissions/zoe.zip".formatted(zip));
  }

  @Test
  @Order(4)
  void gradingTheZipOrTheWholeFolderGivesTheStudentsLocalScore() throws Exception {
    home.write(
        "roster.csv",
        """
        submission,name,submitted
        bob,Bob,2026-10-01T10:00:00+02:00
        zoe,Zoe,2026-10-03T10:00:00+02:00
        """);

    Screen graded =
        grader.succeed(
            "./lab grade --no-sandbox --in ../submissions --out ../results --roster ../roster.csv");

    assertThat(graded.text()).containsPattern("(?i)bob .*" + draft.regex());
    boolean hasDeadline = staff.run("test -f course.json").status() == 0;
    assertThat(finalPoints("Bob")).isEqualTo(draft.earned());
    assertThat(finalPoints("Zoe")).isEqualTo(hasDeadline ? points / 2.0 : points);
  }

  /** Runs the autograder, which contains the course's own tests and the code that it hands out. */
  double gradescopeScore(String upload) throws Exception {
    staff.succeed("./lab autograder ../autograder.zip --lab " + solution.lab());
    home.succeed("mkdir gradescope && unzip -q autograder.zip -d gradescope/source");
    Terminal gradescope = home.in("gradescope");
    gradescope.succeed("mkdir -p source/target/lab");
    // This computer may have neither bwrap nor root's setpriv.
    gradescope.succeed("echo --no-sandbox >>source/options");

    gradescope.succeed(upload);
    gradescope.succeed("LAB_AUTOGRADER_BASE=$PWD sh source/run_autograder");
    assertHasCompiledNoLab(gradescope.in("source"));
    return score(JsonParser.parseString(gradescope.read("results/results.json")).getAsJsonObject());
  }

  /** A distribution brings its labs compiled. Any that it compiled again would be in its cache. */
  static void assertHasCompiledNoLab(Terminal user) {
    assertThat(user.folder().resolve("target/lab"))
        .isDirectoryNotContaining("glob:**/compiled-{lab,outline}-*");
  }

  /** Checks that Maven's screen ends on the report of the launcher, and returns that screen. */
  private Screen testWithBothCommands() throws Exception {
    // Otherwise the reports would compare their points with different previous ones.
    student.succeed("rm -f target/lab/points.json");
    Screen maven = student.run("mvn test").exitsWith(1);
    student.succeed("rm -f target/lab/points.json");
    // On a busy machine, the launcher would stop early.
    Screen launcher = student.run("./lab test --keep-going 2>/dev/null").exitsWith(1);
    // Only the command for the next topic differs.
    String nextTopic = "(?m)^next topic .*";
    assertThat(maven.text().replaceAll(nextTopic, "next topic").strip())
        .endsWith(launcher.text().replaceAll(nextTopic, "next topic").strip());
    assertThat(maven.total()).isEqualTo(launcher.total());
    return maven;
  }

  /** The column "score" of a student's row, in the grades of the solution's lab. */
  private double finalPoints(String name) throws Exception {
    String file = "results/labs/%s/grades.csv".formatted(solution.lab());
    boolean severalLabs = home.run("test -f " + file).status() == 0;
    List<String> rows = home.read(severalLabs ? file : "results/grades.csv").lines().toList();
    int column = List.of(rows.get(0).split(",", -1)).indexOf("score");
    String row = rows.stream().filter(one -> one.contains(name)).findFirst().orElseThrow();
    return Double.parseDouble(row.split(",", -1)[column]);
  }

  /** Gradescope adds up the tests unless the result has a score. */
  private static double score(JsonObject result) {
    if (result.has("score")) {
      return result.get("score").getAsDouble();
    }
    double sum = 0;
    for (JsonElement test : result.getAsJsonArray("tests")) {
      JsonElement score = test.getAsJsonObject().get("score");
      sum += score == null ? 0 : score.getAsDouble();
    }
    return sum;
  }
}
