package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.report.Grader;
import paxoslab.report.Grading;
import paxoslab.report.GradingListener;
import paxoslab.report.Palette;
import paxoslab.report.Report;
import paxoslab.report.ResultsFile;
import paxoslab.report.RunAgain;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.RunOptions;
import paxoslab.scenario.Measurement;
import paxoslab.solution.SolutionCompiler;

/** The costs at the end of the report of {@code labs/design}. */
@Tag("slow")
class DesignLabTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final Grading REFERENCE = gradeReference();
  private static final List<Measurement> COSTS =
      REFERENCE.results().stream().flatMap(result -> result.measurements().stream()).toList();

  private static Grading gradeReference() {
    InstalledLab lab = Labs.find("design", ROOT);
    List<LessonMethod> tests =
        LessonMethod.of(lab).stream().filter(test -> test.topic().equals("Costs")).toList();
    return new Grader(
            SolutionCompiler.compile(lab.sources("reference", ROOT)), RunOptions.defaults())
        .grade(tests, GradingListener.SILENT);
  }

  @Test
  void theReferencesPublishedCostsAreUpToDate() {
    assertThat(COSTS)
        .hasSize(3)
        .allSatisfy(cost ->
            assertThat(cost.reference())
                .as("%s, in labs/design/CostLessons.java", cost.name())
                .isEqualTo(cost.value()));
  }

  @Test
  void theReportEndsWithTheCosts() {
    Report report =
        new Report(Palette.PLAIN, new RunAgain(ROOT, ROOT, "reference"), _ -> Optional.empty());
    List<String> lines = report.text(REFERENCE).lines().toList();
    assertThat(lines.subList(lines.size() - COSTS.size(), lines.size()))
        .zipSatisfy(
            COSTS,
            (line, cost) ->
                assertThat(line)
                    .contains(cost.name())
                    .endsWith(" " + cost.reference())
                    .hasSizeLessThan(80));
  }

  @Test
  void theResultsFileHasTheCosts() {
    String json = new ResultsFile(ROOT, _ -> Optional.empty()).json(REFERENCE);
    JsonObject test =
        JsonParser.parseString(json)
            .getAsJsonObject()
            .getAsJsonArray("lessons")
            .get(0)
            .getAsJsonObject();
    JsonObject cost = test.getAsJsonArray("costs").get(0).getAsJsonObject();
    assertThat(cost.keySet()).containsExactly("name", "value", "reference");
    assertThat(cost.get("value").getAsDouble()).isEqualTo(COSTS.getFirst().value());
  }
}
