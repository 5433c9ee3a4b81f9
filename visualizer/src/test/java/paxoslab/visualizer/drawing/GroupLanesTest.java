package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.trace.Header;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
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
            .filteredOn(
                words -> words.text().equals(GroupLanes.kindOf(group, run).orElse(group.name())))
            .hasSize(layout.y(group.nodes().getFirst()).isPresent() ? 1 : 0);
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

  @ParameterizedTest
  @ValueSource(strings = {"W03", "W08-raft", "W08-multipaxos"})
  void eachLaneHasABarWithTheShardsThatItsGroupOwns(String name) throws IOException {
    Timeline run = RecordedRuns.open(name);
    ShardHistory history = ShardHistory.ofGroups(run);
    Steps steps = Steps.all(run, RunSources.NONE);
    for (int number = 1; number < steps.size(); number++) {
      Step step = steps.get(number);
      DiagramLayout layout = layOut(step, run);
      for (int group = 0; group < history.groups().size(); group++) {
        List<Integer> owned = new ArrayList<>();
        for (int shard = 0; shard < history.declaration().count(); shard++) {
          int owner =
              history.moves(shard).stream()
                  .filter(move -> move.arrives() <= step.shown())
                  .map(ShardHistory.Move::to)
                  .reduce(history.initialOwner(), (_, later) -> later);
          if (owner == group) {
            owned.add(shard);
          }
        }
        OptionalDouble lane = layout.y(history.groups().get(group).nodes().getFirst());
        if (lane.isEmpty()) {
          continue; // The group doesn't act in this chapter.
        }
        double y = lane.getAsDouble();
        Point now = new Point(layout.x(step.shown()) + 4, y - 4);
        boolean hasBar =
            layout.drawing().marks(Mark.Box.class).stream()
                .filter(box -> box.ink() == FRAME.theme().ownership())
                .map(box -> new Box(box.x(), box.y(), box.width(), box.height()))
                .anyMatch(box -> box.overlaps(Box.around(now, 1, 1)));
        assertThat(hasBar).as(step.text().sentence()).isEqualTo(!owned.isEmpty());
        if (hasBar) {
          assertThat(layout.drawing().marks(Mark.Words.class))
              .as(step.text().sentence())
              .anyMatch(words ->
                  words.text().endsWith(Wording.ranges(owned))
                      && Math.abs(words.left().y() - y) < words.font().size());
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"W03", "W08-raft", "W08-multipaxos"})
  void theCaptionOfAMessageNamesOnlyServersOfTheGroupsAtItsEnds(String name) throws IOException {
    Timeline run = RecordedRuns.open(name);
    Steps steps = Steps.all(run, RunSources.NONE);

    for (int number = 1; number < steps.size(); number++) {
      Step step = steps.get(number);
      if (step.events().stream().map(run::event).noneMatch(Origins::isCrashOrRestart)
          && !((Content.Replay) step.diagram()).current().arrows().isEmpty()) {
        List<Integer> ends =
            ((Content.Replay) step.diagram())
                .current().arrows().stream()
                    .flatMap(arrow -> Stream.of(arrow.from(), arrow.to()))
                    .map(node -> GroupLanes.laneOf(node, run))
                    .toList();
        List<String> words = List.of(step.text().sentence().split("\\W+"));
        assertThat(run.peerLanes())
            .as(step.text().sentence())
            .filteredOn(server -> words.contains(run.laneName(server)))
            .allMatch(server -> ends.contains(GroupLanes.laneOf(server, run)));
      }
    }
  }
}
