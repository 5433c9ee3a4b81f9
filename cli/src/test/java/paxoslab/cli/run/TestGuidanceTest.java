package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.bundle.StudentsCourse;
import paxoslab.cli.common.Lab;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultTrial;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.store.Part;

/** What {@code ./lab test} says about its tests: where they are, and which to work on next. */
@Tag("slow")
class TestGuidanceTest {
  private static final String TESTS = "tests/java/paxoslab/graded/";

  @TempDir private Path root;
  private Lab lab;

  /** It has done the handout's first step, but its max() is wrong. */
  private String firstStepPeer;

  @BeforeEach
  void writeTree() throws IOException {
    lab = new Lab(root);
    try (InputStream in = getClass().getResourceAsStream("first-step-peer.txt")) {
      String source = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      firstStepPeer = lab.solution("ada", Map.of("PaxosPeer.java", source)).toString();
    }
  }

  private void test(String only, String... options) {
    List<String> command = new ArrayList<>(List.of("test", "--only", only));
    command.addAll(List.of("--seed", "1", "--solution", firstStepPeer));
    command.addAll(List.of(options));
    assertThat(lab.run(command.toArray(String[]::new))).isOne();
  }

  private String lastLine() {
    return lab.out().lines().reduce((_, later) -> later).orElseThrow();
  }

  private Path copyTestSource(String name) throws IOException {
    Path original = ProjectRoot.ofProcess().resolve("tests/src/main/java/paxoslab/graded/" + name);
    return Files.copy(original, Files.createDirectories(root.resolve(TESTS)).resolve(name));
  }

  @Test
  void theFirstProblemIsOneOfTheCurrentStep() {
    test("A03,A04,A08");

    assertThat(lab.out()).containsPattern("(?m)^1  A04").doesNotContain("next topic");
    assertThat(lab.err()).contains("A04").doesNotContain("A03");
  }

  @Test
  void severalFailingTopicsEndWithTheCommandForTheEarliest() {
    test("A01,A04,F01");
    assertThat(lastLine()).contains("./lab test --only A --solution");

    test("A01,A04,F01", "--maven");
    assertThat(lastLine()).endsWith("mvn test \"-Dlab.only=A\"");
  }

  @Test
  void theNextTopicIsNeverTheCommandThatHasJustFailed() throws IOException {
    // Of the first topic, only the tests that wait for the second are left.
    Files.writeString(root.resolve("course.json"), "{\"leaveOut\": \"A04 A05 A06 A07 A09 A1\"}");

    test("A,B");

    assertThat(lab.out()).contains("A03").doesNotContain("next topic");
  }

  @Test
  void aTopicThatPassesEndsWithTheCommandThatAddsTheNext() throws IOException {
    Sources reference = SolutionFinder.sources("reference", ProjectRoot.ofProcess());
    String correct = lab.solution("bo", FaultTrial.student(reference.files())).toString();

    assertThat(lab.run("test", "--only", "A", "--seed", "1", "--solution", correct)).isZero();
    assertThat(lastLine()).contains("./lab test --only A,B --solution");

    for (String noWholeOrLastTopic : List.of("A01", "G")) {
      lab.run("test", "--only", noWholeOrLastTopic, "--seed", "1", "--solution", correct);
      assertThat(lab.out()).contains("Total").doesNotContain("next topic");
    }
  }

  @Test
  void inAStudentsTreeMavensCommandHasOnlyTheTestsThatAreNeeded() throws IOException {
    Files.writeString(root.resolve(".lab-files"), "");

    test("A04,B07", "--maven");
    assertThat(lastLine()).endsWith("mvn test -Dtest=A");

    // A03 waits for the second step.
    test("A03,B07,F01", "--maven");
    assertThat(lastLine()).endsWith("mvn test \"-Dtest=A,B\"");
  }

  @Test
  void theListHasTheCoursesPointsAndSourceLinesButNoHiddenTest() throws IOException {
    Path source = copyTestSource("OneProposerLessons.java");
    Files.writeString(
        root.resolve("course.json"),
        """
        {"leaveOut": "A03",
         "lessons": [{"id": "A01", "points": 77}, {"id": "A02", "visibility": "hidden"}]}
        """);
    LessonMethod first = Part.A.lessons().getFirst();

    assertThat(lab.run("test", "--list", "--only", "A0")).isZero();

    List<String> lines = lab.out().lines().toList();
    assertThat(lines.get(1)).containsSubsequence("A01", first.title(), "77");
    int line = Integer.parseInt(lines.get(2).replaceFirst(".*Lessons.java:", ""));
    assertThat(Files.readAllLines(source).get(line - 1)).contains(first.method().getName());
    assertThat(lab.out()).contains("A04").doesNotContain("A02", "A03", "B01");
    assertThat(lab.run("test", "--list", "--only", "A02")).isEqualTo(2);
  }

  @Test
  void aStudentsTotalMentionsHiddenTestsOnlyInALabThatHasThem() throws IOException {
    Files.writeString(root.resolve("handout.md"), "# Paxos Lab\n");
    Files.writeString(
        root.resolve("course.json"),
        """
        {"leaveOut": "A02 A03 A05 A06 A07 A08 A09 A1 B C D E F G",
         "lessons": [{"id": "Y01", "points": 5}]}
        """);
    String exam =
        """
        package hidden;

        import paxoslab.junit.*;

        class Exam {
          @Lesson(id = "Y01", title = "An exam")
          void exam(@Peers(3) Cluster cluster) {}
        }
        """;
    Path hidden = lab.solution("lessons/src/hidden", Map.of("Exam.java", exam));
    Files.write(root.resolve("course.json"), StudentsCourse.files(root).get("course.json"));
    Files.delete(hidden.resolve("Exam.java"));

    assertThat(lab.run("test", "--solution", firstStepPeer)).isOne();
    assertThat(lab.out()).containsSubsequence("Total", "hidden tests").doesNotContain("Y01");
    assertThat(lab.run("test", "--list")).isZero();
    assertThat(lab.out()).containsPattern("Hidden tests +5 points\\s+Total.* 15 points");
    assertThat(lastLine()).endsWith("./lab test --list --lab B");
    assertThat(lab.run("test", "--list", "--lab", "B")).isZero();
    assertThat(lab.out()).doesNotContain("hidden");

    test("A");
    assertThat(lab.out()).as("a prefix skips a test that is left out").doesNotContain("A02");
  }

  @Test
  void anEditedTestThatDidNotRunIsNamedWithTheCommandThatRunsIt() throws IOException {
    // Without a list of the bundle's files, each source counts as edited.
    copyTestSource("OneProposerLessons.java");

    test("A04");
    assertThat(lab.out()).contains(TESTS + "OneProposerLessons.java");
    assertThat(lastLine()).endsWith("mvn test \"-Dtest=OneProposerLessons#freshPeer\"");

    test("F01");
    assertThat(lab.out()).doesNotContain("mvn test");

    copyTestSource("PeerGroup.java");
    test("F01");
    assertThat(lab.out()).contains(TESTS + "PeerGroup.java", "ForgettingLessons#minWaitsForAll");
  }
}
