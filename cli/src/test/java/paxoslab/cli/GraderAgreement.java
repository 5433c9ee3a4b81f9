package paxoslab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.Lab;
import paxoslab.config.ProjectRoot;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.results.ResultFolder;
import paxoslab.faults.FaultFile;
import paxoslab.store.Assignment;
import paxoslab.util.files.OutputFolder;

/**
 * The grader gives a buggy solution the points and the safety verdict of {@code ./lab test}.
 *
 * <p>These are the longest tests of the nightly build. Each subclass has a share of the {@code
 * seededBugs}, so that they run in two JVMs.
 */
@Tag("ci")
@Isolated("sets the output folder")
abstract class GraderAgreement {
  static final Path PROJECT = ProjectRoot.ofProcess();

  @TempDir Path output;
  private final Lab lab = new Lab(PROJECT);

  record Verdict(Map<String, Integer> points, boolean isUnsafe) {}

  @BeforeEach
  void redirectOutput() {
    System.setProperty(OutputFolder.PROPERTY, output.toString());
  }

  @AfterEach
  void restoreOutput() {
    System.clearProperty(OutputFolder.PROPERTY);
  }

  /** A bug runs the test that its file names, or else all tests of its lab. */
  static Arguments caseOf(String labName, FaultFile bug) {
    List<String> selection =
        bug.lesson() == null
            ? List.of("--lab", labName)
            : List.of("--lab", labName, "--only", bug.lesson());
    return Arguments.of(labName, bug.name(), selection);
  }

  @Tag("nightly")
  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("seededBugs")
  void seededBugGetsOneVerdict(String labName, String bug, List<String> selection)
      throws IOException {
    Verdict tested = tested(selection, "--fault", bug);

    assertThat(graded(labName, selection, output.resolve("faults").resolve(bug))).isEqualTo(tested);
  }

  Verdict tested(List<String> selection, String option, String solution) {
    run(selection, "test", "--json", option, solution);
    assertThat(lab.out()).as(lab.err()).startsWith("{");
    JsonObject results = JsonParser.parseString(lab.out()).getAsJsonObject();
    Map<String, Integer> points = new TreeMap<>();
    for (var element : results.getAsJsonArray("lessons")) {
      JsonObject test = element.getAsJsonObject();
      points.put(test.get("id").getAsString(), test.get("earned").getAsInt());
    }
    return new Verdict(points, results.has("unsafe"));
  }

  Verdict graded(String labName, List<String> selection, Path submission) throws IOException {
    Path file = output.resolve("graded/result.json");
    int status = run(selection, "grade-one", submission.toString(), "--out", file.toString());
    assertThat(status).as(lab.err()).isZero();
    GradeResult result = ResultFolder.read(file, submission.getFileName().toString()).orElseThrow();
    assertThat(result.status()).as(result.reason()).isIn(Status.GRADED, Status.REFUSED);
    Map<String, Integer> points = new TreeMap<>();
    result.parts().forEach(part -> points.put(part.lesson(), part.earned()));
    return new Verdict(
        points,
        result
            .safety(
                CourseFile.ofProject(PROJECT)
                    .rubricOf(labName)
                    .forLab(Assignment.of(labName, PROJECT)))
            .isUnsafe());
  }

  private int run(List<String> selection, String... command) {
    return lab.run(Stream.concat(Stream.of(command), selection.stream()).toArray(String[]::new));
  }
}
