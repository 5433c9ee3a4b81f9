package paxoslab.net;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.child.HostCodecs;
import paxoslab.host.Stimulus;
import paxoslab.sim.Journal;
import paxoslab.solution.Solution;
import paxoslab.trace.Header;
import paxoslab.trace.NetworkCut;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.files.Folders;
import paxoslab.wire.Value;

/**
 * Manages a run of real processes: starts one for each server, injects the faults that the user
 * asks for, and merges their records into one trace. Closing it ends all processes.
 */
public final class Launcher implements AutoCloseable {
  private final Path folder;
  private final Solution solution;
  private final boolean store;
  final String token = UUID.randomUUID().toString();
  private final Consumer<String> notices;
  private final long begun = System.nanoTime();
  private final List<Merger.Moment> moments = new ArrayList<>();
  private final List<Server> servers = new ArrayList<>();
  private int lives;
  private boolean over;

  /** A server and its current process. */
  private static final class Server {
    private final int node;
    private final String name;
    private int life;
    private @Nullable ServerProcess process;
    private int http;
    private int port;
    private int group;
    private long slowMicros;

    Server(int node, String name, int http) {
      this.node = node;
      this.name = name;
      this.http = http;
    }
  }

  private Launcher(Path folder, Solution solution, boolean store, Consumer<String> notices) {
    this.folder = folder;
    this.solution = solution;
    this.store = store;
    this.notices = notices;
  }

  /**
   * Starts the servers, and waits until all are up.
   *
   * @param folder for the run's files; must not exist
   * @param store true for a store's servers, false for plain Paxos peers
   * @param port the first server's HTTP port, followed by the others'; 0 for any free ones
   * @param notices receives one-line notices, such as that a server has stopped
   * @throws IOException if they don't come up; the message says why
   */
  public static Launcher start(
      Path folder, Solution solution, boolean store, int count, int port, Consumer<String> notices)
      throws IOException {
    for (int taken = port; port != 0 && taken < port + count; taken++) {
      requireFree(taken);
    }
    Launcher launcher = new Launcher(folder, solution, store, notices);
    Files.createDirectories(folder);
    Files.write(RunFolder.solution(folder), HostCodecs.SOLUTION.bytes(solution));
    for (String name :
        new Incarnation(count, store, 0, 0, 0).knownNodes(Incarnation.SERVER).names()) {
      int node = launcher.servers.size();
      launcher.servers.add(new Server(node, name, port == 0 ? 0 : port + node));
    }
    try {
      launcher.start();
      return launcher;
    } catch (IOException e) {
      launcher.close();
      Folders.delete(folder);
      throw e;
    }
  }

  private static void requireFree(int port) throws IOException {
    try {
      new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
    } catch (BindException e) {
      throw new IOException(
          "port %d is taken; choose others with --port, such as --port 9000".formatted(port), e);
    }
  }

  private synchronized void start() throws IOException {
    for (Server server : servers) {
      begin(server, new Stimulus.Created());
      start(server);
    }
    for (Server server : servers) {
      awaitUp(server);
    }
    link();
  }

  void announce(String line) {
    notices.accept(line);
  }

  public List<String> names() {
    return servers.stream().map(server -> server.name).toList();
  }

  public synchronized int port(int node) {
    return servers.get(node).http;
  }

  private long now() {
    return (System.nanoTime() - begun) / 1000;
  }

  // ---- processes ----

  /** Prepares a new incarnation of a server, with empty memory. */
  private void begin(Server server, Stimulus first) throws IOException {
    server.life = lives++;
    long seed = new SecureRandom().nextLong();
    TurnFile.create(
        RunFolder.turns(folder, server.life),
        new Incarnation(servers.size(), store, server.node, server.life, seed, first));
  }

  private void start(Server server) throws IOException {
    server.process =
        new ServerProcess(
            server.name,
            RunFolder.turns(folder, server.life),
            begun,
            server.http,
            token,
            (process, why) -> hasStopped(server, process, why));
  }

  private void awaitUp(Server server) throws IOException {
    int[] ports = Objects.requireNonNull(server.process, "started before").awaitPorts();
    server.http = ports[0];
    server.port = ports[1];
  }

  private synchronized void hasStopped(Server server, ServerProcess process, String why) {
    if (server.process == process && server.port != 0 && !over) {
      ended(server);
      notices.accept(server.name + " has stopped" + why);
    }
  }

  /** Records that a server's process has ended, for whatever reason. */
  private void ended(Server server) {
    server.process = null;
    server.port = 0;
    happened((id, t) -> new TraceEvent.Kill(id, t, server.node));
    try {
      link();
    } catch (IOException e) {
      notices.accept(String.valueOf(e.getMessage()));
    }
  }

  private void happened(Journal.Making<?> event) {
    moments.add(new Merger.Moment(now(), event));
  }

  // ---- faults: each returns a description of what happened ----

  private void link() throws IOException {
    for (Server from : servers) {
      for (Server to : servers) {
        if (from.process != null && from != to) {
          boolean cut = from.group != to.group;
          from.process.link(to.node, to.port, cut, from.slowMicros + to.slowMicros);
        }
      }
    }
  }

  private Server server(String name) {
    return servers.stream()
        .filter(server -> server.name.equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "no server %s; there are %s".formatted(name, String.join(", ", names()))));
  }

  /** Kills a server's process immediately, as if its machine had lost power. */
  public synchronized String kill(String name) {
    Server server = server(name);
    ServerProcess process = server.process;
    if (process == null) {
      throw new IllegalArgumentException(name + " is dead already");
    }
    server.process = null;
    process.kill();
    ended(server);
    return name + " is dead";
  }

  /**
   * Cuts the links between groups of servers.
   *
   * @param groups such as {@code s0 | s1 s2}; unnamed servers form one more group
   * @return all groups in the same format, with a warning if none is a majority
   */
  public synchronized String cut(String groups) throws IOException {
    List<List<String>> sides = NetworkCut.names(groups);
    int[] group = new int[servers.size()];
    Arrays.fill(group, sides.size());
    for (int i = 0; i < sides.size(); i++) {
      for (String name : sides.get(i)) {
        group[server(name).node] = i;
      }
    }
    Collection<List<Server>> all =
        servers.stream()
            .collect(Collectors.groupingBy(s -> group[s.node], TreeMap::new, Collectors.toList()))
            .values();
    if (all.size() == 1) {
      throw new IllegalArgumentException("\"" + groups + "\" leaves all servers together");
    }
    servers.forEach(server -> server.group = group[server.node]);
    link();
    String description = all.stream().map(Launcher::names).collect(Collectors.joining(" | "));
    happened((id, t) -> new TraceEvent.Partition(id, t, description.replaceAll("[sp]", "")));
    boolean majority = all.stream().anyMatch(side -> 2 * side.size() > servers.size());
    return majority ? description : description + "; none of these groups is a majority";
  }

  private static String names(List<Server> servers) {
    return servers.stream().map(server -> server.name).collect(Collectors.joining(" "));
  }

  /** Delays each message to and from a server by this time; returns a description. */
  synchronized String slow(String name, long millis) throws IOException {
    server(name).slowMicros = TimeUnit.MILLISECONDS.toMicros(millis);
    link();
    String note = "messages to and from %s take %d ms longer".formatted(name, millis);
    happened((id, t) -> new TraceEvent.Note(id, t, note));
    return note;
  }

  public synchronized String heal() throws IOException {
    for (Server server : servers) {
      server.group = 0;
      server.slowMicros = 0;
    }
    link();
    happened(TraceEvent.Heal::new);
    return "the network is healed";
  }

  /**
   * Restarts a server, killing it first if it is alive. A peer that uses its disk, as in part D,
   * recovers what it had synced.
   *
   * @param memory true to keep its in-memory state, as if it had only been very slow
   */
  public synchronized String restart(String name, boolean memory) throws IOException {
    Server server = server(name);
    if (server.process != null) {
      kill(name);
    }
    Optional<Map<String, Value>> disk =
        store ? Optional.empty() : TurnFile.disk(RunFolder.turns(folder, server.life));
    boolean remembers = memory && disk.isEmpty();
    happened((id, t) -> new TraceEvent.Restart(id, t, server.node, remembers));
    if (!remembers) {
      begin(
          server,
          disk.<Stimulus>map(content -> new Stimulus.Restart(content, List.of()))
              .orElseGet(Stimulus.Created::new));
    }
    start(server);
    awaitUp(server);
    link();
    String knows = "nothing";
    if (remembers) {
      knows = "what it knew";
    } else if (disk.isPresent()) {
      knows = "what its disk held";
    }
    return "%s is up again, and knows %s".formatted(name, knows);
  }

  // ---- the end ----

  /** Ends all processes, and returns the trace of the run. */
  public synchronized Trace end() throws IOException {
    close();
    return Merger.merge(
        folder,
        moments,
        nodes ->
            new Header(
                Header.PROCESSES,
                "A run of real processes",
                0,
                Map.of(),
                nodes,
                solution.name(),
                solution.sha256(),
                Header.RPC_TIMEOUT_MICROS,
                Header.REAL));
  }

  @Override
  public synchronized void close() {
    over = true;
    for (Server server : servers) {
      ServerProcess process = server.process;
      server.process = null;
      if (process != null) {
        process.kill();
      }
    }
  }
}
