package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.TraceBuilder;

/** The diagram of a violation with little evidence claims no more than the trace shows. */
class UnexplainedViolationsTest {
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 560, Theme.DARK, 1);

  @Test
  void theLastEventOfAnotherNodeIsNoStepOfTheProof() {
    TraceBuilder b = new TraceBuilder("F05", "Values are freed", 2);
    int start = b.start(1, 0, "x");
    b.finding("values-released", start, 0, "p0 still holds a value", List.of(start));

    Evidence proof = Evidence.of(new Timeline(b.build()));

    assertThat(proof.steps()).isEmpty();
  }

  @Test
  void theLastEventOfAnotherNodeIsNoStepAfterTheEvidence() {
    TraceBuilder b = new TraceBuilder("F05", "Values are freed", 2);
    int min = b.number(0, "min", 1);
    int start = b.start(1, 1, "x");
    b.finding("values-released", start, 0, "p0 still holds a value", List.of(min));
    Timeline run = new Timeline(b.build());

    assertThat(Evidence.of(run).steps().values()).containsExactly(min);
  }

  @Test
  void aFailureInStatusIsNotCaptionedAsTheAnswerBeforeIt() {
    TraceBuilder b = new TraceBuilder("A01", "One proposer", 2);
    b.start(0, 0, "x");
    int max = b.number(0, "max", 0);
    b.finding("unsendable-value", max, 0, "status(0) has no value", List.of(max));

    Evidence proof = Evidence.of(new Timeline(b.build()));

    assertThat(proof.captions().values()).singleElement().asString().contains("status(0)");
    assertThat(proof.reason()).isEmpty();
  }

  @Test
  void theTableOfAMissedDeadlineHasTheBallotsThatAreDrawn() {
    TraceBuilder b = new TraceBuilder("A01", "One proposer", 2);
    int start = b.start(0, 0, "x");
    int first = promise(b, 12, start);
    promise(b.after(500_000), 78, b.start(0, 0, "x"));
    String late = "instance 0 is still undecided after 5 s of virtual time: p0 gives up";
    b.finding("decides-after-heal", first, 1, late, List.of(first));

    assertThat(wordsAtTheEnd(b, first)).contains("12").doesNotContain("78");
  }

  @Test
  void theTableOfAnInstanceThatIsNotDrawnHasItsLastBallots() {
    TraceBuilder b = new TraceBuilder("A01", "One proposer", 2);
    int first = promise(b, 12, b.start(0, 0, "x"));
    int asked = b.deliver(b.send(0, 1, new PrepareArgs(1, 78), b.start(0, 1, "y")));
    int last = b.reply(asked, new PrepareReply(true, 78, -1, null));
    String late = "instance 1 is still undecided after 5 s of virtual time: p0 gives up";
    b.finding("decides-after-heal", last, 1, late, List.of(first, last));

    assertThat(wordsAtTheEnd(b, first)).contains("instance 1", "78");
  }

  private static List<String> wordsAtTheEnd(TraceBuilder b, int lastDrawn) {
    Timeline run = new Timeline(Samples.adapted(b.build()));
    Content proof = new Content.Excerpt(run.where(event -> event.id() <= lastDrawn));
    return new Diagram(run, (text, font) -> text.length() * font.size() * 0.55)
        .drawLanes(FRAME, run.size() - 1, proof).marks(Mark.Words.class).stream()
            .map(Mark.Words::text)
            .toList();
  }

  private static int promise(TraceBuilder b, int ballot, int cause) {
    int asked = b.deliver(b.send(0, 1, new PrepareArgs(0, ballot), cause));
    return b.reply(asked, new PrepareReply(true, ballot, -1, null));
  }
}
