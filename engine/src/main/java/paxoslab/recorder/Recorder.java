package paxoslab.recorder;

import java.util.Iterator;
import java.util.List;
import paxoslab.host.CarrierPool;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stage;
import paxoslab.host.Stimulus;
import paxoslab.host.StuckTaskException;
import paxoslab.host.local.RestartableHost;
import paxoslab.solution.Solution;

/** Replays one node alone, and records it on a tape. No other node or invariant check runs. */
public final class Recorder {
  /**
   * The last {@linkplain paxoslab.host.Host turns} of a long run keep their lines, because that is
   * where the run fails.
   */
  private static final int LAST_TURNS = 200;

  private final NodeInput input;
  private final TapeWriter tape = new TapeWriter();
  private final TapeTracer tracer;
  private int begun;

  private Recorder(Solution traced, NodeInput input) {
    this.input = input;
    ObjectReader reader =
        new ObjectReader(
            type ->
                NodeInput.isIn(input.openPackages(), type)
                    || type.startsWith("paxoslab.api.")
                    || traced.kit().api().containsKey(type));
    this.tracer = new TapeTracer(tape, new HeapMirror(tape, reader));
  }

  /** Records a node of a solution whose classes are traced. The tape ends early if it is full. */
  public static Tape record(Solution traced, NodeInput input, CarrierPool pool) {
    Recorder recorder = new Recorder(traced, input);
    Stage stage = new Stage(pool);
    RestartableHost host =
        new RestartableHost(
            stage, traced, input.nodes(), input.node(), input.seed(), recorder.tracer);
    try {
      IsolatedPeer.play(stage, host, recorder::turns);
    } catch (StuckTaskException e) {
      // The run ended in the same way, and the lines so far show where.
      recorder.tracer.abandonTurn();
    }
    Tape tape = recorder.tape.tape();
    stage.stop(List.of(host));
    host.release();
    return tape;
  }

  /** Iterates over the input. It is called between turns, so it also ends each turn on the tape. */
  private Iterator<IsolatedPeer.Turn> turns(List<List<Effect>> effects) {
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        if (!effects.isEmpty()) {
          tracer.endTurn(receivers(effects.remove(0)));
        }
        return begun < input.turns().size() && !tape.isFull();
      }

      @Override
      public IsolatedPeer.Turn next() {
        NodeInput.Turn turn = input.turns().get(begun++);
        boolean withLines = !tape.isHalfFull() || input.turns().size() - begun < LAST_TURNS;
        tracer.beginTurn(turn, withLines);
        // An audit would count the recorder's copies as values that the node still holds.
        Stimulus stimulus =
            turn.stimulus() instanceof Stimulus.AuditValues
                    || turn.stimulus() instanceof Stimulus.AuditTexts
                ? new Stimulus.Ask(Stimulus.Scope.TURN)
                : turn.stimulus();
        return new IsolatedPeer.Turn(turn.nowMicros(), stimulus);
      }
    };
  }

  private static int[] receivers(List<Effect> effects) {
    return effects.stream()
        .filter(Effect.SendRequest.class::isInstance)
        .mapToInt(send -> ((Effect.SendRequest) send).to())
        .toArray();
  }
}
