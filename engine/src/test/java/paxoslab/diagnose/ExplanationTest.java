package paxoslab.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.api.PrepareReply;
import paxoslab.check.Checks;
import paxoslab.check.TraceBuilder;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;

class ExplanationTest {
  private static final Heading A07 =
      new Heading("A07", "An acceptor keeps its promise", "0 / 10", 42);

  private static Finding first(Trace trace) {
    return Checks.run(trace).get(0);
  }

  @Test
  void brokenPromiseIsToldWithThePromise() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").start(2, "b");
    run.prepare(0, 0, 3).prepare(0, 1, 3).prepare(2, 1, 5).accept(0, 1, 3, "a");
    Trace trace = run.trace();
    String block =
        Explanation.of(first(trace), trace, A07)
            .withWatch("./lab view target/lab/A07-42.jsonl --at 16")
            .withDebug(
                "mvn test -Dlab.trace=target/lab/A07-42.jsonl   (exactly this run, every time;",
                "in the IDE: the same as a VM option, breakpoints work)")
            .text();
    assertThat(block)
        .isEqualTo(
            """
            A07  An acceptor keeps its promise                          0 / 10     seed 42
              What broke      p1 promised ballot 5 for instance 0, then accepted ballot 3.
              The rule        Having promised n, an acceptor accepts nothing below n. (Paxos
                              Made Simple, P1a; handout §4.2)
              Detected at     PaxosPeer.java:88, at event 16
              Key events
                12  p2 → p1  prepare 5     promised 5
                16  p0 → p1  accept 3 "a"  accepted     ← promised 5 at event 12
              Ask yourself    What is the highest ballot that p1 had already promised or
                              accepted?
              Watch it        ./lab view target/lab/A07-42.jsonl --at 16
              Debug it        mvn test -Dlab.trace=target/lab/A07-42.jsonl   (exactly this run, every time;
                              in the IDE: the same as a VM option, breakpoints work)
            """);
  }

  @Test
  void lineOfAnUnsavedReplyIsShownAtThatReply() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").start(2, "b");
    run.prepare(0, 0, 3).prepare(0, 1, 3).prepare(2, 1, 5);
    Trace trace = run.kill(1).restart(1).accept(0, 1, 3, "a").trace();
    Finding unsaved = first(trace);
    int promise = unsaved.marks().get(0);

    assertThat(unsaved.cause()).isEqualTo(Cause.UNWRITTEN);
    assertThat(new RunIndex(trace.events()).eventOfBlamedLine(unsaved))
        .isEqualTo(promise)
        .isLessThan(unsaved.at());
    assertThat(Explanation.of(unsaved, trace, A07).where())
        .contains("event " + promise, "event " + unsaved.at());
  }

  @Test
  void pointerThatFindsNoRoomStandsBelow() {
    String value = "a value of thirty letters and more";
    TraceBuilder run = TraceBuilder.peers(3).start(0, value).start(2, "b");
    run.prepare(0, 1, 3).prepare(2, 1, 5).accept(0, 1, 3, value);
    Trace trace = run.trace();
    Finding finding = first(trace);
    Explanation told = Explanation.of(finding, trace, A07);
    Step last = told.story().get(1);
    Step wide = last.saying("accepted a value of thirty letters and more");
    assertThat(told.withStory(List.of(wide)).text())
        .containsPattern("\\n {40,}← promised 5 at event \\d+\\n")
        .doesNotContain("event …");
  }

  @Test
  void longEventOfTheProofContinuesOnTheNextLine() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").start(2, "b");
    Trace trace = run.prepare(0, 1, 3).prepare(2, 1, 5).accept(0, 1, 3, "a").trace();
    Step write = new Step(7, "", "p1 writes " + "a field, ".repeat(12) + "the last", "", "", true);

    String text = Explanation.of(first(trace), trace, A07).withStory(List.of(write)).text();

    assertThat(text).contains("the last").doesNotContain("…");
    assertThat(text.lines()).allMatch(line -> line.length() <= 80);
  }

  @Test
  void longRowsKeepTheirOutcomeAndAreCutBetweenWords() {
    Step proof =
        new Step(
            1,
            "s0 → s1",
            "entry ".repeat(20) + "after 7",
            "rejected (term 3) (reply in flight)",
            "",
            true);
    Step other =
        new Step(
            2,
            "s0 → s2",
            "entry ".repeat(99) + "after 8",
            "rejected (term 4) (reply in flight)",
            "",
            false);

    String text = new StoryTable(List.of(proof, other), "").text();

    assertThat(text)
        .contains("after 7", "after 8", proof.outcome(), other.outcome())
        .doesNotContainPattern("\\w…");
    assertThat(text.lines()).allMatch(line -> line.length() <= 80);
  }

  @Test
  void violationIsDetectedOnlyAtTheLineOfItsOwnEvent() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").start(2, "b");
    Trace trace =
        run.prepare(0, 0, 3).prepare(0, 1, 3).prepare(2, 1, 5).accept(0, 1, 3, "a").trace();
    Finding broken = first(trace);
    RunIndex index = new RunIndex(trace.events());

    assertThat(LineLabel.choose(broken, index)).isEqualTo(LineLabel.DETECTED);
    assertThat(
            LineLabel.choose(
                broken.shownBy(broken.evidence(), Location.parse("Log.java:5")), index))
        .isEqualTo(LineLabel.RELATED);
    assertThat(broken.shownBy(broken.evidence(), Location.Scripted.BY_TEST).line()).isNull();

    Finding kept =
        Finding.of(Rules.VALUES_RELEASED, "p1 still holds it.")
            .at(broken.at(), 1)
            .shownBy(List.of(broken.at()), broken.line());
    assertThat(LineLabel.choose(kept, index)).isEqualTo(LineLabel.RELATED);
    assertThat(LineLabel.choose(broken.asBound(), index)).isEqualTo(LineLabel.RELATED);
  }

  @Test
  void handledChooseThatWasNotBelievedIsNotCalledLearned() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").round(0, 3, "a", 0, 1);
    run.pending(2).choose(0, 2, "a").tick(2);
    Trace trace = run.trace();
    Finding finding = first(trace);
    assertThat(finding.ruleId()).isEqualTo("choose-believed");
    assertThat(Explanation.of(finding, trace, A07).withWholeStory().text())
        .contains("choose \"a\"")
        .contains("acknowledged")
        .doesNotContain("LEARNED");
  }

  @Test
  void disagreementIsToldByItsAnswers() {
    Trace trace =
        TraceBuilder.peers(3).start(0, "a").start(2, "b").chosen(0, "a").chosen(2, "b").trace();
    Finding agreement =
        Checks.run(trace).stream().filter(f -> f.ruleId().equals("agreement")).findFirst().get();
    assertThat(Explanation.of(agreement, trace, new Heading("A02", "All agree", "0 / 5", 7)).text())
        .isEqualTo(
            """
            A02  All agree                                               0 / 5     seed 7
              What broke      p2 reports "b" as chosen for instance 0, but p0 reported "a".
              The rule        No two peers report different values as chosen for one
                              instance. (Paxos Made Simple, 2.1; handout §3.1)
              Detected at     PaxosPeer.java:60, at event 3
              Key events
                2  p0  status(0)  CHOSEN "a"
                3  p2  status(0)  CHOSEN "b"
              Ask yourself    Did a majority of the 3 peers accept each value? If so, one
                              peer accepted both: did it keep its promise, and did the later
                              proposer adopt the value that it reported?
            """);
  }

  @Test
  void earlyAcceptIsToldByThePromisesThatCame() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").prepare(0, 0, 3);
    run.sendAccept(0, 1, 3, "a");
    Trace trace = run.trace();
    assertThat(Explanation.of(first(trace), trace, A07).text())
        .contains("Key events\n    4  p0 ← p0  prepare 3     reply arrives: promised 3\n")
        .contains("    5  p0 → p1  accept 3 \"a\"  request sent\n");
  }

  @Test
  void adjacentRowsOfOneRequestShareAnArrow() {
    Trace trace = TraceBuilder.peers(3).prepare(0, 1, 3).prepare(0, 1, 3).trace();
    List<Integer> all = trace.events().stream().map(event -> event.id()).toList();
    Finding finding =
        new Finding(ViolatedRule.withId("lesson"), Severity.HARD, 7, 0, "Broken.", all, null);

    assertThat(Explanation.of(finding, trace, A07).story())
        .extracting(Step::who)
        .containsExactly(
            "p0 → p1", "at p1", "p0 ← p1", "p0 ← p1", "p0 → p1", "at p1", "p0 ← p1", "p0 ← p1");
  }

  @Test
  void replyThatArrivesAfterTheFindingIsStillOnItsWay() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a");
    int prepare = run.sendPrepare(0, 1, 3);
    run.deliver(prepare).reply(prepare, new PrepareReply(true, 3, -1, null));
    run.sendAccept(0, 1, 3, "a");
    run.receive(prepare);
    assertThat(Explanation.of(first(run.trace()), run.trace(), A07).withWholeStory().text())
        .contains("promised 3 (reply in flight)");
  }

  @Test
  void replyThatALaterRowOvertakesNamesTheEventOfItsArrival() {
    TraceBuilder run = TraceBuilder.peers(3);
    int prepare = run.sendPrepare(0, 1, 3);
    run.deliver(prepare).reply(prepare, new PrepareReply(true, 3, -1, null));
    run.start(0, "a").receive(prepare);
    List<Integer> all = run.trace().events().stream().map(event -> event.id()).toList();
    int arrival = all.get(all.size() - 1);
    Finding finding =
        new Finding(ViolatedRule.withId("lesson"), Severity.HARD, arrival, 0, "Broken.", all, null);

    assertThat(Explanation.of(finding, run.trace(), A07).story())
        .anyMatch(step -> step.outcome().contains("until event " + arrival));
  }

  @Test
  void lengthOfARunAccountsForTheNumbersOfPrintedLines() {
    Trace silent = TraceBuilder.peers(3).start(0, "a").trace();
    List<TraceEvent> events = new ArrayList<>(silent.events());
    events.add(new TraceEvent.Log(1, 0, 0, "hello", null, null, 0, null));
    Trace printing = new Trace(silent.header(), List.of(), events, List.of());

    assertThat(Explanation.length(silent, 1, "")).isEqualTo("1 event");
    assertThat(Explanation.length(printing, 1, "")).isEqualTo("1 event, numbered up to 1");
  }

  @Test
  void linesOfATextStayBelowEachOther() {
    Trace trace = TraceBuilder.peers(3).trace();
    Finding finding =
        new Finding(
            ViolatedRule.withId("x"), Severity.HARD, -1, -1, "Seen:\n  2 votes", List.of(), null);
    assertThat(Explanation.of(finding, trace, A07).text())
        .contains("  What broke      Seen:\n                  2 votes\n");
  }

  @Test
  void aRunWithoutAProofBeforeItsEndPromisesNoStars() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").start(2, "b");
    run.prepare(0, 1, 3).prepare(2, 1, 5).accept(0, 1, 3, "a");
    Explanation told = Explanation.of(first(run.trace()), run.trace(), A07);
    Step before = new Step(1, "p0", "start(0, 7)", "", "", false);
    Step last = new Step(2, "", "p0 stops waiting", "", "", true);
    assertThat(told.withStory(List.of(before, last)).withRun("2 messages").text())
        .contains("p0 stops waiting")
        .doesNotContain("* marks", "* 2", "P0");
  }

  @Test
  void findingWithoutAnEventOrALineHasNoWhere() {
    Trace trace = TraceBuilder.peers(3).trace();
    Finding finding =
        new Finding(
            ViolatedRule.withId("lesson-A07"),
            Severity.HARD,
            TraceEvent.NONE,
            TraceEvent.NONE,
            "Expected two decisions.",
            List.of(),
            null);
    assertThat(Explanation.of(finding, trace, A07).text())
        .contains("What broke      Expected two decisions.\n")
        .contains("A run must pass the test's own assertions.")
        .doesNotContain("Detected at", "Key events");
  }

  @Test
  void ruleThatIsNotInTheCatalogueIsNamed() {
    Trace trace = TraceBuilder.peers(3).trace();
    Finding finding =
        new Finding(
            ViolatedRule.withId("own-rule"), Severity.HARD, 0, 0, "Broken.", List.of(99), null);
    assertThat(Explanation.of(finding, trace, A07).text()).contains("The rule        own-rule\n");
  }

  @Test
  void instructorsChooseHowMuchIsTold() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").start(2, "b");
    run.prepare(0, 0, 3).prepare(0, 1, 3).prepare(2, 1, 5).accept(0, 1, 3, "a");
    Trace trace = run.trace();
    Explanation told =
        Explanation.of(first(trace), trace, A07).withWatch("./lab view x").withDebug("mvn test");
    assertThat(told.at(Hints.NONE).text())
        .contains("What broke", "Debug it")
        .doesNotContain(
            "Watch it", "The rule", "Detected at", "Key events", "Ask yourself", "PaxosPeer.java");
    assertThat(told.at(Hints.RULE).text())
        .contains("What broke", "The rule", "Detected at", "PaxosPeer.java:88", "Watch it")
        .doesNotContain("Key events", "Ask yourself");
    assertThat(told.at(Hints.FULL).text()).contains("Key events", "Ask yourself");
  }

  @Test
  void longStoryKeepsItsBeginningAndItsEnd() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a");
    for (int i = 0; i < 20; i++) {
      run.prepare(0, 1, i);
    }
    List<Integer> all = IntStream.rangeClosed(0, run.last()).boxed().toList();
    Finding finding =
        new Finding(
            ViolatedRule.withId("promise-rises"), Severity.HARD, run.last(), 0, "Long.", all, null);
    Explanation told = Explanation.of(finding, run.trace(), A07);
    assertThat(told.story()).hasSize(12);
    assertThat(told.story().get(0).id()).isZero();
    assertThat(told.story().get(11).id()).isEqualTo(run.last());
  }

  @Test
  void noLineIsWiderThanAHundredColumns() {
    String big = "x".repeat(100_000) + "\n" + "y".repeat(100);
    TraceBuilder run = TraceBuilder.peers(3).start(0, big);
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 1, 3, big).prepare(2, 1, 5);
    Trace trace = run.trace();
    Heading heading = new Heading("A07", "t".repeat(200), "0 / 10", Long.MIN_VALUE);
    assertThat(Explanation.of(first(trace), trace, heading).text().lines())
        .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(100));
  }

  @Test
  void lineThatWasSearchedForIsNotDatedToItsStepsEvent() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").start(2, "b");
    Trace trace =
        run.prepare(0, 0, 3).prepare(0, 1, 3).prepare(2, 1, 5).accept(0, 1, 3, "a").trace();
    Finding broken = first(trace);
    int promise = broken.marks().get(0);
    Finding blamed =
        broken.saying(broken.text(), List.of(new Finding.Step(promise, "promises").blamed(true)));
    Location own = new RunIndex(trace.events()).event(promise).orElseThrow().at();

    assertThat(Explanation.of(blamed.blaming(own), trace, A07).where())
        .contains("(event " + promise + ")");
    assertThat(Explanation.of(blamed.blaming(Location.parse("Log.java:5")), trace, A07).where())
        .contains("(leading to event " + promise + ")");

    Finding.Step last = new Finding.Step(broken.at(), "accepts").blamed(true);
    Finding.Step arrival = new Finding.Step(promise + 1, "gets the promise").blamed(true);
    assertThat(searched(broken, last, trace)).endsWith("leading to event " + broken.at());
    assertThat(searched(broken, arrival, trace)).contains("(event " + arrival.event() + ")");
  }

  @Test
  void lineIsNotDatedUnlessItIsKnownWhenItRan() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").start(2, "b");
    Trace trace =
        run.prepare(0, 0, 3).prepare(0, 1, 3).prepare(2, 1, 5).accept(0, 1, 3, "a").trace();
    Finding broken = first(trace);
    int arrival = broken.marks().get(0) - 1;
    Finding atArrival =
        broken.at(arrival, 1).shownBy(List.of(arrival), Location.parse("Log.java:5"));
    Finding replaced =
        broken.lineRanAt(arrival).shownBy(broken.evidence(), Location.parse("Log.java:5")).proved();
    Finding.Step step = new Finding.Step(arrival, "is asked").blamed(true);
    Finding unsearched = broken.saying(broken.text(), List.of(step));

    assertThat(Explanation.of(atArrival, trace, A07).where()).doesNotContain(", at event");
    assertThat(Explanation.of(replaced, trace, A07).where()).doesNotContain(", at event", "(event");
    assertThat(Explanation.of(unsearched, trace, A07).where())
        .doesNotContain("(event")
        .contains("see also");
  }

  @Test
  void missedDeadlineIsDetectedAtTheEndAndNotAtItsEvidence() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").tick(1).tick(2);
    Finding late = Finding.of(Rules.DECIDES_AFTER_HEAL, "Late.").at(0, 0).shownBy(List.of(0), null);

    assertThat(Explanation.of(late, run.trace(), A07).where()).endsWith("event " + run.last());
  }

  private static String searched(Finding finding, Finding.Step blamed, Trace trace) {
    Finding found =
        finding.saying(finding.text(), List.of(blamed)).blaming(Location.parse("Log.java:5"));
    return Explanation.of(found, trace, A07).where();
  }
}
