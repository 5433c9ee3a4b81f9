package paxoslab.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Test;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.host.local.LocalHosts;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Peers;
import paxoslab.junit.Topic;
import paxoslab.rules.Rules;
import paxoslab.sim.Choices;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;

/** Tests which exceptions a shortened run excuses. */
class OmittedStepsTest {
  @Topic(value = "Omitted steps", stage = 1)
  static class Scenarios {
    @Lesson(id = "own", points = 1, seeds = 1, title = "Reads a decision")
    void readsADecision(@Peers(3) Cluster cluster) {
      cluster.note("decided " + cluster.decision(0).orElseThrow());
    }

    @Lesson(id = "simulator", points = 1, seeds = 1, title = "Fails inside the simulator")
    void failsInsideTheSimulator(@Peers(3) Cluster cluster) {
      // A violation without a blamed step has none to give the line to.
      cluster.note(Finding.of(Rules.LESSON, "wrong").blaming(null).text());
    }
  }

  private static SeedRun runShortened(String id) {
    LessonMethod test =
        LessonMethod.in(List.of(Scenarios.class)).stream()
            .filter(lesson -> lesson.id().equals(id))
            .findFirst()
            .orElseThrow();
    Solution solution = GoodPeer.solution();
    try (CarrierPool pool = new CarrierPool()) {
      return new LessonRunFactory(solution, pool, new LocalHosts(solution), () -> {})
          .newReplay(test, 1, Map.of(Choices.OMIT + "/start/0", 1L), Integer.MAX_VALUE)
          .execute();
    }
  }

  @Test
  void elementThatTheTestMissesEndsTheRunWithoutAViolation() {
    assertThat(runShortened("own").failure()).isEmpty();
  }

  @Test
  void elementThatTheSimulatorMissesIsNotHidden() {
    assertThatThrownBy(() -> runShortened("simulator")).isInstanceOf(NoSuchElementException.class);
  }
}
