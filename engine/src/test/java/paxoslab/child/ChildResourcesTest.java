package paxoslab.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;
import paxoslab.host.CarrierPool;
import paxoslab.host.ClassCopy;
import paxoslab.host.Host;
import paxoslab.host.HostFactory;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.NodeList;
import paxoslab.host.PeerSource;
import paxoslab.host.Stage;
import paxoslab.host.Stimulus;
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
@Isolated("finds its child among all child processes")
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
      HostFactory graded = new GradedHosts(child, (_, _) -> OptionalInt.empty(), child);
      List<Value.Sequence> local = writes(peer, new LocalHosts(peer));

      for (List<Value.Sequence> versions : List.of(local, writes(peer, graded))) {
        assertThat(versions.size()).isEqualTo(WRITES);
        assertThat(versions.get(WRITES - 1)).isEqualTo(local.get(WRITES - 1));
        assertThat(versions.get(WRITES - 1).items().get(WRITES - 1))
            .isSameAs(versions.getFirst().items().getFirst());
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

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "counts threads in /proc")
  void waitingTasksTakeNoThreadsOfTheSystem() throws IOException {
    Solution peer =
        PeerSource.peer(
            """
            public void start(int seq, Object value) {
              for (int i = 0; i < 500; i++) env.spawn(() -> env.sleep(Duration.ofDays(1)));
            }
            """);
    List<ProcessHandle> earlier = ProcessHandle.current().children().toList();
    try (CarrierPool pool = new CarrierPool();
        ChildHosts child = new ChildHosts(peer, Jail.NONE, ChildLimits.DEFAULT)) {
      Stage stage = new Stage(pool);
      Host host = child.hosts(stage, NodeList.peers(1), List.of(1L), ClassCopy.ANY).getFirst();
      IsolatedPeer.replay(
          stage,
          host,
          List.of(
              new IsolatedPeer.Turn(0, new Stimulus.Created()),
              new IsolatedPeer.Turn(0, new Stimulus.Start(0, new Value.Text("x")))));
      ProcessHandle process =
          ProcessHandle.current()
              .children()
              .filter(started -> !earlier.contains(started))
              .findFirst()
              .orElseThrow();

      assertThat(host.waiting()).hasSize(500);
      try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
        assertThat(threads).hasSizeLessThan(20);
      }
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
