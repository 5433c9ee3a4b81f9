package paxoslab.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.host.CarrierPool;
import paxoslab.host.PeerSource;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.trace.Finding;

/** A run may reach each limit, and fails only when it exceeds it. */
@Tag("ci")
class ExactLimitsTest {
  private static final int MAX_EVENTS = 1_000_000;

  static class Scenarios {
    @Lesson(id = "T01")
    void reachesTheLimitOnEvents(@Peers(1) Cluster cluster) {
      while (cluster.world.length() < MAX_EVENTS) {
        cluster.peer(0).done(0);
      }
    }

    @Lesson(id = "T02")
    void exceedsTheLimitOnEvents(@Peers(1) Cluster cluster) {
      reachesTheLimitOnEvents(cluster);
      cluster.peer(0).done(0);
    }
  }

  private static Optional<String> violatedRule(String testId, String code) {
    LessonMethod test =
        LessonMethod.in(List.of(Scenarios.class)).stream()
            .filter(candidate -> candidate.id().equals(testId))
            .findFirst()
            .orElseThrow();
    try (CarrierPool pool = new CarrierPool()) {
      return new LessonRunner(PeerSource.peer(code), pool)
          .run(test, 1)
          .failure()
          .map(Finding::ruleId);
    }
  }

  @Test
  void runMayHaveAMillionEvents() {
    assertThat(violatedRule("T01", "")).isEmpty();
    assertThat(violatedRule("T02", "")).contains("run-limits");
  }
}
