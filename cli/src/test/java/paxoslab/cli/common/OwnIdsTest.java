package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

/** A course's own labs and tests keep their ids when a later version has the same ones. */
@Tag("slow")
class OwnIdsTest {
  private static final Path PROJECT = ProjectRoot.ofProcess();

  @TempDir private Path root;

  /** Adds the lab that {@code ./lab new lock} wrote in a release. */
  private void addLock(String release) throws IOException {
    Path file = PROJECT.resolve("engine/src/test/released/" + release + "/lab.zip");
    try (FileSystem zip = FileSystems.newFileSystem(file)) {
      VerdictWorkers.copy(zip.getPath("/"), root);
    }
    Files.createDirectory(root.resolve("reference-solution"));
  }

  private void addBuiltIn(String lab) throws IOException {
    VerdictWorkers.copy(PROJECT.resolve("labs/" + lab), root.resolve("labs/" + lab));
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    Files.writeString(root.resolve(path), text);
  }

  private String labOf(String id) {
    return CourseFile.labOf(LessonChoice.of(root, List.of(id)).get(0));
  }

  @Test
  void ownLabPrecedesABuiltInOneUnlessOnlyThatIsTaught() throws IOException {
    addLock("751631b69");
    addBuiltIn("design");
    assertThat(labOf("I02")).isEqualTo("lock");

    write("course.json", "{\"labs\": \"design lock\"}");
    assertThat(labOf("I02")).isEqualTo("lock");
    assertThat(labOf("I04")).isEqualTo("design");

    write("course.json", "{\"labs\": \"design\"}");
    assertThat(labOf("I02")).isEqualTo("design");
  }

  @Test
  void ownLabPrecedesPaxosUnlessOnlyThatIsTaught() throws IOException {
    addLock("751631b69");
    String tests = "labs/lock/LockLessons.java";
    write(tests, Files.readString(root.resolve(tests)).replace("\"I0", "\"S0"));

    assertThat(labOf("s02")).isEqualTo("lock");
    assertThat(labOf("S")).isEqualTo("lock");
    assertThat(labOf("S04")).isEqualTo("D");

    write("course.json", "{\"labs\": \"A D\"}");
    assertThat(labOf("S02")).isEqualTo("D");
  }

  @Test
  void ownTestReplacesTheBuiltInOneWithItsId() throws IOException {
    write(
        "lessons/src/Mine.java",
        """
        import paxoslab.junit.*;
        class Mine {
          @Lesson(title = "Mine (old)", id = "B27") void mine(@Peers(3) Cluster cluster) {}
        }
        """);
    write("course.json", "{\"lessons\": [{\"id\": \"B27\", \"points\": 7}]}");

    assertThat(CourseFile.ofProject(root).includedTests(Assignment.of(Part.A)))
        .filteredOn(test -> test.id().equals("B27"))
        .singleElement()
        .matches(LessonMethod::isOwn);
    assertThat(LessonChoice.of(root, List.of("B27"))).singleElement().matches(LessonMethod::isOwn);
    assertThat(Part.find("B27", root).orElseThrow().isOwn()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"30db568f2", "cc2603f9b"})
  void ownTestOfALabIsGradedWithThatLab(String release) throws IOException {
    addLock(release);
    write(
        "lessons/src/Mine.java",
        """
        import lock.api.LockUser;
        import paxoslab.junit.*;
        class Mine {
          @Lesson(id = "Y01") void mine(@Servers(value = 1, clients = 1) Service<LockUser> lock) {
            lock.client(0).ask(user -> user.swap("a"));
            lock.await();
          }
        }
        """);
    write("course.json", "{\"labs\": \"lock B\", \"lessons\": [{\"id\": \"Y01\", \"points\": 7}]}");
    Lab lab = new Lab(root);

    assertThat(CourseFile.ofProject(root).testsOf(Assignment.of(Part.B)))
        .noneMatch(LessonMethod::isOwn);
    assertThat(lab.run("test", "--lab", "lock", "--solution", "reference", "--seeds", "1"))
        .as(lab.out() + lab.err())
        .isZero();
    assertThat(lab.out()).contains("LH03", "Y01", "27 / 27");
  }
}
