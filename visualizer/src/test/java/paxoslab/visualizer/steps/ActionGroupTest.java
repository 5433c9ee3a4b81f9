package paxoslab.visualizer.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.trace.TraceEvent.NONE;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.ChooseArgs;
import paxoslab.api.GetArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.Value;

/** Which calls, results and faults share a step, and in which order the steps come. */
class ActionGroupTest {
  private TraceBuilder run = new TraceBuilder("T", "test", 3);

  /** The events of each step. */
  private List<List<Integer>> steps() {
    Timeline timeline = new Timeline(run.build());
    return ReplayPart.allOf(timeline).stream()
        .flatMap(chapter -> chapter.steps().stream())
        .map(step -> step.layer().events().stream().boxed().toList())
        .toList();
  }

  @Test
  void peersThatDoTheSameShareAStep() {
    List<List<Integer>> expected =
        List.of(
            List.of(run.chosen(0, 0, "x", NONE), run.chosen(1, 0, "x", NONE)),
            List.of(run.chosen(2, 0, "y", NONE)),
            List.of(run.done(0, 0), run.done(1, 0)),
            List.of(run.kill(0), run.kill(1), run.kill(2)),
            List.of(run.restart(0, false), run.restart(1, false)),
            List.of(run.restart(2, true)));

    assertThat(steps()).isEqualTo(expected);
  }

  @Test
  void callsAtDifferentMomentsHaveTheirOwnStepsAndAHealThatChangesNothingHasNone() {
    int start = run.start(0, 0, "x");
    run.heal();
    int first = run.done(0, 0);
    int second = run.after(220_000).done(1, 0);
    assertThat(steps()).containsExactly(List.of(start), List.of(first), List.of(second));
  }

  @Test
  void pollsGetNoStepButEveryProposalDoes() {
    run.pending(0, 0, NONE);
    run.number(0, "min", 0);
    int learns = run.chosen(0, 0, "x", NONE);
    run.chosen(0, 0, "x", NONE);
    int proposes = run.start(0, 0, "y");
    int forgets = run.number(1, "min", 1);
    run.number(1, "min", 1);

    assertThat(steps()).containsExactly(List.of(learns), List.of(proposes), List.of(forgets));
  }

  @Test
  void crashAndRestartShareAStepUnlessTimePasses() {
    List<List<Integer>> expected =
        List.of(
            List.of(run.kill(0), run.restart(0, false)),
            List.of(run.send(0, 1, new PrepareArgs(0, 3), NONE)),
            List.of(run.kill(1)),
            List.of(run.after(5_000_000).restart(1, false)));

    assertThat(steps()).isEqualTo(expected);
  }

  @Test
  void oneWayCutsShareAStepAndAnInitialPartitionHasNone() {
    run.partition("0 1 | 2");
    List<List<Integer>> expected =
        List.of(
            List.of(run.heal()),
            List.of(run.partition("0 > 1"), run.partition("1 > 0")),
            List.of(run.partition("0 | 1 2")));

    assertThat(steps()).isEqualTo(expected);
  }

  @Test
  void eachInstanceHasTheFaultsDuringItsLife() {
    int first = run.start(0, 0, "x");
    int second = run.start(1, 1, "y");
    int crash = run.kill(2);
    int firstChosen = run.chosen(0, 0, "x", NONE);
    int secondChosen = run.chosen(1, 1, "y", NONE);
    int restart = run.after(5_000_000).restart(2, false);
    int catchesUp = run.chosen(2, 0, "x", NONE);
    int lastCrash = run.kill(0);

    assertThat(steps())
        .flatMap(events -> events)
        .containsExactly(
            first, crash, firstChosen, restart, catchesUp, lastCrash, second, crash, secondChosen);
  }

  @Test
  void aDecisionSharesItsStepWithItsLearners() {
    List<List<Integer>> expected =
        List.of(
            List.of(run.start(0, 0, "x")),
            List.of(run.send(0, 1, new PrepareArgs(0, 3), NONE)),
            List.of(
                run.send(0, 1, new ChooseArgs(0, new Value.Text("x")), NONE),
                run.chosen(0, 0, "x", NONE)),
            List.of(run.done(0, 0)));

    assertThat(steps()).isEqualTo(expected);
  }

  @Test
  void thePaxosMessagesBelowAStoreHaveNoSteps() {
    run = TraceBuilder.store("T", "test", 3, 1);
    int call = run.asks(3, "get", 1, "k", null);
    int request = run.send(3, 0, new GetArgs("k", "c0", 1), call);
    int prepare = run.send(0, 1, new PrepareArgs(0, 3), run.deliver(request));

    assertThat(steps())
        .flatMap(events -> events)
        .containsSubsequence(call, request)
        .doesNotContain(prepare);
  }
}
