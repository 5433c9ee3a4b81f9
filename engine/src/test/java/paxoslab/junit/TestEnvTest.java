package paxoslab.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;
import paxoslab.util.Resources;

/** Runs a student's unit tests, which are compiled apart from their classes, as Maven does it. */
@Tag("slow")
class TestEnvTest {
  private static final Map<String, TestExecutionResult> RESULTS = new TreeMap<>();

  @BeforeAll
  static void runStudentsTests(@TempDir Path folder) throws Exception {
    Path main = compile("Worker", folder.resolve("main"), folder);
    Path tests = compile("WorkerTest", folder.resolve("tests"), main);
    URL[] entries = {tests.toUri().toURL(), main.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(entries, TestEnvTest.class.getClassLoader())) {
      for (Event event :
          EngineTestKit.engine("junit-jupiter")
              .selectors(
                  DiscoverySelectors.selectClass(loader.loadClass("paxoslab.student.WorkerTest")))
              .execute()
              .testEvents()
              .finished()
              .list()) {
        RESULTS.put(
            event.getTestDescriptor().getDisplayName().replaceFirst("\\(.*", ""),
            event.getRequiredPayload(TestExecutionResult.class));
      }
    }
  }

  private static Path compile(String name, Path output, Path dependency) throws IOException {
    Path source = Files.createDirectories(output).resolve(name + ".java");
    Files.writeString(source, Resources.text(TestEnvTest.class, name + ".java.txt"));
    String classPath = dependency + File.pathSeparator + System.getProperty("java.class.path");
    String[] options = {
      "-g", "-proc:none", "-cp", classPath, "-d", output.toString(), source.toString()
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, options)).isZero();
    return output;
  }

  @Test
  void testsOfCorrectBehaviourPass() {
    Map<String, TestExecutionResult> correct = new TreeMap<>(RESULTS);
    correct.keySet().removeIf(name -> name.startsWith("fails"));

    assertThat(correct)
        .hasSize(13)
        .allSatisfy((_, result) -> assertThat(result.getThrowable()).isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "failsAnAssertion, expected: <1>",
    "failsIfATaskThrowsAfterTheLastLine, Worker.java:",
    "failsIfACallbackWaits, Worker.java:",
    "failsInAnEndlessLoop, Worker.java:",
    "failsIfNoTimePasses, no time passes",
    "failsIfItsOwnCallYieldsForever, no time passes",
    "failsIfItsOwnCallWaitsForever, env.submit",
    "failsWithoutTheAwaitedCall, PrepareArgs[seq=0",
    "failsToReplyTwice, already ended",
    "failsToCallAnUnknownAddress, p7",
    "failsToJoinATaskFromBeforeTheCrash, env.crash"
  })
  void errorFailsOnlyItsTestAndIsNamed(String test, String named) {
    assertThat(RESULTS.get(test).getThrowable().orElseThrow()).hasMessageContaining(named);
  }

  @Test
  void stubIsNamedWithItsLineOnce() {
    assertThat(RESULTS.get("failsInAStub").getThrowable().orElseThrow().getMessage())
        .containsOnlyOnce("Worker.java:");
  }
}
