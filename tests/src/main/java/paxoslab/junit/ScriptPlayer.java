package paxoslab.junit;

import org.jspecify.annotations.Nullable;
import paxoslab.sim.Channel;
import paxoslab.sim.World;
import paxoslab.wire.Encoder;

/**
 * Plays the steps of a lesson that its script takes. Calls of {@code start} wait for the next step,
 * so that many in a row share one run of the stage; nobody can tell, because all that asks or
 * changes something catches up first.
 */
final class ScriptPlayer {
  private final World world;
  private final Supervisor supervisor;
  private final Script script;

  /** True if the world has yet to hear of calls of {@code start}. */
  private boolean behind;

  /** True if a rule of the lesson's own may tell the lesson what a call of {@code start} sends. */
  private boolean overheard;

  /** The network's channel if it has random faults that a wait may end; else null. */
  @Nullable Channel lossy;

  ScriptPlayer(World world, Supervisor supervisor, Script script) {
    this.world = world;
    this.supervisor = supervisor;
    this.script = script;
  }

  void start(int peer, int seq, Object value) {
    // A played peer goes on to propose its value, whatever a shorter run leaves out.
    if (world.isPlayed(peer) || script.takes("start/" + peer + '/' + seq)) {
      world.planStart(peer, seq, Encoder.proposal(value));
      behind = true;
      if (overheard) {
        catchUp();
      }
    }
  }

  /** From now on each call of {@code start} is played at once. */
  void overhear() {
    overheard = true;
  }

  void step(String what, Runnable action) {
    catchUp();
    if (script.takes(what)) {
      always(action);
    }
  }

  /** Runs an action that only asks, and changes nothing; no run leaves it out. */
  void always(Runnable action) {
    catchUp();
    action.run();
    supervisor.check();
  }

  void catchUp() {
    if (behind) {
      behind = false;
      world.catchUp();
      supervisor.check();
    }
  }
}
