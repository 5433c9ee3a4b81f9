package paxoslab.host;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Location;

/**
 * One peer. A turn is {@link #begin}, then each {@link #nextTask} run until it waits or ends, then
 * {@link #end}. A host whose peer lives elsewhere has no tasks here.
 */
public interface Host {
  /**
   * Begins a turn: runs whatever needs no stack of its own (API calls, callbacks).
   *
   * @param nowMicros virtual time in microseconds since the run began; never falls
   */
  void begin(long nowMicros, Stimulus stimulus);

  /** True if the node lives in the child process, where {@link #offer} saves round trips. */
  default boolean takesPlans() {
    return false;
  }

  /** Called before a timer's turn, from which the child may run ahead as the plan allows. */
  default void offer(Supplier<WakeUpPlan> plan) {}

  /** The next task of this turn to run, or null if all of them wait. */
  @Nullable Task nextTask();

  /** What the stage's watchdog, on another thread, may do with a node whose code runs here. */
  interface InThisJvm {
    /**
     * From now on each loop iteration and call throws, so even code that catches everything ends.
     */
    void unwindAtOnce();

    /** The student's frames in the stack of a task that runs, or that waits; innermost first. */
    List<Location> frames(StackTraceElement[] stack, boolean waits);
  }

  /** Null if no student's code of this host runs here, so that it has no tasks here either. */
  @Nullable InThisJvm inThisJvm();

  /** Ends the turn: the effects since {@link #begin}, in order. */
  List<Effect> end();

  /**
   * Tells the tasks that still wait to unwind; they are this turn's tasks.
   *
   * @return true if there are any in this JVM
   */
  boolean beginStop();

  /**
   * The tasks that wait, oldest first.
   *
   * @throws LostHostException if the peer lives elsewhere and can't be asked any more
   */
  List<WaitingTask> waiting();

  /**
   * The waiting tasks in detail, the long timers, and for each line the last task that ended after
   * waiting there. Slow, because it reads stacks.
   *
   * @throws LostHostException if the peer lives elsewhere and can't be asked any more
   */
  default List<TaskSnapshot> snapshots() {
    return List.of();
  }

  /**
   * The number of live tasks: running, ready or waiting.
   *
   * @throws LostHostException if the peer lives elsewhere and can't be asked any more
   */
  int tasksAlive();

  /**
   * Ends the run: the classes loaded for this peer may serve another run, if nothing of the peer is
   * left.
   */
  void release();
}
