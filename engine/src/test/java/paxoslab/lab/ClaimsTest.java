package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.check.Checks;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceHash;
import paxoslab.trace.TraceReader;
import paxoslab.trace.TraceWriter;

/** Claims find bugs, and never cost points. */
@Tag("slow")
class ClaimsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final InstalledLab LAB = Labs.find("design", ROOT);
  private static final String RULE = "claims-agree";
  private static final Solution WITHOUT_CLAIMS = claiming("");

  /** The reference, whose only claims are those of this code, in its servers' constructor. */
  private static Solution claiming(String code) {
    Sources reference = LAB.referenceInStudentPackage(ROOT);
    Map<String, String> files = new TreeMap<>(reference.files());
    files.replaceAll((_, text) ->
        text.replaceAll("env\\.claim\\(.*", "").replace("env.spawn(", code + " env.spawn("));
    return SolutionCompiler.compile(reference.with("ada", files));
  }

  private static SeedRun run(Solution solution, String test) {
    try (CarrierPool pool = new CarrierPool()) {
      return new LessonRunner(solution, pool).run(FaultyRun.lesson(LAB, test), 1);
    }
  }

  private static void assertSameRunAsWithoutClaims(SeedRun run, String test) {
    SeedRun plain = run(WITHOUT_CLAIMS, test);
    assertThat(run.failure()).isEmpty();
    assertThat(TraceHash.of(run.trace())).isEqualTo(TraceHash.of(plain.trace()));
    assertThat(run.events()).isEqualTo(plain.events());
    assertThat(run.measurements()).isEqualTo(plain.measurements());
  }

  /** Random faults, the limit on messages, and the limit on memory and disk. */
  @ParameterizedTest
  @ValueSource(strings = {"I07", "I09", "I12"})
  void trueClaimsChangeNothing(String test) {
    SeedRun run = run(SolutionCompiler.compile(LAB.referenceInStudentPackage(ROOT)), test);
    assertSameRunAsWithoutClaims(run, test);
    assertThat(run.advice()).isEmpty();
    assertThat(run.printed()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "env.claim(\"the leader\", me);",
        "env.claim(null, me == 0 ? null : \"null\");",
        "env.claim(\"the values\", new java.util.HashMap<>());",
        "env.claim(\"the log\", \"x\".repeat(6_000_000));",
        "for (int i = 0; me == 0 && i < 110_000; i++) env.claim(\"one\", i);",
      })
  void badClaimsOnlyWarnInATestWithPoints(String code) {
    SeedRun run = run(claiming(code), "I01");
    assertSameRunAsWithoutClaims(run, "I01");
    assertThat(run.advice()).extracting(Finding::ruleId).containsExactly(RULE);
  }

  @Test
  void conflictFailsATestWithoutPointsAndShowsInItsSavedRun(@TempDir Path folder)
      throws IOException {
    SeedRun run = run(claiming("env.claim(\"the leader\", servers.get(me));"), "I13");

    Finding failure = run.failure().orElseThrow();
    assertThat(failure.ruleId()).isEqualTo(RULE);
    assertThat(failure.text()).contains("the leader", "\"s0\"", "\"s1\"");
    assertThat(failure.where()).asString().startsWith("StoreServer.java:");
    assertThat(failure.evidence()).hasSize(2);

    Path file = folder.resolve("run.jsonl");
    TraceWriter.write(file, run.trace());
    List<Finding> rechecked = Checks.run(TraceReader.read(file).trace());
    assertThat(rechecked).extracting(Finding::text).containsExactly(failure.text());
  }
}
