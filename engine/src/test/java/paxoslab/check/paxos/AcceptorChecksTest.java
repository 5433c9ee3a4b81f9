package paxoslab.check.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.check.TraceBuilder;
import paxoslab.diagnose.ViolationHeadline;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;

class AcceptorChecksTest {
  private final TraceBuilder run = TraceBuilder.peers(3).start(0, "a").start(2, "b");

  private Finding only(String rule) {
    return run.findings().stream().filter(f -> f.ruleId().equals(rule)).findFirst().orElseThrow();
  }

  @Test
  void acceptorThatAcceptsBelowItsPromiseBreaksIt() {
    run.round(0, 3, "a", 0, 2);
    run.prepare(0, 1, 3).prepare(2, 1, 5);
    int promise = run.last() - 1;
    run.accept(0, 1, 3, "a");
    Finding finding = only("promise-kept");
    assertThat(finding.text())
        .isEqualTo("p1 promised ballot 5 for instance 0, then accepted ballot 3.");
    assertThat(finding.evidence()).containsExactly(promise, run.last() - 1);
    assertThat(finding.at()).isEqualTo(run.last() - 1);
    assertThat(finding.peer()).isEqualTo(1);
    assertThat(finding.where()).hasToString("PaxosPeer.java:88");
    assertThat(finding.severity()).isEqualTo(Severity.HARD);
    assertThat(run.broken()).containsOnly("promise-kept");
  }

  @Test
  void acceptorThatAcceptsBelowWhatItAcceptedBreaksItsPromise() {
    run.prepare(0, 0, 3).prepare(0, 1, 3);
    run.prepare(2, 2, 5).prepare(2, 0, 5).accept(2, 1, 5, "b").accept(0, 1, 3, "a");
    assertThat(only("promise-kept").text())
        .isEqualTo("p1 accepted ballot 5 for instance 0, then accepted ballot 3.");
  }

  @Test
  void acceptorMayAcceptWhatItPromisedAndAboveIt() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 1, 3, "a").accept(0, 1, 3, "a");
    run.prepare(2, 2, 5).prepare(2, 0, 5).accept(2, 1, 5, "b");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void acceptorMayAcceptWithoutPrepare() {
    run.prepare(0, 0, 3).prepare(0, 2, 3).accept(0, 1, 3, "a");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void acceptorThatWaitsBetweenDecidingAndAnsweringIsNotAccused() {
    run.prepare(0, 0, 3).prepare(0, 2, 3);
    int low = run.sendAccept(0, 1, 3, "a");
    int high = run.sendPrepare(2, 1, 5);
    run.deliver(low).deliver(high).promise(high, 3, "a").accepted(low);
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void acceptorThatPromisesMoreWhileItAcceptsAndHidesItBreaksItsPromise() {
    run.prepare(0, 0, 3).prepare(0, 2, 3);
    int low = run.sendAccept(0, 1, 3, "a");
    int high = run.sendPrepare(2, 1, 5);
    run.deliver(low).deliver(high).promise(high, -1, null).accepted(low);
    assertThat(run.broken()).containsExactly("promise-kept");
    assertThat(only("promise-kept").text()).contains("promised ballot 5 without reporting");
  }

  @Test
  void promiseBelowAnEarlierPromiseIsNoPromise() {
    run.prepare(2, 1, 5).prepare(0, 1, 3);
    assertThat(run.broken()).containsExactly("promise-rises");
    assertThat(only("promise-rises").text())
        .isEqualTo("p1 promised ballot 5 for instance 0, then promised ballot 3.");
    assertThat(only("promise-rises").evidence()).containsExactly(4, 8);
  }

  @Test
  void acceptThatDoesNotRaiseThePromiseShowsAtTheNextPromise() {
    run.prepare(2, 2, 5).prepare(2, 0, 5).accept(2, 1, 5, "b").prepare(0, 1, 3, 5, "b");
    assertThat(only("promise-rises").text())
        .isEqualTo("p1 accepted ballot 5 for instance 0, then promised ballot 3.");
  }

  @Test
  void samePromiseToAnotherSenderIsNoPromise() {
    run.prepare(2, 1, 5).prepare(0, 1, 5);
    assertThat(run.broken()).contains("promise-rises");
    assertThat(only("promise-rises").text())
        .isEqualTo("p1 promised ballot 5 for instance 0 to p0, but it had promised it to p2.");
    assertThat(only("promise-rises").summary().brief()).contains("p0", "p2", "same ballot");
  }

  @Test
  void samePrepareMayBePromisedAgainAlsoAfterItsAccept() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).prepare(0, 1, 3).accept(0, 1, 3, "a");
    run.prepare(0, 1, 3, 3, "a");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void repeatedRequestsMayGetTheirFirstAnswersAgain() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 1, 3, "a").prepare(0, 1, 3);
    run.prepare(2, 1, 5, 3, "a").prepare(0, 1, 3).accept(0, 1, 3, "a");
    run.prepare(2, 2, 5).accept(2, 1, 5, "a").prepare(0, 1, 3).prepare(2, 1, 5, 3, "a");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void repeatedRequestMayGetTheAnswerThatIsStillOnItsWayForTheFirst() {
    int prepare = run.sendPrepare(0, 1, 3);
    run.duplicate(prepare).deliver(prepare).prepare(2, 1, 5);
    run.deliver(prepare).promise(prepare, -1, null);
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void repeatedRequestMayNotGetANewAnswerThatIsFalse() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 1, 3, "a").prepare(2, 1, 5, 3, "a");
    run.prepare(0, 1, 3, 3, "a");
    assertThat(run.broken()).containsExactly("promise-rises");
  }

  @Test
  void yesToOneValueIsNoExcuseForAnother() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 1, 3, "a").prepare(2, 1, 5, 3, "a");
    run.accept(0, 1, 3, "b");
    assertThat(run.broken()).containsExactly("one-value-per-ballot", "promise-kept");
  }

  /** The repeated answer itself proves nothing; the next one does. */
  @Test
  void acceptorWhoseStateFollowsARepeatedRequestIsNoticed() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 1, 3, "a");
    run.prepare(2, 2, 5).prepare(2, 0, 5).accept(2, 1, 5, "b").accept(0, 1, 3, "a");
    assertThat(run.broken()).isEmpty();
    run.prepare(0, 1, 6, 3, "a");
    assertThat(run.broken()).containsExactly("promise-honest");
    run.instance(1).start(0, "a").prepare(0, 1, 3).prepare(2, 1, 5).prepare(0, 1, 3);
    run.prepare(1, 1, 4);
    assertThat(run.broken()).containsExactly("promise-honest", "promise-rises");
  }

  @Test
  void samePrepareMayArriveTwice() {
    int rpc = run.sendPrepare(0, 1, 3);
    run.duplicate(rpc).deliver(rpc).promise(rpc, -1, null);
    run.deliver(rpc).promise(rpc, -1, null).receive(rpc);
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void wrongBallotInARejectionOnlyWarns() {
    run.prepare(2, 1, 5);
    int rpc = run.sendPrepare(0, 1, 3);
    run.deliver(rpc).refuse(rpc, 0).receive(rpc);
    int other = run.sendPrepare(0, 1, 4);
    run.deliver(other).refuse(other, 77).receive(other);
    assertThat(run.broken()).containsExactly("reply-fields");
  }

  @Test
  void promiseThatHidesWhatWasAcceptedIsDishonest() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 1, 3, "a");
    int accepted = run.last() - 1;
    run.prepare(2, 1, 5);
    assertThat(run.broken()).containsExactly("promise-honest");
    assertThat(only("promise-honest").text())
        .isEqualTo(
            "p1 accepted ballot 3 with \"a\" for instance 0, but reported nothing accepted when it"
                + " promised ballot 5.");
    assertThat(only("promise-honest").evidence()).contains(accepted, run.last() - 1);
  }

  @Test
  void promiseThatReportsAnEarlierAcceptanceIsDishonest() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 1, 3, "a");
    run.prepare(2, 2, 5).prepare(2, 0, 5).accept(2, 1, 5, "b").prepare(0, 1, 6, 3, "a");
    assertThat(run.broken()).containsExactly("promise-honest");
  }

  @Test
  void promiseThatReportsItsPromiseAsAcceptedIsDishonest() {
    run.prepare(2, 1, 5).prepare(0, 1, 6, 5, "b");
    assertThat(only("promise-honest").text())
        .contains("accepted nothing for instance 0, but reported ballot 5 with \"b\"");
  }

  @Test
  void promiseWithTheRightBallotAndAnotherValueIsDishonest() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 1, 3, "a").prepare(2, 1, 5, 3, "b");
    assertThat(run.broken()).containsExactly("promise-honest");
  }

  @Test
  void promiseReportsWhatWasAcceptedWhileItWaited() {
    run.prepare(0, 0, 3).prepare(0, 2, 3);
    int high = run.sendPrepare(2, 1, 5);
    run.deliver(high).accept(0, 1, 3, "a").promise(high, 3, "a");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void promiseThatHidesWhatWasAcceptedWhileItWaitedIsDishonest() {
    run.prepare(0, 0, 3).prepare(0, 2, 3);
    int high = run.sendPrepare(2, 1, 5);
    run.deliver(high).accept(0, 1, 3, "a").promise(high, -1, null);
    assertThat(run.broken()).containsExactly("promise-honest");
  }

  @Test
  void directSelfCallerMayReportItsOwnAcceptance() {
    run.prepare(0, 1, 3).accept(0, 1, 3, "a").prepare(2, 0, 5, 3, "a");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void directSelfCallerMayReportOnlyTheValueThatItSent() {
    run.prepare(0, 1, 3).accept(0, 1, 3, "a").prepare(2, 0, 5, 3, "b");
    assertThat(run.broken()).containsExactly("promise-honest");
  }

  @Test
  void directSelfCallerMayAcceptBeforeItAsksOthers() {
    run.prepare(0, 1, 3).prepare(2, 0, 5, 3, "a");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void proposalWithoutAMajorityOfPromisesMayNotBeReportedAsAccepted() {
    run.prepare(0, 0, 3).prepare(2, 0, 5, 3, "a");
    assertThat(run.broken()).containsExactly("promise-honest");
    assertThat(only("promise-honest").text())
        .contains("accepted nothing for instance 0, but reported ballot 3 with \"a\"");
    run.instance(1).start(0, "a").sendPrepare(0, 1, 3);
    run.prepare(2, 0, 5, 3, "a");
    assertThat(run.broken()).containsExactly("promise-honest", "promise-honest");
  }

  /** It may have called its own handler as well, so that its message to itself tells it nothing. */
  @Test
  void acceptanceMayBeReportedWhileTheMessageToItselfIsUnderWay() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).sendAccept(0, 0, 3, "a");
    run.accept(0, 1, 3, "a").prepare(2, 0, 5, 3, "a");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void acceptanceThatTheOwnAcceptorRefusedMayNotBeReported() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).prepare(2, 0, 5).acceptRefused(0, 0, 3, "a");
    run.prepare(2, 0, 8, 3, "a");
    assertThat(run.broken()).containsExactly("promise-honest");
  }

  @Test
  void proposalThatWasStoredAndThenRejectedMayBeReported() {
    int accept = run.prepare(0, 0, 3).prepare(0, 1, 3).sendAccept(0, 1, 3, "a");
    int prepare = run.deliver(accept).sendPrepare(2, 1, 5);
    run.deliver(prepare).refuse(accept, 5).promise(prepare, 3, "a");
    run.prepare(2, 1, 8, 3, "a");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void rejectedProposalMayNotBeReportedOnceAHigherPromiseOmittedIt() {
    int accept = run.prepare(0, 0, 3).prepare(0, 1, 3).sendAccept(0, 1, 3, "a");
    run.deliver(accept).prepare(2, 1, 5).refuse(accept, 5);
    run.prepare(2, 1, 8, 3, "a");
    assertThat(run.broken()).containsExactly("promise-honest");
  }

  @Test
  void acceptorThatRefusesAFreshBallotIsAdvised() {
    run.prepare(2, 1, 5).prepareRefused(0, 1, 6);
    Finding finding = only("refuses-fresh-ballot");
    assertThat(finding.severity()).isEqualTo(Severity.ADVICE);
    assertThat(finding.text())
        .isEqualTo("p1 has promised nothing above 5 for instance 0, but rejects prepare 6.");
  }

  @Test
  void acceptorThatRefusesTheAcceptOfItsPromiseIsAdvised() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).acceptRefused(0, 1, 3, "a");
    assertThat(run.broken()).containsExactly("refuses-fresh-ballot");
    assertThat(only("refuses-fresh-ballot").text())
        .isEqualTo("p1 has promised ballot 3 to p0 for instance 0, but rejects accept 3.");
  }

  @Test
  void acceptanceWithoutAPrepareIsNotCalledAPromise() {
    run.prepare(0, 0, 3).prepare(0, 2, 3).prepare(2, 2, 5).prepare(2, 0, 5).accept(2, 1, 5, "c");
    run.acceptRefused(2, 1, 5, "c").accept(0, 1, 3, "a");
    assertThat(only("refuses-fresh-ballot").text()).startsWith("p1 has accepted ballot 5 from p2");
    assertThat(ViolationHeadline.shortText(only("promise-kept"), run.trace()))
        .doesNotContain("promise");
  }

  @Test
  void selfCallerMayRefuseWhatItsOwnBallotOvertook() {
    run.prepare(0, 1, 7).prepareRefused(2, 0, 6);
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void forgottenInstanceIsRefusedAnyhow() {
    run.done(0, 0).done(1, 0).done(2, 0).min(1, 1);
    run.prepareRefused(0, 1, 6).acceptRefused(0, 1, 6, "a");
    assertThat(run.broken()).doesNotContain("refuses-fresh-ballot", "promise-kept");
  }

  @Test
  void acceptorThatRefusesAfterItsOwnDoneIsAdvised() {
    run.done(0, 0).done(1, 0).prepareRefused(2, 1, 5);
    assertThat(run.broken()).containsExactly("refuses-fresh-ballot");
  }

  @Test
  void acceptorThatRefusesAcceptsAfterItsOwnDoneIsAdvised() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).done(1, 0).acceptRefused(0, 1, 3, "a");
    assertThat(run.broken()).containsExactly("refuses-fresh-ballot");
  }

  @Test
  void acceptorMayForgetInTheTurnInWhichItRefuses() {
    int rpc = run.done(0, 0).done(1, 0).done(2, 0).sendPrepare(0, 1, 6);
    run.deliver(rpc).refuse(rpc, -1).min(1, 1);
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void laterViolationsOfOneInstanceAreNotRepeated() {
    run.prepare(2, 1, 5).prepare(0, 1, 3).prepare(0, 1, 4);
    assertThat(run.broken()).containsExactly("promise-rises");
  }

  @Test
  void instancesAreApart() {
    run.prepare(2, 1, 5).instance(1).prepare(0, 1, 3);
    assertThat(run.broken()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"-1, b", "-1, placeholder", "-2,", "0,"})
  void wrongFieldsInAPromiseWithoutAVoteOnlyWarn(int na, @Nullable String va) {
    run.prepare(0, 0, 3).prepare(0, 1, 3, na, va).accept(0, 1, 3, "a");
    assertThat(run.broken()).containsExactly("reply-fields");
  }

  @ParameterizedTest
  @CsvSource({"-1, a", "0,"})
  void promiseThatReportsHalfOfItsVoteIsDishonest(int na, @Nullable String va) {
    run.prepare(0, 0, 0).prepare(0, 1, 0).accept(0, 1, 0, "a").prepare(2, 1, 5, na, va);
    assertThat(run.broken()).containsExactly("promise-honest");
  }

  @Test
  void valueWithoutABallotMayNotReplaceAVote() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 1, 3, "a");
    run.prepare(2, 1, 5, 3, "a").prepare(2, 2, 5, -1, "b").sendAccept(2, 1, 5, "b");
    assertThat(run.broken()).containsExactly("reply-fields", "value-adopted");
  }

  @Test
  void placeholderWithoutABallotMayNotBeProposed() {
    run.prepare(0, 0, 3).prepare(0, 1, 3, -1, "placeholder").sendAccept(0, 1, 3, "placeholder");
    assertThat(run.broken()).containsExactly("reply-fields", "value-proposed");
  }

  @Test
  void promiseMayTellOfADecisionThatItsAcceptorNeverAccepted() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 0, 3, "a").accept(0, 1, 3, "a");
    run.choose(0, 2, "a").prepare(1, 2, 5, -1, "a");
    assertThat(run.broken()).isEmpty();
  }

  @Test
  void aValueThatWasOnlyLearnedIsNamedWhereItIsReportedAsAccepted() {
    run.prepare(0, 0, 3).prepare(0, 1, 3).accept(0, 0, 3, "a").accept(0, 1, 3, "a");
    run.choose(0, 2, "a").prepare(1, 2, 5, 0, "a");
    assertThat(only("promise-honest").text())
        .startsWith("p2 accepted nothing")
        .endsWith("; it had learned that value from a choose message.");
  }

  @Test
  void promiseThatReportsABallotWithoutItsValueIsCalledThat() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").prepare(0, 1, 6, 5, null);
    assertThat(run.broken()).containsExactly("promise-honest");
    assertThat(run.findings().get(0).text())
        .isEqualTo(
            "p1 reported accepted ballot 5 without a value when it promised ballot 6 for instance 0. It had acknowledged no accept.");
  }
}
