package paxoslab.sim;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Conductor;
import paxoslab.host.Cue;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.host.Stimulus;
import paxoslab.host.TurnBreakpoint;
import paxoslab.sim.Traffic.PendingStimulus;
import paxoslab.trace.TraceEvent;

/**
 * The simulator's event loop: delivers each event to its host, and applies the resulting effects.
 */
final class RunLoop implements Conductor {
  /**
   * The longest allowed causal chain of events at one virtual time; a longer one is a busy loop.
   */
  private static final int LONGEST_CHAIN = 100_000;

  private final World world;

  private final ArrayDeque<PendingStimulus> immediate = new ArrayDeque<>();

  private @Nullable Runnable then;

  /** The test's actions that have not run yet. */
  private final ArrayDeque<Runnable> planned = new ArrayDeque<>();

  private long limit;
  private BooleanSupplier until = () -> false;

  private Stimulus.Scope scope = Stimulus.Scope.STEP;
  private boolean asks; // query the peers when this step ends
  private boolean reached; // the step ended because its condition held

  private boolean busy;
  private int peer;
  private int cause = TraceEvent.NONE;
  private Stimulus stimulus = new Stimulus.Created();
  private boolean stopped;
  private @Nullable PeerFault fault;
  private Consumer<RecordedStimulus> listener = heard -> {};

  RunLoop(World world) {
    this.world = world;
  }

  /** Sets how much of the peers' state is queried at the end of each step from now on. */
  void asks(Stimulus.Scope next) {
    scope = next;
  }

  void listen(Consumer<RecordedStimulus> to) {
    listener = to;
  }

  /** Ends the run: nothing more happens. */
  void stop() {
    stopped = true;
  }

  boolean isStopped() {
    return stopped;
  }

  /** True if no node is about to receive a stimulus. */
  boolean isEmpty() {
    return immediate.isEmpty();
  }

  /** True during a node's {@linkplain Host turn}, or while the loop searches for the next event. */
  boolean isBusy() {
    return busy;
  }

  @Nullable PeerFault fault() {
    return fault;
  }

  /** Gives a node a stimulus now, or, while other nodes have their turns, after them. */
  void tell(int node, Stimulus stimulus, int causedBy) {
    immediate.add(new PendingStimulus(node, stimulus, causedBy));
    tellNow();
  }

  /** Queues an action to run once no immediate stimulus is pending. */
  void plan(Runnable action) {
    planned.add(action);
  }

  /** Queues a stimulus as part of a planned action, and runs {@code next} after its delivery. */
  void tellPlanned(int node, Stimulus stimulus, int causedBy, Runnable next) {
    immediate.add(new PendingStimulus(node, stimulus, causedBy));
    then = next;
  }

  /** Gives every live peer a stimulus; {@code Created} goes to clients too. */
  void tellAll(Stimulus stimulus) {
    addForAll(stimulus);
    tellNow();
  }

  private void addForAll(Stimulus stimulus) {
    int whom = stimulus instanceof Stimulus.Created ? world.hosts.size() : world.peers;
    for (int node = 0; node < whom; node++) {
      if (!world.dead[node]) {
        immediate.add(new PendingStimulus(node, stimulus, TraceEvent.NONE));
      }
    }
  }

  /** Delivers all immediate stimuli, unless the loop is already running. */
  void tellNow() {
    if (!busy) {
      BooleanSupplier outer = until;
      until = immediate::isEmpty;
      world.stage.run(this);
      until = outer;
    }
  }

  boolean runUntil(BooleanSupplier condition, long atMostMicros) {
    limit = Math.addExact(world.journal.now(), atMostMicros);
    until = condition;
    asks = true;
    reached = false;
    world.stage.run(this);
    asks = false;
    return reached || condition.getAsBoolean();
  }

  @Override
  public @Nullable Cue next() {
    busy = true;
    try {
      while (!stopped) {
        PendingStimulus first = immediate.poll();
        if (first != null) {
          return cue(first);
        }
        Runnable action = then != null ? then : planned.poll();
        if (action != null) {
          then = null;
          action.run();
          continue;
        }
        boolean conditionHolds = until.getAsBoolean();
        Agenda.Due due = conditionHolds ? null : world.agenda.peek(world.journal.now());
        if (due == null || due.time() > limit) {
          if (!asks) {
            return null;
          }
          askAtEnd(conditionHolds);
          continue;
        }
        world.agenda.take(due);
        world.journal.now(due.time());
        world.traffic.chain(due.chain());
        if (due.chain() > LONGEST_CHAIN) {
          fault = PeerFault.timeStandsStill(due.item().peer(), world.journal.latest());
          stopped = true;
          return null;
        }
        PendingStimulus pending = happen(due.item());
        if (pending != null) {
          return cue(pending);
        }
      }
      return null;
    } finally {
      busy = false;
    }
  }

  /** Ends the step by querying the peers' current state, in the same run of the stage. */
  private void askAtEnd(boolean conditionHolds) {
    asks = false;
    reached = conditionHolds;
    until = immediate::isEmpty;
    if (!conditionHolds) {
      world.journal.now(limit);
    }
    addForAll(new Stimulus.Ask(scope));
  }

  private Cue cue(PendingStimulus pending) {
    peer = pending.peer();
    cause = pending.cause();
    stimulus = pending.stimulus();
    long clock = world.clocks.now(peer);
    listener.accept(new RecordedStimulus(peer, clock, pending.stimulus(), cause));
    TurnBreakpoint breakpoint = world.stage.breakpoint();
    if (breakpoint != null) {
      int position = cause == TraceEvent.NONE ? cause : world.journal.withoutOutput(cause);
      breakpoint.turnBegins(peer, position, world.journal.now());
    }
    return new Cue(world.hosts.get(peer), clock, pending.stimulus());
  }

  @Override
  public void ended(Host host, List<Effect> effects) {
    // A listener to an effect may send a node a stimulus; its turn comes later.
    busy = true;
    try {
      boolean idle = world.idle.setsTimer(peer, stimulus, Effect.withoutOutput(effects), cause);
      for (Effect effect : effects) {
        if (!idle || effect instanceof Effect.LogLine) {
          apply(effect);
        }
      }
    } finally {
      busy = false;
    }
  }

  private void apply(Effect effect) {
    int who = peer;
    int why = cause;
    if (effect instanceof Effect.SendRequest s) {
      world.clocks.acted(who);
      world.traffic.send(who, s, why);
    } else if (effect instanceof Effect.SendReply r) {
      world.traffic.reply(who, r);
    } else if (effect instanceof Effect.SetTimer t) {
      world.traffic.schedule(
          t.micros(), new Agenda.TimerRings(who, t.timer(), why, world.lifetimes.born(who)));
    } else if (effect instanceof Effect.DiskWrite w) {
      world.clocks.acted(who);
      world.disks.write(who, w, why);
    } else if (effect instanceof Effect.DiskSync s) {
      world.disks.sync(who, s, why);
    } else if (effect instanceof Effect.Completed c) {
      world.clients.completed(who, c, why);
    } else if (effect instanceof Effect.Fault f && fault == null) {
      fault = PeerFault.inTurn(who, f, why, world.journal.latest());
      stopped = true;
    } else {
      world.journal.write(who, effect, why);
      world.knowledge.heard(who, effect);
    }
  }

  private @Nullable PendingStimulus happen(Agenda.Item item) {
    if (world.pauses.postpones(item)) {
      return null;
    } else if (item instanceof Agenda.Arrival a) {
      return world.traffic.arrive(a);
    } else if (item instanceof Agenda.CallExpires c) {
      return world.traffic.expire(c.rpc());
    } else if (item instanceof Agenda.TimerRings t) {
      return world.traffic.ring(t);
    }
    if (item instanceof Agenda.DiskSynced s) {
      return world.disks.synced(s);
    }
    ((Agenda.Act) item).action().run();
    return null;
  }
}
