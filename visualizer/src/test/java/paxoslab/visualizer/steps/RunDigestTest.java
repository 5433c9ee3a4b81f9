package paxoslab.visualizer.steps;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.ChooseArgs;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.Value;

/** Which steps of a passing run are shown, and which are only counted. */
class RunDigestTest {
  /**
   * Decides instances one after another. Their proposer crashes before the instance {@code crash}.
   */
  private static Timeline decide(int instances, int crash) {
    TraceBuilder run = new TraceBuilder("T", "test", 3);
    for (int seq = 0; seq < instances; seq++) {
      if (seq == crash) {
        run.after(1_000).kill(0);
      }
      int proposer = seq < crash ? 0 : 1;
      int request =
          run.send(
              proposer,
              2,
              new ChooseArgs(seq, new Value.Text("x")),
              run.after(1_000).start(proposer, seq, "x"));
      run.chosen(2, seq, "x", run.after(1_000).deliver(request));
    }
    return new Timeline(run.build());
  }

  private static List<Integer> instances(List<Action> actions, Timeline run) {
    return actions.stream()
        .map(action -> action.instance(run))
        .filter(seq -> seq >= 0)
        .distinct()
        .toList();
  }

  @Test
  void theFirstInstanceAndTheFirstAfterACrashAreShown() {
    Timeline run = decide(30, 10);

    assertThat(instances(RunDigest.shorten(ActionGroup.actionsOf(run), run), run))
        .containsExactly(0, 10);
  }

  @Test
  void everyActionIsEitherShownOrInOneFold() {
    Timeline run = decide(30, 10);
    List<Action> all = ActionGroup.actionsOf(run);

    assertThat(RunDigest.shorten(all, run))
        .flatMap(action -> action.kind() == Action.Kind.FOLD ? action.folded() : List.of(action))
        .isEqualTo(all);
  }

  @Test
  void aFoldNamesItsFirstAndLastInstance() {
    Timeline run = decide(30, 30);
    Steps steps = Steps.of(run, LectureStops.NONE, RunSources.NONE);

    assertThat(steps.get(steps.size() - 1).text().sentence()).containsSubsequence(" 1 ", " 29 ");
    assertThat(Steps.all(run, RunSources.NONE).instances()).hasSize(30);
  }

  @Test
  void aShortRunKeepsItsRepetitions() {
    Timeline run = decide(3, 3);

    assertThat(instances(RunDigest.shorten(ActionGroup.actionsOf(run), run), run))
        .containsExactly(0, 1, 2);
  }
}
