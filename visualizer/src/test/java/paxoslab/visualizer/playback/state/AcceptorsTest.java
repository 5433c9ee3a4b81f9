package paxoslab.visualizer.playback.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.Fate;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.EventLabels;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.Value;

class AcceptorsTest {
  private static final Value X = new Value.Text("x");
  private static final Value Y = new Value.Text("y");

  private final TraceBuilder builder = new TraceBuilder("T", "test", 3);

  /** True if what is known of an acceptor changes at an event. */
  private static boolean changes(Acceptors acceptors, int index, int instance, int peer) {
    AcceptorState before = acceptors.at(index - 1, instance, peer);
    return !acceptors.at(index, instance, peer).equals(before);
  }

  @Test
  void answersShowWhatAnAcceptorPromisedAndAccepted() {
    int prepare = builder.deliver(builder.send(0, 1, new PrepareArgs(2, 3), TraceEvent.NONE));
    int promise = builder.reply(prepare, new PrepareReply(true, 3, -1, null));
    int accept = builder.deliver(builder.send(0, 1, new AcceptArgs(2, 3, X), TraceEvent.NONE));
    int accepted = builder.reply(accept, new AcceptReply(true, 3));
    int chosen = builder.chosen(1, 2, "x", accepted);

    Acceptors acceptors = Acceptors.of(new Timeline(builder.build()));
    assertThat(acceptors.at(prepare, 2, 1)).isEqualTo(AcceptorState.UNKNOWN);
    assertThat(acceptors.at(promise, 2, 1)).isEqualTo(new AcceptorState(3, -1, null, null, null));
    assertThat(acceptors.at(accept, 2, 1)).isEqualTo(acceptors.at(promise, 2, 1));
    assertThat(acceptors.at(accepted, 2, 1)).isEqualTo(new AcceptorState(3, 3, X, null, null));
    assertThat(acceptors.at(chosen, 2, 1)).isEqualTo(new AcceptorState(3, 3, X, Fate.CHOSEN, X));
    assertThat(changes(acceptors, accepted, 2, 1)).isTrue();
    assertThat(changes(acceptors, accept, 2, 1)).isFalse();
  }

  @Test
  void aBrokenPromiseShowsAsAnAcceptedBallotBelowThePromise() {
    Timeline timeline = new Timeline(Samples.brokenPromise());
    int at = timeline.eventOf(timeline.trace().findings().get(0));

    AcceptorState state = Acceptors.of(timeline).at(at, 0, 1);
    assertThat(state.np()).isEqualTo(5);
    assertThat(state.na()).isEqualTo(3);
  }

  @Test
  void aPeerThatLostAPromiseIsBoundByTheLowerOneThatItMadeLast() {
    answer(new PrepareArgs(0, 3), new PrepareReply(true, 3, -1, null));
    int refusal = answer(new PrepareArgs(0, 2), new PrepareReply(false, -1, -1, null));
    int lower = answer(new PrepareArgs(0, 1), new PrepareReply(true, 1, -1, null));

    Acceptors acceptors = Acceptors.of(new Timeline(builder.build()));
    assertThat(acceptors.at(refusal, 0, 1).np()).as("a refusal that names nothing").isEqualTo(3);
    assertThat(acceptors.at(lower, 0, 1).np()).isEqualTo(1);
  }

  @Test
  void anOldAnswerThatIsSentAgainChangesNothing() {
    answer(new PrepareArgs(0, 3), new PrepareReply(true, 3, -1, null));
    answer(new AcceptArgs(0, 3, X), new AcceptReply(true, 3));
    int latest = answer(new AcceptArgs(0, 5, Y), new AcceptReply(true, 5));
    int promise = answer(new PrepareArgs(0, 3), new PrepareReply(true, 3, -1, null));
    int yes = answer(new AcceptArgs(0, 3, X), new AcceptReply(true, 3));
    int broken = answer(new AcceptArgs(0, 4, X), new AcceptReply(true, 4));

    Acceptors acceptors = Acceptors.of(new Timeline(builder.build()));
    assertThat(acceptors.at(latest, 0, 1)).isEqualTo(new AcceptorState(5, 5, Y, null, null));
    assertThat(acceptors.at(promise, 0, 1)).isEqualTo(acceptors.at(latest, 0, 1));
    assertThat(acceptors.at(yes, 0, 1)).isEqualTo(acceptors.at(latest, 0, 1));
    assertThat(acceptors.at(broken, 0, 1)).isEqualTo(new AcceptorState(5, 4, X, null, null));
  }

  @Test
  void aPeerThatCameBackWithoutItsMemoryHasOnlyWhatItSaysAgain() {
    int before = answer(new AcceptArgs(0, 3, X), new AcceptReply(true, 3));
    int crash = builder.kill(1);
    int back = builder.restart(1, false);
    int again = answer(new AcceptArgs(0, 3, X), new AcceptReply(true, 3));

    Acceptors acceptors = Acceptors.of(new Timeline(builder.build()));
    assertThat(acceptors.at(before, 0, 1)).isEqualTo(new AcceptorState(3, 3, X, null, null));
    assertThat(acceptors.at(crash, 0, 1)).isEqualTo(AcceptorState.UNKNOWN);
    assertThat(acceptors.at(back, 0, 1)).isEqualTo(AcceptorState.UNKNOWN);
    assertThat(acceptors.at(again, 0, 1)).isEqualTo(acceptors.at(before, 0, 1));
  }

  /** p0 asks p1; returns the event of the answer. */
  private int answer(Request<?> request, Record reply) {
    return builder.reply(builder.deliver(builder.send(0, 1, request, TraceEvent.NONE)), reply);
  }

  @Test
  void aRejectTellsTheHigherPromise() {
    int prepare = builder.deliver(builder.send(0, 1, new PrepareArgs(0, 3), TraceEvent.NONE));
    int reject = builder.reply(prepare, new PrepareReply(false, 8, -1, null));

    assertThat(Acceptors.of(new Timeline(builder.build())).at(reject, 0, 1).np()).isEqualTo(8);
  }

  @Test
  void aRejectionThatAPromiseExplainsMayNameAnyBallot() {
    answer(new PrepareArgs(0, 3), new PrepareReply(true, 3, -1, null));
    int reject = answer(new PrepareArgs(0, 2), new PrepareReply(false, 40, -1, null));

    assertThat(Acceptors.of(new Timeline(builder.build())).at(reject, 0, 1).np()).isEqualTo(3);
  }

  @Test
  void aRejectionClaimsItsPromiseEvenForTheBallotThatItRejects() {
    answer(new PrepareArgs(0, 3), new PrepareReply(true, 3, -1, null));
    int reject = answer(new PrepareArgs(0, 8), new PrepareReply(false, 8, -1, null));

    assertThat(Acceptors.of(new Timeline(builder.build())).at(reject, 0, 1).np()).isEqualTo(8);
  }

  @Test
  void aBallotThatIsReportedWithoutItsValueIsShown() {
    int promise = answer(new PrepareArgs(0, 5), new PrepareReply(true, 5, 3, null));

    assertThat(Acceptors.of(new Timeline(builder.build())).at(promise, 0, 1).na()).isEqualTo(3);
  }

  @Test
  void aValueThatIsReportedWithoutItsBallotIsShown() {
    int promise = answer(new PrepareArgs(0, 5), new PrepareReply(true, 5, -1, X));

    assertThat(Acceptors.of(new Timeline(builder.build())).at(promise, 0, 1).va()).isEqualTo(X);
  }

  @Test
  void aLostValueIsShownAsLongAsRepliesClaimIt() {
    int accepted = answer(new AcceptArgs(0, 3, X), new AcceptReply(true, 3));
    int loses = answer(new PrepareArgs(0, 6), new PrepareReply(true, 6, 3, X));
    int promise = answer(new PrepareArgs(0, 8), new PrepareReply(true, 8, -1, null));
    builder.finding("promise-honest", promise, 1, "p1 reported nothing.", List.of());
    Trace run = builder.build();
    Finding lost =
        run.findings().get(0).because(Cause.STATE_LOST).marking(List.of(accepted, loses, promise));
    Acceptors acceptors =
        Acceptors.of(
            new Timeline(new Trace(run.header(), run.choices(), run.events(), List.of(lost))));

    assertThat(acceptors.at(accepted, 0, 1).va()).isEqualTo(X);
    assertThat(acceptors.at(loses, 0, 1).va()).isEqualTo(X);
    assertThat(acceptors.at(promise, 0, 1).va()).isNull();
  }

  @Test
  void aPeerThatLosesAPromiseIsNotSaidToLoseItsValue() {
    int accepted = answer(new AcceptArgs(0, 3, X), new AcceptReply(true, 3));
    int loses = answer(new PrepareArgs(0, 6), new PrepareReply(true, 6, 3, X));
    int breaks = answer(new AcceptArgs(0, 4, X), new AcceptReply(true, 4));
    builder.finding("promise-kept", breaks, 1, "p1 broke its promise.", List.of());
    Trace run = builder.build();
    Finding lost =
        run.findings().get(0).because(Cause.STATE_LOST).marking(List.of(accepted, loses, breaks));
    Timeline timeline =
        new Timeline(new Trace(run.header(), List.of(), run.events(), List.of(lost)));

    assertThat(Acceptors.isLoss(run.events().get(loses), timeline)).isFalse();
  }

  @Test
  void aPromiseTakesBackNoAcceptanceUnlessThePeerLostIt() {
    answer(new AcceptArgs(0, 3, X), new AcceptReply(true, 3));
    int promise = answer(new PrepareArgs(0, 8), new PrepareReply(true, 8, -1, null));
    builder.finding("promise-honest", promise, 1, "p1 reported nothing.", List.of());
    Trace run = builder.build();
    Finding lost = run.findings().get(0).because(Cause.STATE_LOST);
    Trace forgets = new Trace(run.header(), run.choices(), run.events(), List.of(lost));

    assertThat(Acceptors.of(new Timeline(run)).at(promise, 0, 1).va()).isEqualTo(X);
    assertThat(Acceptors.of(new Timeline(forgets)).at(promise, 0, 1).va()).isNull();
    assertThat(EventLabels.shortLabel(run.events().get(promise), new Timeline(run)))
        .isEqualTo("promises 8, reports nothing");
  }

  @Test
  void theLastInstanceIsThatOfTheLatestEvent() {
    int first = builder.start(0, 4, "x");
    int second = builder.start(0, 7, "y");

    Acceptors acceptors = Acceptors.of(new Timeline(builder.build()));
    assertThat(acceptors.lastInstance(second)).isEqualTo(7);
    assertThat(acceptors.lastInstance(first)).isEqualTo(4);
    assertThat(acceptors.manyInstances()).isTrue();
  }

  @Test
  void lookUpFromACheckpointTellsWhatReadingFromTheStartTells() {
    TraceBuilder builder = new TraceBuilder("T", "test", 3);
    int start = builder.start(0, 0, "x");
    for (int n = 1; n <= 200; n++) {
      int send = builder.send(0, n % 2, new PrepareArgs(0, n), start);
      builder.reply(builder.deliver(send), new PrepareReply(true, n, -1, null));
    }
    Timeline timeline = new Timeline(builder.build());
    Acceptors acceptors = Acceptors.of(timeline);
    int[] promised = {-1, -1, -1};
    for (int i = 0; i < timeline.size(); i++) {
      if (timeline.event(i) instanceof TraceEvent.Reply reply) {
        promised[reply.from()] = ((PrepareReply) reply.msg()).n();
        assertThat(changes(acceptors, i, 0, reply.from())).isTrue();
        assertThat(changes(acceptors, i, 0, 1 - reply.from())).isFalse();
      }
      for (int peer = 0; peer < 3; peer++) {
        assertThat(acceptors.at(i, 0, peer).np())
            .as("p%d at %d", peer, i)
            .isEqualTo(promised[peer]);
      }
    }
  }
}
