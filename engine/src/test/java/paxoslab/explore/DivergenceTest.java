package paxoslab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.api.PrepareArgs;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/** Where two runs part, in words. */
class DivergenceTest {
  private static final Header.Node P0 = new Header.Node("p0", Header.Node.PEER);
  private static final Header.Node P1 = new Header.Node("p1", Header.Node.PEER);
  private static final Header.Node P2 = new Header.Node("p2", Header.Node.PEER);

  private static Trace run(long seed, List<TraceEvent> events) {
    Header header = new Header("T", "t", seed, Map.of(), List.of(P0, P1, P2), null, null, 1);
    return new Trace(header, List.of(), events, List.of());
  }

  /** p0 and p2 each send a prepare to p1; then this happens. */
  private static Trace run(long seed, TraceEvent... more) {
    List<TraceEvent> events = new ArrayList<>();
    events.add(new TraceEvent.Send(0, 0, 0, 0, 1, new PrepareArgs(0, 5), TraceEvent.NONE, null));
    events.add(new TraceEvent.Send(1, 0, 1, 2, 1, new PrepareArgs(0, 7), TraceEvent.NONE, null));
    events.addAll(List.of(more));
    return run(seed, events);
  }

  private static TraceEvent arrives(int id, long time, int send) {
    return new TraceEvent.Deliver(id, time, send, 2 * send, 1, send);
  }

  @Test
  void theFirstEventThatDiffersIsToldOfBothRuns() {
    Trace failing = run(4, new TraceEvent.Drop(2, 0, 0, TraceEvent.Why.LOSS));
    assertThat(Divergence.of(failing, run(7, arrives(2, 9, 0))))
        .contains(
            new Divergence(
                2,
                "A run with one different random choice has no failure. At event 2 of the failing"
                    + " run, prepare 5 from p0 to p1 is lost; in the other run, p1 gets prepare 5 from p0."));
  }

  @Test
  void runThatWasCutOffIsJudgedOnlySoFar() {
    Trace failing = run(4, new TraceEvent.Drop(2, 0, 0, TraceEvent.Why.LOSS));
    Trace cut =
        run(7, IntStream.range(2, 60).mapToObj(id -> arrives(id, 9, 0)).toArray(TraceEvent[]::new));
    assertThat(Divergence.of(failing, cut).orElseThrow().text()).contains("first 60 events");
  }

  @Test
  void theSameEventAtAnotherTimeIsNoDifference() {
    Trace failing = run(4, arrives(2, 5, 0), arrives(3, 6, 1));
    assertThat(Divergence.of(failing, run(7, arrives(2, 9, 0), arrives(3, 9, 1)))).isEmpty();
    assertThat(Divergence.of(failing, run(7, arrives(2, 9, 0), arrives(3, 9, 0))))
        .map(Divergence::event)
        .contains(3);
  }

  @Test
  void aRunThatOnlyGoesOnLongerDoesNotPart() {
    assertThat(Divergence.of(run(1), run(2, arrives(2, 9, 0)))).isEmpty();
  }
}
