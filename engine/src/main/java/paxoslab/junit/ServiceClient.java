package paxoslab.junit;

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Stimulus.Invoke;
import paxoslab.scenario.LastRead;
import paxoslab.scenario.ScriptPlayer;
import paxoslab.sim.Completion;
import paxoslab.sim.World;
import paxoslab.solution.SolutionException;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Brief;
import paxoslab.wire.Encoder;
import paxoslab.wire.Value;

/**
 * A client in a test, as its application sees it. It runs one operation at a time, and queues the
 * others.
 *
 * @param <C> the interface of the clients that students write
 */
public sealed class ServiceClient<C> permits Client {
  /** A queued operation, which has no number yet, and the listener for its result. */
  private record QueuedOperation(Invoke what, Consumer<@Nullable Value> listener) {}

  /** The number of distinct random arguments; small, so that operations conflict. */
  static final int DISTINCT_ARGUMENTS = 4;

  /** The most characters of a string that a report shows. */
  private static final int LONGEST = 61;

  private final Class<C> type;
  private final World world;
  private final ScriptPlayer player;
  private final LastRead lastRead;

  /** Its index among the nodes. */
  final int node;

  private final ArrayDeque<QueuedOperation> waiting = new ArrayDeque<>();
  private @Nullable QueuedOperation current;
  private int calls;
  private int asked;
  private long calledMicros;

  ServiceClient(Cluster cluster, int node, Class<C> type) {
    this.type = type;
    this.world = cluster.world;
    this.player = cluster.player;
    this.lastRead = cluster.supervisor.lastRead();
    this.node = node;
  }

  /**
   * Queues a call of the client, after its earlier operations: {@code ask(c -> c.add(5))}.
   *
   * @param operation calls one method of the client
   * @return a handle that holds the result once the operation is complete
   */
  public <R> Answer<R> ask(Function<C, R> operation) {
    Answer<R> answer = new Answer<>(type.getClassLoader(), this::readsResult);
    R ignored = operation.apply(recorder(answer)); // The recorder has seen the call.
    return answer;
  }

  /** As {@link #ask}, for a method that returns nothing. */
  public void tell(Consumer<C> operation) {
    operation.accept(recorder(new Answer<>(type.getClassLoader(), this::readsResult)));
  }

  /** A result comes from the last reply that the client received before it. */
  private void readsResult(int completedAt) {
    lastRead.is(
        event ->
            event instanceof TraceEvent.DeliverReply reply
                && reply.to() == node
                && reply.id() <= completedAt);
  }

  /** Queues a call of a random one of these methods, with random arguments. */
  void askRandom(List<Method> methods, Random random) {
    askRandom(methods, random, this::unique);
  }

  /** Queues a random call; {@code soleText} transforms a string that is the only argument. */
  void askRandom(List<Method> methods, Random random, UnaryOperator<String> soleText) {
    Method method = methods.get(random.nextInt(methods.size()));
    List<Value> arguments = new ArrayList<>();
    for (Class<?> wanted : method.getParameterTypes()) {
      arguments.add(randomArgument(wanted, random));
    }
    if (arguments.size() == 1 && arguments.get(0) instanceof Value.Text text) {
      arguments.set(0, new Value.Text(soleText.apply(text.text())));
    }
    add(Invoke.of(0, method.getName(), arguments), answer -> {});
  }

  /** Will call a method with any arguments, whose texts a function makes from their positions. */
  void askWithTexts(Method method, Random random, IntFunction<String> texts) {
    List<Value> arguments = new ArrayList<>();
    for (Class<?> wanted : method.getParameterTypes()) {
      arguments.add(
          wanted == String.class
              ? new Value.Text(texts.apply(arguments.size()))
              : randomArgument(wanted, random));
    }
    add(Invoke.of(0, method.getName(), arguments), answer -> {});
  }

  /** Appends a number to a string, so that a result shows which operations came before it. */
  String unique(String text) {
    return text + (asked++ * DISTINCT_ARGUMENTS + node - world.peers());
  }

  private static Value randomArgument(Class<?> wanted, Random random) {
    int number = random.nextInt(DISTINCT_ARGUMENTS);
    if (wanted == int.class) {
      return new Value.Scalar(number);
    } else if (wanted == long.class) {
      return new Value.Scalar((long) number);
    } else if (wanted == boolean.class) {
      return new Value.Scalar(number % 2 == 0);
    } else if (wanted == String.class) {
      return new Value.Text(String.valueOf((char) ('a' + number)));
    } else if (wanted.isEnum()) {
      return Encoder.encode(wanted.getEnumConstants()[number % wanted.getEnumConstants().length]);
    }
    throw new SolutionException(
        "explore can't make up a %s; it knows strings, integers, booleans and enums"
            .formatted(wanted.getSimpleName()));
  }

  /** A proxy that queues each call on it as an operation of the student's client. */
  private C recorder(Answer<?> answer) {
    Object recorder =
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              Object[] given = arguments == null ? new Object[0] : arguments;
              List<Value> sent = Stream.of(given).map(Encoder::encode).toList();
              add(
                  Invoke.of(0, method.getName(), sent),
                  result -> answer.completed(result, world.latestEvent()));
              Class<?> returned = method.getReturnType();
              return returned.isPrimitive() && returned != void.class
                  ? Array.get(Array.newInstance(returned, 1), 0)
                  : null;
            });
    return type.cast(recorder);
  }

  /** Queues an operation, which gets its number when it starts. */
  void add(Invoke what, Consumer<@Nullable Value> listener) {
    if (player.takes(what.op() + '/' + node + '/' + what.key())) {
      waiting.add(new QueuedOperation(what, listener));
      next();
    }
  }

  /** True if all its operations are complete. */
  public boolean isFree() {
    return current == null && waiting.isEmpty();
  }

  /** The number of its completed operations. */
  public int completed() {
    return calls - (current == null ? 0 : 1);
  }

  /** When its current operation was called, in virtual time. */
  long calledMicros() {
    return calledMicros;
  }

  /** Describes its current operation, such as {@code append(k, "a")}; "nothing" if it is idle. */
  String doing() {
    QueuedOperation now = current;
    if (now == null) {
      return "nothing";
    }
    StringJoiner words = new StringJoiner(", ", now.what().op() + "(", ")");
    if (!now.what().key().isEmpty()) {
      words.add(now.what().key());
    }
    now.what().others().forEach(value -> words.add(brief(value)));
    return words.toString();
  }

  private static String brief(Value value) {
    return value instanceof Value.Text text
        ? '"' + Brief.fit(Brief.escaped(text.text()), LONGEST) + '"'
        : value.toString();
  }

  private void next() {
    if (current == null && !waiting.isEmpty()) {
      QueuedOperation wanted = waiting.remove();
      current = wanted;
      calledMicros = world.now();
      world.invoke(node, wanted.what().numbered(calls++));
    }
  }

  void completed(Completion completion) {
    QueuedOperation done = current;
    current = null;
    if (done != null) {
      done.listener().accept(completion.value());
    }
    next();
  }

  @Override
  public String toString() {
    return "c" + (node - world.peers());
  }
}
