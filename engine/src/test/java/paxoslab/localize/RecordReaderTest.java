package paxoslab.localize;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import paxoslab.api.SeqArgs;
import paxoslab.api.SeqReply;
import paxoslab.check.TraceBuilder;
import paxoslab.check.restart.CrashExplainer;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.rules.Cause;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.sim.RecordedStimulus;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/** p1 accepts "a" at ballot 3, writes a record, restarts, and reports nothing accepted. */
class RecordReaderTest {
  private static final String READS = "Peer.java:20";
  private static final Value BALLOT = new Value.Scalar(3);

  @Test
  void recordThatHoldsTheVoteLeadsToTheLineThatReadsIt() {
    assertThat(explain(BALLOT, new Value.Text("a")).line()).hasToString(READS);
  }

  @Test
  void recordThatLacksTheValueLeadsToItsWrite() {
    Finding found = explain(BALLOT);

    assertThat(found.line()).isEqualTo(found.where()).isNotEqualTo(Location.parse(READS));
  }

  @Test
  void recordThatHoldsADoneNumberLeadsToTheLineThatReadsIt() {
    TraceBuilder run = TraceBuilder.peers(3);
    int done = run.send(0, 1, new SeqArgs(0, 4));
    int heard = run.deliver(done).last();
    run.disk(1, DiskOp.WRITE, "vote", heard).reply(done, new SeqReply(true));
    int restart = run.kill(1).restart(1).last();
    Trace trace = run.trace();
    Finding late =
        CrashExplainer.explain(
            new Finding(
                ViolatedRule.withId("min-progress"),
                Severity.BOUND,
                heard,
                1,
                "Late.",
                List.of(heard),
                null),
            trace.header(),
            trace.events());

    assertThat(explain(trace, late, restart, new Value.Scalar(4)).line()).hasToString(READS);
    assertThat(explain(trace, late, restart, new Value.Scalar(-1)).line())
        .isNotEqualTo(Location.parse(READS));
  }

  @Test
  void recordThatIsNeverReadIsNamedInsteadOfItsWrite() {
    Finding found = explain("other", BALLOT, new Value.Text("a"));
    assertThat(found.cause()).isEqualTo(Cause.RECORD_UNREAD);
    assertThat(found.text()).contains("did not read other");
    assertThat(found.facts().recovery().reads()).containsExactly("vote");
  }

  private static Finding explain(Value... record) {
    return explain("vote", record);
  }

  private static Finding explain(String name, Value... record) {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").prepare(0, 0, 3).prepare(0, 1, 3);
    int accept = run.sendAccept(0, 1, 3, "a");
    run.disk(1, DiskOp.WRITE, name, run.deliver(accept).last()).accepted(accept);
    int restart = run.kill(1).restart(1).last();
    run.prepare(2, 1, 5);
    return explain(run.trace(), run.findings().getFirst(), restart, record);
  }

  private static Finding explain(Trace trace, Finding finding, int restart, Value... record) {
    Value saved = new Value.Sequence(List.of(record));
    Map<String, Value> disk = Map.of("vote", saved, "other", saved);
    Peer peer =
        new Peer(
            List.of(
                new RecordedStimulus(1, 0, new Stimulus.Created(), TraceEvent.NONE),
                new RecordedStimulus(1, 0, new Stimulus.Restart(disk, List.of()), restart)));
    return CauseRanking.explain(new FailedRun(() -> peer, trace, finding, _ -> Optional.empty()));
  }

  /** A peer that reads its record when it restarts. */
  private record Peer(List<RecordedStimulus> heard) implements ScriptedNode {
    @Override
    public List<List<Effect>> replayAlone(
        int node, Function<List<List<Effect>>, Iterator<IsolatedPeer.Turn>> world) {
      List<List<Effect>> all = new ArrayList<>();
      for (Iterator<IsolatedPeer.Turn> turns = world.apply(all); turns.hasNext(); ) {
        boolean restarts = turns.next().stimulus() instanceof Stimulus.Restart;
        all.add(restarts ? List.of(new Effect.DiskRead("vote", Location.parse(READS))) : List.of());
      }
      return all;
    }
  }
}
