package paxoslab.junit;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import paxoslab.host.Stimulus.Invoke;
import paxoslab.junit.swarm.EdgeValues;
import paxoslab.junit.swarm.SwarmRandom;
import paxoslab.junit.swarm.SwarmWorkload;
import paxoslab.scenario.ScriptPlayer.Part;
import paxoslab.wire.Value;

/** The clients of a {@link Swarm}: each seed draws which of them issue which operations. */
final class SwarmClients implements SwarmWorkload {
  /** Enough to fill a short log while a server is away. */
  private static final int LONG_BURST = 30;

  private static final int SHORT_BURST = 4;

  /** A wait has a limit on events, which hundreds of writes that each time out once can exceed. */
  private static final int WRITES_PER_WAIT = 40;

  private static final Duration PER_MISSED_WRITE = Duration.ofSeconds(1);

  private static final int MAX_COMPETITORS = 4;
  private static final int MAX_OPERATIONS_PER_COMPETITOR = 3;

  /** The key for which clients compete. Random operations use it too. */
  private static final String HOT_KEY = "a";

  private final Service<?> service;
  private final List<Integer> clients;
  private final List<Method> allowed;
  private final List<Method> operations;
  private final int longestBurst;

  /** Whether an operation's first string argument is a key, as in {@code put(key, value)}. */
  private final boolean hasKeys;

  /**
   * Extra time for servers that have missed many writes; no handout limits how fast they catch up.
   */
  private Duration toCatchUp = Duration.ZERO;

  SwarmClients(Service<?> service, List<Method> allowed, SwarmRandom random) {
    this.service = service;
    this.allowed = allowed;
    int first = service.servers();
    this.clients =
        random.allOrSubset(IntStream.range(first, first + service.clients()).boxed().toList());
    this.operations = random.allOrSubset(allowed);
    this.longestBurst = random.onceIn(4) ? SHORT_BURST : LONG_BURST;
    this.hasKeys = service.operations().stream().anyMatch(SwarmClients::hasKeyAndValue);
  }

  private static boolean hasKeyAndValue(Method operation) {
    return operation.getParameterCount() > 1 && operation.getParameterTypes()[0] == String.class;
  }

  @Override
  public List<Integer> clients() {
    return clients;
  }

  @Override
  public void warmUp(SwarmRandom random) {
    request(random.one(clients), random);
    service.await();
  }

  @Override
  public void burst(SwarmRandom random) {
    burst(clients, random);
  }

  private void burst(List<Integer> some, SwarmRandom random) {
    List<Integer> busy = random.allOrSubset(some);
    int count = random.from(1, random.from(1, longestBurst));
    for (int i = 0; i < count; i++) {
      request(busy.get(i % busy.size()), random);
    }
  }

  @Override
  public void request(int node, SwarmRandom random) {
    request(node, operations, random);
  }

  /** Keys must recur, so that operations conflict. Other strings are unique, or sometimes empty. */
  private void request(int node, List<Method> some, SwarmRandom random) {
    ServiceClient<?> client = client(service, node);
    operation(
        node,
        () ->
            client.askRandom(
                some, random.source(), text -> hasKeys ? text : newText(client, text, random)));
  }

  private static String newText(ServiceClient<?> client, String prefix, SwarmRandom random) {
    return random.onceIn(6) ? "" : client.unique(prefix);
  }

  /** Requests an operation on this key, if the lab has keys. Its other strings are new. */
  private void request(int node, Method method, String key, SwarmRandom random) {
    ServiceClient<?> client = client(service, node);
    IntFunction<String> texts =
        position -> hasKeys && position == 0 ? key : newText(client, "v", random);
    request(node, method, texts, random);
  }

  private void request(int node, Method method, IntFunction<String> texts, SwarmRandom random) {
    operation(node, () -> client(service, node).askWithTexts(method, random.source(), texts));
  }

  private void operation(int node, Runnable request) {
    service.player.part(Part.CLIENT, node, () -> service.player.part(Part.OPERATION, request));
  }

  @Override
  public void compete(SwarmRandom random) {
    int each = random.from(1, MAX_OPERATIONS_PER_COMPETITOR);
    for (int node : random.some(clients, Math.min(MAX_COMPETITORS, clients.size()))) {
      for (int i = 0; i < each; i++) {
        request(node, random.one(allowed), HOT_KEY, random);
      }
    }
  }

  @Override
  public boolean isIdle() {
    return service.clients.stream().allMatch(ServiceClient::isFree);
  }

  @Override
  public boolean isIdle(int client) {
    return client(service, client).isFree();
  }

  @Override
  public void write(int client, SwarmRandom random) {
    request(client, random.one(allowedOrAll(this::isWrite)), HOT_KEY, random);
  }

  @Override
  public void read(int client, SwarmRandom random) {
    request(client, random.one(allowedOrAll(this::isRead)), HOT_KEY, random);
  }

  private boolean isWrite(Method operation) {
    return hasKeys ? hasKeyAndValue(operation) : !isRead(operation);
  }

  /** A read has no argument except its key. */
  private boolean isRead(Method operation) {
    List<Class<?>> key = hasKeys ? List.of(String.class) : List.of();
    return List.of(operation.getParameterTypes()).equals(key);
  }

  private List<Method> allowedOrAll(Predicate<Method> wanted) {
    List<Method> some = allowed.stream().filter(wanted).toList();
    return some.isEmpty() ? allowed : some;
  }

  /** Calls each method of one integer with each number in turn: join(2), leave(2), join(3), … */
  @Override
  public void reconfigure(int node, SwarmRandom random) {
    ServiceClient<?> client = client(service, node);
    for (int number = 0; number < ServiceClient.DISTINCT_ARGUMENTS; number++) {
      List<Value> argument = List.of(new Value.Scalar(number));
      for (Method method : allowed) {
        if (List.of(method.getParameterTypes()).equals(List.of(int.class))) {
          operation(node, () -> client.add(Invoke.of(0, method.getName(), argument), any -> {}));
        }
      }
    }
  }

  /** One client issues all the writes, so the other clients' latest requests become old. */
  @Override
  public void fill(int count, List<Integer> servers, List<Integer> served, SwarmRandom random) {
    int node = random.one(served);
    List<Method> writes = allowed.stream().filter(one -> !hasKeys || hasKeyAndValue(one)).toList();
    for (int i = 0; i < count; i++) {
      request(node, random.one(writes), "k" + i, random);
      if ((i + 1) % WRITES_PER_WAIT == 0) {
        await(served);
      }
    }
    await(served);
    toCatchUp = toCatchUp.plus(PER_MISSED_WRITE.multipliedBy(count));
  }

  /** Operations with fewer arguments come first, so a read precedes the writes. */
  @Override
  public void revisit(List<Integer> servers, SwarmRandom random) {
    await(clients);
    List<Method> all =
        allowed.stream().sorted(Comparator.comparingInt(Method::getParameterCount)).toList();
    for (String key : List.of(HOT_KEY, "k0")) {
      int node = random.one(clients);
      all.forEach(method -> request(node, method, key, random));
    }
    await(clients);
  }

  @Override
  public void writeEdgeValues(List<Integer> servers, SwarmRandom random) {
    int node = random.one(clients);
    List<String> strings = EdgeValues.STRINGS;
    for (Method method : allowedOrAll(this::isWrite)) {
      for (int i = 0; i < strings.size(); i++) {
        int first = i;
        request(node, method, position -> strings.get((first + position) % strings.size()), random);
      }
    }
    await(clients);
  }

  @Override
  public void readEdgeValues(List<Integer> servers, SwarmRandom random) {
    int node = random.one(clients);
    for (String key : hasKeys ? EdgeValues.STRINGS : List.of(HOT_KEY)) {
      request(node, random.one(allowedOrAll(this::isRead)), key, random);
    }
    await(clients);
  }

  @Override
  public void demandProgress(List<Integer> servers, List<Integer> served, SwarmRandom random) {
    if (random.onceIn(2)) {
      burst(served, random);
    }
    demandOneEach(servers, served, random);
  }

  @Override
  public void demandOneEach(List<Integer> servers, List<Integer> served, SwarmRandom random) {
    // From all operations, because a run that only writes would never see a lost write.
    served.forEach(node -> request(node, allowed, random));
    await(served);
  }

  private void await(List<Integer> nodes) {
    service.await(nodes.stream().map(node -> client(service, node)).toList(), toCatchUp);
  }

  private static <C> ServiceClient<C> client(Service<C> service, int node) {
    return service.client(node - service.servers());
  }
}
