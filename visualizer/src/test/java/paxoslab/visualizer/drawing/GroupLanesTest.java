package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.trace.Header;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.sample.RecordedRuns;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;

@Tag("slow")
class GroupLanesTest {
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 520, Theme.DARK, 1);

  private static DiagramLayout layOut(Step step, Timeline run) {
    return new Diagram(run, ImagePainter.measure()).layOut(FRAME, step.shown(), step.diagram());
  }

  @ParameterizedTest
  @ValueSource(strings = {"W03", "W08-raft", "W08-multipaxos"})
  void stepsShowOperationsAndMovesWithOneLaneForEachGroup(String name) throws IOException {
    Timeline run = RecordedRuns.open(name);
    Steps steps = Steps.all(run, RunSources.NONE);
    Set<Integer> described = new HashSet<>();
    for (int number = 1; number < steps.size(); number++) {
      Step step = steps.get(number);
      described.addAll(step.events());
      DiagramLayout layout = layOut(step, run);
      assertThat(layout.routes())
          .extracting(Route::arrow)
          .noneMatch(arrow -> run.group(arrow.from()).equals(run.group(arrow.to())));
      for (Header.Group group : run.trace().header().groups()) {
        assertThat(group.nodes().stream().map(layout.view()::y).distinct()).hasSize(1);
        assertThat(layout.drawing().marks(Mark.Words.class))
            .extracting(Mark.Words::text)
            .containsOnlyOnce(group.name());
      }
    }
    assertThat(steps.size()).isLessThan(60);
    assertThat(described)
        .containsAll(run.where(Operations::isCallOrResult).stream().boxed().toList());
    assertThat(ShardHistory.ofGroups(run).moves())
        .isNotEmpty()
        .allMatch(move -> described.contains(move.arrives()));
  }

  @Test
  void anEventWithinAGroupIsShownAmongTheServers() throws IOException {
    Timeline run = RecordedRuns.open("W03");
    Arrow prepare =
        run.arrows().stream()
            .filter(arrow -> arrow.phase() == Phase.PREPARE && !arrow.loopback())
            .findFirst()
            .orElseThrow();
    DiagramLayout layout = layOut(Steps.all(run, RunSources.NONE).atEvent(prepare.end()), run);
    assertThat(layout.view().lanes()).containsAll(run.peerLanes());
  }
}
