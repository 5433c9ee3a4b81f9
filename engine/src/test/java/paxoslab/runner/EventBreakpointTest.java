package paxoslab.runner;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import paxoslab.host.CarrierPool;
import paxoslab.host.PeerSource;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Peers;
import paxoslab.junit.Topic;
import paxoslab.solution.Solution;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceDiff;
import paxoslab.trace.TraceEvent;

/** A replay finds the step of a recorded event, whatever was printed, and stays the same run. */
class EventBreakpointTest {
  private static final LessonMethod TEST = LessonMethod.in(List.of(Restarts.class)).getFirst();
  private static final String CODE =
      """
      public void start(int seq, Object value) {
        max = seq;
        env.spawn(() -> {
          %s
          env.sleep(Duration.ofMillis(%d));
          ask(1, 1).await();
        });
      }
      """;

  @Topic(value = "Restarts", stage = 1)
  static class Restarts {
    @Lesson(id = "T01", points = 1, title = "A peer starts before and after a restart")
    void starts(@Peers(2) Cluster cluster) {
      cluster.peer(0).start(0, "x");
      cluster.run(ofMillis(50));
      cluster.peer(0).crash();
      cluster.peer(0).restart();
      cluster.peer(0).start(1, "y");
      cluster.run(ofMillis(50));
    }
  }

  private static Trace record() {
    try (CarrierPool pool = new CarrierPool()) {
      Solution quiet = PeerSource.peer(CODE.formatted("env.log(\"a\");", 3));
      return new LessonRunner(quiet, pool).run(TEST, 1).trace();
    }
  }

  private static Trace replay(Trace recorded, Solution solution, EventBreakpoint stop) {
    try (CarrierPool pool = new CarrierPool()) {
      return new LessonRunner(stop.arm(solution, pool), pool).replay(TEST, recorded).trace();
    }
  }

  private static List<TraceEvent> steps(Trace recorded) {
    return recorded.events().stream()
        .filter(event ->
            event instanceof TraceEvent.Send
                || event instanceof TraceEvent.Call
                || event instanceof TraceEvent.Log
                || event instanceof TraceEvent.Restart)
        .toList();
  }

  @Test
  void stopsAtEachEventOfTheNodeThoughMoreIsPrinted() {
    Trace recorded = record();
    Solution louder = PeerSource.peer(CODE.formatted("System.out.println(\"a\\nb\\nc\");", 3));

    assertThat(steps(recorded)).hasSize(7);
    for (TraceEvent event : steps(recorded)) {
      EventBreakpoint stop = EventBreakpoint.forTrace(recorded, event.id(), null).orElseThrow();
      Trace replayed = replay(recorded, louder, stop);

      assertThat(stop.reasonIfMissed()).as("%s", event).isEmpty();
      assertThat(TraceDiff.first(recorded, replayed)).isEmpty();
    }
  }

  @Test
  void missedBreakpointIsReportedIfChangedCodeLacksTheStep() {
    Trace recorded = record();
    TraceEvent send = steps(recorded).get(2);
    EventBreakpoint stop = EventBreakpoint.forTrace(recorded, send.id(), null).orElseThrow();

    replay(recorded, PeerSource.peer(CODE.formatted("", 4)), stop);

    assertThat(stop.reasonIfMissed()).isPresent();
  }

  @Test
  void passingRunHasNoDefaultEvent() {
    assertThat(EventBreakpoint.forTrace(record(), null, null)).isEqualTo(Optional.empty());
  }
}
