package paxoslab.localize;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import paxoslab.api.GetArgs;
import paxoslab.check.TraceBuilder;
import paxoslab.host.Effect;
import paxoslab.host.LonePeer;
import paxoslab.host.Stimulus;
import paxoslab.rules.Severity;
import paxoslab.sim.RecordedStimulus;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

class WithheldProposalTest {
  private static final String QUEUES = "KvServer.java:20";

  @Test
  void conditionThatKeepsAnOperationFromAnotherTaskIsFound() {
    Server server =
        new Server(
            List.of(
                new RecordedStimulus(0, 0, new Stimulus.Created(), TraceEvent.NONE),
                new RecordedStimulus(0, 0, new Stimulus.Deliver(0, new GetArgs("k", "c0", 1)), 0),
                new RecordedStimulus(0, 0, new Stimulus.TimerFired(0), 1)));
    Finding idle = new Finding("kv-progress", Severity.BOUND, 0, 0, "idle", List.of(0), null);
    FailedRun run =
        new FailedRun(
            server, TraceBuilder.peers(1).tick(0).tick(0).trace(), idle, new RepairSearch());

    assertThat(WithheldProposal.explain(run).map(Finding::where)).contains(QUEUES);
  }

  /** Its handler queues a request only if a condition is inverted; a timer proposes the queue. */
  private record Server(List<RecordedStimulus> heard) implements ScriptedNode {
    @Override
    public List<List<Effect>> playAlone(
        int node, Function<List<List<Effect>>, Iterator<LonePeer.Turn>> world) {
      Value operation =
          new Value.Sequence(
              List.of(new Value.Text("k"), new Value.Text("c0"), new Value.Scalar(1L)));
      List<List<Effect>> all = new ArrayList<>();
      boolean inverted = false;
      boolean queued = false;
      for (Iterator<LonePeer.Turn> turns = world.apply(all); turns.hasNext(); ) {
        Stimulus stimulus = turns.next().stimulus();
        List<Effect> effects = new ArrayList<>();
        if (stimulus instanceof Stimulus.Deliver && inverted) {
          queued = true;
          effects.add(new Effect.Located(List.of(QUEUES)));
        } else if (stimulus instanceof Stimulus.TimerFired) {
          effects.add(
              queued
                  ? new Effect.PeerCalled("start", 0, operation, null)
                  : new Effect.PeerCalled("status", 0, new Value.Text("PENDING"), null));
        }
        inverted = stimulus.equals(new Stimulus.Invert(1));
        all.add(effects);
      }
      return all;
    }
  }
}
