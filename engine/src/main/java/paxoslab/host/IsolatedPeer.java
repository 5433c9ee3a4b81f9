package paxoslab.host;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Replays one peer in isolation, up to any moment of a run. A host is a pure function of its
 * stimuli, so the replay can query state that the original run never queried.
 */
public final class IsolatedPeer implements Conductor {
  /**
   * The input of one {@linkplain Host turn}: a stimulus, and the virtual time at which the peer
   * gets it.
   */
  public record Turn(long nowMicros, Stimulus stimulus) {}

  private final Host host;
  private final Iterator<Turn> turns;
  private final List<List<Effect>> effects;

  /** The peer's pending timers and calls. */
  private final Set<Integer> timers = new HashSet<>();

  private final Set<Integer> calls = new HashSet<>();

  private IsolatedPeer(Host host, Iterator<Turn> turns, List<List<Effect>> effects) {
    this.host = host;
    this.turns = turns;
    this.effects = effects;
  }

  /** Runs these turns on a fresh host; returns the effects of each. */
  public static List<List<Effect>> replay(Stage stage, Host host, List<Turn> turns) {
    return replay(stage, host, _ -> turns.iterator());
  }

  /**
   * Runs a fresh host with turns that depend on its effects so far.
   *
   * @param turnSource supplies the turns; receives the list to which the effects of each turn are
   *     added
   */
  public static List<List<Effect>> replay(
      Stage stage, Host host, Function<List<List<Effect>>, Iterator<Turn>> turnSource) {
    List<List<Effect>> effects = new ArrayList<>();
    stage.run(new IsolatedPeer(host, turnSource.apply(effects), effects));
    return effects;
  }

  @Override
  public @Nullable Cue next() {
    while (turns.hasNext()) {
      Turn turn = turns.next();
      if (isAwaited(turn.stimulus)) {
        return new Cue(host, turn.nowMicros, turn.stimulus);
      }
      effects.add(List.of());
    }
    return null;
  }

  /** False for a timer or reply that the peer requested in the original run, but not here. */
  private boolean isAwaited(Stimulus stimulus) {
    if (stimulus instanceof Stimulus.Restart) {
      // A restarted peer numbers its timers and calls anew.
      timers.clear();
      calls.clear();
    } else if (stimulus instanceof Stimulus.TimerFired fired) {
      return timers.remove(fired.timer());
    } else if (stimulus instanceof Stimulus.ReplyArrived reply) {
      return calls.remove(reply.call());
    }
    return !(stimulus instanceof Stimulus.NoReply none) || calls.remove(none.call());
  }

  @Override
  public void ended(Host ended, List<Effect> turn) {
    effects.add(turn);
    for (Effect effect : turn) {
      if (effect instanceof Effect.SetTimer set) {
        timers.add(set.timer());
      } else if (effect instanceof Effect.DiskSync sync) {
        timers.add(sync.timer());
      } else if (effect instanceof Effect.SendRequest call) {
        calls.add(call.call());
      }
    }
  }
}
