package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.api.PrepareArgs;
import paxoslab.trace.Trace;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.sample.TraceBuilder;

/** Twenty clients, of which most do something at the beginning only. */
@Tag("slow")
class IdleClientsTest {
  private static final TextMeasure MEASURE = (text, font) -> text.length() * font.size() * 0.6;
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 720, Theme.DARK, 1);
  private static final int SERVERS = 3;
  private static final int CLIENTS = 20;

  /** The client that asks once more in the end. */
  private static final int LATE = SERVERS + 4;

  private final Timeline run = new Timeline(run());

  /** A run of 400 events. */
  private static Trace run() {
    TraceBuilder b = TraceBuilder.store("M00", "Many clients", SERVERS, CLIENTS);
    for (int client = SERVERS; client < SERVERS + CLIENTS; client++) {
      int asked = b.after(1_000).asks(client, "put", 0, "k", "a");
      b.after(1_000).completes(client, "put", 0, null, asked);
    }
    int cause = -1;
    for (int i = 0; i < 120; i++) {
      cause =
          b.after(1_000)
              .deliver(b.after(1_000).send(i % 2, 1 - i % 2, new PrepareArgs(0, i), cause));
      if (i % 3 == 0) {
        b.after(1_000)
            .completes(LATE, "get", 1 + i, "a", b.after(1_000).asks(LATE, "get", 1 + i, "k", null));
      }
    }
    b.after(1_000).asks(LATE, "get", 1_000, "k", null);
    return b.build();
  }

  private static Drawing draw(Timeline run, int present) {
    return new Diagram(run, MEASURE).drawLanes(FRAME, present, Content.Run.PROOF);
  }

  private static List<String> texts(Drawing drawing) {
    return drawing.marks(Mark.Words.class).stream().map(Mark.Words::text).toList();
  }

  @Test
  void clientsWithoutVisibleEventsAreOnlyNamedInTheLegend() {
    assertThat(texts(draw(run, run.size() - 1)))
        .contains("s0", "s1", "s2", "c4")
        .anyMatch(text -> text.equals("not shown: c0, c1, c2, c3 and 15 more"))
        .doesNotContain("c0", "c3", "c5", "c19");
  }

  @Test
  void aClientWithAVisibleEventKeepsItsLane() {
    assertThat(texts(draw(run, 0)))
        .contains("c0", "c1", "c4")
        .anyMatch(t -> t.startsWith("not shown"));
    assertThat(texts(draw(run, 39))).contains("c19").doesNotContain("c0");
  }

  @Test
  void serverLanesGrowWhenIdleClientsAreHidden() {
    List<Mark.Words> names = draw(run, run.size() - 1).marks(Mark.Words.class);
    double first = baseline(names, "s0");
    assertThat(baseline(names, "s1") - first).isGreaterThan(100);
  }

  private static double baseline(List<Mark.Words> words, String text) {
    return words.stream().filter(w -> w.text().equals(text)).findFirst().orElseThrow().left().y();
  }

  @Test
  void anEventIsFoundWhereItIsDrawn() {
    Diagram diagram = new Diagram(run, MEASURE);
    for (int i = 0; i < run.size(); i++) {
      if (Operations.of(run).at(i).isPresent()) {
        continue; // There its bar is.
      }
      Mark.Ring here =
          draw(run, i).marks(Mark.Ring.class).stream()
              .filter(ring -> ring.radius() == 11)
              .findFirst()
              .orElseThrow();
      int found =
          diagram
              .layOut(FRAME, i, Content.Run.PROOF)
              .eventAt(here.centre().x(), here.centre().y())
              .orElseThrow();
      assertThat(run.lane(found)).as("at %d", i).isEqualTo(run.lane(i));
    }
  }

  @Test
  void theHistogramOfAWholeRunHasALaneForEachActiveClient() {
    Diagram diagram = new Diagram(run, MEASURE);
    DrawingOptions narrow = new DrawingOptions(300, 720, Theme.DARK, 1);
    DrawingOptions whole = narrow.zoomed(diagram.zoom(narrow, 0));
    assertThat(texts(diagram.drawLanes(whole, 0, Content.Run.PROOF)))
        .contains("c0", "c19")
        .noneMatch(text -> text.contains("not shown"));
  }

  @Test
  void clientsThatDoNothingHaveNoLane() {
    TraceBuilder b = TraceBuilder.store("M00", "Three clients", SERVERS, 3);
    for (int i = 0; i < 120; i++) {
      b.after(1_000).deliver(b.after(1_000).send(0, 1, new PrepareArgs(0, i), -1));
    }
    Timeline few = new Timeline(b.build());
    assertThat(texts(draw(few, few.size() - 1)))
        .contains("s0", "not shown: c0, c1, c2")
        .doesNotContain("c0", "c1", "c2");
  }
}
