package paxoslab.visualizer.playback.narration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Step;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.TraceBuilder;

/** Tests the captions of a proof's steps, which appear in time order above a diagram. */
class ProofPointTest {
  private static final int FIRST = 3;
  private static final int SECOND = 6;
  private static final int THIRD = 9;

  /** A run of three promises of p1, of ballots 3, 5 and 7. */
  private static Timeline run(String text, Integer... marks) {
    TraceBuilder b = new TraceBuilder("T", "test", 2);
    int start = b.start(0, 0, "x");
    for (int ballot : new int[] {3, 5, 7}) {
      int send = b.send(0, 1, new PrepareArgs(0, ballot), start);
      b.reply(b.after(1_000).deliver(send), new PrepareReply(true, ballot, -1, null));
    }
    b.finding("promise-honest", THIRD, 1, text, List.of(marks));
    return new Timeline(Samples.adapted(b.build()));
  }

  private static List<String> said(String text, List<Step> steps, Integer... marks) {
    Timeline run = run(text, marks);
    Finding finding = run.trace().findings().getFirst().marking(List.of(marks)).saying(text, steps);
    return ProofPoint.listFor(finding, run).stream()
        .map(point ->
            (point instanceof ProofPoint.Numbered step ? step.number() : 0) + " " + point.caption())
        .toList();
  }

  @Test
  void stepsKeepTheirCaptionsAndAreInTimeOrder() {
    List<Step> steps = List.of(new Step(THIRD, "p1 lies"), new Step(FIRST, "p1 promises"));
    assertThat(said("It is wrong.", steps, FIRST, SECOND, THIRD))
        .containsExactly("1 p1 promises", "2 p1 lies");
  }

  @Test
  void aRequestAndItsReplyShareOneStep() {
    List<Step> steps = List.of(new Step(THIRD - 1, "p0 asks"), new Step(THIRD, "p1 lies"));
    assertThat(said("It is wrong.", steps, THIRD)).containsExactly("1 p0 asks. p1 lies");
  }

  @Test
  void aStepThatTheTraceLacksComesLastAndHasNoNumber() {
    List<Step> steps = List.of(new Step(THIRD, "p1 lies"), new Step(99, "p1 crashes"));
    assertThat(said("It is wrong.", steps, THIRD)).containsExactly("1 p1 lies", "0 p1 crashes");
  }

  @Test
  void aViolationWithoutStepsIsCaptionedFromItsKeyEventsAndText() {
    String text = "p1 promised ballot 7 to p0, whose ballot 3 it had promised";
    assertThat(said(text + ".", List.of(), FIRST, THIRD))
        .containsExactly("1 p1 promises ballot 3 to p0 and reports nothing accepted", "2 " + text);
  }

  @Test
  void theStepsBeforeTheCauseAreNotWrong() {
    Timeline run = run("It is wrong.", FIRST, SECOND, THIRD);
    Finding finding =
        run.trace()
            .findings()
            .getFirst()
            .extended(
                "", new Step(FIRST, "p1 promises"), new Step(SECOND, "p1 forgets").blamed(true));
    assertThat(List.of(FIRST, SECOND, THIRD))
        .filteredOn(ProofPoint.wrongStepFilter(finding, run))
        .containsExactly(SECOND, THIRD);
  }

  @Test
  void captionsOmitTheSourceLine() {
    String text = "p1 promised ballot 7. A change at Acceptor.java:36 repairs it.";
    assertThat(said(text, List.of(), THIRD)).containsExactly("1 p1 promised ballot 7");
  }
}
