package paxoslab.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** One course from the students' zip to the grade. A subclass defines the course. */
@EndToEnd
abstract class CourseScenario {
  /** Leaves A01 and B01 to B09 of part A, which have 70 points. */
  static final String MOST_OF_A = "A02 A03 A04 A05 A06 A07 A08 A09 A1 B1 B2 C D E F G";

  private static final int TWO_SCREENS = 72;
  private static final String DEADLINE =
      "\"due\": \"2026-10-01T23:59:00+02:00\", \"late\": {\"percentPerDay\": 25}";

  private final Solution solution;
  private final int points;

  private Terminal home;
  private Terminal staff;
  private Terminal student;
  private Score draft;
  private String failingRun;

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
    student = Checkout.handOut(staff);
  }

  @Test
  @Order(1)
  void theStubGetsNoPointsInTwoScreens() throws Exception {
    Screen maven = testWithBothCommands(1);

    assertThat(maven.total()).isEqualTo(new Score(0, pointsOfFirstLab()));
    assertThat(maven.text()).contains("Your own tests").doesNotContain("Tests run:", "--lab");
    assertThat(maven.text().lines().filter(line -> !line.startsWith("running: ")))
        .hasSizeLessThanOrEqualTo(TWO_SCREENS);
  }

  @Test
  @Order(2)
  void aDraftLosesPointsAndTheCommandsOfItsReportWork() throws Exception {
    solution.writeDraft(staff, student);

    Screen maven = testWithBothCommands(1);

    draft = maven.total();
    assertThat(draft.points()).isEqualTo(points);
    assertThat(draft.earned()).isBetween(1, points - 1);
    assertThat(maven.offeredCommands()).contains("./lab why 1");
    Screen why = student.succeed("./lab why 1");
    failingRun = why.find("\\./lab view \\S+").substring("./lab view ".length());
    assertThat(why.offeredCommands()).isNotEmpty();
    for (String command : why.offeredCommands()) {
      // With --debug, a replay would wait for a debugger.
      assertThat(student.succeed(command.replace(" --debug", "")).text()).isNotBlank();
    }
    submitAs("ada");
    home.succeed("cp -a student submissions/bob");
  }

  @Test
  @Order(3)
  void aCorrectSolutionGetsFullPoints() throws Exception {
    solution.writeCorrect(staff, student);

    assertThat(testWithBothCommands(0).total()).isEqualTo(new Score(points, points));
    submitAs("zoe");
  }

  @Test
  @Order(4)
  void theGraderGivesTheZipAndTheWholeFolderWhatTheStudentSaw() throws Exception {
    home.write(
        "roster.csv",
        """
        submission,name,submitted
        ada,Ada,2026-10-01T10:00:00+02:00
        bob,Bob,2026-10-01T10:00:00+02:00
        zoe,Zoe,2026-10-03T10:00:00+02:00
        """);

    Screen graded =
        staff.succeed("./lab grade --in ../submissions --out ../results --roster ../roster.csv");

    assertThat(graded.text())
        .containsPattern("(?i)ada .*" + draft.regex())
        .containsPattern("(?i)bob .*" + draft.regex());
    boolean hasDeadline = staff.run("test -f course.json").status() == 0;
    assertThat(finalPoints("Ada")).isEqualTo(draft.earned());
    assertThat(finalPoints("Bob")).isEqualTo(draft.earned());
    assertThat(finalPoints("Zoe")).isEqualTo(hasDeadline ? points / 2.0 : points);
  }

  @Test
  @Order(5)
  @EnabledOnOs(OS.LINUX)
  void gradescopeGivesBothWhatTheStudentSaw() throws Exception {
    staff.succeed("./lab autograder ../autograder.zip --lab " + solution.lab());
    home.succeed("mkdir gradescope && unzip -q autograder.zip -d gradescope/source");
    Terminal gradescope = home.in("gradescope");

    // Gradescope unpacks an uploaded zip.
    for (String upload :
        List.of(
            "unzip -q ../submissions/ada.zip -d submission",
            "cp -a ../submissions/bob submission")) {
      gradescope.succeed("rm -rf submission results && " + upload);
      gradescope.succeed("LAB_AUTOGRADER_BASE=$PWD sh source/run_autograder");

      JsonObject result =
          JsonParser.parseString(gradescope.read("results/results.json")).getAsJsonObject();
      assertThat(gradescopeScore(result)).as(upload).isEqualTo(draft.earned());
    }
  }

  @Test
  @Order(6)
  @EnabledOnOs(OS.LINUX)
  void theGitHubWorkflowShowsBothWhatTheStudentSaw() throws Exception {
    home.succeed("mkdir github && cd github && unzip -q ../paxos-lab.zip && mv paxos-lab-* lab");
    Terminal runner = home.in("github");

    for (String push :
        List.of(
            "unzip -q ../submissions/ada.zip -d handed-in", "cp -a ../submissions/bob handed-in")) {
      runner.succeed("rm -rf handed-in results && " + push);
      String lastShown = "";
      for (Map<String, Object> step : workflowSteps()) {
        if (step.get("run") instanceof String command) {
          String folder = Objects.toString(step.get("working-directory"), ".");
          lastShown = runner.in(folder).succeed(command).text();
        } else if (step.get("uses").toString().contains("upload-artifact")) {
          runner.succeed("ls " + ((Map<?, ?>) step.get("with")).get("path"));
        }
      }
      assertThat(lastShown).as(push).containsPattern("\"scoreboard\":\\[" + draft.earned() + "\\b");
    }
  }

  @Test
  @Order(7)
  void aLecturerExportsTheFailingRun() throws Exception {
    staff.succeed("./lab export %s --to ../run.html".formatted(handedInRun()));
    staff.succeed("./lab export %s --to ../run.svg".formatted(handedInRun()));

    assertThat(home.read("run.html")).contains("<svg", failingTest());
    assertThat(home.read("run.svg")).contains("<svg", failingTest());
  }

  @Test
  @Order(8)
  void aLecturerOpensTheFailingRun() throws Exception {
    assumeTrue(home.run("command -v Xvfb").status() == 0, "needs Xvfb");

    try (Terminal.Job screen =
        home.start("exec Xvfb -displayfd 3 -fbdir . -nolisten tcp 3>display")) {
      String display = "DISPLAY=:" + home.awaitSuccess("grep . display", screen).text().strip();
      try (Terminal.Job view = staff.start(display + " ./lab view " + handedInRun())) {
        // Xvfb keeps its pixels in a file. Only a violation has this red, in either theme.
        home.awaitSuccess(
            "LC_ALL=C grep -qaP '\\x04\\x02\\xAD|\\x47\\x40\\xE2' Xvfb_screen0", view);

        assertThat(view.text()).doesNotContain("Exception");
      }
    }
  }

  /** Checks that Maven's screen ends on the report of the launcher, and returns that screen. */
  private Screen testWithBothCommands(int status) throws Exception {
    // Otherwise only the first report would compare its points with the previous ones.
    student.succeed("rm -f target/lab/points.json");
    Screen maven = student.run("mvn test").exitsWith(status);
    student.succeed("rm -f target/lab/points.json");
    Screen launcher = student.run("./lab test 2>/dev/null").exitsWith(status);
    assertThat(withoutRandomRuns(maven)).endsWith(withoutRandomRuns(launcher));
    assertThat(maven.total()).isEqualTo(launcher.total());
    return maven;
  }

  /** After a full score, the number of extra runs depends on the machine's speed. */
  private static String withoutRandomRuns(Screen screen) {
    return screen.text().replaceAll("[\\d,]+ extra random runs", "").strip();
  }

  private void submitAs(String name) throws Exception {
    String zip = student.succeed("./lab submit").find("target/lab/submission[\\w-]*\\.zip");
    home.succeed("mkdir -p submissions && cp student/%s submissions/%s.zip".formatted(zip, name));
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
  private static double gradescopeScore(JsonObject result) {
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

  private List<Map<String, Object>> workflowSteps() throws IOException {
    Map<String, Map<String, Map<String, List<Map<String, Object>>>>> workflow =
        new Yaml().load(staff.read("docs/instructor/github-students.yml"));
    return workflow.get("jobs").get("grade").get("steps");
  }

  private String handedInRun() {
    return "../submissions/bob/" + failingRun;
  }

  private String failingTest() {
    return Path.of(failingRun).getFileName().toString().replaceFirst("-.*", "");
  }
}
