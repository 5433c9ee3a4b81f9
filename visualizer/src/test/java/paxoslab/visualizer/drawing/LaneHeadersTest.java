package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.TableMoment;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.state.StateTable;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.Location;

/** A peer's row doesn't say that it holds nothing where that is wrong, or not known. */
class LaneHeadersTest {
  private static Trace gallery(String name) throws IOException {
    return TraceFile.open(ProjectRoot.ofProcess().resolve("docs/gallery/" + name + ".jsonl"))
        .trace();
  }

  private static List<String> texts(Trace trace, int index) {
    return new Diagram(new Timeline(trace), (text, font) -> text.length() * font.size() * 0.5)
        .draw(new DrawingOptions(1280, 720, Theme.LIGHT, 1), index).marks(Mark.Words.class).stream()
            .map(Mark.Words::text)
            .toList();
  }

  @Test
  void aLeakedValueIsShownInItsPeersRow() throws IOException {
    Trace run = gallery("09-forgetting");
    int last = run.events().size() - 1;
    assertThat(texts(run, last)).contains("forgotten").doesNotContain("holds a value");
    assertThat(texts(kept(run, 1), last))
        .containsSubsequence("done", "min", "p1", "holds a value", "p2")
        .containsOnlyOnce("holds a value");
  }

  /** The same run, at whose end a peer still holds a value. */
  private static Trace kept(Trace run, int peer) {
    int end = run.events().getLast().id();
    String text = "p%d still holds the value of instance 0, though its min() is 1".formatted(peer);
    Finding kept =
        new Finding(
            ViolatedRule.withId(Rules.VALUES_RELEASED.id()),
            Severity.HARD,
            end,
            peer,
            text,
            List.of(end),
            Location.parse("Peer.java:1"));
    return new Trace(run.header(), run.choices(), run.events(), List.of(kept));
  }

  @Test
  void aDiskThatDoesNotFitSaysHowMuchIsLeftOut() {
    TraceBuilder run = new TraceBuilder("T", "test", 3);
    int last = 0;
    for (int seq = 0; seq < 12; seq++) {
      run.start(1, seq, "a");
      last = run.write(1, "round/" + seq, 7);
    }

    List<String> texts = texts(run.build(), last);

    long shown = texts.stream().filter(text -> text.equals("writing")).count();
    assertThat(texts).contains("round/11: 7", "and " + (12 - shown) + " more");
  }

  @Test
  void stateThatARestartedPeerMayHaveRestoredIsShownAsUnknown() throws IOException {
    var holdings = new StateTable.Promises(new Timeline(gallery("17-all-crash")), 0);
    int crash = holdings.timeline().where(TraceEvent.Kill.class::isInstance).nextSetBit(0);
    int lane = holdings.timeline().lane(crash);

    assertThat(holdings.at(crash - 1, lane, 0)).containsOnlyDigits();
    assertThat(holdings.at(crash, lane, 0)).isEqualTo(StateTable.UNKNOWN);
  }

  @Test
  void theRowsOfAMissedDeadlineEndWhereTheDiagramEnds() throws IOException {
    Trace run = gallery("17-all-crash");
    String text = "instance 0 is still undecided after 5 s of virtual time: p0 gives up";
    Finding late =
        new Finding(
            ViolatedRule.withId(Rules.DECIDES_AFTER_HEAL.id()),
            Severity.BOUND,
            57,
            0,
            text,
            List.of(57),
            null);
    Timeline timeline =
        new Timeline(
            Samples.adapted(new Trace(run.header(), run.choices(), run.events(), List.of(late))));
    Content proof = new Content.Excerpt(timeline.where(event -> event.id() <= 57));

    StateTable table = new StateTable.Promises(timeline, /* instance= */ 0);

    assertThat(TableMoment.choose(timeline, timeline.size() - 1, proof, table, late).index())
        .isEqualTo(57);
  }
}
