package paxoslab.host.node;

import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Env;
import paxoslab.api.RpcFuture;
import paxoslab.wire.Location;

/** Extends a node's {@link Env} with the operations that the simulator's own code needs. */
public interface NodeEnv extends Env {
  /** A view for one of several objects on the node, with its own folder on the disk. */
  NodeEnv withFolder(String name);

  /** Runs a method that must not use anything that differs between replicas. */
  <T> T runDeterministic(String description, Supplier<T> method);

  /**
   * Runs code of a spare server, which must not affect the run: it can't wait, and its output,
   * tasks and timers are dropped.
   */
  <T> T runMuted(String description, Supplier<T> method);

  /** A call that is never sent, and never ends. */
  <R> RpcFuture<R> unansweredCall();

  /** The input of this node's state machine so far. */
  MachineHistory history();

  /** The characters of a value in a message; fails the test if no message can carry it. */
  long encodedSize(Object value);

  /** Sleeps in the simulator's own code, on behalf of the student's line {@code at}, if any. */
  void sleep(Duration duration, @Nullable Location at);

  /** The student's line that runs now, or null. To find it may cost more than a sleep. */
  @Nullable Location line();
}
