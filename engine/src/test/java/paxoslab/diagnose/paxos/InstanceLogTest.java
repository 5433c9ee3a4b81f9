package paxoslab.diagnose.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.Fate;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/**
 * Tests the diagnoses for an undecided instance, on constructed traces of three peers and instance
 * 0.
 */
class InstanceLogTest {
  private static final int NONE = TraceEvent.NONE;
  private static final Value V = new Value.Text("v");

  private final List<TraceEvent> events = new ArrayList<>();
  private IntFunction<String> names = peer -> "p" + peer;
  private long now;

  @Test
  void silentProposerIsNamedWithTheRepliesItReceived() {
    start(0);
    promise(0, 0, 3);
    ask(0, 1, new PrepareArgs(0, 3));
    reject(0, 2, 3, 7);
    after(5_000);

    expect(
        Cause.GAVE_UP,
        "p0 has not proposed in instance 0 for a second or more. It last sent prepare 3 at 0 s (p0 promised, p2 rejected, no reply from p1)");
    assertThat(diagnosis().orElseThrow().where()).hasToString("PaxosPeer.java:30");
  }

  @Test
  void silenceAfterAMajorityShowsAtTheReplyThatCompletedIt() {
    start(0);
    promise(0, 0, 3);
    promise(0, 1, 3);
    after(5_000);

    assertThat(diagnosis().orElseThrow().evidence()).endsWith(id() - 1);
  }

  @Test
  void prepareThatFollowsTheAcceptOfItsBallotEndsTheSilence() {
    start(0);
    promise(0, 0, 3);
    accept(0, 0, 3);
    after(2_000);
    ask(0, 2, new PrepareArgs(0, 3));
    assertThat(diagnoses()).noneMatch(why -> why.cause() == Cause.GAVE_UP);
    after(5_000);

    expectGaveUp("p0 sent accept 3 at 0 s (p0 accepted), then prepare 3 to p2 at 2 s");
  }

  @Test
  void activeProposerIsNotCalledSilent() {
    start(0);
    promise(0, 0, 3);
    after(900);

    expect(Cause.UNFINISHED_ROUND, "p0 is in round 1. It last sent prepare 3 at 0 s (p0 promised)");
  }

  @Test
  void startThatNoPrepareFollowedIsNamed() {
    start(0);
    promise(0, 1, 3);
    add(new TraceEvent.Kill(id(), now, 0));
    after(1_000);
    start(1);
    after(5_000);

    expect(
        Cause.NO_PREPARE, "p1 was asked to start instance 0 at 1 s but has sent no prepare for it");
  }

  @Test
  void proposerThatCannotReachAMajorityIsNotBlamed() {
    start(0);
    promise(0, 0, 3);
    add(new TraceEvent.Partition(id(), now, "0 | 1 2"));
    after(5_000);

    assertThat(diagnosis()).isEmpty();
  }

  @Test
  void peerThatAPartitionDoesNotListIsIsolated() {
    start(0);
    promise(0, 1, 3);
    start(2);
    promise(2, 2, 5);
    add(new TraceEvent.Partition(id(), now, "0 1"));
    after(5_000);

    expectGaveUp("p0 sent prepare 3 at 0 s (p1 promised)");
  }

  @Test
  void startAndRoundsBeforeACrashAreIgnored() {
    start(0);
    promise(0, 1, 3);
    start(1);
    promise(1, 1, 4);
    start(2);
    for (int crashed = 1; crashed < 3; crashed++) {
      add(new TraceEvent.Kill(id(), now, crashed));
      add(new TraceEvent.Restart(id(), now, crashed, false));
    }
    after(5_000);

    expectGaveUp("p0 sent prepare 3 at 0 s (p1 promised)");
  }

  @Test
  void peerNoLongerCountsAsKnowingTheDecisionAfterACrash() {
    start(0);
    promise(0, 1, 3);
    chosen(2);
    add(new TraceEvent.Restart(id(), now, 2, false));
    after(5_000);

    assertThat(diagnoses()).extracting(Diagnosis::cause).containsExactly(Cause.GAVE_UP);
  }

  @Test
  void diagnosisUsesTheRunsServerNames() {
    names = server -> "s" + server;
    start(0);
    promise(0, 1, 3);
    after(5_000);

    expectGaveUp("s0 sent prepare 3 at 0 s (s1 promised)");
  }

  @Test
  void majorityOfAcceptsWithoutAReportedDecisionIsNamed() {
    start(0);
    promise(0, 0, 3);
    promise(0, 1, 3);
    accept(0, 0, 3);
    assertThat(diagnosis().orElseThrow().cause()).isEqualTo(Cause.UNFINISHED_ROUND);
    accept(0, 1, 3);

    expect(
        Cause.DECISION_UNREPORTED,
        "p0 does not report CHOSEN, although a majority accepted. It sent accept 3 at 0 s (a majority: p0 and p1 accepted)");
  }

  @Test
  void unusedMajorityShowsAtTheReplyThatCompletedIt() {
    start(0);
    accept(0, 0, 3);
    accept(0, 1, 3);
    int completing = id() - 1;
    accept(0, 2, 3);

    assertThat(diagnosis().orElseThrow().evidence()).endsWith(completing);
  }

  @Test
  void rejectionsThatHideThePromiseAreBlamedOnTheAcceptor() {
    promise(1, 2, 3001);
    add(new TraceEvent.Kill(id(), now, 1));
    for (int n = 0; n < 15; n += 3) {
      reject(0, 2, n, n);
    }

    expect(
        Cause.REFUSAL_UNCLEAR,
        "p2 rejected p0's ballot 9 with n = 9, although it had replied ok to ballot 3001");
    assertThat(diagnosis().orElseThrow().peer()).isEqualTo(2);
    assertThat(diagnosis().orElseThrow().where()).hasToString("PaxosPeer.java:80");
  }

  @Test
  void proposersThatUseOneBallotAreNamedWithIt() {
    for (int n = 1; n < 6; n++) {
      promise(0, 0, n);
      promise(2, 2, n);
      promise(0, 1, n);
      reject(2, 1, n, n);
      reject(2, 0, n, n);
      reject(0, 2, n, n);
    }
    add(new TraceEvent.Kill(id(), now, 0));

    expect(
        Cause.SHARED_BALLOT,
        "p0 and p2 both use ballot 4, and an acceptor that has promised it to one of them rejects the other");
  }

  @Test
  void ignoredRejectionsAreBlamedOnTheProposer() {
    for (int n = 0; n < 15; n += 3) {
      reject(0, 2, n, 3001);
    }
    expect(
        Cause.REFUSAL_UNHEEDED,
        "p0 repeatedly chose a ballot that was too low. p2 rejected ballot 9 with n = 3001, but p0's next ballot was 12 (handout §4.1)");

    reject(0, 2, 3003, 3001);
    expect(Cause.ROUNDS_ALIKE, "p0 is in round 6. It last sent prepare 3003 at 0 s (p2 rejected)");
  }

  @Test
  void ballotThatAnAcceptorHasPromisedAlreadyIsTooLow() {
    for (int n = 0; n < 15; n += 3) {
      reject(0, 2, n, n + 3);
    }
    assertThat(mistakes()).extracting(Diagnosis::cause).containsExactly(Cause.REFUSAL_UNHEEDED);
  }

  @Test
  void unsentDecisionIsBlamedOnAReachablePeerNotAPartitionedOne() {
    chosen(0);
    chosen(1);
    add(new TraceEvent.Partition(id(), now, "0 | 1 2"));
    after(5_000);

    expect(Cause.CHOOSE_UNSENT, "p1 reported the decision at 0 s, but nobody has sent p2 a choose");
  }

  @Test
  void roundsThatAskTooFewAreNamed() {
    for (int n = 0; n < 15; n += 3) {
      promise(0, 0, n);
    }
    expect(
        Cause.TOO_FEW_ASKED,
        "p0 has begun 5 rounds, but sent prepare to no other peer in the last 4 of them. A majority is 2 of 3");
  }

  @Test
  void proposerThatStopsAtARejectionIsNotBlamedForAskingTooFew() {
    for (int n = 0; n < 15; n += 3) {
      reject(0, 0, n, n);
    }
    assertThat(mistakes()).extracting(Diagnosis::cause).containsExactly(Cause.REFUSES_ITSELF);
  }

  @Test
  void majorityOfPromisesThatIsGivenUpIsNamed() {
    for (int n = 0; n < 15; n += 3) {
      promise(0, 0, n);
      promise(0, 1, n);
    }
    expect(
        Cause.MAJORITY_UNUSED,
        "p0 abandons rounds that get a majority. Its prepare 6 had one after 0 s (p0 and p1 promised). It sent no accept, and began ballot 9 after 0 s");
  }

  @Test
  void acceptWithAnotherBallotThanThePromisedOneIsNamed() {
    for (int n = 3; n < 18; n += 3) {
      promise(0, 0, n);
      promise(0, 1, n);
      ask(0, 1, new AcceptArgs(0, 1, "x"));
    }
    expect(
        Cause.ANOTHER_PREPARED,
        "p0 abandons rounds that get a majority. Its prepare 9 had one after 0 s (p0 and p1 promised). It sent accept 1 instead, and began ballot 12 after 0 s");
  }

  @Test
  void ballotThatIsSentAgainAndAgainIsNamedWithItsLastAnswers() {
    promise(0, 1, 3);
    for (int i = 0; i < 4; i++) {
      reject(0, 1, 3, 3);
    }
    expect(
        Cause.SAME_BALLOT,
        "p0 has sent p1 the same request 5 times. It last sent prepare 3 at 0 s (p1 rejected)");
  }

  @Test
  void proposerThatDoesNotWaitForItsMajorityIsNamed() {
    List<Integer> open = new ArrayList<>();
    for (int n = 0; n < 15; n += 3) {
      promise(0, 0, n);
      open.add(ask(0, 1, new PrepareArgs(0, n)));
      after(20);
      if (n > 0) {
        answer(0, 1, open.get(n / 3 - 1), new PrepareReply(true, n - 3, -1, null));
      }
    }
    expect(
        Cause.MAJORITY_UNUSED,
        "p0 abandons rounds that get a majority. Its prepare 6 had one after 40 ms (p0 and p1 promised). It sent no accept, and began ballot 9 after 20 ms");
  }

  @Test
  void proposerThatRejectsItsOwnRequestsIsNamed() {
    for (int n = 0; n < 15; n += 3) {
      reject(0, 0, n, n);
      promise(0, 1, n);
    }
    expect(
        Cause.REFUSES_ITSELF,
        "p0 rejected its own request in 3 rounds in a row, such as prepare 9, although it had replied ok to no higher ballot");
  }

  @Test
  void promiseCountsThoughOnlyTheRejectionOfItsDuplicateArrives() {
    int send = ask(1, 0, new PrepareArgs(0, 100));
    add(new TraceEvent.Deliver(id(), now, send, 1, 0, send));
    Record promise = new PrepareReply(true, 100, -1, null);
    add(new TraceEvent.Reply(id(), now, send, 0, 1, promise, id() - 1, null));
    answer(1, 0, send, new PrepareReply(false, 100, -1, null));
    for (int n = 0; n < 15; n += 3) {
      reject(0, 0, n, 100);
      promise(0, 1, n);
    }
    assertThat(mistakes()).extracting(Diagnosis::cause).doesNotContain(Cause.REFUSES_ITSELF);
  }

  @Test
  void peerThatWasNeverSentTheDecisionIsNamed() {
    chosen(0);
    ask(0, 1, new ChooseArgs(0, V));
    after(5_000);
    expect(Cause.CHOOSE_UNSENT, "p0 reported the decision at 0 s, but nobody has sent p2 a choose");

    ask(0, 2, new ChooseArgs(0, V));
    after(5_000);
    expect(Cause.CHOOSE_LOST, "p1 was sent choose once, by p0 at 0 s");

    chosen(1);
    chosen(2);
    assertThat(diagnosis()).as("all know it").isEmpty();
  }

  @Test
  void peerThatStartedTheInstanceIsBlamedForNotLearningTheDecision() {
    start(2);
    reject(2, 1, 2, 3);
    after(2_000);
    chosen(0);
    ask(0, 1, new ChooseArgs(0, V));
    ask(0, 2, new ChooseArgs(0, V));
    after(5_000);

    expectGaveUp("p2 sent prepare 2 at 0 s (p1 rejected)");
  }

  @Test
  void preemptedRoundsAreNotDiagnosedAsABug() {
    for (int n = 0; n < 30; n += 6) {
      reject(0, 2, n, n + 1);
      reject(1, 2, n + 1, n + 6);
    }
    assertThat(mistakes()).isEmpty();

    for (int n = 31; n < 60; n += 3) {
      reject(1, 2, n, 3001);
    }
    assertThat(mistakes()).extracting(Diagnosis::cause).containsExactly(Cause.REFUSAL_UNHEEDED);
  }

  @Test
  void rejectionByAnotherPeerIsPreferredToTheProposersOwn() {
    for (int n = 0; n < 15; n += 3) {
      reject(0, 0, n, 3001);
      reject(0, 2, n, 3001);
    }
    expect(
        Cause.REFUSAL_UNHEEDED,
        "p0 repeatedly chose a ballot that was too low. p2 rejected ballot 9 with n = 3001, but p0's next ballot was 12 (handout §4.1)");
  }

  @Test
  void proposerThatNeverUsesAUnanimousMajorityIsNamedThoughItsLatestRoundsWereRejected() {
    start(0);
    for (int round = 1; round <= 8; round++) {
      promise(0, 0, 3 * round);
      if (round <= 3) {
        promise(0, 1, 3 * round);
      } else {
        reject(0, 1, 3 * round, 3 * round + 1);
      }
      after(100);
    }

    assertThat(mistakes()).extracting(Diagnosis::cause).containsExactly(Cause.MAJORITY_UNUSED);
  }

  /** Applies the detectors for bugs that affect every round of a proposer. */
  private List<Diagnosis> mistakes() {
    InstanceLog log = new InstanceLog(events, 0, 3, now, names);
    return Stream.<Function<FailedRounds, Optional<Diagnosis>>>of(
            FailedRounds::tooFewAsked,
            FailedRounds::majorityUnused,
            FailedRounds::sharedBallot,
            FailedRounds::unclearRejections,
            FailedRounds::ignoredRejections,
            FailedRounds::selfRejections)
        .flatMap(mistake -> FailedRounds.detect(log, mistake).stream())
        .toList();
  }

  /** Applies all detectors that may explain why the instance isn't decided everywhere. */
  private Stream<Diagnosis> diagnoses() {
    InstanceLog log = new InstanceLog(events, 0, 3, now, names);
    UndecidedCause undecided = new UndecidedCause(log);
    return Stream.concat(
        mistakes().stream(),
        Stream.of(
                undecided.diagnoseLastProposer(),
                undecided.diagnoseLaggingPeer(),
                new MissingChoose(log).diagnose())
            .flatMap(Optional::stream));
  }

  private Optional<Diagnosis> diagnosis() {
    return diagnoses().findFirst();
  }

  private void expectGaveUp(String round) {
    expect(
        Cause.GAVE_UP,
        round.replace(
            " sent ", " has not proposed in instance 0 for a second or more. It last sent "));
  }

  private void expect(Cause cause, String text) {
    assertThat(diagnoses().filter(why -> why.cause() == cause))
        .extracting(Diagnosis::text)
        .containsExactly(text);
  }

  private int id() {
    return events.size();
  }

  private void add(TraceEvent event) {
    events.add(event);
  }

  private void after(long millis) {
    now += 1_000 * millis;
  }

  private void start(int peer) {
    add(new TraceEvent.Start(id(), now, peer, 0, V));
  }

  private void chosen(int peer) {
    add(new TraceEvent.StatusIs(id(), now, peer, 0, Fate.CHOSEN, V, NONE, null));
  }

  private int ask(int from, int to, Request<?> request) {
    int send = id();
    add(
        new TraceEvent.Send(
            send, now, send, from, to, request, NONE, Location.parse("PaxosPeer.java:30")));
    return send;
  }

  private void promise(int from, int to, int n) {
    exchange(from, to, new PrepareArgs(0, n), new PrepareReply(true, n, -1, null));
  }

  private void reject(int from, int to, int n, int reportedBallot) {
    exchange(from, to, new PrepareArgs(0, n), new PrepareReply(false, reportedBallot, -1, null));
  }

  private void accept(int from, int to, int n) {
    exchange(from, to, new AcceptArgs(0, n, V), new AcceptReply(true, n));
  }

  private void exchange(int from, int to, Request<?> request, Record reply) {
    answer(from, to, ask(from, to, request), reply);
  }

  private void answer(int from, int to, int send, Record reply) {
    add(new TraceEvent.Deliver(id(), now, send, from, to, send));
    add(
        new TraceEvent.Reply(
            id(), now, send, to, from, reply, id() - 1, Location.parse("PaxosPeer.java:80")));
    add(new TraceEvent.DeliverReply(id(), now, send, to, from, id() - 1));
  }
}
