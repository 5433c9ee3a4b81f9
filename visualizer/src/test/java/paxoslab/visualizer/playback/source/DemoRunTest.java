package paxoslab.visualizer.playback.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.api.Fate;
import paxoslab.cli.run.FaultsCommand;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.DemoBug;
import paxoslab.faults.FaultTrial;
import paxoslab.graded.GradedSuite;
import paxoslab.report.Grader;
import paxoslab.report.GradingListener;
import paxoslab.rules.Rules;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.RunOptions;
import paxoslab.solution.SolutionFinder;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

@Tag("slow")
class DemoRunTest {

  @Test
  void theShortenedRunContradictsAChosenValueAndHasTheDiffOfTheBug(@TempDir Path directory)
      throws IOException {
    Path root = ProjectRoot.ofProcess();
    DemoBug demo = DemoBug.read(FaultsCommand.catalogue(root));
    Map<String, String> reference =
        FaultTrial.student(SolutionFinder.sources("reference", root).files());
    String peer =
        FaultsCommand.write(directory.resolve(DemoBug.FOLDER), demo.fault().apply(reference))
            .toString();
    LessonMethod test = demo.order(GradedSuite.lessons()).getFirst();
    Grader grader = new Grader(SolutionFinder.find(peer, root), RunOptions.defaults());

    Trace run =
        grader
            .grade(List.of(test), GradingListener.SILENT)
            .results()
            .getFirst()
            .told()
            .orElseThrow();

    Finding violation = run.failure().orElseThrow();
    assertThat(violation.ruleId()).isEqualTo(Rules.VALUE_ADOPTED.id());
    assertThat(run.events())
        .anyMatch(event ->
            event instanceof TraceEvent.StatusIs status
                && status.fate() == Fate.CHOSEN
                && status.id() < violation.at());
    assertThat(RunSources.find(run.header()).seededBug().pages()).hasSize(1);
    assertThat(SeededBugLines.findInDemo(peer, reference, root)).isNull();
  }
}
