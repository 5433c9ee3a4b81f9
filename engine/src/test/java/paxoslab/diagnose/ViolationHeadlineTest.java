package paxoslab.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.check.TraceBuilder;
import paxoslab.rules.Cause;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.rules.ViolationCause;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TextOnlyFindings;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

class ViolationHeadlineTest {
  private static final Trace TRACE = TraceBuilder.peers(3).trace();

  /** A violation as a lab's law reports it: by a sentence alone. */
  private static Finding ofLaw(String id, String text) {
    RuleEntry law = RuleEntry.ofLab(Severity.HARD, id, "x".repeat(100), "Raft", "Why?");
    return adapted(Finding.of(law, text).at(0, 1).by(law));
  }

  private static Finding adapted(Finding finding) {
    return TextOnlyFindings.inferFactsAndSummary(
        finding, TRACE.header(), new RunIndex(TRACE.events()));
  }

  private static String verdict(String text) {
    return ViolationHeadline.shortText(ofLaw("good-candidate", text), TRACE);
  }

  @Test
  void headlineOfALongSentenceIsItsFirstClause() {
    assertThat(verdict("s1 refused its vote to s2, whose log ends with entry 1 of term 2."))
        .isEqualTo("s1 refused its vote to s2");
  }

  @Test
  void anOperationIsNotCalledLateSinceTheEventLimitMayHaveEndedTheWait() {
    Finding open =
        new Finding(
            ViolatedRule.withId("progress"),
            Severity.BOUND,
            0,
            1,
            "x".repeat(100),
            List.of(),
            null);

    assertThat(ViolationHeadline.shortText(open, TRACE))
        .contains("complete")
        .doesNotContain("time");
  }

  @Test
  void headlineOfALongLabViolationOmitsItsReasons() {
    String fault = "s2 started an election only 59 ms after it had heard its leader in term 1";
    assertThat(verdict(fault + ": that must reset its timer.")).isEqualTo(fault);
  }

  @Test
  void aWrongReadIsContrastedOnlyWithTheResultsThatTheCheckFound() {
    int none = TraceEvent.NONE;
    List<TraceEvent> events =
        List.of(
            new TraceEvent.Invoke(0, 0, 1, "put", 0, "a", TraceBuilder.text("new")),
            new TraceEvent.Return(1, 0, 1, "put", 0, null, none),
            new TraceEvent.Invoke(2, 0, 0, "get", 0, "a", null),
            new TraceEvent.Return(3, 0, 0, "get", 0, TraceBuilder.text(""), none));
    Finding wrong =
        new Finding(
            ViolatedRule.withId("linearizable"),
            Severity.HARD,
            3,
            0,
            "Wrong.",
            List.of(0, 1, 2, 3),
            null);

    Trace run = new Trace(TRACE.header(), List.of(), events, List.of());
    Finding known = wrong.with(wrong.facts().withValues(List.of(), List.of("\"right\"")));

    assertThat(ViolationHeadline.shortText(wrong, run))
        .contains("linearizable")
        .doesNotContain("new");
    assertThat(ViolationHeadline.shortText(known, run)).contains("right").doesNotContain("new");
  }

  @Test
  void headlineDoesNotSplitAValue() {
    assertThat(verdict("s1 lost \"a: b, and c\"; s2 still has it."))
        .isEqualTo("s1 lost \"a: b, and c\"");
  }

  @Test
  void aDecisionThatSomePeersKnowIsNotCalledMissing() {
    Finding late =
        new Finding(
            ViolatedRule.withId("decides-after-heal"),
            Severity.BOUND,
            TraceEvent.NONE,
            0,
            "instance 0 is decided at only 1 of the 3 peers needed after 5 s of virtual time",
            List.of(),
            null);
    Finding withCause =
        late.saying(late.text() + ": p0 learned the decision at 4 ms, but nobody has");
    Trace trace = TraceBuilder.peers(3).trace();

    assertThat(ViolationHeadline.shortText(late, trace)).isEqualTo("A peer still lacks a decision");
    assertThat(ViolationHeadline.shortText(withCause.because(Cause.CHOOSE_UNSENT), trace))
        .isEqualTo("p0 didn't send the decision to every peer");
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '|',
      value = {
        "majority-waits,   p2 has had a majority for accept 7 since 9 ms (p0), p2 has a majority",
        "no-prepare,       p2 was asked to start instance 4 at 2 ms but,       p2 sends no prepare",
        "choose-lost,      |p2 was sent choose once, by p0 at 2 ms, but|,      A peer still lacks the"
      })
  void headlineNamesTheBugIfTheSentenceBeginsWithWhatWentRight(
      String cause, String reason, String verdict) {
    Finding late =
        new Finding(
            ViolatedRule.withId("decides-after-heal"),
            Severity.BOUND,
            TraceEvent.NONE,
            2,
            "instance 4 is undecided after 400 ms of virtual time: " + reason + ", but still waits",
            List.of(),
            null);
    assertThat(
            ViolationHeadline.shortText(
                late.because(ViolationCause.withId(cause)), TraceBuilder.peers(3).trace()))
        .startsWith(verdict);
  }

  @Test
  void aPeerThatOnlyRepliesIsNotSaidToSend() {
    String text = "p1 replies to updateDoneSeqs with ok = false, so p0 keeps sending it done(3).";
    Finding noise =
        new Finding(
            ViolatedRule.withId("quiet-when-done"),
            Severity.BOUND,
            TraceEvent.NONE,
            1,
            text,
            List.of(),
            null);

    assertThat(ViolationHeadline.shortText(noise, TRACE)).startsWith("p1").doesNotContain("send");
  }

  @Test
  void labInvariantWithAPaxosRuleIdDoesNotGetThePaxosHeadline() {
    Trace trace = TraceBuilder.peers(3).trace();
    Finding finding =
        new Finding(
            ViolatedRule.withId("promise-kept"),
            Severity.HARD,
            0,
            1,
            "s1 voted twice.",
            List.of(),
            null);

    assertThat(ViolationHeadline.shortText(finding, trace)).isEqualTo("p1 broke its promise");
    assertThat(ViolationHeadline.shortText(ofLaw(finding.ruleId(), finding.text()), trace))
        .isEqualTo("s1 voted twice");
  }

  @Test
  void headlineIsOneLine() {
    assertThat(verdict("IllegalStateException (a\nb) escaped from a task"))
        .isEqualTo("IllegalStateException (a b) escaped from a task");
  }

  @Test
  void shortSentenceIsItsOwnHeadline() {
    assertThat(verdict("s1 voted twice.")).isEqualTo("s1 voted twice");
  }

  @Test
  void headlineOfOneLongClauseHasNoFullStop() {
    String words = "server s2 stood for election 59 ms after it had heard its leader, s1";

    assertThat(verdict(words + ".")).isEqualTo(words);
  }

  @Test
  void headlineSaysWhatIsWrongInsteadOfOnlyANumber() {
    String text = "p2 returns max() = 5, but it has started or heard of no instance above 4.";
    Finding finding =
        new Finding(ViolatedRule.withId("max-law"), Severity.HARD, 0, 2, text, List.of(), null);

    assertThat(ViolationHeadline.shortText(finding, TraceBuilder.peers(3).trace()))
        .isEqualTo("p2's max() was wrong");
  }

  @Test
  void headlineDistinguishesPromisesThatReportTooMuchOrTooLittle() {
    Finding tooMuch =
        new Finding(
            ViolatedRule.withId("promise-honest"),
            Severity.HARD,
            0,
            1,
            "p1 accepted nothing for instance 0, but reported ballot 3 with \"a\".",
            List.of(),
            null);
    Finding tooLittle = tooMuch.saying("p1 accepted ballot 3, but reported nothing accepted.");

    assertThat(ViolationHeadline.shortText(adapted(tooMuch), TraceBuilder.peers(3).trace()))
        .isEqualTo("p1 reported what it hadn't accepted");
    assertThat(ViolationHeadline.shortText(adapted(tooLittle), TraceBuilder.peers(3).trace()))
        .isEqualTo("p1 didn't report what it had accepted");
  }

  @Test
  void theDetailIsTheTextWithoutHeadlineAndAsides() {
    Finding lost = ofLaw("keeps", "s1 lost its vote: it crashed (event 7). Then it voted again.");
    assertThat(ViolationHeadline.detail(lost, TRACE)).isEqualTo("it crashed. Then it voted again");
    assertThat(ViolationHeadline.detail(ofLaw("keeps", "s1 lost its vote."), TRACE)).isEmpty();
  }

  @Test
  void headlineIsKeptIfTheTextIsExtendedAndDroppedIfItIsReplaced() {
    Finding lost = ofLaw("keeps", "s1 lost its vote: it voted again.");
    assertThat(ViolationHeadline.shortText(lost.saying(lost.text() + " It crashed."), TRACE))
        .isEqualTo("s1 lost its vote");
    Finding explained = lost.saying("It crashed. So " + lost.text());
    assertThat(explained.summary().headline()).isEmpty();
    assertThat(explained.symptom()).isEqualTo(lost.text());
  }

  @Test
  void wideHeadlineUsesTheFullSummaryInsteadOfItsFirstClause() {
    String fault = "s0 led again in term 3, and still counted the entries of term 1";
    Finding finding = adapted(Finding.of(Rules.LESSON, fault + ": it answered too soon."));
    var trace = TraceBuilder.peers(3).trace();

    assertThat(ViolationHeadline.shortText(finding, trace)).isEqualTo("s0 led again in term 3");
    assertThat(ViolationHeadline.wideText(finding, trace)).isEqualTo(fault);
  }
}
