package paxoslab.localize;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import paxoslab.check.TraceBuilder;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.wire.Location;

/** A repair that was found in one test is claimed for another only after a replay of that one. */
class RepairSearchTest {
  private static final int STEP = 7;
  private static final String LINE = "Peer.java:20";
  private static final Finding FAILURE = Finding.of(Rules.AGREEMENT, "p0 disagrees.");

  private final RepairSearch search = new RepairSearch();

  @Test
  void repairIsProvedInEachTestThatItMakesPass() {
    assertThat(explain(true).origin().proved()).isTrue();
    assertThat(explain(true).origin().proved()).isTrue();
  }

  @Test
  void testThatStillFailsWithTheRepairGetsItsLineUnproved() {
    explain(true);

    Finding other = explain(false);

    assertThat(other.where()).hasToString(LINE);
    assertThat(other.origin().proved()).isFalse();
    assertThat(other.text()).isEqualTo(FAILURE.text());
  }

  private Finding explain(boolean repairable) {
    Trace trace = TraceBuilder.peers(1).trace();
    return search.explain(new OneStep(repairable), trace, FAILURE).orElseThrow();
  }

  /** A failing test of a solution that has a single step. */
  private record OneStep(boolean repairable) implements ScriptedNode {
    @Override
    public Outcome runMutated(int step, int mostEvents) {
      return new Outcome(repairable && step == STEP ? null : FAILURE.ruleId(), 10);
    }

    @Override
    public List<List<Effect>> replayAlone(
        int node, Function<List<List<Effect>>, Iterator<IsolatedPeer.Turn>> world) {
      return List.of(List.of(new Effect.Passed(STEP, Location.parse(LINE))));
    }
  }
}
