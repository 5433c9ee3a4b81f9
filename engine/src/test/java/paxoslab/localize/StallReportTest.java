package paxoslab.localize;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.child.ChildHosts;
import paxoslab.child.ChildLimits;
import paxoslab.child.Jail;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Peers;
import paxoslab.junit.Topic;
import paxoslab.rules.Cause;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/** A stall's report shows the waits and calls of peers that are written in different styles. */
@Tag("slow")
class StallReportTest {
  private static final LessonMethod TEST = LessonMethod.in(List.of(Outage.class)).getFirst();
  private static final String BACKOFF =
      "env.sleep(Duration.ofMillis(50 + env.random().nextInt(100 * Math.min(round, 8))));";

  @Topic(value = "Outage", stage = 1)
  static class Outage {
    @Lesson(id = "T01", points = 1)
    void decidesAfterAPartition(@Peers(3) Cluster cluster) {
      // A restart resets the numbering of a peer's calls.
      cluster.partition("0 | 1 2");
      cluster.peer(0).start(1, "earlier");
      cluster.peer(0).crash();
      cluster.peer(0).restart();
      cluster.peer(0).start(0, "x");
      cluster.run(Duration.ofSeconds(5));
      cluster.heal();
      cluster.awaitDecided(0, 3);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "env.sleep(Duration.ofSeconds(777));",
        "env.spawn(() -> { env.sleep(Duration.ofSeconds(777)); propose(seq, wish); }); return;",
        "new CompletableFuture<>().completeOnTimeout(0, 777, java.util.concurrent.TimeUnit.SECONDS).thenRunAsync(() -> propose(seq, wish)); return;"
      })
  void longBackoffIsNamedWithItsLineAndLength(String backoff) {
    Finding stall = stallOf(GoodPeer.but(BACKOFF, backoff));

    assertThat(stall.cause()).isEqualTo(Cause.LONG_SLEEP);
    assertThat(stall.where()).hasToString(lineOf(BACKOFF));
    assertThat(stall.text()).contains("777 s");
  }

  @Test
  void waitThatIgnoresTimeoutsIsShownWithItsCallsAlsoInAChildProcess() {
    Solution peer = GoodPeer.but("if (outcome.isDone()) return;", "if (r == null) return;");

    Finding stall = stallOf(peer);

    assertThat(stall.facts().tasks())
        .singleElement()
        .asString()
        .contains(lineOf("env.await(outcome)"), "p1 p2")
        .doesNotContain("instance 1");
    try (CarrierPool pool = new CarrierPool();
        ChildHosts child = new ChildHosts(peer, Jail.best(), ChildLimits.DEFAULT)) {
      assertThat(new LessonRunner(peer, pool, child).run(TEST, 1).failure()).contains(stall);
    }
  }

  @Test
  void proposerThatGivesUpIsSaidToHaveEnded() {
    Finding stall = stallOf(GoodPeer.but(BACKOFF, "return;"));

    assertThat(stall.facts().tasks()).singleElement().asString().contains("ended", "500 ms");
  }

  @Test
  void pollingLoopShowsItsCallsForTheAwaitedInstanceAndNotOldCallsForOthers() {
    String loop =
        """
        for (String other : peers) env.call(other, new PrepareArgs(7, me + 3));
        for (int tick = 0; tick >= 0; tick++) env.sleep(Duration.ofMillis(100));
        """;
    try (CarrierPool pool = new CarrierPool()) {
      Finding stall =
          new LessonRunner(GoodPeer.but(BACKOFF, loop), pool).run(TEST, 1).failure().orElseThrow();

      assertThat(stall.facts().tasks())
          .singleElement()
          .asString()
          .contains("p1 p2")
          .doesNotContain("instance 7");
    }
  }

  /** Also checks that the evidence has the timeouts of both lost prepares. */
  private static Finding stallOf(Solution peer) {
    try (CarrierPool pool = new CarrierPool()) {
      Trace trace = new LessonRunner(peer, pool).run(TEST, 1).trace();
      Finding stall = trace.failure().orElseThrow();
      assertThat(
              RunIndex.eventsOfType(trace.events(), TraceEvent.Timeout.class).map(TraceEvent::id))
          .hasSize(2)
          .isSubsetOf(stall.evidence());
      return stall;
    }
  }

  private static String lineOf(String code) {
    return "PaxosPeer.java:"
        + (GoodPeer.source().lines().takeWhile(line -> !line.contains(code)).count() + 1);
  }
}
