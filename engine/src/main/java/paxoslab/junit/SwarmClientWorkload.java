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

/**
 * The workload of a {@link Swarm} test on a service. It queues random operations at the clients,
 * which are identified by their node numbers. Each seed uses its own subset of the clients and of
 * the operations.
 *
 * <p>The workload must fit any lab, so it classifies the methods of the client interface by their
 * parameters. The service has <em>keys</em> if some method takes a string and further arguments, as
 * {@code put(key, value)} does. A <em>read</em> takes nothing except the key, if there is one. A
 * method that takes only an {@code int}, such as {@code join(2)}, reconfigures the service.
 */
final class SwarmClientWorkload implements SwarmWorkload {
  /** The size of a burst that can fill a short log while a server is disconnected. */
  private static final int LONG_BURST = 30;

  private static final int SHORT_BURST = 4;

  /**
   * {@link #fill} waits after this many writes, because a single wait for hundreds of writes could
   * exceed the simulator's limit on events per wait.
   */
  private static final int WRITES_PER_WAIT = 40;

  private static final Duration CATCH_UP_PER_WRITE = Duration.ofSeconds(1);

  private static final int MAX_COMPETITORS = 4;
  private static final int MAX_OPERATIONS_PER_COMPETITOR = 3;

  private final Service<?> service;

  /** The clients that take part in this run. */
  private final List<Integer> clients;

  /** All client methods that the test allows. */
  private final List<Method> allowedOperations;

  /** This seed's subset of the allowed methods, for bursts and single random requests. */
  private final List<Method> burstOperations;

  /** The maximum number of operations in one burst. */
  private final int maxBurst;

  /** Whether an operation's first string argument is a key, as in {@code put(key, value)}. */
  private final boolean hasKeys;

  /**
   * The time that is added to each operation's limit after a {@link #fill}. Disconnected servers
   * have missed those writes, and no assignment specifies how fast they must catch up.
   */
  private Duration catchUpTime = Duration.ZERO;

  /** The key for which clients compete. Random operations use the first one too. */
  private String hotKey = "a";

  private int newKeys;

  SwarmClientWorkload(Service<?> service, List<Method> allowedOperations, SwarmRandom random) {
    this.service = service;
    this.allowedOperations = allowedOperations;
    int firstClient = service.servers();
    this.clients =
        random.allOrSubset(
            IntStream.range(firstClient, firstClient + service.clients()).boxed().toList());
    this.burstOperations = random.allOrSubset(allowedOperations);
    this.maxBurst = random.onceIn(4) ? SHORT_BURST : LONG_BURST;
    this.hasKeys = service.operations().stream().anyMatch(SwarmClientWorkload::hasKeyAndValue);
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
    request(random.pick(clients), random);
    service.await();
  }

  /** Queues a random number of operations, spread over some clients, and doesn't wait for them. */
  @Override
  public void burst(SwarmRandom random) {
    burst(clients, random);
  }

  private void burst(List<Integer> candidates, SwarmRandom random) {
    List<Integer> busy = random.allOrSubset(candidates);
    int count = random.between(1, random.between(1, maxBurst));
    for (int i = 0; i < count; i++) {
      request(busy.get(i % busy.size()), random);
    }
  }

  @Override
  public void request(int node, SwarmRandom random) {
    requestAnyOf(node, burstOperations, random);
  }

  /**
   * Requests a random one of these operations. If its only argument is a string that is not a key,
   * that string is made unique, or sometimes empty. Keys must recur, so that operations conflict.
   */
  private void requestAnyOf(int node, List<Method> methods, SwarmRandom random) {
    ServiceClient<?> client = client(service, node);
    queueSkippable(
        node,
        () ->
            client.queueRandom(
                methods,
                random.source(),
                text -> hasKeys ? text : uniqueOrEmpty(client, text, random)));
  }

  private static String uniqueOrEmpty(ServiceClient<?> client, String prefix, SwarmRandom random) {
    return random.onceIn(6) ? "" : client.makeUnique(prefix);
  }

  /** Requests an operation on this key, if the lab has keys. Its other strings are new. */
  private void requestOnKey(int node, Method method, String key, SwarmRandom random) {
    ServiceClient<?> client = client(service, node);
    IntFunction<String> stringAtPosition =
        position -> hasKeys && position == 0 ? key : uniqueOrEmpty(client, "v", random);
    requestWithStrings(node, method, stringAtPosition, random);
  }

  private void requestWithStrings(
      int node, Method method, IntFunction<String> stringAtPosition, SwarmRandom random) {
    queueSkippable(
        node,
        () -> client(service, node).queueWithStrings(method, random.source(), stringAtPosition));
  }

  /**
   * Runs a request in such a way that shrinking a failed run can skip it, either alone or with all
   * requests of its client.
   */
  private void queueSkippable(int node, Runnable request) {
    service.player.part(Part.CLIENT, node, () -> service.player.part(Part.OPERATION, request));
  }

  /** Queues a few operations on the same key at each of several clients. */
  @Override
  public void compete(SwarmRandom random) {
    int operationsPerClient = random.between(1, MAX_OPERATIONS_PER_COMPETITOR);
    for (int node : random.sample(clients, Math.min(MAX_COMPETITORS, clients.size()))) {
      for (int i = 0; i < operationsPerClient; i++) {
        requestOnKey(node, random.pick(allowedOperations), hotKey, random);
      }
    }
  }

  @Override
  public boolean hasKeys() {
    return hasKeys;
  }

  @Override
  public void competeForNewKey() {
    hotKey = "new" + newKeys++;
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
    requestOnKey(client, random.pick(allowedOrAll(this::isWrite)), hotKey, random);
  }

  @Override
  public void read(int client, SwarmRandom random) {
    requestOnKey(client, random.pick(allowedOrAll(this::isRead)), hotKey, random);
  }

  private boolean isWrite(Method operation) {
    return hasKeys ? hasKeyAndValue(operation) : !isRead(operation);
  }

  /** A read has no argument except its key. */
  private boolean isRead(Method operation) {
    List<Class<?>> key = hasKeys ? List.of(String.class) : List.of();
    return List.of(operation.getParameterTypes()).equals(key);
  }

  /** Returns the allowed operations that match, or all allowed operations if none does. */
  private List<Method> allowedOrAll(Predicate<Method> filter) {
    List<Method> matching = allowedOperations.stream().filter(filter).toList();
    return matching.isEmpty() ? allowedOperations : matching;
  }

  /** Calls each reconfiguration method with each number in turn: join(0), leave(0), join(1), … */
  @Override
  public void reconfigure(int node, SwarmRandom random) {
    ServiceClient<?> client = client(service, node);
    for (int number = 0; number < ServiceClient.DISTINCT_ARGUMENTS; number++) {
      List<Value> argument = List.of(new Value.Scalar(number));
      for (Method method : allowedOperations) {
        if (List.of(method.getParameterTypes()).equals(List.of(int.class))) {
          queueSkippable(
              node,
              () ->
                  client.enqueue(
                      Invoke.of(ServiceClient.UNNUMBERED, method.getName(), argument), _ -> {}));
        }
      }
    }
  }

  /**
   * Completes many writes to new keys. One client issues all of them, so the other clients' latest
   * requests become old.
   */
  @Override
  public void fill(
      int count, List<Integer> servers, List<Integer> connectedClients, SwarmRandom random) {
    int node = random.pick(connectedClients);
    List<Method> writes =
        allowedOperations.stream().filter(method -> !hasKeys || hasKeyAndValue(method)).toList();
    for (int i = 0; i < count; i++) {
      requestOnKey(node, random.pick(writes), "k" + i, random);
      if ((i + 1) % WRITES_PER_WAIT == 0) {
        await(connectedClients);
      }
    }
    await(connectedClients);
    catchUpTime = catchUpTime.plus(CATCH_UP_PER_WRITE.multipliedBy(count));
  }

  /**
   * Calls every operation on two old keys. Operations with fewer arguments come first, so a read
   * precedes the writes.
   */
  @Override
  public void revisit(List<Integer> servers, SwarmRandom random) {
    await(clients);
    List<Method> readsFirst =
        allowedOperations.stream()
            .sorted(Comparator.comparingInt(Method::getParameterCount))
            .toList();
    for (String key : List.of(hotKey, "k0")) {
      int node = random.pick(clients);
      readsFirst.forEach(method -> requestOnKey(node, method, key, random));
    }
    await(clients);
  }

  /** Calls each write operation with each of the unusual strings, and waits for the results. */
  @Override
  public void writeEdgeValues(List<Integer> servers, SwarmRandom random) {
    int node = random.pick(clients);
    List<String> strings = EdgeValues.STRINGS;
    for (Method method : allowedOrAll(this::isWrite)) {
      for (int i = 0; i < strings.size(); i++) {
        int offset = i;
        requestWithStrings(
            node, method, position -> strings.get((offset + position) % strings.size()), random);
      }
    }
    await(clients);
  }

  @Override
  public void readEdgeValues(List<Integer> servers, SwarmRandom random) {
    int node = random.pick(clients);
    for (String key : hasKeys ? EdgeValues.STRINGS : List.of(hotKey)) {
      requestOnKey(node, random.pick(allowedOrAll(this::isRead)), key, random);
    }
    await(clients);
  }

  @Override
  public void requireProgress(
      List<Integer> servers, List<Integer> connectedClients, SwarmRandom random) {
    if (random.onceIn(2)) {
      burst(connectedClients, random);
    }
    requireOneRequestEach(servers, connectedClients, random);
  }

  /** Queues one operation at each client, and fails the test unless all complete in time. */
  @Override
  public void requireOneRequestEach(
      List<Integer> servers, List<Integer> connectedClients, SwarmRandom random) {
    // Use all allowed operations, because a run that only writes would never see a lost write.
    connectedClients.forEach(node -> requestAnyOf(node, allowedOperations, random));
    await(connectedClients);
  }

  private void await(List<Integer> nodes) {
    service.await(nodes.stream().map(node -> client(service, node)).toList(), catchUpTime);
  }

  private static <C> ServiceClient<C> client(Service<C> service, int node) {
    return service.client(node - service.servers());
  }
}
