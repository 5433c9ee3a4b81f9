package paxoslab.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.Progress;
import paxoslab.config.ProjectRoot;
import paxoslab.diagnose.Hints;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.report.Palette;
import paxoslab.report.Report;
import paxoslab.report.RunAgain;
import paxoslab.report.TraceFolder;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.store.Part;

class ExtraSearchTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  @TempDir private Path output;

  private String played(Solution solution, LessonMethod lesson, int runs) throws IOException {
    TraceFolder traces = new TraceFolder(output);
    RunAgain rerunCommands = new RunAgain(ROOT, ROOT, "skeleton");
    Report report = new Report(Palette.PLAIN, rerunCommands, traces::traceOf);
    AtomicInteger played = new AtomicInteger();
    ExtraSearch further =
        new ExtraSearch(solution, Palette.PLAIN, rerunCommands, Hints.FULL, traces, output);
    try (Progress nobody = new Progress(new PrintWriter(Writer.nullWriter()), false)) {
      return further.run(lesson, report, () -> played.getAndIncrement() < runs, nobody);
    }
  }

  private static Solution withFault(Sources correct, Path file) {
    return new FaultTrial(correct, List.of()).broken(FaultFile.read(file));
  }

  @Test
  void violationInALabIsReportedAsCostingNoPoints() throws IOException {
    InstalledLab counter = Labs.find("counter", ROOT);
    Path fault = counter.seededBugFolder().resolve("server-adds-each-time.fault");
    Solution wrong = withFault(counter.referenceInStudentPackage(ROOT), fault);

    assertThat(played(wrong, LessonMethod.of(counter).getFirst(), 20))
        .contains("extra random runs violated a rule. That costs no points.")
        .contains("What broke", "./lab view", "swarm")
        .doesNotContain("0 of 1 tests", "Your test");
  }

  @Tag("ci")
  @Test
  void violationInAPaxosPeerIsReported() throws IOException {
    Path fault =
        ROOT.resolve("reference-solution/src/faults/acceptor-accept-ignores-promise.fault");
    Solution wrong = withFault(SolutionFinder.sources("reference", ROOT), fault);

    assertThat(played(wrong, Part.A.lessons().getFirst(), 200))
        .contains("then accepted ballot", "That costs no points.");
  }

  @Test
  void searchWithoutAViolationReportsItsNumberOfRuns() throws IOException {
    Solution correct = SolutionFinder.find("reference", ROOT);

    assertThat(played(correct, Part.A.lessons().getFirst(), 5))
        .isEqualTo("\n5 extra random runs violated no rule.\n");
  }
}
