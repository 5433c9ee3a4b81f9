package paxoslab.host.node;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Disk;
import paxoslab.api.Env;
import paxoslab.api.Request;
import paxoslab.api.RpcFuture;
import paxoslab.guard.TaskFuture;

/**
 * The student's client of a consensus lab, through which a server submits its commands.
 *
 * <p>That lab allows a client that forgets the leader, and begins each operation at the same
 * server. While that server is down, each operation waits for a timeout, so every call of the
 * service's own clients would time out too. Once a client has lost time in this way, this class
 * redirects two calls of each operation: the first call goes to the latest leader, and the first
 * later call to that leader goes to the server that was skipped.
 */
final class LogClient {
  /** Half of a call's timeout, because a command may wait for one operation before its own. */
  private static final Duration SLOW_OPERATION = Duration.ofMillis(250);

  private final Env env;
  private final LabObject student;
  private boolean forgetsLeader;

  /** The server that replied last in the previous operation. */
  private @Nullable String leader;

  /** The server that the client called first in this operation. */
  private @Nullable String firstCalled;

  /** The server that has replied last. */
  private @Nullable String lastReplier;

  /** True once this operation has called the leader by its own address. */
  private boolean calledLeader;

  LogClient(Env env, Function<Env, LabObject> constructor) {
    this.env = env;
    this.student = constructor.apply(new RoutingEnv());
  }

  /** Runs the client's operation, and returns its result. */
  String submit(String command) {
    Duration began = env.now();
    firstCalled = null;
    calledLeader = false;
    String result = student.submitCommand(command);
    boolean slow = env.now().minus(began).compareTo(SLOW_OPERATION) >= 0;
    // The leader hasn't changed, and yet the client lost time by starting elsewhere.
    forgetsLeader |=
        slow && leader != null && leader.equals(lastReplier) && !leader.equals(firstCalled);
    leader = lastReplier;
    return result;
  }

  private String route(String server) {
    if (firstCalled == null) {
      firstCalled = server;
      return forgetsLeader && leader != null ? leader : server;
    } else if (forgetsLeader && !calledLeader && leader != null && leader.equals(server)) {
      calledLeader = true;
      return firstCalled;
    }
    return server;
  }

  private final class RoutingEnv implements Env {
    @Override
    public <R> RpcFuture<R> call(String peer, Request<R> request) {
      String server = route(peer);
      RpcFuture<R> reply = env.call(server, request);
      ((TaskFuture<?>) reply)
          .onDone(() -> {
            if (!reply.isCompletedExceptionally()) {
              lastReplier = server;
            }
          });
      return reply;
    }

    @Override
    public <T> T await(CompletionStage<T> stage) {
      return env.await(stage);
    }

    @Override
    public void spawn(Runnable task) {
      env.spawn(task);
    }

    @Override
    public void sleep(Duration d) {
      env.sleep(d);
    }

    @Override
    public Duration now() {
      return env.now();
    }

    @Override
    public Random random() {
      return env.random();
    }

    @Override
    public Disk disk() {
      return env.disk();
    }

    @Override
    public void log(String format, Object... args) {
      env.log(format, args);
    }

    @Override
    public void claim(String what, Object value) {
      env.claim(what, value);
    }
  }
}
