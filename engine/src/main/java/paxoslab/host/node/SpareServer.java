package paxoslab.host.node;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Disk;
import paxoslab.api.Env;
import paxoslab.api.Group;
import paxoslab.api.Replicated;
import paxoslab.api.Request;
import paxoslab.api.RpcFuture;
import paxoslab.api.StateMachine;

/**
 * A stub environment for a server that is constructed only to obtain its state machine, which may
 * be an inner class. Its tasks never run, its calls get no reply, and it has its own empty disk.
 */
final class SpareServer implements Group, Env, Disk {
  private final NodeEnv env;
  private final Random random = new Random(0);
  private final Map<String, Object> disk = new TreeMap<>();
  private @Nullable StateMachine<Object, Object, Object> machine;

  private SpareServer(NodeEnv env) {
    this.env = env;
  }

  /** A new state machine of a student's server; the constructor's exceptions pass through. */
  static StateMachine<Object, Object, Object> machineOf(
      Class<?> server, List<String> servers, int me, NodeEnv env) {
    SpareServer spare = new SpareServer(env);
    Class<?>[] parameters = {List.class, int.class, Group.class, Env.class};
    var unused = NodeFactory.construct(server, parameters, servers, me, spare, spare);
    if (spare.machine == null) {
      throw new IllegalStateException("the server's constructor doesn't call replicate");
    }
    return spare.machine;
  }

  @Override
  @SuppressWarnings("unchecked")
  public <C, A, S> Replicated<C, A> replicate(StateMachine<C, A, S> studentMachine) {
    machine = (StateMachine<Object, Object, Object>) studentMachine;
    return new Replicated<>() {
      @Override
      public A submit(C command) {
        throw cannotWait();
      }

      @Override
      public void catchUp() {
        throw cannotWait();
      }
    };
  }

  private static RuntimeException cannotWait() {
    return new IllegalStateException("a constructor or a state machine must not wait");
  }

  @Override
  public <R> RpcFuture<R> call(String peer, Request<R> request) {
    return env.unansweredCall();
  }

  @Override
  public <T> T await(CompletionStage<T> stage) {
    return env.await(stage);
  }

  @Override
  public void sleep(Duration time) {
    throw cannotWait();
  }

  @Override
  public void spawn(Runnable task) {}

  @Override
  public void log(String format, Object... args) {}

  @Override
  public Duration now() {
    return Duration.ZERO;
  }

  @Override
  public Random random() {
    return random;
  }

  @Override
  public Disk disk() {
    return this;
  }

  @Override
  public void write(String name, Object value) {
    disk.put(name, value);
  }

  @Override
  @SuppressWarnings("unchecked")
  public <T> T read(String name, T otherwise) {
    return (T) disk.getOrDefault(name, otherwise);
  }

  @Override
  public void delete(String name) {
    disk.remove(name);
  }

  @Override
  public List<String> names() {
    return List.copyOf(disk.keySet());
  }

  @Override
  public void sync() {
    throw cannotWait();
  }
}
