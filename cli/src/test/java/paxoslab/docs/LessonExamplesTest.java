package paxoslab.docs;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;
import org.junit.platform.testkit.engine.Events;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.junit.Client;
import paxoslab.junit.RecordedCall;
import paxoslab.junit.Store;
import paxoslab.lab.HarnessCompiler;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.OwnLessons;
import paxoslab.runner.RunOptions;
import paxoslab.runner.StudentTests;
import paxoslab.sim.Message;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;

/** The example tests in the manual run as printed. */
@Tag("slow")
class LessonExamplesTest {
  private static final Path MINE =
      Path.of(StudentTests.FOLDER, "paxoslab/student/MyFirstTest.java");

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
      // PagesTest compiles the example that needs a lab's API, and another test runs the unit
      // tests.
      if (!example.text().contains("TestEnv") && !example.text().contains("import counter.")) {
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

  @Test
  void unitTestsOfTheGuidePassAGoodPeerAndFailOneThatKeepsItsOwnValue() throws Exception {
    Markdown guide = Markdown.read(PagesTest.ROOT.resolve("docs/student/writing-tests.md"));
    String proposerTest = guide.block("java", "class ProposerTest").text();
    String acceptorTest = guide.block("java", "class AcceptorTest").text();
    String stubborn = GoodPeer.source().replace(".na() >", ".na() > Integer.MAX_VALUE / 2 +");

    assertThat(proposerTest.lines()).hasSizeLessThan(20);
    runUnitTest("AcceptorTest", acceptorTest, GoodPeer.source())
        .assertStatistics(tests -> tests.succeeded(1));
    runUnitTest("ProposerTest", proposerTest, GoodPeer.source())
        .assertStatistics(tests -> tests.succeeded(1));
    Event failed = runUnitTest("ProposerTest", proposerTest, stubborn).failed().list().getFirst();
    assertThat(failed.getRequiredPayload(TestExecutionResult.class).getThrowable().orElseThrow())
        .hasMessageContaining("<mine>");
  }

  /** Compiles a test apart from the peer, as Maven does. */
  private Events runUnitTest(String name, String test, String peer) throws Exception {
    Path classes = compile("PaxosPeer", peer, root);
    URL[] entries = {compile(name, test, classes).toUri().toURL(), classes.toUri().toURL()};
    // The class path has the stub, which must stay hidden.
    ClassLoader libraries =
        new ClassLoader(getClass().getClassLoader()) {
          @Override
          protected Class<?> loadClass(String type, boolean resolve) throws ClassNotFoundException {
            if (type.startsWith("paxoslab.student.")) {
              throw new ClassNotFoundException(type);
            }
            return super.loadClass(type, resolve);
          }

          @Override
          public URL getResource(String path) {
            return path.startsWith("paxoslab/student/") ? null : super.getResource(path);
          }
        };
    try (URLClassLoader loader = new URLClassLoader(entries, libraries)) {
      return EngineTestKit.engine("junit-jupiter")
          .selectors(DiscoverySelectors.selectClass(loader.loadClass("paxoslab.student." + name)))
          .execute()
          .testEvents();
    }
  }

  private Path compile(String name, String text, Path dependency) throws IOException {
    Path folder = Files.createTempDirectory(root, name);
    String source = Files.writeString(folder.resolve(name + ".java"), text).toString();
    String classPath = dependency + File.pathSeparator + System.getProperty("java.class.path");
    String[] options = {"-proc:none", "-cp", classPath, source, "-d", folder.toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, options)).isZero();
    return folder;
  }

  @ParameterizedTest
  @ValueSource(classes = {RecordedCall.class, Store.class, Client.class, Message.class})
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
