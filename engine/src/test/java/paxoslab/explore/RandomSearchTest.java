package paxoslab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.solution.Solution;
import paxoslab.trace.TraceHash;

/** A search's result and coverage don't depend on the number of threads. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class RandomSearchTest {
  private static final Scope DUEL = new Scope(3, 3, 0);

  private final CarrierPool pool = new CarrierPool();

  @AfterAll
  void closeThePool() {
    pool.close();
  }

  private RandomSearch search(Solution solution, int atATime) {
    return new RandomSearch(new ScheduleRunner(solution, pool, DUEL), atATime);
  }

  @Test
  void parallelSearchHasTheSameCoverageAsASequentialOne() {
    RandomSearch sequential = search(GoodPeer.solution(), 1);
    RandomSearch parallel = search(GoodPeer.solution(), 3);
    for (RandomSearch search : List.of(sequential, parallel)) {
      assertThat(search.run(5, 2, () -> search.coverage().runs() < 60, _ -> {})).isEmpty();
    }
    assertThat(parallel.coverage()).usingRecursiveComparison().isEqualTo(sequential.coverage());
  }

  @Test
  void parallelSearchReturnsTheFirstFailingSeed() {
    Solution rare = GoodPeer.but("slot.np = slot.na = args.n();", "slot.na = args.n();");
    List<String> found = new ArrayList<>();
    for (int atATime : List.of(1, 3)) {
      RandomSearch search = search(rare, atATime);
      RunResult failing = search.run(1, () -> true, _ -> {}).orElseThrow();
      found.add(TraceHash.of(failing.trace()) + " in run " + search.coverage().runs());
    }
    assertThat(found.get(1)).isEqualTo(found.get(0));
  }

  @Test
  void closingTheRunnerEndsItsCarriersDespitePendingRuns() {
    ParallelRunner players =
        new ParallelRunner(3, new ScheduleRunner(GoodPeer.solution(), pool, DUEL), 1, 1);
    players.next();
    assertThat(players.carriers()).isPositive();
    players.close();
    assertThat(players.carriers()).isZero();
  }
}
