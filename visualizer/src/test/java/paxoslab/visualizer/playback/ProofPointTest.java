package paxoslab.visualizer.playback;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.trace.Finding;
import paxoslab.visualizer.sample.TraceBuilder;

/** What the boxes above a run say: each step of a proof in words of its own, in order of time. */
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
    return new Timeline(b.build());
  }

  private static List<String> said(String text, Integer... marks) {
    Timeline run = run(text, marks);
    Finding finding = run.trace().findings().get(0).marking(List.of(marks));
    return ProofPoint.of(finding, run).stream()
        .map(point -> point.number() + " " + point.words())
        .toList();
  }

  @Test
  void eachStepHasItsPartOfTheSentenceWithItsSubject() {
    String text =
        "p1 promised ballot 3 for instance 0, but promised ballot 7. It lost that (event 6).";
    assertThat(said(text, FIRST, SECOND, THIRD))
        .containsExactly("1 p1 promised ballot 3", "2 p1 lost that", "3 p1 promised ballot 7");
  }

  @Test
  void aReasonThatIsNoStepComesLastAndHasNoNumber() {
    String text = "p1 promised ballot 3, then promised ballot 7. In between, it crashed.";
    assertThat(said(text, FIRST, THIRD))
        .containsExactly(
            "1 p1 promised ballot 3", "2 p1 then promised ballot 7", "0 In between, it crashed");
  }

  @Test
  void theStepsBeforeTheCauseAreNotWrong() {
    String text = "p1 promised ballot 3, but promised ballot 7. It lost that (event 6).";
    Timeline run = run(text, FIRST, SECOND, THIRD);
    Finding finding = run.trace().findings().get(0).marking(List.of(FIRST, SECOND, THIRD));
    assertThat(ProofPoint.wrongFrom(finding, run))
        .isGreaterThan(run.indexOf(FIRST))
        .isLessThanOrEqualTo(run.indexOf(SECOND));
  }

  @Test
  void afterAnotherNameAPronounStays() {
    String text = "p1 promised ballot 3. p0 was slow. It promised ballot 7.";
    assertThat(said(text, FIRST, THIRD)).contains("2 It promised ballot 7");
  }

  @Test
  void whatComesOfTheStepsIsNoPartOfTheFirstOne() {
    String text =
        "p1 was fast. Then p1 lost \"x\": p1 acknowledged it and promised ballot 3, and then said"
            + " that it promised ballot 7.";
    assertThat(said(text, FIRST, THIRD))
        .containsExactly(
            "1 p1 acknowledged \"x\" and promised ballot 3",
            "2 p1 then said that it promised ballot 7",
            "0 p1 was fast. Then p1 lost \"x\"");
  }

  @Test
  void theLineOfCodeIsNoPartOfTheWords() {
    String text = "p1 promised ballot 7. A change at Acceptor.java:36 repairs it.";
    assertThat(said(text, THIRD)).containsExactly("1 p1 promised ballot 7");
  }

  @Test
  void whatTheSentenceTellsLastAndHappenedFirstComesFirst() {
    String text = "p1 promised ballot 7 for instance 0, but it promised ballot 3 for instance 0.";
    assertThat(said(text, FIRST, THIRD))
        .containsExactly("1 p1 promised ballot 3", "2 p1 promised ballot 7");
  }
}
