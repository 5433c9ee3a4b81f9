package paxoslab.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.host.CarrierPool;
import paxoslab.host.NodeLimits;
import paxoslab.host.PeerSource;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Peers;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;

/** A handler at a limit gets the same verdict and line in this JVM and in the child. */
@Tag("slow")
@Isolated("other tests count the child processes")
class SameLimitsTest {
  private static final ChildLimits LIMITS = new ChildLimits(4 << 20, 32 << 20, 20, 30, 60, 256);

  private static final String PEER =
      """
      record Node(List<Node> next) {}
      public void start(int seq, Object value) {
        max = seq;
        env.call(peers.get(me), new SeqArgs(me, -1));
      }
      public SeqReply updateDoneSeqs(SeqArgs args) {
        Node node = new Node(new ArrayList<>());
        node.next().add(node);
        List<Object> list = new ArrayList<>();
        list.add(List.of(list));
        %s // here
        return new SeqReply(true);
      }
      """;

  static class Scenarios {
    @Lesson(id = "T01")
    void oneRequest(@Peers(1) Cluster cluster) {
      cluster.peer(0).start(0, "x");
      cluster.run(Duration.ofSeconds(1));
    }
  }

  private static List<Optional<Finding>> failures(String statement) {
    LessonMethod test = LessonMethod.in(List.of(Scenarios.class)).getFirst();
    Solution solution = PeerSource.peer(PEER.formatted(statement));
    try (CarrierPool pool = new CarrierPool();
        ChildHosts child = new ChildHosts(solution, Jail.NONE, LIMITS)) {
      return List.of(
          new LessonRunner(solution, pool).run(test, 1).failure(),
          new LessonRunner(solution, pool, child).run(test, 1).failure());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"IO.println(node);", "max = node.hashCode();", "max = list.hashCode();"})
  void recursionInsideTheJdkIsReportedAtTheStudentsLine(String statement) {
    assertThat(failures(statement))
        .allSatisfy(failure -> {
          assertThat(failure.map(Finding::ruleId)).contains("deep-recursion");
          assertThat(failure.orElseThrow().where()).asString().endsWith(PeerSource.here(PEER));
        });
  }

  @Test
  void handlerMaySpawnAsManyTasksAsTheLimitAllows() {
    String spawns = "for (int i = 0; i < %d; i++) env.spawn(() -> {});";

    assertThat(failures(spawns.formatted(NodeLimits.MAX_EFFECTS_PER_TURN)))
        .containsOnly(Optional.empty());
    assertThat(failures(spawns.formatted(NodeLimits.MAX_EFFECTS_PER_TURN + 1)))
        .allSatisfy(failure -> assertThat(failure.map(Finding::ruleId)).contains("busy-loop"));
  }
}
