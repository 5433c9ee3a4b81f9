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
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.Timeline;

@Tag("slow")
class DemoRunTest {
  private static final int MIN_WALL_CORNERS = 30;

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
    assertThatNoNumberTouchesAWall(new Timeline(run));
  }

  private static void assertThatNoNumberTouchesAWall(Timeline run) {
    Drawing picture =
        new Diagram(run, ImagePainter.measure())
            .draw(new DrawingOptions(1280, 720, Theme.DARK, 1.5), run.violationOrLastIndex());
    List<Point> walls =
        picture.marks(Mark.Path.class).stream()
            .filter(path -> path.points().size() > MIN_WALL_CORNERS)
            .flatMap(path -> path.points().stream())
            .toList();
    assertThat(walls).isNotEmpty();
    assertThat(picture.marks(Mark.Disc.class))
        .isNotEmpty()
        .noneMatch(
            disc -> walls.stream().anyMatch(at -> at.distance(disc.centre()) < disc.radius()));
  }
}
