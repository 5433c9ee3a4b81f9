package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.NewLab;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Part;

/** A course's own labs and tests keep their ids when a later version has the same ones. */
@Tag("slow")
class OwnIdsTest {
  private static final Path PROJECT = ProjectRoot.ofProcess();

  @TempDir private Path root;

  /** Adds a new lab, whose tests' ids begin with this prefix. */
  private void addLock(String prefix) throws IOException {
    Files.createDirectory(root.resolve("reference-solution"));
    String template = "labs/new-lab.txt";
    write(template, Files.readString(PROJECT.resolve(template)));
    NewLab.write("lock", root, root);
    String tests = "labs/lock/LockLessons.java";
    write(
        tests,
        Files.readString(root.resolve(tests)).replaceAll("id = \"[A-Z]+", "id = \"" + prefix));
  }

  private void addBuiltIn(String lab) throws IOException {
    VerdictWorkers.copy(PROJECT.resolve("labs/" + lab), root.resolve("labs/" + lab));
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    Files.writeString(root.resolve(path), text);
  }

  private String labOf(String id) {
    return CourseFile.labOf(LessonChoice.of(root, List.of(id)).getFirst());
  }

  @Test
  void ownLabPrecedesABuiltInOneUnlessOnlyThatIsTaught() throws IOException {
    addLock("I");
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
    addLock("S");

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

    assertThat(CourseFile.ofProject(root).includedTests(Part.A))
        .filteredOn(test -> test.id().equals("B27"))
        .singleElement()
        .matches(LessonMethod::isOwn);
    assertThat(LessonChoice.of(root, List.of("B27"))).singleElement().matches(LessonMethod::isOwn);
    assertThat(Part.find("B27", root).orElseThrow().isOwn()).isTrue();
  }

  @Test
  void ownTestOfALabIsGradedWithThatLab() throws IOException {
    addLock("LH");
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

    assertThat(CourseFile.ofProject(root).testsOf(Part.B)).noneMatch(LessonMethod::isOwn);
    assertThat(lab.run("test", "--lab", "lock", "--solution", "reference", "--seeds", "1"))
        .as(lab.out() + lab.err())
        .isZero();
    assertThat(lab.out()).contains("LH03", "Y01", "27 / 27");
  }
}
