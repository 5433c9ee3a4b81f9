package paxoslab.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.child.ChildHosts;
import paxoslab.child.ChildLimits;
import paxoslab.child.Jail;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Heading;
import paxoslab.graded.GradedSuite;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceHash;

/** One peer runs the student's code, and the test scripts the others. */
@Tag("slow")
class PlayedPeersTest {
  private final CarrierPool pool = new CarrierPool();

  @AfterEach
  void close() {
    pool.close();
  }

  static class Scenarios {
    /** p1 breaks the rules itself: nobody has promised it anything. */
    @Lesson(id = "late")
    void lateAccept(@Peers(3) Cluster cluster) {
      cluster.play(1, _ -> new PrepareReply(true, 0, -1, null));
      cluster.play(2, _ -> null);
      cluster.peer(1).start(0, "old");
      cluster.say(2, 0, new PrepareArgs(0, 5));
      cluster.run(Duration.ofMillis(10));
      cluster.say(1, 0, new AcceptArgs(0, 4, "old"));
      cluster.run(Duration.ofMillis(10));
    }
  }

  private static Solution careless() {
    return GoodPeer.but("if (args.n() < slot.np)", "if (false)");
  }

  private static LessonMethod storm() {
    return GradedSuite.lessons().stream()
        .filter(lesson -> lesson.id().equals("B19"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void rulesApplyOnlyToTheStudentsPeer() {
    LessonMethod lesson = LessonMethod.in(List.of(Scenarios.class)).getFirst();

    assertThat(new LessonRunner(GoodPeer.solution(), pool).run(lesson, 1).failure()).isEmpty();
    assertThat(new LessonRunner(careless(), pool).run(lesson, 1).failure().orElseThrow().text())
        .startsWith("p0 promised ballot 5 for instance 0, then accepted ballot 4.");
  }

  @Test
  void shrunkRandomizedRunKeepsItsScriptedPeers() {
    LessonRunner runner = new LessonRunner(careless(), pool);
    SeedRun failing = runner.run(storm(), 1);

    Trace shortest = runner.shrink(storm(), failing).trace();

    assertThat(shortest.events().size()).isLessThan(failing.events());
    Heading heading = new Heading("B19", "", "", 0);
    assertThat(Explanation.of(shortest.failure().orElseThrow(), shortest, heading).text())
        .contains("Scripted        The test acts as p1, p2, p3, p4.");
  }

  @Tag("ci")
  @Test
  void randomizedRunIsTheSameInAChildProcess() {
    Solution good = GoodPeer.solution();
    SeedRun here = new LessonRunner(good, pool).run(storm(), 1);
    try (ChildHosts hosts = new ChildHosts(good, Jail.NONE, ChildLimits.DEFAULT)) {
      SeedRun there = new LessonRunner(good, pool, hosts).run(storm(), 1);

      assertThat(TraceHash.of(there.trace())).isEqualTo(TraceHash.of(here.trace()));
    }
  }
}
