package paxoslab.diagnose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import paxoslab.api.PrepareReply;
import paxoslab.check.TraceBuilder;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Why;
import paxoslab.wire.Location;

/** A report's rows and labels claim no more than the trace shows. */
class ReportRowsTest {
  private static final Heading HEADING = new Heading("X01", "A test", "0 / 5", 1);

  private final TraceBuilder run = TraceBuilder.peers(3);

  private Explanation explain(RuleEntry rule, String text, List<Integer> evidence) {
    Finding finding =
        Finding.of(rule, text).at(run.last(), 1).shownBy(evidence, Location.parse("Peer.java:7"));
    return Explanation.of(finding, run.trace(), HEADING);
  }

  @Test
  void requestComesBeforeTheRequestsThatItsHandlerSent() {
    int outer = run.sendPrepare(0, 1, 3);
    int arrival = run.deliver(outer).last();
    run.prepare(1, 2, 4).reply(outer, new PrepareReply(true, 3, -1, null));

    List<Step> rows = explain(Rules.LESSON, "Broken.", List.of()).withWholeStory().story();

    assertThat(rows).extracting(Step::who).containsExactly("p0 → p1", "p1 → p2", "p0 ← p1");
    assertThat(rows.getFirst().id()).isEqualTo(arrival);
  }

  @Test
  void replyThatCameTooLateIsNotCalledLost() {
    int prepare = run.sendPrepare(0, 1, 3);
    run.deliver(prepare).promise(prepare, -1, null).timeout(prepare).late(prepare);

    assertThat(explain(Rules.LESSON, "Broken.", List.of()).withWholeStory().text())
        .contains("call had ended")
        .doesNotContain("lost");
  }

  @Test
  void replyToANodeThatIsDownIsNotBlamedOnTheNetwork() {
    int prepare = run.sendPrepare(0, 1, 3);
    run.deliver(prepare).promise(prepare, -1, null).kill(0).unheard(prepare, Why.DEAD).tick(1);

    assertThat(
            explain(Rules.LESSON, "Broken.", List.of())
                .withWholeStory()
                .story()
                .getFirst()
                .outcome())
        .contains("crash");
  }

  @Test
  void messageDroppedOnSendingInTheLastRowIsNotShownAsInFlight() {
    int prepare = run.sendPrepare(0, 1, 3);
    int arrival = run.deliver(prepare).last();
    int reply = run.promise(prepare, -1, null).last();
    Finding finding =
        Finding.of(Rules.LESSON, "Broken.").at(arrival, 1).shownBy(List.of(reply), null);
    run.unheard(prepare, Why.LOSS);

    assertThat(Explanation.of(finding, run.trace(), HEADING).story().getFirst().outcome())
        .contains("lost");
  }

  @Test
  void endOfAFaultThatNeverBeganHasNoRow() {
    int cut = run.heal().partition("0 | 1 2").last();
    int healed = run.heal().last();
    run.heal();

    assertThat(explain(Rules.LESSON, "Broken.", List.of()).withWholeStory().story())
        .extracting(Step::id)
        .containsExactly(cut, healed);
  }

  @Test
  void replyNamesItsArrivalIfTheReceiverActsBeforeIt() {
    int prepare = run.sendPrepare(0, 1, 3);
    int reply = run.deliver(prepare).promise(prepare, -1, null).last();
    int start = run.start(0, "b").last();
    int arrival = run.receive(prepare).last();
    Explanation explanation = explain(Rules.LESSON, "Broken.", List.of(reply, start));

    assertThat(explanation.story().getFirst().outcome()).endsWith(" " + arrival + ")");
    assertThat(explanation.withWholeStory().story().getFirst().outcome())
        .endsWith(" " + arrival + ")");
  }

  @Test
  void replyNamesItsArrivalIfALaterRowCitesIt() {
    int prepare = run.sendPrepare(0, 1, 3);
    run.deliver(prepare).promise(prepare, -1, null).start(2, "b");
    int arrival = run.receive(prepare).last();

    assertThat(
            explain(Rules.LESSON, "Broken.", List.of(arrival))
                .withWholeStory()
                .story()
                .getFirst()
                .outcome())
        .endsWith(" " + arrival + ")");
  }

  @Test
  void droppedReplyIsOneRowThatSaysSo() {
    int prepare = run.sendPrepare(0, 1, 3);
    int reply = run.deliver(prepare).promise(prepare, -1, null).last();
    int loss = run.timeout(prepare).late(prepare).last();
    run.tick(1);

    for (List<Integer> evidence : List.of(List.of(reply), List.of(reply, loss))) {
      Explanation explanation = explain(Rules.LESSON, "Broken.", evidence);
      assertThat(explanation.story())
          .singleElement()
          .matches(row -> row.outcome().contains("ended"));
      assertThat(explanation.withWholeStory().story()).extracting(Step::id).containsExactly(reply);
    }
  }

  @Test
  void lossOfARequestIsShownOnce() {
    int prepare = run.sendPrepare(0, 1, 3);
    int send = run.last();
    int loss = run.lose(prepare).last();
    int timeout = run.timeout(prepare).last();

    for (int row : List.of(send, timeout)) {
      Explanation explanation = explain(Rules.LESSON, "Broken.", List.of(row));
      assertThat(explanation.story()).singleElement().matches(ReportRowsTest::isLoss);
      assertThat(explanation.withWholeStory().story())
          .singleElement()
          .matches(ReportRowsTest::isLoss);
    }
    assertThat(explain(Rules.LESSON, "Broken.", List.of(send, loss, timeout)).story())
        .filteredOn(ReportRowsTest::isLoss)
        .extracting(Step::id)
        .containsExactly(loss);
  }

  @Test
  void requestIsNotShownAsLostWhileADuplicateMayArrive() {
    int prepare = run.sendPrepare(0, 1, 3);
    int send = run.last();
    run.duplicate(prepare).lose(prepare).tick(0);

    assertThat(explain(Rules.LESSON, "Broken.", List.of(send)).story())
        .singleElement()
        .matches(row -> !isLoss(row));
  }

  @Test
  void wholeStoryHasEachLostRequestAndEachTimeoutOfAClient() {
    int ofPeer = run.sendPrepare(0, 1, 3);
    int ofClient = run.lose(ofPeer).timeout(ofPeer).sendPrepare(2, 1, 5);
    int timeout = run.lose(ofClient).timeout(ofClient).last();
    Trace peers = run.tick(2).trace();
    List<Header.Node> nodes = new ArrayList<>(peers.header().nodes());
    nodes.set(2, new Header.Node("c0", Header.Node.CLIENT));
    Trace trace = new Trace(peers.header().with(nodes), List.of(), peers.events(), List.of());
    Finding finding = Finding.of(Rules.LESSON, "Broken.").at(run.last(), 2);

    assertThat(Explanation.of(finding, trace, HEADING).withWholeStory().story())
        .allMatch(ReportRowsTest::isLoss)
        .extracting(Step::id)
        .containsExactly(0, timeout);
  }

  @Test
  void messagesWithinAReplicaGroupAreShownOnlyIfOneIsEvidence() {
    int within = run.prepare(0, 1, 3).last() - 1;
    int outside = run.prepare(2, 1, 5).last() - 1;
    List<Header.Node> nodes = run.trace().header().nodes();
    Header header = new Header("X01", "", 1, Map.of(Header.GROUPS, "p0 p1"), nodes, "", "", 1);
    Trace trace = new Trace(header, List.of(), run.trace().events(), List.of());
    Finding finding = Finding.of(Rules.LESSON, "Broken.").at(outside, 1);
    Finding ofGroup = finding.shownBy(List.of(within), null);

    assertThat(Explanation.of(finding, trace, HEADING).withWholeStory().story())
        .extracting(Step::id)
        .containsExactly(outside);
    assertThat(Explanation.of(ofGroup, trace, HEADING).withWholeStory().story())
        .extracting(Step::id)
        .containsExactly(within, outside);
  }

  private static boolean isLoss(Step row) {
    return row.outcome().contains("lost");
  }

  @Test
  void replyLineIsNotLabelledDetectedForADeadlineOrAnArrival() {
    int prepare = run.sendPrepare(0, 1, 3);
    int arrival = run.deliver(prepare).last();
    int reply = run.promise(prepare, -1, null).last();
    RunIndex index = new RunIndex(run.trace().events());
    Location line = index.event(reply).orElseThrow().at();
    Finding broken = Finding.of(Rules.LESSON, "Broken.").shownBy(List.of(arrival, reply), line);
    Finding atReply = broken.at(reply, 1);

    assertThat(LineLabel.choose(atReply, index)).isEqualTo(LineLabel.DETECTED);
    assertThat(LineLabel.choose(broken.at(arrival, 1), index)).isEqualTo(LineLabel.RELATED);
    assertThat(LineLabel.choose(atReply.with(atReply.facts().withWaited(1)), index))
        .isEqualTo(LineLabel.RELATED);
  }

  @Test
  void checkWithoutEvidenceMarksNoRow() {
    run.prepare(0, 1, 3).tick(2);

    Explanation explanation =
        explain(LabRules.SAVE_RESTORE, "Differs.", List.of()).withWholeStory();

    assertThat(explanation.story())
        .extracting(Step::who, Step::proves)
        .containsExactly(tuple("p0 → p1", false));
    assertThat(explanation.where()).endsWith("after event " + run.last());
  }

  @Test
  void keyEventsIncludeTheCrashesOfTheirOwnNodes() {
    int promise = run.prepare(0, 1, 5).last() - 1;
    run.kill(2);
    int crash = run.kill(1).last();
    int restart = run.restart(1).last();
    int accept = run.sendAccept(0, 1, 3, "a");
    int accepted = run.deliver(accept).accepted(accept).last();

    assertThat(explain(Rules.PROMISE_KEPT, "Broken.", List.of(promise, accepted)).story())
        .extracting(Step::id)
        .containsExactly(promise, crash, restart, accepted);
  }

  @Test
  void crashesWithoutARowAreCounted() {
    int promise = run.prepare(0, 1, 5).last() - 1;
    for (int crash = 0; crash < 9; crash++) {
      run.kill(1).restart(1);
    }
    int later = run.prepare(0, 1, 3).last() - 1;

    assertThat(explain(Rules.PROMISE_KEPT, "Broken.", List.of(promise, later)).keyEvents())
        .contains(" 7 ");
  }

  @Test
  void hintsNoneHideTheLinesInASentence() {
    run.tick(1);
    String text = "p1 waits at Peer.run, Peer.java:12, and at Timer.java:3.";

    assertThat(explain(HostRules.STUCK, text, List.of()).at(Hints.NONE).text())
        .contains("p1 waits at")
        .doesNotContain(".java", "Peer.run");
    assertThat(Hints.RULE.redact(HostRules.STUCK.id(), text)).isEqualTo(text);
    assertThat(Hints.NONE.redact(HostRules.REFUSED.id(), text)).isEqualTo(text);
  }

  @Test
  void everyResultAmongTheKeyEventsHasItsCall() {
    List<TraceEvent> events = new ArrayList<>();
    for (int op = 0; op < 8; op++) {
      events.add(new TraceEvent.Invoke(2 * op, op, 1, "add", op, "", null));
      events.add(new TraceEvent.Return(2 * op + 1, op, 1, "add", op, null, 2 * op));
    }
    List<Integer> all = events.stream().map(TraceEvent::id).toList();
    Finding finding =
        Finding.of(Rules.LESSON, "Broken.").at(15, 1).shownBy(all, null).marking(List.of(7, 9));
    Trace trace = new Trace(run.trace().header(), List.of(), events, List.of(finding));

    assertThat(KeyEventSelector.select(finding, events, trace))
        .extracting(TraceEvent::id)
        .contains(6, 7, 8, 9)
        .hasSizeLessThan(events.size());
  }

  @Test
  void exceptionIsNotPlacedAtAnEarlierSendFromTheSameLine() {
    run.sendPrepare(1, 0, 4);
    int sent = run.last();
    Location line = new RunIndex(run.trace().events()).event(sent).orElseThrow().at();
    Finding thrown =
        Finding.of(HostRules.EXCEPTION_ESCAPED, "Thrown.").at(sent, 1).shownBy(List.of(sent), line);

    assertThat(Explanation.of(thrown, run.trace(), HEADING).where())
        .endsWith("after event " + sent);
  }

  @Test
  void arrivalDoesNotShowTheLineOfItsSender() {
    int prepare = run.sendPrepare(0, 1, 3);
    int request = run.deliver(prepare).last();
    int reply = run.promise(prepare, -1, null).last();
    int arrival = run.receive(prepare).last();

    assertThat(explain(Rules.LESSON, "Broken.", List.of(request, reply, arrival)).story())
        .filteredOn(row -> !row.line().isEmpty())
        .extracting(Step::id)
        .containsExactly(reply);
  }

  @Test
  void evidenceWithoutARowIsCounted() {
    List<Integer> starts = new ArrayList<>();
    for (int start = 0; start < 19; start++) {
      starts.add(run.start(1, "a").last());
    }
    Explanation explanation = explain(Rules.LESSON, "Broken.", starts);

    assertThat(explanation.keyEvents())
        .contains(" " + (starts.size() - explanation.story().size()) + " ");
  }

  @Test
  void replyToARetryIsDistinguishedFromAReplyToTheOriginalRequest() {
    run.sendPrepare(0, 1, 3);
    int first = run.last();
    int retry = run.sendPrepare(0, 1, 3);
    int sent = run.last();
    int arrival = run.deliver(retry).promise(retry, -1, null).receive(retry).last();

    assertThat(explain(Rules.LESSON, "Broken.", List.of(first, arrival)).story().get(1).outcome())
        .endsWith(" " + sent + ")");
    assertThat(explain(Rules.LESSON, "Broken.", List.of(first, sent, arrival)).story())
        .noneMatch(row -> row.outcome().endsWith(")"));
  }

  @Test
  void arrivalAtWhichATaskFailsHasItsOwnRow() {
    int arrival = run.prepare(1, 0, 4).last();
    Explanation explanation = explain(HostRules.EXCEPTION_ESCAPED, "Thrown.", List.of(arrival));

    assertThat(explanation.withWholeStory().story()).extracting(Step::id).endsWith(arrival);
  }
}
