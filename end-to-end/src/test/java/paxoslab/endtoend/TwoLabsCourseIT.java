package paxoslab.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.yaml.snakeyaml.Yaml;

/**
 * A course with Paxos and a lab from {@code labs}; the student works on the second. It is the
 * course of {@code mvn verify}, so it also has the steps that are the same in every course.
 */
class TwoLabsCourseIT extends CourseScenario {
  TwoLabsCourseIT() {
    super(
        new Solution(
            "multipaxos",
            "Acceptor.java",
            "if (!promise(args.ballot())) {\n      return new AcceptReply(false, promised);\n    }",
            "promise(args.ballot());"),
        15);
  }

  @Override
  void setUp(Terminal instructor) throws IOException {
    writeCourse(
        instructor,
        """
        "labs": [
          {"lab": "A", "leaveOut": "%s", "due": "2026-09-01T23:59:00+02:00"},
          {"lab": "multipaxos",
           "leaveOut": "H03 H04 H05 H06 H07 H08 H09 H10 H12 H13 H14 H15 H16 H17 H18 H19 H2 H30 H31"}]
        """
            .formatted(MOST_OF_A));
  }

  @Override
  int pointsOfFirstLab() {
    return 70;
  }

  @Test
  @Order(5)
  @EnabledOnOs(value = OS.LINUX, disabledReason = "Gradescope runs Linux")
  void gradescopeGivesTheStudentsLocalScore() throws Exception {
    assertThat(gradescopeScore(UPLOAD_CORRECT_ZIP)).isEqualTo(draft.points());
  }

  @Test
  @Order(6)
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU find and tail")
  void theGitHubWorkflowShowsTheStudentsLocalScore() throws Exception {
    home.succeed("mkdir github && cd github && unzip -q ../paxos-lab.zip && mv paxos-lab-* lab");
    Terminal runner = home.in("github");

    runner.succeed("cp -a ../submissions/bob handed-in");
    assertThat(workflowOutput(runner))
        .containsPattern("\"scoreboard\":\\[" + draft.earned() + "\\b");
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
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs X11 and GNU grep")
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

  @Test
  @Order(9)
  void aCopyOfAGradedTestCallsItsHelpersUnderMaven() throws Exception {
    Terminal student = home.in("student");
    student.succeed(
        """
        sed -e 's/^package \\(.*\\);/import \\1.*;/' -e 's/class Election/class Copied/' -e 's/"H0/"X1/' \\
          labs/multipaxos/tests/ElectionLessons.java >src/test/java/CopiedLessons.java
        """);

    assertThat(student.succeed("mvn test -Dtest=X11").text()).containsPattern("ok +X11");
  }

  @Test
  @Order(10)
  void aCompileErrorInAnotherLabNamesThatLabAndOffersThisOne() throws Exception {
    Terminal student = home.in("student");
    student.succeed("echo oops >> lab-skeleton/src/main/java/paxoslab/student/PaxosPeer.java");

    assertThat(student.run("mvn test").exitsWith(1).text())
        .contains("Your code for Paxos", "./lab test --lab multipaxos")
        .doesNotContain("--lab A");
  }

  /** Runs the workflow's steps after a push, and returns what the last one printed. */
  private String workflowOutput(Terminal runner) throws Exception {
    String lastShown = "";
    for (Map<String, Object> step : workflowSteps()) {
      if (step.get("run") instanceof String command) {
        String folder = Objects.toString(step.get("working-directory"), ".");
        lastShown = runner.in(folder).succeed(command).text();
      } else if (step.get("uses").toString().contains("upload-artifact")) {
        runner.succeed("ls " + ((Map<?, ?>) step.get("with")).get("path"));
      }
    }
    return lastShown;
  }

  private List<Map<String, Object>> workflowSteps() throws IOException {
    Map<String, Map<String, Map<String, List<Map<String, Object>>>>> workflow =
        new Yaml().load(staff.read("docs/instructor/github-students.yml"));
    return workflow.get("jobs").get("grade").get("steps");
  }

  private String handedInRun() {
    return "../submissions/bob/target/lab/" + failingRun;
  }

  private String failingTest() {
    return Path.of(failingRun).getFileName().toString().replaceFirst("-.*", "");
  }
}
