package paxoslab.visualizer.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.trace.TraceEvent.NONE;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.ChooseReply;
import paxoslab.api.GetArgs;
import paxoslab.api.GetReply;
import paxoslab.api.KvResult;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.trace.TraceEvent.Why;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.visualizer.steps.Action.Kind;
import paxoslab.wire.Value;

/** Which messages get a step, and which are left out as repetitions. */
class MessageActionsTest {
  private static final PrepareArgs PREPARE = new PrepareArgs(0, 3);
  private static final PrepareReply PROMISE = new PrepareReply(true, 3, -1, null);
  private static final Value X = new Value.Text("x");
  private static final int CLIENT = 3;

  private TraceBuilder run = TraceBuilder.store("T", "test", 5, 1);
  private int operation = 1;

  private List<Action> actions(Kind kind) {

    // A service of another lab has arrows for the Paxos below it.
    return ReplayPart.allOf(new Timeline(run.inLab("service").build())).getFirst().steps().stream()
        .flatMap(step -> step.actions().stream())
        .filter(action -> action.kind() == kind)
        .toList();
  }

  private List<Integer> indexes(Kind kind) {
    return actions(kind).stream().map(Action::index).toList();
  }

  private int answer(int request, Record reply) {
    return run.deliverReply(run.reply(run.after(1_000).deliver(request), reply));
  }

  private int prepare(int ballot) {
    return run.send(0, 1, new PrepareArgs(0, ballot), run.after(1_000).timer(0, NONE));
  }

  private int get(int server) {
    return run.after(1_000).send(CLIENT, server, new GetArgs("k", "c0", operation), NONE);
  }

  @Test
  void seriesKeepsItsEndsAndBeginsAnewAfterAFault() {
    int[] before = IntStream.range(0, 6).map(this::prepare).toArray();
    run.kill(2);
    int[] after = IntStream.range(6, 12).map(this::prepare).toArray();
    assertThat(indexes(Kind.REQUESTS)).containsExactly(before[0], before[5], after[0], after[5]);
  }

  @Test
  void repliesEndWhereTheirReceiverActsAfterASleep() {
    int[] requests =
        IntStream.rangeClosed(1, 3).map(to -> run.send(0, to, PREPARE, NONE)).toArray();
    answer(requests[0], PROMISE);
    int majority = answer(requests[1], PROMISE);
    run.send(0, 1, new AcceptArgs(0, 3, X), run.after(3_000).timer(0, majority));
    int surplus = answer(requests[2], PROMISE);
    assertThat(indexes(Kind.REPLIES)).containsExactly(majority, surplus);
  }

  @Test
  void newBallotIsShownIfItsReplyDiffersOrLeadsToPhase2() {
    int unanswered = prepare(3);
    int rejected = prepare(8);
    answer(rejected, new PrepareReply(false, 9, -1, null));
    int promised = prepare(13);
    answer(promised, new PrepareReply(true, 13, -1, null));
    for (int ballot = 14; ballot < 18; ballot++) {
      answer(prepare(ballot), new PrepareReply(true, ballot, -1, null));
    }
    int won = prepare(23);
    int accept =
        run.send(0, 1, new AcceptArgs(0, 23, X), answer(won, new PrepareReply(true, 23, -1, null)));

    assertThat(indexes(Kind.REQUESTS)).containsExactly(unanswered, rejected, promised, won, accept);
  }

  @Test
  void duplicateIsAStepAndItsReplyReplacesALostOne() {
    int request = prepare(3);
    run.duplicate(request);
    run.drop(run.reply(run.after(1_000).deliver(request), PROMISE), Why.LOSS);
    int copy = run.after(1_000).deliver(request);
    int heard = run.deliverReply(run.reply(copy, PROMISE));

    assertThat(indexes(Kind.ARRIVAL)).containsExactly(copy);
    assertThat(indexes(Kind.REPLIES)).containsExactly(heard);
  }

  @Test
  void acknowledgementNeedsAStepOnlyIfNoneFollows() {
    int acknowledged = answer(run.send(0, 1, new ChooseArgs(0, X), NONE), new ChooseReply(true));
    assertThat(indexes(Kind.REPLIES)).containsExactly(acknowledged);
    run.after(1_000).kill(2);
    assertThat(indexes(Kind.REPLIES)).isEmpty();
  }

  @Test
  void repliesAreOneStepUntilAPauseOrUntilTheirReceiverActs() {
    int[] requests =
        IntStream.rangeClosed(1, 4).map(to -> run.send(0, to, PREPARE, NONE)).toArray();
    answer(requests[0], PROMISE);
    run.after(MessageActions.LATE_MICROS);
    answer(requests[1], PROMISE);
    run.send(0, 1, new AcceptArgs(0, 3, X), answer(requests[2], PROMISE));
    answer(requests[3], PROMISE);

    assertThat(actions(Kind.REPLIES))
        .map(action -> action.layer().arrows().stream().map(Arrow::from).toList())
        .containsExactly(List.of(1), List.of(2, 3), List.of(4));
  }

  @Test
  void lossIsASeparateStepOnlyIfItHappensInFlight() {
    run.drop(run.send(0, 1, PREPARE, NONE), Why.LOSS);
    int inFlight = run.send(0, 2, PREPARE, NONE);
    run.deliver(run.send(0, 3, PREPARE, NONE));
    int lost = run.after(1_000).drop(inFlight, Why.PARTITION);

    assertThat(actions(Kind.REPLIES))
        .flatMap(action -> action.layer().arrows())
        .map(Arrow::end)
        .containsExactly(lost);
  }

  @Test
  void searchForAServerIsShownAtItsStartAndItsSuccessInEachOperation() {
    run = TraceBuilder.store("T", "test", 3, 1);
    List<Integer> shown = new ArrayList<>();
    for (operation = 1; operation <= 2; operation++) {
      run.asks(CLIENT, "get", operation, "k", null);
      int first = get(0);
      run.timeout(first);
      for (int i = 0; i < 3; i++) {
        run.timeout(get(0));
      }
      int last = get(2);
      answer(last, new GetReply(KvResult.DONE, ""));
      shown.addAll(List.of(first, last));
      run.completes(CLIENT, "get", operation, "", NONE);
    }

    assertThat(indexes(Kind.REQUESTS)).isEqualTo(shown);
  }

  @Test
  void repliesAreListedInTheOrderOfTheirArrival() {
    int slow = run.send(0, 1, PREPARE, NONE);
    answer(run.send(0, 2, PREPARE, NONE), PROMISE);
    int last = answer(slow, PROMISE);

    assertThat(indexes(Kind.REPLIES)).containsExactly(last);
  }

  @Test
  void repeatedRequestIsShownIfItsReplyChanges() {
    run = TraceBuilder.store("T", "test", 3, 1);
    int first = get(0);
    answer(first, new GetReply(KvResult.DONE, "a"));
    for (int i = 0; i < 3; i++) {
      answer(get(0), new GetReply(KvResult.DONE, "a"));
    }
    int changed = get(0);
    answer(changed, new GetReply(KvResult.DONE, "b"));

    assertThat(indexes(Kind.REQUESTS)).containsExactly(first, changed);
  }
}
