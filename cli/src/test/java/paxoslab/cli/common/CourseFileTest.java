package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.bundle.StudentsCourse;
import paxoslab.config.ProjectRoot;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.diagnose.Hints;
import paxoslab.lab.NewLab;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

class CourseFileTest {
  private static final String COURSE =
      """
      {"assignment": "Systems", "due": "2027-01-15 23:59:00 +0100", "hints": "steps",
       "late": {"freeDays": 1, "percentPerDay": 10}, "leaveOut": "B C D E F G A11",
       "secret": {"share": 40}, "lessons": [
         {"id": "A01", "points": 20, "secretPoints": 7}, {"id": "K01", "points": 1},
         {"id": "A02", "visibility": "hidden"}]}
      """;
  private static final String HANDOUT =
      """
      # Lab

      | topic | lessons | points |
      |---|---|---|
      | One proposer | A01 to A11 | 55 |

      - **One proposer.** Begin here.
      - **Forgetting.** Write `done`,
        and drop instances.

      Run `./lab test`.
      """;

  @TempDir private Path root;

  @BeforeEach
  void write() throws IOException {
    Files.writeString(root.resolve("course.json"), COURSE);
    Files.writeString(root.resolve("handout.md"), HANDOUT);
  }

  @Test
  void rubricOfASuiteIsRejectedWithThePlaceForItsSettings() throws IOException {
    Path rubric = root.resolve("tests/src/main/resources/paxoslab/store/rubric.json");
    Files.createDirectories(rubric.getParent());
    Files.writeString(rubric, "{}");
    Lab lab = new Lab(root);

    for (String command : List.of("test --list", "grade --out results", "autograder a.zip")) {
      assertThat(lab.run(command.split(" "))).as(command).isEqualTo(ExitStatus.CANNOT_RUN);
      assertThat(lab.err()).contains("rubric.json", "course.json", "lessons");
    }
  }

  @Test
  void studentsRunTheCoursesTestsWithTheCoursesPoints() throws IOException {
    CourseFile course = CourseFile.ofProject(root);
    List<LessonMethod> taught = course.includedTests(Part.A);

    assertThat(taught).extracting(LessonMethod::id).hasSize(10).doesNotContain("A11");
    assertThat(taught.getFirst().points()).isEqualTo(20);
    assertThat(course.hints(List.of())).isEqualTo(Hints.STEPS);
    assertThat(course.includedTests(Part.B).getFirst().points()).isEqualTo(1);
  }

  @Test
  void labsCanBeGivenAsAStringOrAnArray() throws IOException {
    for (String labs : List.of("\"B A\"", "[\"B\", \"A\"]")) {
      Files.writeString(root.resolve("course.json"), "{\"labs\": " + labs + "}");

      assertThat(CourseFile.ofProject(root).labs())
          .extracting(Assignment::name)
          .containsExactly("B", "A");
    }
  }

  @Test
  void studentsCannotAskForALabThatTheirCourseLacks() throws IOException {
    Files.writeString(root.resolve("course.json"), "{\"labs\": \"A\"}");
    CourseFile course = CourseFile.ofProject(root);

    assertThat(course.resolveLab("a", root).name()).isEqualTo("A");
    assertThatThrownBy(() -> course.resolveLab("B", root))
        .hasMessage("the course has no lab B; it has A");
  }

  @Test
  void labInheritsTheCourseSettingsThatItDoesNotOverride() throws IOException {
    Files.writeString(
        root.resolve("course.json"),
        """
        {"assignment": "Systems", "late": {"percentPerDay": 10}, "hints": "steps", "labs": [
          {"lab": "A", "weight": 60, "due": "2027-01-08T00:00:00Z", "hints": "rule",
           "leaveOut": "B C D E F G", "lessons": [{"id": "A01", "points": 20}]},
          {"lab": "B", "weight": 40, "due": "2027-02-08T00:00:00Z", "late": {"percentPerDay": 5}}]}
        """);
    CourseFile course = CourseFile.ofProject(root);
    CourseRubric first = course.labRubrics().get("A");
    CourseRubric second = course.labRubrics().get("B");

    assertThat(course.weights()).isEqualTo(Map.of("A", 60, "B", 40));
    assertThat(first.late().percentPerDay()).isEqualByComparingTo("10");
    assertThat(second.late().percentPerDay()).isEqualByComparingTo("5");
    assertThat(first.due()).isEqualTo("2027-01-08T00:00:00Z");
    assertThat(course.includedTests(Part.A)).hasSize(11).first().extracting("points").isEqualTo(20);
    assertThat(course.includedTests(Part.B)).hasSameSizeAs(Part.B.lessons());
    assertThat(course.hints(Part.A.lessons())).isEqualTo(Hints.RULE);
    assertThat(course.hints(Part.B.lessons())).isEqualTo(Hints.STEPS);
    assertThat(text(StudentsCourse.files(root), "handout.md"))
        .contains("**Systems**", "- Due Friday 8 January 2027", "| One proposer | A01 to A11 |")
        .contains("Part B: Due Monday 8 February 2027");
  }

  @Test
  void errorInALabEntryIsReportedWithItsPosition() throws IOException {
    Files.writeString(
        root.resolve("course.json"),
        """
        {"labs": [
          {"lab": "A", "weight": 60,
           "dew": "2027-01-08T00:00:00Z"},
          {"lab": "B"}, {"weight": 3}]}
        """);
    assertThatThrownBy(() -> CourseFile.ofProject(root))
        .hasMessageContaining("course.json:3:4: a lab has no field dew; did you mean due?")
        .hasMessageContaining("course.json:4:4: lab B has no weight, and others have; add it")
        .hasMessageContaining("course.json:4:17: a lab has no lab; add it");
  }

  @Test
  void stagesHaveTheirTestsAndDates() throws IOException {
    Files.writeString(
        root.resolve("course.json"),
        """
        {"assignment": "Systems", "due": "2027-01-15T00:00:00Z", "stages": [
          {"stage": "Week 1", "lessons": "A B", "due": "2027-01-08T00:00:00Z"},
          {"stage": "Week 2", "lessons": "C01"}]}
        """);
    CourseFile course = CourseFile.ofProject(root);
    CourseRubric first = course.rubric().orElseThrow().forStage("week 1");

    assertThat(course.includedTests(Part.A)).hasSize(11 + 28 + 1);
    assertThat(course.points(Part.A).only(test -> test.stages().contains("Week 1")).tests())
        .hasSize(11 + 28);
    assertThat(first.due()).isEqualTo("2027-01-08T00:00:00Z");
    assertThat(first.assignment()).isEqualTo("Systems, Week 1");
    assertThat(text(StudentsCourse.files(root), "handout.md"))
        .contains(
            "Week 1: tests A01 to A11, B01 to B27, B30; due Friday 8 January 2027, 00:00 (UTC).");
    assertThatThrownBy(() -> course.rubric().orElseThrow().forStage("Week 3"))
        .hasMessage("the course has no stage 'Week 3'; it has Week 1, Week 2");
  }

  @Test
  void hiddenTestsAreNamedNowhereInTheStudentsHandout() throws IOException {
    ownLesson("hidden/Quiz", "Y01", "package hidden;");
    ownLesson("hidden/Exam", "Y02", "package hidden;");
    Files.writeString(
        root.resolve("course.json"),
        """
        {"assignment": "Systems", "stages": [
          {"stage": "Week 1", "lessons": "A01 Y01"}, {"stage": "Week 2", "lessons": "Y02"}],
         "lessons": [{"id": "Y01", "points": 5}, {"id": "Y02", "points": 5}]}
        """);

    assertThat(text(StudentsCourse.files(root), "handout.md"))
        .contains("Week 1: tests A01.", "| One proposer | A01 |")
        .doesNotContain("Week 2", "Y01", "Y02");
  }

  @Test
  void withoutACourseFileTestsAndBundleAreUnchanged() throws IOException {
    Files.delete(root.resolve("course.json"));

    assertThat(CourseFile.ofProject(root).includedTests(Part.A)).isEqualTo(Part.A.lessons());
    assertThat(StudentsCourse.files(root)).isEmpty();
  }

  @Test
  void unknownTestIdIsReportedWithItsPosition() throws IOException {
    Files.writeString(root.resolve("course.json"), "{\n \"leaveOut\": \"Z9\"}");

    assertThatThrownBy(() -> CourseFile.ofProject(root))
        .hasMessageContaining("course.json:2:2: no test begins with Z9");
  }

  @Test
  void studentsHandoutHasTheCoursesDatesAndPointsAndTheirCopyNoSecrets() throws IOException {
    ownLesson("hidden/Exam", "Y01", "package hidden;");
    Files.writeString(
        root.resolve("course.json"),
        COURSE.replace("\"A02\", \"visibility\": \"hidden\"", "\"Y01\", \"points\": 5"));
    Map<String, byte[]> files = StudentsCourse.files(root);

    assertThat(text(files, "handout.md"))
        .isEqualTo(
            """
            # Lab

            **Systems**

            - Due Friday 15 January 2027, 23:59 (UTC+01:00).
            - Late work: one day costs nothing; each further day costs 10 %.

            | topic | lessons | points |
            |---|---|---|
            | One proposer | A01 to A10 | 65 |
            | Hidden tests | | 5 |
            | all | 10 and the hidden ones | 70 |

            - **One proposer.** Begin here.

            Run `./lab test`.
            """);
    assertThat(text(files, "course.json"))
        .contains("\"leaveOut\": \"A11 B01 ")
        .contains("\"hiddenTests\": \"A=5\"")
        .doesNotContain("secret", "visibility");
  }

  @Test
  void courseHasTheLabsThatItNamesAndStudentsGetTheirFiles() throws IOException {
    Path template = Path.of("labs", "new-lab.txt");
    Files.createDirectories(root.resolve("labs"));
    Files.copy(ProjectRoot.ofProcess().resolve(template), root.resolve(template));
    NewLab.write("lock", root, root);
    Files.writeString(
        root.resolve("course.json"),
        "{\"labs\": \"lock A B\", \"lessons\": [{\"id\": \"H01\", \"points\": 9}]}");
    Path readme = Path.of("docs", "templates", "student-README.md");
    Files.createDirectories(root.resolve("docs/templates"));
    Files.copy(ProjectRoot.ofProcess().resolve(readme), root.resolve(readme));

    CourseFile course = CourseFile.ofProject(root);
    assertThat(course.labs()).extracting(Assignment::name).containsExactly("lock", "A", "B");
    assertThat(course.includedTests(course.labs().getFirst()).getFirst().points()).isEqualTo(9);
    Map<String, byte[]> files = StudentsCourse.files(root);
    assertThat(files)
        .containsKeys(
            "labs/lock/handout.md",
            "lab-skeleton/src/main/java/paxoslab/student/lock/LockServer.java")
        .doesNotContainKey("labs/lock/reference/LockServer.java");
    assertThat(text(files, "README.md"))
        .containsSubsequence(
            "```sh\n./lab test ",
            "1. **Lock.** Read [its handout](labs/lock/handout.md), write `LockServer` and"
                + " `LockClient`",
            "2. **Paxos, part A.** Read [handout.md](handout.md)",
            "`./lab test --part A`",
            "3. **Paxos, part B",
            "./lab test --only H03 ",
            "./lab update");
    assertThat(text(files, "handout.md"))
        .startsWith("# " + course.rubric().orElseThrow().assignment() + "\n\nWork through")
        .containsSubsequence(
            "1. **Lock.**",
            "2. **Paxos, part A.**",
            "| all | 110 | 760 |",
            "Run `./lab test --lab A`.");
  }

  @Test
  void courseWithoutPaxosKeepsTheSectionsThatEachLabNeeds() throws IOException {
    for (String file :
        List.of(
            "labs/new-lab.txt",
            "docs/templates/student-README.md",
            "docs/templates/handout.md",
            "handout.md")) {
      Files.createDirectories(root.resolve(file).getParent());
      Files.write(root.resolve(file), Files.readAllBytes(ProjectRoot.ofProcess().resolve(file)));
    }
    NewLab.write("lock", root, root);
    Files.writeString(root.resolve("course.json"), "{\"labs\": \"lock\"}");

    assertThat(text(StudentsCourse.files(root), "handout.md"))
        .contains("./lab submit --lab lock")
        .containsSubsequence(
            "## 5. `Env` and tasks",
            "## 11. What may be used",
            "## 12. Points, honesty, handing in")
        .contains("wait for a quorum", "./lab why H03", "--lab lock --budget")
        .doesNotContain("## 4.", "## 10.", "section 7", "section 10", "Paxos peer");
  }

  @Test
  void courseWithoutAPartDoesNotHandOutItsPage() throws IOException {
    Files.createDirectories(root.resolve("docs/student"));
    Files.writeString(root.resolve("docs/student/store.md"), "# Store\n");
    Files.writeString(root.resolve("docs/student/crashes.md"), "# Crashes\n");
    String links = "- [13](docs/student/store.md)\n- [15](docs/student/crashes.md)\n";
    Files.writeString(root.resolve("handout.md"), HANDOUT + links);
    Files.writeString(root.resolve("course.json"), "{\"labs\": \"A B\"}");

    Map<String, byte[]> files = StudentsCourse.files(root);
    assertThat(text(files, "docs/student/store.md")).startsWith("# Store\n");
    assertThat(files).doesNotContainKey("docs/student/crashes.md");
    assertThat(
            StudentsCourse.untaughtLabFiles(root)
                .filterPage("handout.md", text(files, "handout.md")))
        .contains("store.md")
        .doesNotContain("crashes.md");
  }

  @Test
  void unknownLabIsNamedInTheError() throws IOException {
    Files.writeString(root.resolve("course.json"), "{\"labs\": \"look A\"}");
    assertThatThrownBy(() -> CourseFile.ofProject(root))
        .hasMessage("no lab look; there are A, B, D");
  }

  @Test
  void ownTestsCountIfTheCourseNamesThem() throws IOException {
    ownLesson("CourseLessons", "X07", "");
    ownLesson("hidden/ExamLessons", "Y01", "package hidden;");
    Files.writeString(
        root.resolve("course.json"),
        """
        {"leaveOut": "B C D E F G", "lessons": [
          {"id": "X07", "points": 15}, {"id": "Y01", "points": 5, "visibility": "hidden"}]}
        """);

    List<LessonMethod> taught = CourseFile.ofProject(root).includedTests(Part.A);
    assertThat(taught).hasSize(11 + 2);
    assertThat(taught.get(11)).extracting("id", "points").containsExactly("X07", 15);
    Map<String, byte[]> students = StudentsCourse.files(root);
    assertThat(text(students, "course.json")).contains("X07").doesNotContain("Y01");
    assertThat(text(students, "handout.md")).contains("| Course lessons | X07 | 15 |");
  }

  @ParameterizedTest
  @ValueSource(strings = {"X07", "A02", "K01"})
  void hiddenTestWhoseSourceStudentsWouldGetIsRejected(String id) throws IOException {
    ownLesson("CourseLessons", "X07", "");
    Files.writeString(
        root.resolve("course.json"),
        "{\"lessons\": [{\"id\": \"%s\", \"visibility\": \"hidden\"}]}".formatted(id));

    assertThatThrownBy(() -> StudentsCourse.files(root))
        .hasMessageContaining("test " + id + " is hidden, but students would get its source");
  }

  /** Its package makes a test hidden, so its results would otherwise be shown immediately. */
  @Test
  void testInTheHiddenFolderMustBeInThatPackage() throws IOException {
    ownLesson("hidden/Exam", "Y01", "");
    Files.writeString(root.resolve("course.json"), "{\"lessons\": [{\"id\": \"Y01\"}]}");

    assertThatThrownBy(() -> CourseFile.ofProject(root))
        .hasMessageContainingAll("Exam.java", "package");
  }

  private void ownLesson(String name, String id, String head) throws IOException {
    Path file = root.resolve("lessons/src").resolve(name + ".java");
    Files.createDirectories(file.getParent());
    Files.writeString(
        file,
        """
        %s
        import paxoslab.junit.*;
        class %s {
          @Lesson(id = "%s", seeds = 1)
          void oneProposer(@Peers(3) Cluster cluster) {
            cluster.peer(0).start(0, "a");
            cluster.awaitDecided(0, 3);
          }
        }
        """
            .formatted(head, file.getFileName().toString().replace(".java", ""), id));
  }

  private static String text(Map<String, byte[]> files, String path) {
    return new String(files.get(path), StandardCharsets.UTF_8);
  }
}
