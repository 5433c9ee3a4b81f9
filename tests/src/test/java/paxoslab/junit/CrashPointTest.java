package paxoslab.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.graded.Durations.millis;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

@Tag("slow")
class CrashPointTest {
  /** Logs what its disk has kept, and empties it. */
  private static final String PEER =
      """
      package paxoslab.student;
      import paxoslab.api.*;
      public class PaxosPeer implements Paxos {
        private final Env env;
        private int max = -1;
        public PaxosPeer(java.util.List<String> peers, int me, Env env) {
          this.env = env;
          env.log("kept:" + String.join("", env.disk().names()));
          env.disk().names().forEach(env.disk()::delete);
        }
        public void start(int seq, Object value) {
          max = seq;
          Disk disk = env.disk();
          env.spawn(() -> { %s });
        }
        public Status status(int seq) { return new Status(Fate.PENDING, null); }
        public void done(int seq) {}
        public int max() { return max; }
        public int min() { return 0; }
        public void kill() {}
        public PrepareReply prepare(PrepareArgs args) { return null; }
        public AcceptReply accept(AcceptArgs args) { return null; }
        public ChooseReply choose(ChooseArgs args) { return null; }
        public SeqReply updateDoneSeqs(SeqArgs args) { return null; }
      }
      """;

  static class Rounds {
    @Lesson(id = "X01")
    void each(@Peers(1) Cluster cluster) {
      CrashPoint.each(
          cluster, point -> point.crashDuring(0, millis(200), () -> cluster.peer(0).start(0, "v")));
    }
  }

  private static List<String> disksAfterCrashes(String work) {
    Solution peer = SolutionCompiler.compile("p", Map.of("PaxosPeer.java", PEER.formatted(work)));
    try (CarrierPool pool = new CarrierPool()) {
      LessonMethod test = LessonMethod.in(List.of(Rounds.class)).getFirst();
      Trace trace = new LessonRunner(peer, pool).run(test, 1).trace();
      assertThat(trace.failure()).isEmpty();
      return RunIndex.eventsOfType(trace.events(), TraceEvent.Log.class)
          .skip(1)
          .map(TraceEvent.Log::text)
          .toList();
    }
  }

  @Test
  void serverRestartsFromEachPrefixOfItsWritesWhetherOrNotItSyncs() {
    String work =
        """
        disk.write("a", 1); disk.write("b", 1); disk.sync();
        disk.delete("a"); disk.sync();
        disk.write("c", 1);
        """;

    assertThat(disksAfterCrashes(work))
        .containsExactly("kept:", "kept:a", "kept:ab", "kept:b", "kept:bc");
  }

  @Test
  void roundsEndForAServerThatNeverStopsWriting() {
    assertThat(disksAfterCrashes("while (true) { disk.write(\"a\", 1); disk.sync(); }"))
        .hasSize(40);
  }
}
