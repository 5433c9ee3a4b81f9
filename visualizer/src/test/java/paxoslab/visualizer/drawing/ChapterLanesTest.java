package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;

/** The rows of a replay with more clients than a slide has room for. */
class ChapterLanesTest {
  private static final DrawingOptions SLIDE = new DrawingOptions(1920, 860, Theme.DARK, 2.25);
  private static final int SERVERS = 3;
  private static final int CLIENTS = 9;

  private final TraceBuilder trace = TraceBuilder.store("T", "test", SERVERS, CLIENTS);

  private List<Step> allClientsCall() {
    for (int client = SERVERS; client < SERVERS + CLIENTS; client++) {
      trace.after(1_000).asks(client, "put", 0, "k", "v" + client);
    }
    Steps steps = Steps.all(new Timeline(trace.build()), RunSources.NONE);
    return IntStream.range(1, steps.size()).mapToObj(steps::get).toList();
  }

  private DiagramLayout layOut(Step step) {
    return new Diagram(new Timeline(trace.build()), (text, font) -> text.length() * font.size() / 2)
        .layOutSlide(SLIDE, step.shown(), step.diagram(), /* timed= */ true, /* lit= */ null);
  }

  @Test
  void theClientOfEachStepHasItsOwnRowAndNoServerMoves() {
    List<Step> steps = allClientsCall();
    DiagramLayout first = layOut(steps.getFirst());

    assertThat(steps).hasSize(CLIENTS);
    for (int number = 0; number < CLIENTS; number++) {
      DiagramLayout layout = layOut(steps.get(number));
      assertThat(layout.view().lanes()).hasSize(SERVERS + 2).contains(SERVERS + number);
      assertThat(layout.view().isSharedRow(SERVERS + number)).isFalse();
      assertThat(layout.y(SERVERS - 1)).isEqualTo(first.y(SERVERS - 1));
    }
  }

  @Test
  void theSharedRowSaysWhichOfItsClientsWait() {
    assertThat(LabPictureTest.texts(layOut(allClientsCall().get(4)).drawing()))
        .contains("waiting: c0, c1, c2, c3; idle: c5, c6, c7, c8");
  }

  @Test
  void aClientThatReachesAllServersIsOnNoSide() {
    trace.partition("0 | 1 | 2");

    assertThat(LabPictureTest.texts(layOut(allClientsCall().getFirst()).drawing()))
        .filteredOn(text -> text.matches("[sc]\\d|[A-Z]"))
        .containsExactly("s0", "A", "s1", "B", "s2", "C", "c0", /* in the legend: */ "A");
  }
}
