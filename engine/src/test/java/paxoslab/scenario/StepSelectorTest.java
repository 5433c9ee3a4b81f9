package paxoslab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import paxoslab.scenario.ScriptPlayer.Part;
import paxoslab.sim.Choices;
import paxoslab.trace.Choice;

class StepSelectorTest {
  /** Two cycles, in each of which clients 3 and 4 take a step. */
  private static StepSelector run(Choices choices) {
    StepSelector script = new StepSelector(choices);
    for (String cycle : List.of("a", "b")) {
      script.part(
          Part.CYCLE,
          cycle,
          () ->
              List.of(3, 4)
                  .forEach(c -> script.part(Part.CLIENT, c, () -> script.takeStep("put"))));
    }
    return script;
  }

  @Test
  void partsAreListedOnceAndLargestFirst() {
    assertThat(run(Choices.seeded(1)).parts())
        .containsExactly(
            List.of("skip/cycle/a", "skip/cycle/b"), List.of("skip/client/3", "skip/client/4"));
  }

  @Test
  void skippedPartsTakeNoStepsAndLaterStepsKeepTheirNumbers() {
    StepSelector script = run(Choices.recorded(Map.of("skip/cycle/a", 1L, "skip/client/3", 1L)));

    assertThat(script.omitKeys()).containsExactly("omit/put/3");
    assertThat(script.parts()).containsExactly(List.of("skip/cycle/b"), List.of("skip/client/4"));
  }

  @Test
  void skipIsRecordedOnceAndLeavesTheTestsExpectationsInForce() {
    Choices choices = Choices.recorded(Map.of("skip/client/3", 1L));

    assertThat(run(choices).isPartial()).isFalse();
    assertThat(choices.made()).containsExactly(new Choice("skip/client/3", 1));
  }
}
