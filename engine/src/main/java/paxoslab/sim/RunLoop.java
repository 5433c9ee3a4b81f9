package paxoslab.sim;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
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
 * The simulator's event loop, which decides what happens next and advances virtual time.
 *
 * <p>A <em>stimulus</em> is an input to a node, such as a message, a timer or a call by the test.
 * The node's {@link Host} handles it in a <em>turn</em>, which takes no virtual time and returns
 * <em>effects</em>, such as messages to send. The world's {@link paxoslab.host.Stage} runs the
 * turns one at a time: it calls {@link #next} before each turn, and {@link #ended} after it.
 *
 * <p>A <em>step</em> is one call of {@link #runUntil}, with which a test lets time pass. During a
 * step, the loop repeatedly does the first of these that applies:
 *
 * <ol>
 *   <li>Deliver the oldest immediate stimulus, that is, one that bypasses the network and the
 *       clock.
 *   <li>Run the next planned action, which is a call that the test has deferred. If the previous
 *       one has a follow-up, run that first.
 *   <li>End the step, if its condition holds or nothing is due by its deadline. In the second case,
 *       time advances to the deadline. Each live peer then gets one more turn, in which it reports
 *       its state for the test to read.
 *   <li>Take the earliest item from the {@link Agenda}, advance the time to it, and dispatch it.
 * </ol>
 *
 * <p>Peers are the servers, which have the lowest node indexes. The remaining nodes are clients.
 */
final class RunLoop implements Conductor {
  /** A longer chain of items that cause each other while no time passes counts as a busy loop. */
  private static final int MAX_CHAIN_LENGTH = 100_000;

  private final World world;
  private final WakeUpPlanner planner;

  /** The stimuli to deliver before anything else happens, oldest first. */
  private final ArrayDeque<PendingStimulus> immediateStimuli = new ArrayDeque<>();

  /** The calls that the test has deferred, to save a thread switch for each of them. */
  private final ArrayDeque<Runnable> plannedActions = new ArrayDeque<>();

  /** The rest of the current planned action, which runs once its stimulus has been delivered. */
  private @Nullable Runnable followUp;

  /** The virtual time, in microseconds, at which the current step ends at the latest. */
  private long deadline;

  /** The loop takes no more items from the agenda once this holds. */
  private BooleanSupplier endCondition = () -> false;

  /** The end condition is false before this time; else 0. */
  private long earliestEnd;

  /** The end condition is also false for this many further events; else 0. */
  private IntSupplier eventsLeft = () -> 0;

  /** How much of their state the peers report at the end of a step. */
  private Stimulus.Scope queryScope = Stimulus.Scope.STEP;

  /** True from the start of a step until the peers are asked to report their state. */
  private boolean queryPending;

  /** True if the latest step ended because its condition held, rather than at its deadline. */
  private boolean conditionWasMet;

  /** True inside {@link #next} and {@link #ended}, whose callbacks must not re-enter the loop. */
  private boolean busy;

  /** The node that has the current turn. */
  private int turnNode;

  /** The id of the event that caused the current turn, or NONE. */
  private int turnCause = TraceEvent.NONE;

  /** The stimulus that the current turn handles. */
  private Stimulus turnStimulus = new Stimulus.Created();

  /** True once the whole run has ended, after which no turn begins. */
  private boolean stopped;

  /** The error in a node's code that ended the run, if there was one. */
  private @Nullable PeerFault fault;

  /** Receives each stimulus just before its node does. */
  private Consumer<RecordedStimulus> listener = _ -> {};

  RunLoop(World world) {
    this.world = world;
    this.planner = new WakeUpPlanner(world);
  }

  /** Sets how much of the peers' state is queried at the end of each step from now on. */
  void setQueryScope(Stimulus.Scope scope) {
    queryScope = scope;
  }

  void setListener(Consumer<RecordedStimulus> newListener) {
    listener = newListener;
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
    return immediateStimuli.isEmpty();
  }

  /** True while the loop chooses the next turn, or applies the effects of a turn. */
  boolean isBusy() {
    return busy;
  }

  @Nullable PeerFault fault() {
    return fault;
  }

  /** Delivers a stimulus now. If the loop is busy, queues it as an immediate stimulus instead. */
  void deliver(int node, Stimulus stimulus, int causedBy) {
    immediateStimuli.add(new PendingStimulus(node, stimulus, causedBy));
    drain();
  }

  /** Queues an action to run once no immediate stimulus is pending. */
  void plan(Runnable action) {
    plannedActions.add(action);
  }

  /** Queues a stimulus as part of a planned action, and runs {@code next} after its delivery. */
  void enqueueWithFollowUp(int node, Stimulus stimulus, int causedBy, Runnable next) {
    immediateStimuli.add(new PendingStimulus(node, stimulus, causedBy));
    followUp = next;
  }

  /** Gives every live peer a stimulus; {@code Created} goes to clients too. */
  void deliverToAll(Stimulus stimulus) {
    enqueueForAll(stimulus);
    drain();
  }

  private void enqueueForAll(Stimulus stimulus) {
    int recipients = stimulus instanceof Stimulus.Created ? world.hosts.size() : world.peers;
    for (int node = 0; node < recipients; node++) {
      if (!world.dead[node]) {
        immediateStimuli.add(new PendingStimulus(node, stimulus, TraceEvent.NONE));
      }
    }
  }

  /** Delivers the immediate stimuli and runs the planned actions, unless the loop is busy. */
  void drain() {
    if (!busy) {
      BooleanSupplier outerCondition = endCondition;
      // This holds whenever the loop checks it, so nothing is taken from the agenda.
      endCondition = immediateStimuli::isEmpty;
      world.stage.run(this);
      endCondition = outerCondition;
    }
  }

  /** Runs one step of at most {@code maxMicros}, and returns whether the condition was met. */
  boolean runUntil(BooleanSupplier condition, long maxMicros) {
    deadline = Math.addExact(world.journal.now(), maxMicros);
    endCondition = condition;
    queryPending = true;
    conditionWasMet = false;
    world.stage.run(this);
    queryPending = false;
    return conditionWasMet || condition.getAsBoolean();
  }

  /** See {@link World#runBetween}. */
  void runBetween(long minMicros, long maxMicros, IntSupplier remaining) {
    earliestEnd = Math.addExact(world.now(), minMicros);
    eventsLeft = remaining;
    try {
      runUntil(() -> world.now() >= earliestEnd && remaining.getAsInt() < 0, maxMicros);
    } finally {
      earliestEnd = 0;
      eventsLeft = () -> 0;
    }
  }

  /** Returns the next turn, or null to hand control back to the test. */
  @Override
  public @Nullable Cue next() {
    busy = true;
    try {
      while (!stopped) {
        PendingStimulus first = immediateStimuli.poll();
        if (first != null) {
          return beginTurn(first);
        }
        Runnable action = followUp != null ? followUp : plannedActions.poll();
        if (action != null) {
          followUp = null;
          action.run();
          continue;
        }
        boolean conditionHolds = endCondition.getAsBoolean();
        Agenda.Due due = conditionHolds ? null : world.agenda.peek(world.journal.now());
        if (due == null || due.time() > deadline) {
          if (!queryPending) {
            return null;
          }
          endStep(conditionHolds);
          continue;
        }
        world.agenda.take(due);
        advanceTimeTo(due.time());
        int chainLength = due.chain();
        // Items that this one causes without delay continue its chain.
        world.traffic.chain(chainLength);
        if (chainLength > MAX_CHAIN_LENGTH) {
          fault = PeerFault.timeStandsStill(due.item().peer(), world.journal.latest());
          stopped = true;
          return null;
        }
        PendingStimulus pending = dispatch(due.item());
        if (pending != null) {
          return beginTurn(pending);
        }
      }
      return null;
    } finally {
      busy = false;
    }
  }

  private void advanceTimeTo(long micros) {
    world.journal.now(micros);
  }

  /** Queues the queries of the peers' state, and makes the loop pause once they are answered. */
  private void endStep(boolean conditionHolds) {
    queryPending = false;
    conditionWasMet = conditionHolds;
    endCondition = immediateStimuli::isEmpty;
    if (!conditionHolds) {
      advanceTimeTo(deadline);
    }
    enqueueForAll(new Stimulus.Ask(queryScope));
  }

  /** Remembers whose turn begins, and notifies the listener and the debugger's breakpoint. */
  private Cue beginTurn(PendingStimulus pending) {
    turnNode = pending.peer();
    turnCause = pending.cause();
    turnStimulus = pending.stimulus();
    long clock = world.clocks.now(turnNode);
    listener.accept(new RecordedStimulus(turnNode, clock, pending.stimulus(), turnCause));
    TurnBreakpoint breakpoint = world.stage.breakpoint();
    if (breakpoint != null) {
      // A breakpoint numbers events without printed output, which may differ in a replay.
      int position =
          turnCause == TraceEvent.NONE ? turnCause : world.journal.withoutOutput(turnCause);
      breakpoint.turnBegins(turnNode, position, world.journal.now());
    }
    return new Cue(world.hosts.get(turnNode), clock, pending.stimulus());
  }

  /** Applies the effects of the turn that has just ended, in their order. */
  @Override
  public void ended(Host host, List<Effect> effects) {
    // Applying an effect may call back into the test, whose stimuli must wait until this is done.
    busy = true;
    try {
      world.stage.countOwnBytes(RecordSize.of(effects));
      planner.onTurnEnded(effects);
      if (turnStimulus instanceof Stimulus.TimerFired fired) {
        world.polling.onWakeUp(turnNode, fired.timer(), turnCause, effects);
      }
      for (Effect effect : effects) {
        apply(effect);
      }
    } finally {
      busy = false;
    }
  }

  private void apply(Effect effect) {
    int node = turnNode;
    int cause = turnCause;
    if (effect instanceof Effect.SendRequest request) {
      world.clocks.recordActivity(node);
      world.traffic.send(node, request, cause);
    } else if (effect instanceof Effect.SendReply reply) {
      world.traffic.reply(node, reply);
    } else if (effect instanceof Effect.SetTimer timer) {
      world.traffic.schedule(
          timer.micros(),
          new Agenda.TimerRings(node, timer.timer(), cause, world.lifetimes.latestRestart(node)));
    } else if (effect instanceof Effect.DiskWrite write) {
      world.clocks.recordActivity(node);
      world.disks.write(node, write, cause);
    } else if (effect instanceof Effect.DiskSync sync) {
      world.disks.sync(node, sync, cause);
    } else if (effect instanceof Effect.Completed completed) {
      world.clients.recordResult(node, completed, cause);
    } else if (effect instanceof Effect.Fault error && fault == null) {
      fault =
          PeerFault.inTurn(
              node,
              error,
              cause,
              world.journal.latest(),
              world.traffic.arrivalOf(node, error.delivery()));
      stopped = true;
    } else {
      // Record the effect in the trace. If it reports a Paxos peer's state, keep that for the test.
      world.journal.write(node, effect, cause);
      world.knowledge.heard(node, effect, world.latestEvent());
    }
  }

  /**
   * Processes an item that is due. Returns the stimulus that it causes, or null if there is none.
   */
  private @Nullable PendingStimulus dispatch(Agenda.Item item) {
    if (world.pauses.postponeIfPaused(item)) {
      return null;
    }
    return switch (item) {
      case Agenda.Arrival arrival -> world.traffic.arrive(arrival);
      case Agenda.CallExpires expiry -> world.traffic.expire(expiry.rpc());
      case Agenda.TimerRings timer -> ring(timer);
      case Agenda.DiskSynced sync -> world.disks.completeSync(sync);
      case Agenda.Act act -> {
        act.action().run();
        yield null;
      }
    };
  }

  private @Nullable PendingStimulus ring(Agenda.TimerRings timer) {
    if (world.now() < earliestEnd) {
      planner.onTimer(timer, Math.min(earliestEnd, deadline), Integer.MAX_VALUE);
    } else {
      planner.onTimer(timer, deadline, eventsLeft.getAsInt());
    }
    return world.traffic.ring(timer);
  }
}
