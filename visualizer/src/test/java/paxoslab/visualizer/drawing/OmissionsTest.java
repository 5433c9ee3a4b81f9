package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.trace.Finding;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.Value;

/** A diagram must not suggest that the events which it omits never happened. */
class OmissionsTest {
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 720, Theme.DARK, 1);

  private final TraceBuilder b = new TraceBuilder("A01", "One proposer", 4);

  @Test
  void aLaneWhoseMessagesAreAllOmittedHasANote() {
    int first = b.send(0, 1, new PrepareArgs(0, 3), b.start(0, 0, "x"));
    int omitted = b.after(500).send(2, 1, new PrepareArgs(0, 5), -1);
    int last = b.after(500).deliver(first);
    b.finding("promise-kept", last, 1, "p1 failed", List.of(last));

    assertThat(labels(last, omitted))
        .filteredOn(text -> text.contains("not shown"))
        .singleElement()
        .asString()
        .contains("p2");
  }

  @Test
  void aStepThatSendsToItselfAsTheRunEndsNamesItsRequest() {
    int sent = b.send(0, 0, new PrepareArgs(0, 3), b.start(0, 0, "x"));
    b.finding("ballot-fresh", sent, 0, "p0 failed", List.of(sent), new Finding.Step(sent, "asks"));

    assertThat(labels(sent, -1)).contains("prepare 3");
  }

  @Test
  void theHeadlineNotesOmissionsIfAReplyIsNotDrawn() {
    int own = b.deliver(b.send(0, 0, new PrepareArgs(0, 3), b.start(0, 0, "x")));
    b.deliverReply(b.reply(own, new PrepareReply(true, 3, -1, null)));
    int last = b.after(1_000).start(1, 0, "y");

    assertThat(diagram(new Timeline(b.build())).draw(FRAME, last).marks(Mark.Words.class))
        .anyMatch(words -> words.text().contains("selected events only"));
  }

  @Test
  void theHeadlineNotesOmissionsIfTimersAreNotDrawn() {
    int last = -1;
    for (int i = 0; i < 50; i++) {
      last = b.timer(0, last);
    }

    assertThat(diagram(new Timeline(b.build())).draw(FRAME, last).marks(Mark.Words.class))
        .anyMatch(words -> words.text().contains("selected events only"));
  }

  @Test
  void instantMessagesDoNotCauseOthersToBeLabelledSlow() {
    int start = b.start(0, 0, "x");
    b.deliver(b.send(0, 0, new PrepareArgs(0, 3), start));
    b.deliver(b.send(1, 1, new PrepareArgs(0, 4), b.start(1, 0, "y")));
    int sent = b.send(0, 1, new PrepareArgs(0, 3), start);
    int last = b.after(20_000).deliver(sent);

    assertThat(labels(last, -1)).contains("prepare 3").noneMatch(text -> text.contains("slow"));
  }

  @Test
  void aDecisionThatIsFirstReportedAfterAStartIsNotLearnedThere() {
    b.chosen(1, 0, "x", b.deliver(b.send(0, 1, new ChooseArgs(0, new Value.Text("x")), -1)));
    int last = b.chosen(2, 0, "x", b.after(1_000).start(2, 0, "y"));

    assertThat(labels(last, -1))
        .filteredOn(text -> text.matches("(learns|knows) .*"))
        .containsExactlyInAnyOrder("learns \"x\"", "knows \"x\"");
  }

  @Test
  void theRequestWhoseReplyFailsATestIsLabelledInACrowdedDiagram() {
    int last = -1;
    for (int ballot = 1; ballot <= 4; ballot++) {
      var accept = new AcceptArgs(0, ballot, new Value.Text("a long value"));
      int got = b.after(1_000).deliver(b.send(1, 0, accept, -1));
      int reply = b.reply(got, new AcceptReply(ballot < 4, ballot));
      last = b.after(1_000).deliverReply(reply);
    }
    b.finding("lesson", last, 0, "p0 rejected it", List.of());
    var wide =
        new Diagram(new Timeline(b.build()), (text, font) -> text.length() * font.size() * 0.75);

    assertThat(wide.layOut(FRAME, last, Content.Run.PROOF).labels())
        .anyMatch(label -> label.text().startsWith("accept 4"));
  }

  @Test
  void anExceptionAtATimeoutSaysThatNoReplyCame() {
    int sent = b.send(0, 1, new PrepareArgs(0, 3), b.start(0, 0, "x"));
    int last = b.after(500_000).timeout(sent);
    b.finding("exception-escaped", last, 0, "p0 threw", List.of(last));

    assertThat(labels(last, -1)).anyMatch(text -> text.contains("no reply"));
  }

  @Test
  void theLastSendBeforeAnExceptionIsNotSingledOut() {
    int last = b.send(0, 1, new PrepareArgs(0, 3), b.start(0, 0, "x"));
    b.finding("exception-escaped", last, 0, "p0 threw", List.of(last));

    assertThat(layOut(last, -1).drawing().marks(Mark.Path.class))
        .noneMatch(halo -> halo.ink() == FRAME.theme().now());
  }

  @Test
  void theLastWriteBeforeAnExceptionIsNotLabelledAsItsCause() {
    int last = b.write(0, "round", 1);
    b.finding("exception-escaped", last, 0, "p0 threw", List.of(last));

    assertThat(labels(last, -1)).anyMatch(text -> text.endsWith("then throws"));
  }

  private List<String> labels(int present, int omitted) {
    return layOut(present, omitted).labels().stream().map(Labels.Written::text).toList();
  }

  private DiagramLayout layOut(int present, int omitted) {
    Timeline run = new Timeline(b.build());
    BitSet kept = run.where(event -> event.id() != omitted);
    return diagram(run).layOut(FRAME, present, new Content.Excerpt(kept));
  }

  private static Diagram diagram(Timeline run) {
    return new Diagram(run, (text, font) -> text.length() * font.size() * 0.55);
  }
}
