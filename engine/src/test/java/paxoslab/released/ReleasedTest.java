package paxoslab.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceHash;
import paxoslab.trace.TraceReader;

/** Lessons and traces of released versions work with this one. */
class ReleasedTest {
  private static final Path TESTS = ProjectRoot.ofProcess().resolve("tests/src/test");
  private static final Path RELEASED = ProjectRoot.ofProcess().resolve("engine/src/test/released");

  @Test
  void lessonsOfAnInstructorCompileAndPass(@TempDir Path classes) throws Exception {
    String source = RELEASED.resolve("CourseLessons.java").toString();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-d", classes.toString(), source);
    assertThat(status).isZero();
    Solution solution =
        SolutionCompiler.compile(
            "store",
            Map.of(
                "PaxosPeer.java", Files.readString(TESTS.resolve("peers/callbacks/PaxosPeer.java")),
                "KvServer.java", Files.readString(TESTS.resolve("stores/batching/KvServer.java")),
                "KvStoreClient.java",
                    Files.readString(TESTS.resolve("stores/batching/KvStoreClient.java"))));
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()});
        CarrierPool pool = new CarrierPool()) {
      List<LessonMethod> lessons =
          LessonMethod.in(List.of(loader.loadClass("course.CourseLessons")));
      assertThat(lessons).extracting(LessonMethod::id).containsExactly("X01", "X02", "X03", "X04");
      for (LessonMethod lesson : lessons) {
        LessonResult result = new LessonRunner(solution, pool).run(lesson, RunOptions.defaults());
        assertThat(result.passed()).as(lesson.id() + " " + result.runs()).isTrue();
      }
    }
  }

  /** The file lists, for each trace, what its release read in it. */
  @ParameterizedTest
  @CsvFileSource(resources = "traces.csv", numLinesToSkip = 1)
  void tracesOpenWhole(String name, int events, int findings, String hash) throws IOException {
    Path file = RELEASED.resolve("traces").resolve(name);
    assertThat(Files.size(file)).isPositive();
    TraceReader.Result read = TraceReader.read(file);
    Trace trace = read.trace();
    assertThat(read.warnings()).isEmpty();
    assertThat(trace.events()).hasSize(events);
    assertThat(trace.findings()).hasSize(findings);
    assertThat(TraceHash.of(trace)).isEqualTo(hash);
  }
}
