package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.cli.bundle.ExampleLesson;
import paxoslab.cli.bundle.RestartRequirement;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.NewLab;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;

/** Checks how commands handle a course's labs and their prerequisites. */
class CourseLabsTest {
  private static final Path PROJECT = ProjectRoot.ofProcess();

  @TempDir private Path root;

  private Path course(String json) throws IOException {
    return Files.writeString(root.resolve(CourseFile.NAME), json);
  }

  private void writeLock() throws IOException {
    Path template = Path.of("labs/new-lab.txt");
    Files.createDirectories(root.resolve("labs"));
    Files.copy(PROJECT.resolve(template), root.resolve(template));
    NewLab.write("lock", root, root);
  }

  @Test
  void ownTestsOfTwoLabsRunTogetherUnlessALabIsNamed() throws IOException {
    writeLock();
    LabAssignment lock = (LabAssignment) Assignment.of("lock", root);
    Path paxos = root.resolve(ExampleLesson.FILE);
    Files.createDirectories(paxos.getParent());
    Files.copy(PROJECT.resolve(ExampleLesson.FILE), paxos);
    String method = "lateProposerAdoptsTheChosenValue";
    String example = ExampleLesson.generate(lock.lab(), lock.lessons()).orElseThrow();
    Files.writeString(
        paxos.resolveSibling("LockTest.java"),
        example.replace("MyFirstTest", "LockTest").replace("clientIsCutOffWhileItWaits", method));

    assertThat(LessonChoice.of(root, List.of(method)))
        .extracting(LessonMethod::id)
        .containsExactly("LockTest." + method, "MyFirstTest." + method);
    assertThat(LessonChoice.of(lock, root, List.of(method), OptionSyntax.LAUNCHER))
        .extracting(LessonMethod::id)
        .containsExactly("LockTest." + method);
  }

  @Test
  void labOutsideTheCourseIsRejectedWithAListOfTheCoursesLabs() throws IOException {
    writeLock();
    course("{\"labs\": \"lock\"}");
    Lab lab = new Lab(root);

    for (String command : new String[] {"test", "explore", "submit"}) {
      for (String other : new String[] {"A", "raft"}) {
        assertThat(lab.run(command, "--lab", other)).isEqualTo(ExitStatus.CANNOT_RUN);
        assertThat(lab.err())
            .contains(command + ": the course has no lab " + other + "; it has lock");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "D B, , A",
    "D B, paxos, ''",
    "shards, , A D",
    "A shards, , D",
    "shards, paxos, ''",
    "raft, , ''",
    "kv, paxos, raft",
    "kv, raft, ''",
    "snapshots, raft, raft"
  })
  void studentsGetTheLabsThatTheCourseBuildsOn(String labs, String reference, String expected) {
    LabPrerequisites bases =
        new LabPrerequisites(
            Stream.of(labs.split(" ")).map(lab -> Assignment.of(lab, PROJECT)).toList(),
            ConsensusProtocol.all(PROJECT).stream()
                .filter(candidate -> candidate.name().equals(reference))
                .toList(),
            PROJECT);

    assertThat(String.join(" ", bases.ungradedLabs())).isEqualTo(expected);
    assertThat(bases.warnings().isEmpty()).isEqualTo(bases.missing().isEmpty());
  }

  @Test
  void studentCanTestALabThatTheCourseBuildsOn() throws IOException {
    course("{\"labs\": \"B\"}");

    assertThat(CourseFile.ofProject(root).resolveLab("a", root).name()).isEqualTo("A");
    assertThatThrownBy(() -> CourseFile.ofProject(root).resolveLab("D", root))
        .isInstanceOf(UserError.class);
  }

  @Tag("ci")
  @Test
  void testsThatRestartServersOnPaxosNeedPartD() throws IOException {
    assertThat(shards("\"A\"", "W18")).singleElement().asString().contains("\"W17 W19\"");
    assertThat(shards("\"A\"", "W17 W18 W19")).isEmpty();
    assertThat(shards("\"A\", \"D\"", "W18")).isEmpty();
  }

  private List<String> shards(String before, String leftOut) throws IOException {
    String json = "{\"labs\": [%s, {\"lab\": \"shards\", \"leaveOut\": \"%s\"}]}";
    Path file = course(json.formatted(before, "W0 W11 W12 W13 W14 W15 W16 W21 " + leftOut));
    return RestartRequirement.warnings(CourseFile.read(file, PROJECT), PROJECT);
  }
}
