package paxoslab.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import paxoslab.net.ClusterLauncher;
import paxoslab.solution.Solution;

/**
 * Benchmarks a solution's key-value store as three real processes: the cost of starting them, and
 * the latency and CPU time of an operation over HTTP.
 *
 * <p>In each round, concurrent clients alternately put and get one key each. If etcd is installed,
 * a three-node etcd cluster gets the same load for comparison. The two stores take turns, so that
 * other load on the machine affects both alike.
 *
 * @param folder an empty folder for the servers' files
 * @param operations the number of operations that each client performs in a round
 */
public record RunBench(Solution solution, Path folder, int operations) {
  static final int SERVERS = 3;
  private static final int ANY_FREE_PORT = 0;
  private static final int ROUNDS = 4;
  private static final int[] CLIENT_COUNTS = {1, 8};
  private static final String VALUE = "x".repeat(100);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** Builds the HTTP requests with which a numbered client writes and reads its own key. */
  private interface Requests {
    HttpRequest put(int client, String value);

    HttpRequest get(int client);
  }

  /** A store under measurement, with the processes that it consists of. */
  private static final class MeasuredStore {
    private final String name;
    private final Requests requests;
    private final Set<ProcessHandle> processes = childProcesses();

    // The totals of the rounds since the last warm-up.
    private double measuredCpuSeconds;
    private double measuredWallSeconds;

    /**
     * Assumes that the store consists of this JVM's child processes, except those that existed
     * {@code before} it started.
     */
    MeasuredStore(String name, Requests requests, Set<ProcessHandle> before) {
      this.name = name;
      this.requests = requests;
      processes.removeAll(before);
    }

    static Set<ProcessHandle> childProcesses() {
      return ProcessHandle.current().children().collect(Collectors.toCollection(HashSet::new));
    }

    double cpuSeconds() {
      return processes.stream()
              .map(process -> process.info().totalCpuDuration().orElse(Duration.ZERO))
              .mapToLong(Duration::toNanos)
              .sum()
          / 1e9;
    }
  }

  public List<Figure> measure() throws IOException, InterruptedException, ExecutionException {
    Set<ProcessHandle> before = MeasuredStore.childProcesses();
    Stopwatch watch = new Stopwatch();
    try (ClusterLauncher launcher =
        ClusterLauncher.start(
            folder.resolve("lab"),
            solution,
            /* isStore= */ true,
            SERVERS,
            ANY_FREE_PORT,
            _ -> {})) {
      double wall = watch.wallSeconds();
      MeasuredStore ours = new MeasuredStore("the lab", new LabRequests(launcher), before);
      double cpu = ours.cpuSeconds();
      List<MeasuredStore> stores = new ArrayList<>(List.of(ours));
      List<Figure> figures = new ArrayList<>();
      figures.add(new Figure("three servers started", wall, "s", cpu, wall, "at most 3 CPU-s"));
      Set<ProcessHandle> beforeEtcd = MeasuredStore.childProcesses();
      Optional<EtcdNodes> etcd = EtcdNodes.start(folder.resolve("etcd"));
      try {
        etcd.ifPresent(nodes -> stores.add(new MeasuredStore("etcd", nodes, beforeEtcd)));
        for (int clients : CLIENT_COUNTS) {
          figures.addAll(measure(stores, clients));
        }
        return figures;
      } finally {
        etcd.ifPresent(EtcdNodes::close);
      }
    }
  }

  /** The first round warms up; only the others are measured. */
  private List<Figure> measure(List<MeasuredStore> stores, int clients)
      throws InterruptedException, ExecutionException {
    for (int round = 0; round < ROUNDS; round++) {
      for (MeasuredStore store : stores) {
        double cpuBefore = store.cpuSeconds();
        Stopwatch watch = new Stopwatch();
        runRound(store.requests, clients);
        if (round == 0) {
          store.measuredCpuSeconds = 0;
          store.measuredWallSeconds = 0;
        } else {
          store.measuredCpuSeconds = store.measuredCpuSeconds + store.cpuSeconds() - cpuBefore;
          store.measuredWallSeconds += watch.wallSeconds();
        }
      }
    }
    int totalOperations = operations * clients * (ROUNDS - 1);
    List<Figure> figures = new ArrayList<>();
    for (MeasuredStore store : stores) {
      String label =
          "an operation on three servers of %s, %d %s at a time"
              .formatted(store.name, clients, clients == 1 ? "client" : "clients");
      double cpu = store.measuredCpuSeconds;
      double wall = store.measuredWallSeconds;
      String throughput =
          "%,.0f operations/s, %.1f ms CPU each"
              .formatted(totalOperations / wall, cpu * 1000 / totalOperations);
      double latencyMillis = wall * 1000 * clients / totalOperations;
      figures.add(new Figure(label, latencyMillis, "ms", cpu, wall, throughput));
    }
    return figures;
  }

  private void runRound(Requests requests, int clients)
      throws InterruptedException, ExecutionException {
    ExecutorService threads = Executors.newFixedThreadPool(clients);
    try {
      List<Callable<Integer>> tasks = new ArrayList<>();
      for (int client = 0; client < clients; client++) {
        int number = client;
        tasks.add(() -> runClient(requests, number));
      }
      for (Future<Integer> task : threads.invokeAll(tasks)) {
        task.get();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private int runClient(Requests requests, int client) throws IOException, InterruptedException {
    for (int operation = 0; operation < operations; operation++) {
      HttpRequest request = operation % 2 == 0 ? requests.put(client, VALUE) : requests.get(client);
      HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
      if (response.statusCode() != 200) {
        throw new IOException(response.statusCode() + " " + response.body().strip());
      }
    }
    return operations;
  }

  /** Requests to the solution's store. The clients are spread evenly over its servers. */
  private record LabRequests(ClusterLauncher launcher) implements Requests {
    @Override
    public HttpRequest put(int client, String value) {
      return HttpRequest.newBuilder(uri(client)).PUT(BodyPublishers.ofString(value)).build();
    }

    @Override
    public HttpRequest get(int client) {
      return HttpRequest.newBuilder(uri(client)).build();
    }

    private URI uri(int client) {
      return URI.create(
          "http://127.0.0.1:%d/k%d".formatted(launcher.httpPort(client % SERVERS), client));
    }
  }

  /**
   * An etcd cluster on the loopback interface. Clients reach it over HTTP through its JSON gateway.
   *
   * @see <a href="https://etcd.io/docs/v3.4/dev-guide/api_grpc_gateway/">The gateway</a>
   */
  private static final class EtcdNodes implements Requests, AutoCloseable {
    /** Each node's port for clients, followed by each node's port for the other nodes. */
    private final List<Integer> ports = new ArrayList<>();

    private final List<Process> processes = new ArrayList<>();

    private EtcdNodes() throws IOException {
      for (int index = 0; index < 2 * SERVERS; index++) {
        try (ServerSocket free =
            new ServerSocket(ANY_FREE_PORT, /* backlog= */ 1, InetAddress.getLoopbackAddress())) {
          ports.add(free.getLocalPort());
        }
      }
    }

    /** Starts the nodes; empty if the machine has no etcd. */
    static Optional<EtcdNodes> start(Path folder) throws IOException {
      EtcdNodes nodes = new EtcdNodes();
      for (int node = 0; node < SERVERS; node++) {
        ProcessBuilder command =
            new ProcessBuilder(nodes.command(node, folder))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        try {
          nodes.processes.add(command.start());
        } catch (IOException _) {
          return Optional.empty();
        }
      }
      return Optional.of(nodes);
    }

    private String clientUrl(int node) {
      return "http://127.0.0.1:" + ports.get(node);
    }

    private String peerUrl(int node) {
      return "http://127.0.0.1:" + ports.get(SERVERS + node);
    }

    private List<String> command(int node, Path folder) {
      String members =
          IntStream.range(0, SERVERS)
              .mapToObj(other -> "n" + other + "=" + peerUrl(other))
              .collect(Collectors.joining(","));
      return List.of(
          "etcd",
          "--name=n" + node,
          "--data-dir=" + folder.resolve("n" + node),
          "--listen-client-urls=" + clientUrl(node),
          "--advertise-client-urls=" + clientUrl(node),
          "--listen-peer-urls=" + peerUrl(node),
          "--initial-advertise-peer-urls=" + peerUrl(node),
          "--initial-cluster=" + members);
    }

    @Override
    public HttpRequest put(int client, String value) {
      return post(
          client,
          "/v3/kv/put",
          "{%s, \"value\": \"%s\"}".formatted(keyField(client), base64(value)));
    }

    @Override
    public HttpRequest get(int client) {
      return post(client, "/v3/kv/range", "{" + keyField(client) + "}");
    }

    private static String keyField(int client) {
      return "\"key\": \"%s\"".formatted(base64("k" + client));
    }

    private HttpRequest post(int client, String path, String body) {
      URI uri = URI.create(clientUrl(client % SERVERS) + path);
      return HttpRequest.newBuilder(uri).POST(BodyPublishers.ofString(body)).build();
    }

    private static String base64(String text) {
      return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
      processes.forEach(Process::destroyForcibly);
    }
  }
}
