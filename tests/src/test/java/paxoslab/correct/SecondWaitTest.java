package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.host.CarrierPool;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Peers;
import paxoslab.rules.Rules;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.sim.Channel;
import paxoslab.sim.Rule;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.trace.Finding;

/** The handout promises a second wait on a reliable network, whichever limit ended the first. */
@Tag("slow")
class SecondWaitTest {
  private static final String LINE = "this.env = env;";

  /** 10,000 events a second, so a wait reaches its limit on events after 20 s. */
  private static final String TICKS =
      "if (me == 0) env.spawn(() -> { while (true) env.sleep(java.time.Duration.ofNanos(100_000)); });";

  static class Unlucky {
    @Lesson(id = "unlucky")
    void everyRequestIsLost(@Peers(3) Cluster cluster) {
      cluster.lossyChannel(Channel.reliable().with(Rule.loseRequests(1)));
      cluster.peer(0).start(0, "a");
      cluster.awaitDecided(0, 1);
    }
  }

  @Test
  void waitThatReachesTheEventLimitOnALossyNetworkOnlyWarns() {
    Solution busy =
        SolutionCompiler.compile("busy", Styles.sources("callbacks", LINE, LINE + TICKS));
    try (CarrierPool pool = new CarrierPool()) {
      SeedRun run =
          new LessonRunner(busy, pool).run(LessonMethod.in(List.of(Unlucky.class)).getFirst(), 1);

      assertThat(run.failure()).isEmpty();
      assertThat(run.events()).isGreaterThan(200_000);
      assertThat(run.advice()).extracting(Finding::ruleId).contains(Rules.DECIDES_AFTER_HEAL.id());
    }
  }
}
