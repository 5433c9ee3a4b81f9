package paxoslab.scenario;

import static java.util.concurrent.TimeUnit.MICROSECONDS;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.sim.Channel;
import paxoslab.sim.World;
import paxoslab.wire.Encoder;

/**
 * Executes the steps of a test that its {@link Script} doesn't omit.
 *
 * <p>Calls of {@code start} are deferred until the next step, so that consecutive calls share one
 * run of the stage. Tests can't observe this, because every query or change executes the deferred
 * calls first.
 */
public final class ScriptPlayer {
  /** The kinds of part that a shrunk run may skip as a whole, the largest first. */
  public enum Part {
    CYCLE,
    FAULT,
    CLIENT,
    INSTANCE,
    OPERATION
  }

  /** Bounds the cost of a long fault, far below a run's limit on events. */
  private static final int EVENTS_OF_LONG_FAULT = 40_000;

  private final World world;
  private final Supervisor supervisor;
  private final Script script;
  private final Bounds bounds;
  private final boolean untried;

  /** True if there are deferred calls of {@code start}. */
  private boolean hasDeferredStarts;

  /** True if the test's own network rules can observe the messages that {@code start} sends. */
  private boolean startsImmediately;

  private boolean randomized;

  /** The network's channel if it has random faults that a wait may end; else null. */
  private @Nullable Channel lossy;

  /**
   * Creates the executor for one run.
   *
   * @param untried true if a timeout may be caused by a bug in the test itself
   */
  public ScriptPlayer(World world, Supervisor supervisor, Bounds bounds, boolean untried) {
    this.world = world;
    this.supervisor = supervisor;
    this.script = new Script(world.choices());
    this.bounds = bounds;
    this.untried = untried;
  }

  /** The test's limits. */
  public Bounds bounds() {
    return bounds;
  }

  /** True unless this run leaves the step out; the caller then executes it. */
  public boolean takes(String what) {
    return script.takes(what);
  }

  /** True if steps are left out: then the test expects only that no rule is violated. */
  public boolean isPartial() {
    return script.isPartial();
  }

  /** Marks the test as randomized: each seed is another scenario. */
  public void randomized() {
    randomized = true;
  }

  public boolean isRandomized() {
    return randomized;
  }

  /** The choices that would have left out the steps taken so far. */
  public List<String> taken() {
    return script.taken();
  }

  /**
   * Runs a part of a randomized test. If this run skips the part, the body still runs but takes no
   * steps, so later random draws and the numbers of later steps don't change.
   *
   * @param name bodies with the same kind and name are skipped together
   */
  public void part(Part kind, Object name, Runnable body) {
    script.part(kind, name, body);
  }

  /** Runs a part that is named by its number. */
  public void part(Part kind, Runnable body) {
    part(kind, script.next(kind.name()), body);
  }

  /** True within a part that this run skips. */
  public boolean isSkipping() {
    return script.isSkipping();
  }

  /** The choices that would have skipped the parts run so far: one list for each kind. */
  public List<List<String>> parts() {
    return script.parts();
  }

  /** Sets the network's channel; a wait that reaches its limit replaces a lossy one. */
  public void channel(Channel channel, boolean isLossy) {
    step(
        "channel",
        () -> {
          world.channel(channel);
          lossy = isLossy ? channel : null;
        });
  }

  /** Runs the world until a condition holds; exceeding the bound violates the rule. */
  public void await(WaitCondition awaited, Duration bound, String rule) {
    catchUp();
    if (script.takes("await")) {
      new BoundedWait(world, supervisor, script.isPartial(), untried && !randomized, lossy)
          .until(awaited, bound, rule);
    }
  }

  /** Lets a long time pass, or less if the nodes are so busy that it would be expensive. */
  public void runUpTo(Duration time) {
    step(
        "run",
        () -> {
          int limit = world.length() + EVENTS_OF_LONG_FAULT;
          world.runUntil(() -> world.length() > limit, MICROSECONDS.convert(time));
        });
  }

  public void start(int peer, int seq, Object value) {
    // A scripted peer proposes its value regardless of the steps that shrinking omits.
    if (world.isPlayed(peer) || script.takes("start/" + peer + '/' + seq)) {
      world.planStart(peer, seq, Encoder.proposal(value));
      hasDeferredStarts = true;
      if (startsImmediately) {
        catchUp();
      }
    }
  }

  /** From now on, executes each call of {@code start} immediately. */
  public void stopDeferringStarts() {
    startsImmediately = true;
  }

  public void step(String what, Runnable action) {
    catchUp();
    if (script.takes(what)) {
      always(action);
    }
  }

  /** Runs a read-only action, which shrinking never omits. */
  public void always(Runnable action) {
    catchUp();
    action.run();
    supervisor.check();
  }

  public void catchUp() {
    if (hasDeferredStarts) {
      hasDeferredStarts = false;
      world.catchUp();
      supervisor.check();
    }
  }
}
