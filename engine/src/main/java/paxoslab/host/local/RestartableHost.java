package paxoslab.host.local;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.host.NodeList;
import paxoslab.host.Stage;
import paxoslab.host.Stimulus;
import paxoslab.host.Task;
import paxoslab.host.TaskSnapshot;
import paxoslab.host.WaitingTask;
import paxoslab.host.node.MachineHistory;
import paxoslab.solution.Solution;

/**
 * Hosts a node in this JVM that can crash and restart. Each restart creates new objects and a new
 * random seed. Only the disk survives, and its content arrives in the restart stimulus.
 */
public final class RestartableHost implements Host {
  private final Stage stage;
  private final Solution solution;
  private final NodeList cast;
  private final int me;
  private final @Nullable TaskTracer tracer;
  private long seed;

  /** The stimuli that configure the host, which are applied again after each restart. */
  private final List<Stimulus> changes = new ArrayList<>();

  private final MachineHistory history = new MachineHistory();

  /** Volatile: the watchdog reads it from another thread. */
  private volatile LocalHost life;

  /** A host for the node of this index; {@code seed} seeds the node's random numbers. */
  public RestartableHost(Stage stage, Solution solution, NodeList cast, int me, long seed) {
    this(stage, solution, cast, me, seed, null);
  }

  /** A host for traced classes, which report to the tracer. */
  public RestartableHost(
      Stage stage,
      Solution solution,
      NodeList cast,
      int me,
      long seed,
      @Nullable TaskTracer tracer) {
    this.tracer = tracer;
    this.stage = stage;
    this.solution = solution;
    this.cast = cast;
    this.me = me;
    this.seed = seed;
    this.life = new LocalHost(stage, solution, cast, me, seed, history, tracer);
  }

  @Override
  public void begin(long nowMicros, Stimulus stimulus) {
    if (stimulus instanceof Stimulus.Restart) {
      life.release();
      seed = new SplittableRandom(seed).nextLong();
      life = new LocalHost(stage, solution, cast, me, seed, history, tracer);
      changes.forEach(change -> life.begin(nowMicros, change));
    } else if (stimulus instanceof Stimulus.Change
        || stimulus instanceof Stimulus.FollowTexts
        || stimulus instanceof Stimulus.Unbatched) {

      changes.add(stimulus);
    }
    life.begin(nowMicros, stimulus);
  }

  @Override
  public @Nullable Task nextTask() {
    return life.nextTask();
  }

  @Override
  public List<Effect> end() {
    return life.end();
  }

  @Override
  public LocalHost inThisJvm() {
    return life;
  }

  @Override
  public boolean beginStop() {
    return life.beginStop();
  }

  @Override
  public List<TaskSnapshot> snapshots() {
    return life.snapshots();
  }

  @Override
  public List<WaitingTask> waiting() {
    return life.waiting();
  }

  @Override
  public int tasksAlive() {
    return life.tasksAlive();
  }

  @Override
  public void release() {
    life.release();
  }
}
