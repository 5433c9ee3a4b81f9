package paxoslab.docs;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.junit.Client;
import paxoslab.junit.Store;
import paxoslab.lab.HarnessCompiler;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.OwnLessons;
import paxoslab.runner.RunOptions;
import paxoslab.sim.Message;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;

/** The example tests in the manual run as printed. */
@Tag("slow")
class LessonExamplesTest {
  private static final Path MINE = Path.of(OwnLessons.SOURCES, "MyLessons.java");

  @TempDir private Path root;

  private void copyStudentsExample() throws IOException {
    Files.createDirectories(root.resolve(MINE).getParent());
    Files.copy(PagesTest.ROOT.resolve(MINE), root.resolve(MINE), REPLACE_EXISTING);
  }

  /** Writes an example beside the lesson that every student gets. */
  private void write(Markdown.Block example) throws IOException {
    copyStudentsExample();
    String text = example.text();
    String name = text.replaceFirst("(?s).*?\nclass (\\w+).*", "$1");
    Files.writeString(root.resolve(MINE).resolveSibling(name + ".java"), text);
  }

  private void assertAllPass(int count, Solution solution) {
    List<LessonMethod> lessons = OwnLessons.load(root);
    assertThat(lessons).hasSize(count);
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(solution, pool);
      for (LessonMethod lesson : lessons) {
        LessonResult result = runner.run(lesson, RunOptions.defaults());
        assertThat(result.passed()).as(lesson.id() + " " + result.firstFailure()).isTrue();
      }
    }
  }

  @Test
  void exampleThatEveryStudentGetsPasses() throws IOException {
    copyStudentsExample();
    assertAllPass(1, GoodPeer.solution());
  }

  @Tag("ci")
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a link needs a privilege")
  void referenceRaftPassesTheStudentsExampleTests() throws IOException {
    Files.createSymbolicLink(root.resolve(Labs.FOLDER), PagesTest.ROOT.resolve(Labs.FOLDER));
    InstalledLab raft = Labs.find("raft", root);
    Files.createDirectories(root.resolve(MINE).getParent());
    for (Path file : HarnessCompiler.sources(raft.folder().resolve(InstalledLab.OWN_LESSONS))) {
      Files.copy(file, root.resolve(MINE).resolveSibling(file.getFileName()));
    }

    assertAllPass(2, SolutionFinder.compile(raft.sources(InstalledLab.REFERENCE, root), root));
  }

  @Test
  void testGuideHasAStoreExampleAndAPassingPaxosExample() throws IOException {
    for (Markdown.Block example :
        Markdown.read(PagesTest.ROOT.resolve("docs/student/writing-tests.md")).blocks("java")) {
      // PagesTest compiles the example that needs a lab's API, and HandoutTest runs the plain one.
      if (example.text().contains("@Lesson") && !example.text().contains("import counter.")) {
        write(example);
      }
    }
    List<LessonMethod> lessons = OwnLessons.load(root);
    assertThat(lessons).filteredOn(LessonMethod::isStore).hasSize(1);
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(GoodPeer.solution(), pool);
      for (LessonMethod lesson : lessons) {
        if (!lesson.isStore()) {
          assertThat(runner.run(lesson, RunOptions.defaults()).passed()).as(lesson.id()).isTrue();
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Store.class, Client.class, Message.class})
  void testGuideNamesEveryPublicMethod(Class<?> type) throws IOException {
    // Only a lab's author can measure a cost.
    String page =
        Files.readString(PagesTest.ROOT.resolve("docs/student/writing-tests.md"))
            + Files.readString(PagesTest.ROOT.resolve("docs/author/new-lab.md"));
    Set<String> ofEveryObject =
        Stream.of(Object.class.getMethods()).map(Method::getName).collect(Collectors.toSet());

    assertThat(type.getMethods())
        .extracting(Method::getName)
        .filteredOn(name -> !ofEveryObject.contains(name))
        .isNotEmpty()
        .allSatisfy(name -> assertThat(page).containsPattern("\\b" + name + "\\("));
  }
}
