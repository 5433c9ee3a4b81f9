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

/**
 * Replays one node alone for the debugger, and records its lines and variables on a {@link Tape}.
 * The replay is a series of <i>turns</i>, in each of which the node handles one stimulus of its
 * input. No other node or invariant check runs.
 */
public final class TapeRecorder {
  /**
   * Once the tape is half full, lines are recorded only in this many final turns, because that is
   * where a run fails.
   */
  private static final int FINAL_TURNS_WITH_LINES = 200;

  private final NodeInput input;
  private final TapeWriter tape = new TapeWriter();
  private final TapeTracer tracer;
  private int startedTurns;

  private TapeRecorder(Solution traced, NodeInput input) {
    this.input = input;
    ObjectReader reader =
        new ObjectReader(type ->
            NodeInput.isIn(input.visiblePackages(), type)
                || type.startsWith("paxoslab.api.")
                || traced.kit().api().containsKey(type));
    this.tracer = new TapeTracer(tape, new HeapMirror(tape, reader));
  }

  /** Records a node of a solution whose classes are traced. The tape ends early if it is full. */
  public static Tape record(Solution traced, NodeInput input, CarrierPool pool) {
    TapeRecorder recorder = new TapeRecorder(traced, input);
    Stage stage = new Stage(pool);
    RestartableHost host =
        new RestartableHost(
            stage, traced, input.nodes(), input.node(), input.seed(), recorder.tracer);
    try {
      IsolatedPeer.replay(stage, host, recorder::turns);
    } catch (StuckTaskException _) {
      // The original run got stuck too, and the lines recorded so far show where.
      recorder.tracer.abandonTurn();
    }
    Tape tape = recorder.tape.tape();
    stage.stop(List.of(host));
    host.release();
    return tape;
  }

  /**
   * Iterates over the input. The caller appends each finished turn's effects to {@code effects}, so
   * {@code hasNext} also ends that turn on the tape.
   */
  private Iterator<IsolatedPeer.Turn> turns(List<List<Effect>> effects) {
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        if (!effects.isEmpty()) {
          tracer.endTurn(receivers(effects.remove(0)));
        }
        return startedTurns < input.turns().size() && !tape.isFull();
      }

      @Override
      public IsolatedPeer.Turn next() {
        NodeInput.Turn turn = input.turns().get(startedTurns++);
        boolean withLines =
            !tape.isHalfFull() || input.turns().size() - startedTurns < FINAL_TURNS_WITH_LINES;
        tracer.beginTurn(turn);
        if (!withLines) {
          tracer.truncateTurn();
        }
        // Replace a memory audit by a harmless query, because the audit would count the
        // recorder's copies as values that the node still holds.
        Stimulus stimulus =
            turn.stimulus() instanceof Stimulus.AuditValues
                    || turn.stimulus() instanceof Stimulus.AuditTexts
                    || turn.stimulus() instanceof Stimulus.MeasureMemory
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
