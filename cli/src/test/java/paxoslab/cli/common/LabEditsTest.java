package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Part;

/** The lab that a command means without {@code --lab}, after edits and earlier tests. */
class LabEditsTest {
  @TempDir private Path root;
  private CourseFile course;
  private int edits;

  @BeforeEach
  void beginPartsAAndB() throws IOException {
    Files.writeString(root.resolve("course.json"), "{\"labs\": \"A B D\"}");
    course = CourseFile.ofProject(root);
    edit("PaxosPeer", "Vote vote;");
    edit("Vote", "");
    edit("KvServer", "PaxosPeer peer; Op op;");
    edit("Op", "");
  }

  private void edit(String type, String members) throws IOException {
    String source =
        "package paxoslab.student; class %s { %s int edit() { return %d; } }"
            .formatted(type, members, edits++);
    new Lab(root).solution(SolutionFinder.SKELETON_SOURCES, Map.of(type + ".java", source));
  }

  /** Returns the lab that it tests. */
  private String testDefault() throws IOException {
    LabEdits labs = LabEdits.read(course, root);
    labs.recordDefaultTested(labs.defaultLab().lab());
    return labs.defaultLab().lab().name();
  }

  private void testNamed(Part part) throws IOException {
    LabEdits.read(List.of(part), course, root).recordTested(List.of(part));
  }

  private boolean isUntested(Part part) throws IOException {
    return LabEdits.read(course, root).isUntested(part);
  }

  @Test
  void followsTheEditedFileAndStaysWithoutAnEdit() throws IOException {
    assertThat(testDefault()).isEqualTo("B");
    edit("Vote", "");
    assertThat(testDefault()).isEqualTo("A");
    assertThat(testDefault()).isEqualTo("A");
    edit("Op", "");
    assertThat(testDefault()).isEqualTo("B");
  }

  @Test
  void ofTwoChangedLabsTheRecentOneRunsAndTheOtherStaysUntested() throws IOException {
    testNamed(Part.B);
    testNamed(Part.A);
    edit("Vote", "");
    edit("Op", "");

    assertThat(testDefault()).isEqualTo("A");
    assertThat(testDefault()).isEqualTo("A");
    assertThat(isUntested(Part.A)).isFalse();
    assertThat(isUntested(Part.B)).isTrue();
  }

  @Test
  void testOfAnotherLabDoesNotHideAnEdit() throws IOException {
    testDefault();
    edit("Vote", "");
    testNamed(Part.B);

    assertThat(testDefault()).isEqualTo("A");
  }

  @Test
  void partThatContinuesInTheSameFileTakesOverOnceItIsBegun() throws IOException {
    testNamed(Part.B);
    testNamed(Part.A);
    edit("PaxosPeer", "Vote vote; void save() { env.disk(); }");
    assertThat(testDefault()).isEqualTo("D");

    edit("Vote", "");
    testNamed(Part.D);
    assertThat(testDefault()).isEqualTo("D");

    testNamed(Part.A);
    edit("Vote", "");
    assertThat(testDefault()).isEqualTo("A");
  }

  @Test
  void editWhileTheTestsRunCountsNextTime() throws IOException {
    LabEdits before = LabEdits.read(course, root);
    edit("Vote", "");
    before.recordDefaultTested(Part.B);

    assertThat(testDefault()).isEqualTo("A");
  }

  @Test
  void damagedHistoryCountsAsNone() throws IOException {
    testNamed(Part.A);
    Files.writeString(root.resolve("target/lab/tested-labs.json"), "{\"seen\":");

    assertThat(testDefault()).isEqualTo("B");
  }
}
