package paxoslab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.cli.common.LabContents;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.junit.TestLevel;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.OwnLessons;
import paxoslab.runner.SeedRun;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

/** A graded test that is copied as {@code tests/README.md} says does what its original does. */
@Tag("ci")
class CopiedTestsTest {
  private static final Path PROJECT = ProjectRoot.ofProcess();

  @TempDir private Path root;

  /** CI compiles the copies of these labs, and runs one of each; the nightly build runs all. */
  static Stream<String> labs() {
    return TestLevel.NIGHTLY
        ? LabContents.all(PROJECT).stream().map(LabContents::name)
        : Stream.of("A", "B", "D", "snapshots");
  }

  @ParameterizedTest
  @MethodSource("labs")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a link needs a privilege")
  void eachCopyHasTheEventsOfItsOriginal(String name) throws IOException {
    Files.createSymbolicLink(root.resolve(Labs.FOLDER), PROJECT.resolve(Labs.FOLDER));
    Assignment lab = Assignment.of(name, root);
    List<LessonMethod> originals = lab.lessons();
    for (LessonMethod test : originals) {
      String simpleName = test.method().getDeclaringClass().getSimpleName();
      write(
          "My" + simpleName,
          sourceWithOwnIds(test)
              .replaceFirst("package (.*);", "import $1.*;")
              .replace("class " + simpleName, "class My" + simpleName));
    }

    List<LessonMethod> copies = OwnLessons.load(root);

    assertThat(copies).hasSameSizeAs(originals).allMatch(LessonMethod::isOwn);
    assertThat(copies).extracting(LessonMethod::lab).containsOnly(originals.getFirst().lab());
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(lab.solution("reference", PROJECT), pool);
      for (int i = 0; i < (TestLevel.NIGHTLY ? copies.size() : 1); i++) {
        SeedRun original = runner.run(originals.get(i), 1);
        SeedRun copy = runner.run(copies.get(i), 1);
        assertThat(copy.failure()).as(copies.get(i).id()).isEmpty();
        assertThat(copy.trace().events().equals(original.trace().events()))
            .as(copies.get(i).id())
            .isTrue();
      }
    }
  }

  @Test
  void aCopyMayKeepItsPackageAndItsName() throws IOException {
    write("OneProposerLessons", sourceWithOwnIds(Part.A.lessons().getFirst()));

    assertThat(OwnLessons.load(root))
        .allMatch(LessonMethod::isOwn)
        .extracting(LessonMethod::id)
        .startsWith("XA01");
  }

  private static String sourceWithOwnIds(LessonMethod test) throws IOException {
    String file = test.method().getDeclaringClass().getName().replace('.', '/') + ".java";
    Path folder = PROJECT.resolve(test.lab() == null ? "tests/src/main/java" : Labs.FOLDER);
    return Files.readString(folder.resolve(file)).replaceAll("(@Lesson\\(\\s*id = \")", "$1X");
  }

  private void write(String name, String source) throws IOException {
    Path folder = Files.createDirectories(root.resolve(OwnLessons.SOURCES));
    Files.writeString(folder.resolve(name + ".java"), source);
  }
}
