package paxoslab.check.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.ChooseReply;
import paxoslab.api.PrepareReply;
import paxoslab.check.Checks;
import paxoslab.check.TraceBuilder;
import paxoslab.diagnose.ViolationHeadline;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.wire.Value;

class LearnerChecksTest {
  private final TraceBuilder run = TraceBuilder.peers(3).start(0, "a").start(2, "b");

  private Finding only(String rule) {
    return run.findings().stream().filter(f -> f.ruleId().equals(rule)).findFirst().orElseThrow();
  }

  @Test
  void peersThatReportDifferentValuesDisagree() {
    run.chosen(0, "a").chosen(1, "b");
    Finding finding = only("agreement");
    assertThat(finding.text())
        .isEqualTo("p1 reports \"b\" as chosen for instance 0, but p0 reported \"a\".");
    assertThat(finding.evidence()).containsExactly(2, 3);
  }

  /** A file can hold what no host would record; a check must judge it, not break on it. */
  @Test
  void chosenWithoutAValueDisagreesWithEveryValueAndWasProposedByNobody() {
    run.round(0, 3, "a", 0, 1).chosen(1, null).chosen(0, "a");
    assertThat(run.broken()).containsExactly("value-proposed", "agreement");
    assertThat(only("value-proposed").text()).contains("p1 reports nothing as chosen");
  }

  @Test
  void peerThatReportsAnotherValueAfterACrashDisagreesWithItself() {
    run.prepare(0, 1, 3).accept(0, 1, 3, "a").chosen(0, "a").kill(0).restart(0);
    run.prepare(0, 2, 4).accept(0, 2, 4, "b").chosen(0, "b");

    assertThat(run.findings())
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.ruleId()).isEqualTo("agreement");
          assertThat(finding.text())
              .isEqualTo(
                  "p0 reports \"b\" as chosen for instance 0, but p0 reported \"a\" before it"
                      + " crashed.");
        });
  }

  @Test
  void peersMayDecideDifferentInstancesDifferently() {
    run.round(0, 3, "a", 0, 1).chosen(0, "a").instance(1).start(2, "b");
    run.round(2, 3, "b", 0, 2).chosen(2, "b");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void decisionThatChangesIsNotStable() {
    run.round(0, 3, "a", 0, 1).chosen(0, "a").choose(2, 0, "b").chosen(0, "b");
    assertThat(only("stable").text())
        .isEqualTo(
            "p0 reported instance 0 as chosen with \"a\", and now reports it as chosen, with"
                + " \"b\".");
  }

  @Test
  void lateAcceptThatOverwritesADecisionIsNamed() {
    run.round(0, 6, "a", 0, 1).choose(0, 2, "a").chosen(2, "a");
    int rpc = run.sendAccept(0, 2, 3, "b");
    run.deliver(rpc).causing().accepted(rpc).chosen(2, "b");
    int accepted = run.last() - 1;

    Finding overwritten = only("stable");
    assertThat(overwritten.text())
        .endsWith("with \"b\": that changed when it handled accept 3 \"b\" from p0.");
    assertThat(overwritten.where()).hasToString("PaxosPeer.java:88");
    assertThat(overwritten.evidence()).contains(accepted);
    assertThat(overwritten.cause()).isEqualTo(Cause.DECISION_OVERWRITTEN);
  }

  @Test
  void yesThatWasCountedTwiceIsNamed() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 0, 3, "a");
    int first = run.last() - 1;
    run.accept(0, 0, 3, "a").sendChoose(0, 1, "a");

    Finding earned = only("choose-earned");
    assertThat(earned.text())
        .endsWith(
            "a majority is 2 of 3. p0 had replied ok more than once (events %d and %d)."
                .formatted(first, run.last() - 2));
    assertThat(earned.cause()).isEqualTo(Cause.COUNTED_TWICE);
    assertThat(earned.evidence()).containsExactly(first + 1, run.last() - 1, run.last());
  }

  @Test
  void decisionThatIsLostIsNotStable() {
    run.round(0, 3, "a", 0, 1).done(1, 3).chosen(0, "a").min(0, 0);
    int chosen = run.last() - 1;
    run.updateDone(1, 0, 3);
    int told = run.last() - 2;
    run.pending(0);
    assertThat(run.broken()).containsExactly("stable");
    assertThat(only("stable").text()).endsWith("reports it as PENDING, although its min() is 0.");
    assertThat(only("stable").evidence()).containsExactly(chosen, chosen + 1, told, run.last());
  }

  @Test
  void announcingAnotherValueThanTheMajorityAcceptedIsNotEarned() {
    run.round(0, 3, "a", 0, 1).sendChoose(0, 2, "b");
    assertThat(only("choose-earned").text()).endsWith("at ballot 3 a majority accepted \"a\".");
  }

  @Test
  void decisionMayBeForgotten() {
    run.round(0, 3, "a", 0, 1).chosen(0, "a").choose(0, 2, "a");
    run.done(0, 0).done(1, 0).done(2, 0).forgotten(0).min(0, 1).tick(0);
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void chooseBeforeAMajorityAcceptedIsNotEarned() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 0, 3, "a").sendChoose(0, 1, "a");
    assertThat(run.broken()).containsExactly("choose-earned");
    assertThat(only("choose-earned").text())
        .isEqualTo(
            "p0 sends choose \"a\" for instance 0, but knows of only 1 peer that accepted it at one"
                + " ballot; a majority is 2 of 3.");
  }

  @Test
  void latePromiseThatWasCountedAsAnAcceptanceIsNamed() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 0, 3, "a").prepare(0, 2, 3);
    run.sendChoose(0, 1, "a");
    Finding found = only("choose-earned");
    assertThat(found.text())
        .containsPattern("p2's ok at event \\d+ was the reply to prepare 3, not to accept");
    assertThat(found.cause()).isEqualTo(Cause.MISCOUNTED);
  }

  @Test
  void latePromiseThatChangedTheValueIsNamed() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 0, 3, "a").accept(0, 1, 3, "a");
    run.prepare(0, 2, 3, 1, "b").sendChoose(0, 1, "b");
    Finding found = run.findings().get(run.findings().size() - 1);
    assertThat(found.text())
        .contains(
            "p2's promise, which reported \"b\", arrived after that accept was sent, at event");
    assertThat(found.cause()).isEqualTo(Cause.LATE_PROMISE);
  }

  @Test
  void secondStartThatChangedTheValueIsEvidenceAndTheMajorityIsNotDenied() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 0, 3, "a").start(0, "c");
    int start = run.last();
    run.accept(0, 1, 3, "a").sendChoose(0, 1, "c");
    Finding found = only("choose-earned");

    assertThat(found.marks()).contains(start);
    assertThat(ViolationHeadline.shortText(found, run.trace()))
        .contains("majority")
        .doesNotContain("without");
  }

  @Test
  void votesAtDifferentBallotsAreAllEvidence() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 0, 3, "a");
    run.prepare(0, 1, 6).prepare(0, 2, 6).prepare(2, 0, 9).acceptRefused(0, 0, 6, "a");
    run.accept(0, 1, 6, "a").sendChoose(0, 2, "a");
    Finding found = run.findings().get(run.findings().size() - 1);
    assertThat(found.text()).contains("acceptances at different ballots can't be combined");
    assertThat(found.cause()).isEqualTo(Cause.LEFT_OVER);
    assertThat(found.evidence()).hasSize(3);
  }

  @Test
  void acceptanceWhoseReplyWasLostIsNotKnown() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 0, 3, "a");
    int rpc = run.sendAccept(0, 1, 3, "a");
    run.deliver(rpc).accepted(rpc).late(rpc).chosen(0, "a");
    assertThat(run.broken()).containsExactly("choose-earned");
  }

  /** p0 never asks its own acceptor to accept, so it may have called its own handler. */
  @Test
  void ownAcceptanceThatNobodySawMayBeCounted() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 1, 3, "a").chosen(0, "a");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void ownAcceptanceIsNoneWhereThatAcceptorPromisedMoreAndReportedLess() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).prepare(2, 0, 5).accept(0, 1, 3, "a").chosen(0, "a");
    assertThat(run.broken()).containsExactly("choose-earned");
    assertThat(only("choose-earned").text())
        .endsWith(
            "only 1 peer that accepted it at one ballot; a majority is 2 of 3, and p0 itself, which"
                + " had promised ballot 5, could not accept ballot 3.");
  }

  @Test
  void ownAcceptanceMayHaveComeBeforeAHigherPromiseThatReportsIt() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).prepare(2, 0, 5, 3, "a").accept(0, 1, 3, "a");
    assertThat(run.chosen(0, "a").broken()).isEmpty();
  }

  @Test
  void acceptancesOfTwoBallotsAreNoMajority() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 0, 3, "a").acceptRefused(0, 1, 3, "a");
    run.prepare(0, 1, 6).prepare(0, 2, 6).prepare(2, 0, 8, 3, "a").acceptRefused(0, 0, 6, "a");
    run.accept(0, 1, 6, "a").chosen(0, "a");
    assertThat(run.broken()).contains("choose-earned");
  }

  @Test
  void whoWasToldMayTellOthers() {
    run.round(0, 3, "a", 0, 1).choose(0, 2, "a").chosen(2, "a").choose(2, 1, "a").chosen(1, "a");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void proposerMayLearnFromThePromisesOfAMajority() {
    run.round(0, 3, "a", 0, 1);
    run.prepare(2, 0, 5, 3, "a").prepare(2, 1, 5, 3, "a").chosen(2, "a").choose(2, 0, "a");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void peerMayCountItsOwnAcceptor() {
    run.round(0, 3, "a", 1, 2).prepare(2, 1, 5, 3, "a").chosen(2, "a");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void peerMayCountItsOwnAcceptorBeforeTheHandlerReturns() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 1, 3, "a");
    int rpc = run.sendAccept(0, 2, 3, "a");
    run.deliver(rpc).prepare(2, 1, 5, 3, "a").chosen(2, "a");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void singlePeerMayDecideUnseen() {
    assertThat(TraceBuilder.peers(1).start(0, "a").chosen(0, "a").broken()).isEmpty();
    assertThat(TraceBuilder.peers(1).start(0, "a").round(0, 1, "a", 0).chosen(0, "a").broken())
        .isEmpty();
  }

  @Test
  void learnerThatDropsAChooseDoesNotBelieve() {
    run.round(0, 3, "a", 0, 1).choose(0, 2, "a").pending(2);
    assertThat(run.broken()).containsExactly("choose-believed");
    assertThat(only("choose-believed").text())
        .isEqualTo("p2 handled choose \"a\" for instance 0, but its status is PENDING.");
  }

  @Test
  void learnerThatIsToldNothingMoreIsJudgedOnceAllHaveAnswered() {
    run.round(0, 3, "a", 0, 1).pending(2).choose(0, 2, "a");
    assertThat(run.broken()).as("the run may have ended before it was asked").isEmpty();

    List<Finding> findings = new ArrayList<>();
    Checks checks = new Checks(run.trace().header(), findings::add);
    run.trace().events().forEach(checks::on);
    checks.settled();
    assertThat(findings)
        .extracting(Finding::text)
        .containsExactly("p2 handled choose \"a\" for instance 0, but its status stays PENDING.");
  }

  @Test
  void learnerThatReportsAnotherDecisionThanItWasToldBelievesNoChoose() {
    run.start(1, "b").round(0, 3, "a", 0, 1).choose(0, 2, "a").chosen(2, "b");
    assertThat(run.broken()).startsWith("choose-believed");
  }

  @Test
  void votesAtDifferentBallotsDontAddUp() {
    run.accept(0, 0, 3, "a").accept(0, 1, 4, "a");
    run.prepare(2, 0, 5, 3, "a").prepare(2, 1, 5, 4, "a").chosen(2, "a");
    assertThat(only("choose-earned").text())
        .isEqualTo(
            "p2 reports CHOSEN \"a\" for instance 0, but knows of only 1 peer that accepted it at"
                + " one ballot, and acceptances at different ballots can't be combined; a majority"
                + " is 2 of 3.");
  }

  @Test
  void learnerWasPendingBeforeItWasTold() {
    run.round(0, 3, "a", 0, 1).pending(2);
    int rpc = run.sendChoose(0, 2, "a");
    run.deliver(rpc).pending(2).reply(rpc, new ChooseReply(true)).chosen(2, "a");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void learnerOwesNothingAfterItsOwnDone() {
    run.round(0, 3, "a", 0, 1).done(2, 0).choose(0, 2, "a").pending(2);
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void acceptorMayLearnOnlyWhatItWasTold() {
    run.round(0, 3, "a", 0, 1).chosen(1, "a");
    assertThat(run.broken()).containsExactly("choose-earned");
  }

  @Test
  void acceptorMayCountAProposerThatNeverAskedItself() {
    run.prepare(0, 1, 3).accept(0, 1, 3, "a").chosen(1, "a");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void acceptorMayNotCountAProposerThatRefusedItself() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).prepare(2, 0, 5).acceptRefused(0, 0, 3, "a");
    run.accept(0, 1, 3, "a").chosen(1, "a");
    assertThat(run.broken()).containsExactly("choose-earned");
  }

  @Test
  void twoOfFiveAreNoMajorityThoughOneIsUnseen() {
    TraceBuilder five = TraceBuilder.peers(5).start(0, "a");
    five.prepare(0, 1, 3).prepare(0, 2, 3).accept(0, 1, 3, "a").chosen(1, "a");
    assertThat(five.broken()).containsExactly("choose-earned");
  }

  @Test
  void proposerMayLearnFromWhatARefusalTells() {
    run.round(0, 3, "a", 0, 1).prepare(1, 1, 7, 3, "a").prepare(2, 0, 5, 3, "a");
    int rpc = run.sendPrepare(2, 1, 5);
    run.deliver(rpc).reply(rpc, new PrepareReply(false, 7, 3, new Value.Text("a")));
    run.receive(rpc).chosen(2, "a");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void refusalThatWasLostTellsNothing() {
    run.round(0, 3, "a", 0, 1).prepare(1, 1, 7, 3, "a").prepare(2, 0, 5, 3, "a");
    int rpc = run.sendPrepare(2, 1, 5);
    run.deliver(rpc).reply(rpc, new PrepareReply(false, 7, 3, new Value.Text("a")));
    run.late(rpc).chosen(2, "a");
    assertThat(run.broken()).containsExactly("choose-earned");
  }
}
