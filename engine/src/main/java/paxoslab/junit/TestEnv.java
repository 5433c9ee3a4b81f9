package paxoslab.junit;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Disk;
import paxoslab.api.Env;
import paxoslab.api.Request;
import paxoslab.api.RpcFuture;

/**
 * The {@link Env} of a unit test, which takes it as a parameter with {@link Peers}. The test
 * constructs the student's class with it, and takes the part of all receivers, the node itself
 * included.
 *
 * <pre>{@code
 * @Test
 * void asksTheOthers(@Peers(3) TestEnv env) {
 *   new PaxosPeer(env.peers(), 0, env).start(0, "x");
 *   assertEquals(0, env.awaitCall("p1", PrepareArgs.class).request().seq());
 * }
 * }</pre>
 *
 * <p>Tasks run whenever the test calls one of this class's own methods, until all of them wait.
 * Virtual time passes only in {@link #advance}, in {@link #awaitCall}, and while the test calls a
 * method that waits. An exception that escapes a task or a callback fails the test.
 */
public final class TestEnv implements Env {
  private static final int MAX_LISTED_CALLS = 3;

  private final UnitTestNode node;

  TestEnv(UnitTestNode node) {
    this.node = node;
  }

  /** The addresses {@code p0}, {@code p1}, …, for the constructor of a peer, server or client. */
  public List<String> peers() {
    return node.peers;
  }

  /** All calls so far, open or not, oldest first. */
  public List<RecordedCall<?, ?>> calls() {
    node.runReadyTasks();
    return List.copyOf(node.calls());
  }

  /** The calls so far with this type of request, open or not, oldest first. */
  public <Q extends Request<R>, R> List<RecordedCall<Q, R>> calls(Class<Q> type) {
    return calls().stream().flatMap(call -> TestEnv.<Q, R>as(type, call).stream()).toList();
  }

  /**
   * Returns the oldest open call of this type to an address. If there is none, time passes until
   * there is one, and the test fails after 30 s.
   */
  public <Q extends Request<R>, R> RecordedCall<Q, R> awaitCall(String to, Class<Q> type) {
    requirePeer(to);
    Supplier<Optional<RecordedCall<Q, R>>> search =
        () ->
            node.openCalls().stream()
                .filter(call -> call.to().equals(to))
                .flatMap(call -> TestEnv.<Q, R>as(type, call).stream())
                .findFirst();
    node.runUntil(() -> search.get().isPresent());
    return search.get().orElseThrow(() -> missing(type.getSimpleName() + " to " + to));
  }

  @SuppressWarnings("unchecked") // A request's type determines that of its reply.
  private static <Q extends Request<R>, R> Optional<RecordedCall<Q, R>> as(
      Class<Q> type, RecordedCall<?, ?> call) {
    return type.isInstance(call.request())
        ? Optional.of((RecordedCall<Q, R>) call)
        : Optional.empty();
  }

  private AssertionError missing(String call) {
    List<RecordedCall<?, ?>> calls = node.calls();
    List<RecordedCall<?, ?>> latest =
        calls.subList(Math.max(0, calls.size() - MAX_LISTED_CALLS), calls.size());
    String instead =
        calls.isEmpty() ? "there was no call at all" : "the latest calls are " + latest;
    return new AssertionError(
        "no open call of %s within %d s; %s"
            .formatted(call, UnitTestNode.MAX_WAIT_SECONDS, instead));
  }

  /** Passes virtual time. Sleeps and syncs end, and a call times out 500 ms after it was made. */
  public void advance(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("the clock can't advance by " + time);
    }
    node.advance(TimeUnit.MICROSECONDS.convert(time));
  }

  /**
   * Runs a method that waits, such as a client's, as a task, so that the test can answer its calls.
   *
   * @return its result; {@code join} passes virtual time until the method returns
   */
  public <T extends @Nullable Object> CompletableFuture<T> submit(Supplier<T> method) {
    CompletableFuture<T> result = node.host().submit(method);
    node.runReadyTasks();
    return result;
  }

  /** As {@link #submit(Supplier)}, for a method without a result. */
  public CompletableFuture<@Nullable Void> submit(Runnable method) {
    return this.<@Nullable Void>submit(() -> {
      method.run();
      return null;
    });
  }

  /**
   * Crashes the node: its tasks and calls end, and its disk loses all unsynced writes. To restart
   * it, construct a new object with this Env.
   */
  public void crash() {
    crash(0);
  }

  /** As {@link #crash()}, but the first {@code keptWrites} unsynced writes survive. */
  public void crash(int keptWrites) {
    if (keptWrites < 0) {
      throw new IllegalArgumentException("a crash keeps 0 or more writes, not " + keptWrites);
    }
    node.crash(keptWrites);
  }

  private void requirePeer(@Nullable String address) {
    if (address == null || !node.peers.contains(address)) {
      throw new IllegalArgumentException(
          "there is no peer \"%s\"; take the addresses from env.peers(): %s"
              .formatted(address, node.peers));
    }
  }

  private Env env() {
    return node.host().env();
  }

  @Override
  public <R> RpcFuture<R> call(String peer, Request<R> request) {
    requirePeer(peer);
    return env().call(peer, request);
  }

  @Override
  public <T> T await(CompletionStage<T> stage) {
    return env().await(stage);
  }

  @Override
  public void spawn(Runnable task) {
    env().spawn(task);
  }

  @Override
  public void sleep(Duration d) {
    env().sleep(d);
  }

  @Override
  public Duration now() {
    return env().now();
  }

  @Override
  public Random random() {
    return env().random();
  }

  @Override
  public Disk disk() {
    return env().disk();
  }

  @Override
  public void log(String format, Object... args) {
    env().log(format, args);
  }

  @Override
  public void claim(String what, Object value) {
    env().claim(what, value);
  }
}
