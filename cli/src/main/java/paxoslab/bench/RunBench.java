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
import paxoslab.net.Launcher;
import paxoslab.solution.Solution;

/**
 * Measures three store servers as real processes: the cost of starting them, and of an operation
 * over HTTP. If etcd is installed, a three-node etcd cluster is measured in alternation, for
 * comparison.
 *
 * @param folder an empty one for the servers' files
 * @param operations the number that each client does in a round
 */
public record RunBench(Solution solution, Path folder, int operations) {
  static final int SERVERS = 3;
  private static final int ROUNDS = 4;
  private static final int[] CLIENTS = {1, 8};
  private static final String VALUE = "x".repeat(100);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** Makes a client's request: to put a value under its key, or to get it. */
  interface Requests {
    HttpRequest of(int client, boolean put, String value);
  }

  /** A store under measurement, with the processes that it consists of. */
  private static final class Service {
    private final String name;
    private final Requests requests;
    private final Set<ProcessHandle> processes = children();
    private double cpu;
    private double wall;

    Service(String name, Requests requests, Set<ProcessHandle> before) {
      this.name = name;
      this.requests = requests;
      processes.removeAll(before);
    }

    static Set<ProcessHandle> children() {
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
    Set<ProcessHandle> before = Service.children();
    Stopwatch watch = new Stopwatch();
    try (Launcher lab =
        Launcher.start(folder.resolve("lab"), solution, true, SERVERS, 0, news -> {})) {
      double wall = watch.wallSeconds();
      Service ours = new Service("the lab", (c, put, v) -> request(lab, c, put, v), before);
      double cpu = ours.cpuSeconds();
      List<Service> services = new ArrayList<>(List.of(ours));
      List<Figure> figures = new ArrayList<>();
      figures.add(new Figure("three servers started", wall, "s", cpu, wall, "at most 3 CPU-s"));
      Set<ProcessHandle> all = Service.children();
      Optional<EtcdNodes> etcd = EtcdNodes.start(folder.resolve("etcd"));
      try {
        etcd.ifPresent(nodes -> services.add(new Service("etcd", nodes::request, all)));
        for (int clients : CLIENTS) {
          figures.addAll(measure(services, clients));
        }
        return figures;
      } finally {
        etcd.ifPresent(EtcdNodes::close);
      }
    }
  }

  private static HttpRequest request(Launcher lab, int client, boolean put, String value) {
    int port = lab.port(client % SERVERS);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d/k%d".formatted(port, client)));
    return put ? request.PUT(BodyPublishers.ofString(value)).build() : request.build();
  }

  /** The first round warms up; only the others are measured. */
  private List<Figure> measure(List<Service> services, int clients)
      throws InterruptedException, ExecutionException {
    for (int round = 0; round < ROUNDS; round++) {
      for (Service service : services) {
        double cpu = service.cpuSeconds();
        Stopwatch watch = new Stopwatch();
        runRound(service.requests, clients);
        service.cpu = round == 0 ? 0 : service.cpu + service.cpuSeconds() - cpu;
        service.wall = round == 0 ? 0 : service.wall + watch.wallSeconds();
      }
    }
    int all = operations * clients * (ROUNDS - 1);
    List<Figure> figures = new ArrayList<>();
    for (Service one : services) {
      String what =
          "an operation on three servers of %s, %d %s at a time"
              .formatted(one.name, clients, clients == 1 ? "client" : "clients");
      String more =
          "%,.0f operations/s, %.1f ms CPU each".formatted(all / one.wall, one.cpu * 1000 / all);
      double millis = one.wall * 1000 * clients / all;
      figures.add(new Figure(what, millis, "ms", one.cpu, one.wall, more));
    }
    return figures;
  }

  private void runRound(Requests requests, int clients)
      throws InterruptedException, ExecutionException {
    ExecutorService threads = Executors.newFixedThreadPool(clients);
    try {
      List<Callable<Integer>> all = new ArrayList<>();
      for (int client = 0; client < clients; client++) {
        int number = client;
        all.add(() -> operate(requests, number));
      }
      for (Future<Integer> one : threads.invokeAll(all)) {
        one.get();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private int operate(Requests requests, int client) throws IOException, InterruptedException {
    for (int operation = 0; operation < operations; operation++) {
      HttpRequest request = requests.of(client, operation % 2 == 0, VALUE);
      HttpResponse<String> answer = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() != 200) {
        throw new IOException(answer.statusCode() + " " + answer.body().strip());
      }
    }
    return operations;
  }

  /**
   * A cluster of etcd on loopback, which answers HTTP by its JSON gateway.
   *
   * @see <a href="https://etcd.io/docs/v3.4/dev-guide/api_grpc_gateway/">The gateway</a>
   */
  private static final class EtcdNodes implements AutoCloseable {
    private final List<Integer> ports = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();

    private EtcdNodes() throws IOException {
      for (int port = 0; port < 2 * SERVERS; port++) {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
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
        } catch (IOException missing) {
          return Optional.empty();
        }
      }
      return Optional.of(nodes);
    }

    private String url(int port) {
      return "http://127.0.0.1:" + ports.get(port);
    }

    private List<String> command(int node, Path folder) {
      String all =
          IntStream.range(0, SERVERS)
              .mapToObj(other -> "n" + other + "=" + url(SERVERS + other))
              .collect(Collectors.joining(","));
      return List.of(
          "etcd",
          "--name=n" + node,
          "--data-dir=" + folder.resolve("n" + node),
          "--listen-client-urls=" + url(node),
          "--advertise-client-urls=" + url(node),
          "--listen-peer-urls=" + url(SERVERS + node),
          "--initial-advertise-peer-urls=" + url(SERVERS + node),
          "--initial-cluster=" + all);
    }

    HttpRequest request(int client, boolean put, String value) {
      String key = "\"key\": \"%s\"".formatted(base64("k" + client));
      String body = put ? "{%s, \"value\": \"%s\"}".formatted(key, base64(value)) : "{" + key + "}";
      URI uri = URI.create(url(client % SERVERS) + (put ? "/v3/kv/put" : "/v3/kv/range"));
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
