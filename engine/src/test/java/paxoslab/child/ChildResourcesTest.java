package paxoslab.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.host.PeerSource;
import paxoslab.host.ThreadRefusedException;
import paxoslab.host.local.LocalHosts;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.OneStart;
import paxoslab.solution.CompileCache;
import paxoslab.solution.Solution;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

/** The grader's child process costs no points that {@code ./lab test} would give. */
@Tag("slow")
class ChildResourcesTest {
  private static final int WRITES = 300;

  /** Each write has all earlier entries, in other positions; together they have 4 MB. */
  private static final String WRITES_WHOLE_STATE =
      """
      record Entry(int index, Object value) {}
      public void start(int seq, Object value) {
        max = seq;
        List<Entry> state = new ArrayList<>();
        for (int i = 0; i < %d; i++) {
          state.add(0, new Entry(i, value));
          env.disk().write("state", state);
        }
      }
      """
          .formatted(WRITES);

  @Test
  void versionsOfADiskValueShareTheirPartsInEveryProcess() {
    Solution peer = PeerSource.peer(WRITES_WHOLE_STATE);
    ChildLimits oneMegabyte = new ChildLimits(1 << 20, 1 << 20, 30, 60, 300, 256);
    try (ChildHosts child = new ChildHosts(peer, Jail.NONE, oneMegabyte)) {
      HostFactory graded = new GradedHosts(child, (any, seed) -> OptionalInt.empty(), child);
      List<Value.Sequence> local = writes(peer, new LocalHosts(peer));

      for (List<Value.Sequence> versions : List.of(local, writes(peer, graded))) {
        assertThat(versions.size()).isEqualTo(WRITES);
        assertThat(versions.get(WRITES - 1)).isEqualTo(local.get(WRITES - 1));
        assertThat(versions.get(WRITES - 1).items().get(WRITES - 1))
            .isSameAs(versions.get(0).items().get(0));
      }
    }
  }

  private static List<Value.Sequence> writes(Solution peer, HostFactory hosts) {
    try (CarrierPool pool = new CarrierPool()) {
      List<TraceEvent> events =
          new LessonRunner(peer, pool, hosts).run(OneStart.LESSON, 1).trace().events();
      return RunIndex.eventsOfType(events, TraceEvent.Disk.class)
          .map(write -> (Value.Sequence) write.value())
          .toList();
    }
  }

  /** Exits like a child to which the operating system denied a thread. */
  static final class RefusedChild {
    private RefusedChild() {}

    public static void main(String[] arguments) {
      Runtime.getRuntime().halt(ChildMain.THREAD_REFUSED);
    }
  }

  @Test
  void refusedThreadInTheChildIsNoViolation() {
    List<String> command = new ArrayList<>();
    command.add(ChildJvm.javaHome().resolve("bin").resolve("java").toString());
    command.addAll(List.of("-cp", CompileCache.location(RefusedChild.class).toString()));
    command.add(RefusedChild.class.getName());

    assertThatThrownBy(() -> ChildProcess.start("the child", command, ChildLimits.DEFAULT))
        .isInstanceOf(ThreadRefusedException.class);
  }
}
