package paxoslab.host.local;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Env;
import paxoslab.api.Request;
import paxoslab.guard.TaskFuture;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.host.NodeLimits;
import paxoslab.host.NodeList;
import paxoslab.host.Stage;
import paxoslab.host.Stimulus;
import paxoslab.host.Task;
import paxoslab.host.WaitingTask;
import paxoslab.host.node.MachineHistory;
import paxoslab.solution.LabKit;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.wire.Value;

/**
 * One life of a {@link LocalHost} whose objects a unit test constructs and calls. Between turns,
 * the test's thread counts as the host's running task, and the effects of its calls come with the
 * next turn.
 */
public final class UnitTestHost implements Host {
  private static final String STUDENT_PREFIX = SolutionCompiler.STUDENT_PACKAGE + ".";

  /** The host doesn't know which peer the test's object is, so its output has this name. */
  private static final String NAME = "test";

  private final LocalHost host;
  private final Env env;
  private final TestThread testThread;

  /** The test's thread has no carrier, so it waits by running the stage itself. */
  static final class TestThread extends LocalTask {
    private final Consumer<BooleanSupplier> runUntil;
    private boolean isResumed;

    private TestThread(Consumer<BooleanSupplier> runUntil) {
      super((_, body) -> body.run(), /* request= */ null, () -> {}, /* now= */ 0);
      this.runUntil = runUntil;
    }

    @Override
    void suspend(Stage stage) {
      isResumed = false;
      runUntil.accept(() -> isResumed);
    }
  }

  /**
   * Creates a host.
   *
   * @param peers the addresses that its code may call
   * @param disk what has survived the earlier lives
   * @param runUntil called when the test's own thread waits; runs turns until the condition holds
   */
  public UnitTestHost(
      Stage stage,
      Solution.LoadedPeer classes,
      List<String> peers,
      long seed,
      Map<String, Value> disk,
      Consumer<BooleanSupplier> runUntil) {
    StudentCode code =
        new StudentCode(
            STUDENT_PREFIX, STUDENT_PREFIX, /* base= */ null, LabKit.PAXOS.apiPackage());
    NodeList nodes = NodeList.peers(Stream.concat(peers.stream(), Stream.of(NAME)).toList());
    host =
        new LocalHost(
            stage,
            classes,
            code,
            nodes,
            peers.size(),
            seed,
            new MachineHistory(),
            /* tracer= */ null);
    host.disk.fill(disk);
    env = host.env();
    testThread = new TestThread(runUntil);
  }

  public Env env() {
    return env;
  }

  /** Lets the test's thread call the student's code until the next turn begins. */
  public void returnToTest() {
    host.node.currentTask = testThread;
    if (!host.node.isHalted()) {
      host.node.guard.refuel(NodeLimits.MAX_STEPS_PER_TURN);
      host.node.guard.depth(0);
    }
  }

  /** Queues a task, and returns a future for which the test waits in virtual time. */
  public <T extends @Nullable Object> CompletableFuture<T> submit(Supplier<T> body) {
    TaskFuture<T> result = new TaskFuture<>(host.runtime, /* rpc= */ false);
    host.runtime.spawn(() -> result.complete(body.get()), /* at= */ null);
    return result;
  }

  /** A copy of a sent request, as its receiver would get it. */
  public Request<?> decode(Effect.SendRequest call) {
    return (Request<?>) host.node.marshal.decode(call.request());
  }

  /** The arrival of a copy of this reply. */
  public static Stimulus replyTo(Effect.SendRequest call, Record reply) {
    return new Stimulus.ReplyArrived(call.call(), Marshal.encodeReply(reply, call.request()));
  }

  /** Ends the student's code with an error, at the line where the test's thread is in it. */
  public Error refuse(String message) {
    return host.runtime.refuse(message);
  }

  @Override
  public void begin(long nowMicros, Stimulus stimulus) {
    host.node.currentTask = null;
    host.begin(nowMicros, stimulus);
  }

  @Override
  public @Nullable Task nextTask() {
    Task next = host.nextTask();
    if (next == testThread) {
      testThread.isResumed = true;
      return host.nextTask();
    }
    return next;
  }

  @Override
  public List<Effect> end() {
    return host.end();
  }

  @Override
  public InThisJvm inThisJvm() {
    return host;
  }

  @Override
  public boolean beginStop() {
    host.node.currentTask = null;
    return host.beginStop();
  }

  @Override
  public List<WaitingTask> waiting() {
    return host.waiting();
  }

  @Override
  public int tasksAlive() {
    return host.tasksAlive();
  }

  @Override
  public void release() {
    host.release();
  }
}
