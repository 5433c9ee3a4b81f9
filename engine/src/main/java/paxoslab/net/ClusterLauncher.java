package paxoslab.net;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import paxoslab.child.HostCodecs;
import paxoslab.host.NodeList;
import paxoslab.host.Stimulus;
import paxoslab.sim.Journal;
import paxoslab.solution.Solution;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.util.files.Folders;
import paxoslab.wire.Value;

/**
 * Runs a student's servers as real processes, for {@code ./lab run}.
 *
 * <p>It starts one process per server, and injects the faults that the user asks for: kills,
 * restarts, partitions and delays. The processes apply partitions and delays themselves, so after
 * each change the launcher sends them the state of their links.
 *
 * <p>Each process logs its inputs and outputs to a {@link TurnFile} in the run's folder. {@link
 * #end} merges these logs and the injected faults into one trace. Closing the launcher kills all
 * processes.
 */
public final class ClusterLauncher implements AutoCloseable {
  /** What happens to a server's in-memory state when it restarts. */
  public enum Memory {
    /** The new process restores it from the log, as if the server had only been very slow. */
    KEEP,
    /** The new process starts without it, as after a real crash. */
    ERASE
  }

  private static final int ANY_FREE_PORT = 0;

  /** The message port of a server that is dead or not yet up. */
  private static final int NO_PORT = 0;

  private final Path folder;
  private final Solution solution;
  private final boolean isStore;

  /** The secret that authenticates messages between the servers, and fault commands. */
  final String token = UUID.randomUUID().toString();

  private final Consumer<String> notices;
  private final long startNanos = System.nanoTime();
  private final List<TraceMerger.TimedFault> faultEvents = new ArrayList<>();
  private final List<Server> servers = new ArrayList<>();
  private int incarnationCount;
  private boolean closed;

  /** A server and its current process. */
  private static final class Server {
    private final int node;
    private final String name;

    /** The number of its {@link Incarnation}, which changes whenever it loses its memory. */
    private int incarnation;

    /** Null while the server is dead. */
    private @Nullable ServerProcess process;

    private int httpPort;

    /** The port on which it receives the other servers' messages. */
    private int messagePort = NO_PORT;

    /** Its side of the network partition. Only servers in the same group can communicate. */
    private int group;

    /** The extra delay of each message to or from it. */
    private long delayMicros;

    Server(int node, String name, int httpPort) {
      this.node = node;
      this.name = name;
      this.httpPort = httpPort;
    }
  }

  private ClusterLauncher(
      Path folder, Solution solution, boolean isStore, Consumer<String> notices) {
    this.folder = folder;
    this.solution = solution;
    this.isStore = isStore;
    this.notices = notices;
  }

  /**
   * Starts the servers, and waits until all are up.
   *
   * @param folder for the run's files; must not exist
   * @param isStore true for a store's servers, false for plain Paxos peers
   * @param firstPort the first server's HTTP port, followed by the others'; 0 for any free ones
   * @param notices receives one-line notices, such as that a server has stopped
   * @throws IOException if they don't come up; the message says why
   */
  public static ClusterLauncher start(
      Path folder,
      Solution solution,
      boolean isStore,
      int serverCount,
      int firstPort,
      Consumer<String> notices)
      throws IOException {
    if (firstPort != ANY_FREE_PORT) {
      for (int port = firstPort; port < firstPort + serverCount; port++) {
        requireFree(port);
      }
    }
    ClusterLauncher launcher = new ClusterLauncher(folder, solution, isStore, notices);
    Files.createDirectories(folder);
    Files.write(RunFolder.solution(folder), HostCodecs.SOLUTION.encode(solution));
    NodeList nodes =
        isStore ? NodeList.store(serverCount, /* clients= */ 1) : NodeList.peers(serverCount);
    for (String name : nodes.names()) { // These are only the servers' names.
      int node = launcher.servers.size();
      int httpPort = firstPort == ANY_FREE_PORT ? ANY_FREE_PORT : firstPort + node;
      launcher.servers.add(new Server(node, name, httpPort));
    }
    try {
      launcher.startAll();
      return launcher;
    } catch (IOException e) {
      launcher.close();
      Folders.delete(folder);
      throw e;
    }
  }

  private static void requireFree(int port) throws IOException {
    try {
      new ServerSocket(port, /* backlog= */ 1, InetAddress.getLoopbackAddress()).close();
    } catch (BindException e) {
      throw new IOException(
          "port %d is taken; choose others with --port, such as --port 9000".formatted(port), e);
    }
  }

  private synchronized void startAll() throws IOException {
    for (Server server : servers) {
      createIncarnation(server, new Stimulus.Created());
      startProcess(server);
    }
    for (Server server : servers) {
      awaitUp(server);
    }
    updateLinks();
  }

  void announce(String line) {
    notices.accept(line);
  }

  public List<String> names() {
    return servers.stream().map(server -> server.name).toList();
  }

  public synchronized int httpPort(int node) {
    return servers.get(node).httpPort;
  }

  private long elapsedMicros() {
    return (System.nanoTime() - startNanos) / 1000;
  }

  // ---- processes ----

  /** Creates an empty log for the server, so that its next process starts with empty memory. */
  private void createIncarnation(Server server, Stimulus firstStimulus) throws IOException {
    server.incarnation = incarnationCount++;
    long seed = new SecureRandom().nextLong();
    TurnFile.create(
        RunFolder.turnFile(folder, server.incarnation),
        new Incarnation(
            servers.size(), isStore, server.node, server.incarnation, seed, firstStimulus));
  }

  private void startProcess(Server server) throws IOException {
    server.process =
        new ServerProcess(
            server.name,
            RunFolder.turnFile(folder, server.incarnation),
            startNanos,
            server.httpPort,
            token,
            (process, reasonSuffix) -> onProcessExit(server, process, reasonSuffix));
  }

  private void awaitUp(Server server) throws IOException {
    ServerProcess.Ports ports =
        Objects.requireNonNull(server.process, "started before").awaitPorts();
    server.httpPort = ports.http();
    server.messagePort = ports.messages();
  }

  /** Reports an exit, unless the launcher killed the process or the process never came up. */
  private synchronized void onProcessExit(
      Server server, ServerProcess process, String reasonSuffix) {
    if (server.process == process && server.messagePort != NO_PORT && !closed) {
      markDead(server);
      notices.accept(server.name + " has stopped" + reasonSuffix);
    }
  }

  /** Records that a server's process has ended, for whatever reason. */
  private void markDead(Server server) {
    server.process = null;
    server.messagePort = NO_PORT;
    recordFault((id, t) -> new TraceEvent.Kill(id, t, server.node));
    try {
      updateLinks();
    } catch (IOException e) {
      notices.accept(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Notes a fault for the trace. The merge later calls {@code event} with the event's id and time.
   */
  private void recordFault(Journal.Making<?> event) {
    faultEvents.add(new TraceMerger.TimedFault(elapsedMicros(), event));
  }

  /** Sends each live process the state of its link to every other server. */
  private void updateLinks() throws IOException {
    for (Server from : servers) {
      for (Server to : servers) {
        if (from.process != null && from != to) {
          boolean cut = from.group != to.group;
          from.process.updateLink(to.node, to.messagePort, cut, from.delayMicros + to.delayMicros);
        }
      }
    }
  }

  private Server serverNamed(String name) {
    return servers.stream()
        .filter(server -> server.name.equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "no server %s; there are %s".formatted(name, String.join(", ", names()))));
  }

  // ---- faults: each returns a description of what happened ----

  /** Kills a server's process immediately, as if its machine had lost power. */
  public synchronized String kill(String name) {
    Server server = serverNamed(name);
    ServerProcess process = server.process;
    if (process == null) {
      throw new IllegalArgumentException(name + " is dead already");
    }
    server.process = null;
    process.kill();
    markDead(server);
    return name + " is dead";
  }

  /**
   * Cuts the links between groups of servers.
   *
   * @param groups such as {@code s0 | s1 s2}; unnamed servers form one more group
   * @return all groups in the same format, with a warning if none is a majority
   */
  public synchronized String partition(String groups) throws IOException {
    ServerPartition partition =
        ServerPartition.parse(groups, servers.size(), name -> serverNamed(name).node);
    for (int group = 0; group < partition.groups().size(); group++) {
      for (int node : partition.groups().get(group)) {
        servers.get(node).group = group;
      }
    }
    updateLinks();
    // A trace lists the servers by index.
    recordFault((id, t) -> new TraceEvent.Partition(id, t, partition.format(String::valueOf)));
    String description = partition.format(names()::get);
    return partition.hasMajority()
        ? description
        : description + "; none of these groups is a majority";
  }

  /** Delays each message to and from a server by this time; returns a description. */
  synchronized String slow(String name, long millis) throws IOException {
    serverNamed(name).delayMicros = TimeUnit.MILLISECONDS.toMicros(millis);
    updateLinks();
    String note = "messages to and from %s take %d ms longer".formatted(name, millis);
    recordFault((id, t) -> new TraceEvent.Caption(id, t, note));
    return note;
  }

  /** Removes all partitions and delays. */
  public synchronized String heal() throws IOException {
    for (Server server : servers) {
      server.group = 0;
      server.delayMicros = 0;
    }
    updateLinks();
    recordFault(TraceEvent.Heal::new);
    return "the network is healed";
  }

  /**
   * Restarts a server, killing it first if it is alive. A plain Paxos peer that has written to its
   * disk always loses its memory, and recovers from the data that it had synced.
   */
  public synchronized String restart(String name, Memory memory) throws IOException {
    Server server = serverNamed(name);
    if (server.process != null) {
      kill(name);
    }
    Optional<Map<String, Value>> disk =
        isStore
            ? Optional.empty()
            : TurnFile.syncedDisk(RunFolder.turnFile(folder, server.incarnation));
    boolean keepsMemory = memory == Memory.KEEP && disk.isEmpty();
    recordFault((id, t) -> new TraceEvent.Restart(id, t, server.node, keepsMemory));
    if (disk.isPresent()) {
      createIncarnation(server, new Stimulus.Restart(disk.get(), /* watched= */ List.of()));
    } else if (!keepsMemory) {
      createIncarnation(server, new Stimulus.Created());
    }
    startProcess(server);
    awaitUp(server);
    updateLinks();
    return "%s is up again, and knows %s"
        .formatted(name, describeRecoveredState(memory, disk.isPresent()));
  }

  private static String describeRecoveredState(Memory memory, boolean usesDisk) {
    if (usesDisk) {
      return "what its disk held";
    }
    return memory == Memory.KEEP ? "what it knew" : "nothing";
  }

  // ---- the end ----

  /** Ends all processes, and returns the trace of the run. */
  public synchronized Trace end() throws IOException {
    close();
    return TraceMerger.merge(
        folder,
        faultEvents,
        nodes ->
            new Header(
                Header.PROCESSES,
                "A run of real processes",
                /* seed= */ 0,
                /* params= */ Map.of(),
                nodes,
                solution.name(),
                solution.sha256(),
                Header.RPC_TIMEOUT_MICROS,
                Header.REAL,
                Header.Omitted.NOTHING,
                List.of()));
  }

  @Override
  public synchronized void close() {
    closed = true;
    for (Server server : servers) {
      ServerProcess process = server.process;
      server.process = null;
      if (process != null) {
        process.kill();
      }
    }
  }
}
