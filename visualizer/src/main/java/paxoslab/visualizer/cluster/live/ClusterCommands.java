package paxoslab.visualizer.cluster.live;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.explore.LiveNetwork;
import paxoslab.explore.LiveScript;
import paxoslab.explore.LiveStep;
import paxoslab.store.LiveCluster;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.cluster.Flight;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * The commands that the user can give to a live cluster (requests, crashes, timeouts, partitions,
 * and dropping or delaying a message), and the selected server and message that they apply to.
 *
 * <p>A command takes effect at the {@link ClusterPlayer}'s current time. It derives a new {@link
 * LiveSession}, usually by adding {@link LiveStep}s, and the player then simulates that session.
 * Each command returns the text for the status line, which is {@link #ACCEPTED} or the reason why
 * the command is impossible. A lane is a node's index; the servers come before the clients.
 */
public final class ClusterCommands {
  /** The result of a successful command, which clears the status line. */
  private static final String ACCEPTED = "";

  private static final int NONE = -1;

  private final ClusterPlayer player;

  /** The server that the user last picked or gave a command to; see {@link #selectedServer()}. */
  private int pinnedServer = NONE;

  /** True if the user has crashed the leader, so that the selection moves to the next leader. */
  private boolean awaitsSuccessor;

  /** The index of the event that sent the selected message. */
  private int selectedMessageSend = NONE;

  /**
   * The session whose steps are cached in {@link #allSteps}, because each frame needs them often.
   */
  private @Nullable LiveSession parsedSession;

  private LiveScript allSteps = new LiveScript(List.of());

  public ClusterCommands(ClusterPlayer player) {
    this.player = player;
  }

  private Timeline run() {
    return player.run().timeline();
  }

  private LiveSession session() {
    return player.session().orElseThrow();
  }

  /** The user's steps up to the current time. */
  LiveScript script() {
    if (!session().equals(parsedSession)) {
      parsedSession = session();
      allSteps = parsedSession.script(Long.MAX_VALUE);
    }
    return allSteps.upTo(player.micros());
  }

  // ---- the selection ----

  /**
   * The selected server. Until the user picks one, and after they have crashed the leader, the
   * selection follows the newest leader. If there is none, it is the user's last pick, or else the
   * first running server that may crash.
   */
  public int selectedServer() {
    if (pinnedServer != NONE && !awaitsSuccessor) {
      return pinnedServer;
    }
    // Cached, because each frame calls this several times.
    int leader =
        run().cached(List.of(ClusterCommands.class, player.now().index()), this::newestLeader);
    if (leader != NONE) {
      return leader;
    }
    return pinnedServer != NONE
        ? pinnedServer
        : run().peerLanes().stream()
            .filter(lane -> session().cluster().mayCrash(lane) && !isDown(lane))
            .findFirst()
            .orElse(0);
  }

  /** The first server that has not crashed, also in a recorded run; else server 0. */
  public int firstRunning() {
    return run().peerLanes().stream().filter(lane -> !node(lane).down()).findFirst().orElse(0);
  }

  /**
   * The running leader with the highest term, among the servers that may crash; or {@link #NONE}.
   */
  private int newestLeader() {
    int leader = NONE;
    int highestTerm = Integer.MIN_VALUE;
    for (int lane : run().peerLanes()) {
      NodeState node = node(lane);
      boolean leads = node.leads() && !node.down() && session().cluster().mayCrash(lane);
      if (leads && node.epoch() > highestTerm) {
        leader = lane;
        highestTerm = node.epoch();
      }
    }
    return leader;
  }

  NodeState node(int lane) {
    return Protocol.of(run()).node(player.now().index(), lane);
  }

  /** Selects a server, if there is one with this index. */
  public void selectServer(int index) {
    if (run().peerLanes().contains(index)) {
      pinnedServer = index;
      awaitsSuccessor = false;
    }
  }

  /** Stops the selection from following the leader. */
  private void pinSelection() {
    selectServer(selectedServer());
  }

  /** Selects the neighbour on the ring: clockwise for 1, the other way for -1. */
  public void selectNextServer(int direction) {
    selectServer(Math.floorMod(selectedServer() + direction, run().peerLanes().size()));
  }

  /** The messages that can be dropped or delayed now. */
  public List<Flight> messagesInFlight() {
    return player.run().motion().flights(player.now()).stream()
        .filter(flight -> flight.isInFlight(player.now()))
        .toList();
  }

  /** The selected message, while it is in flight. */
  public Optional<Flight> selectedMessage() {
    return messagesInFlight().stream()
        .filter(flight -> flight.arrow().start() == selectedMessageSend)
        .findFirst();
  }

  /** Selects a message, and pauses so that it stays in flight. */
  public void selectMessage(Flight flight) {
    selectedMessageSend = flight.arrow().start();
    player.pause();
  }

  public void deselectMessage() {
    selectedMessageSend = NONE;
  }

  public String selectNextMessage() {
    List<Flight> all = messagesInFlight();
    if (all.isEmpty()) {
      return "No message is under way. Press → to step to the next one.";
    }
    int current = selectedMessage().map(all::indexOf).orElse(NONE);
    selectMessage(all.get((current + 1) % all.size()));
    return ACCEPTED;
  }

  public boolean isDown(int lane) {
    return script().isDown(lane);
  }

  public LiveNetwork network() {
    return script().network(session().cluster().servers());
  }

  /** True if the lab has no clients, so that the user proposes values directly at a Paxos peer. */
  public boolean proposesAtPeers() {
    return session().cluster().clientCalls().isEmpty();
  }

  // ---- the commands ----

  /** Executes a command once the previous one has been simulated, and shows its result. */
  public void execute(Supplier<String> command) {
    player.whenComputed(
        () -> player.host().say(player.takesCommands() ? command.get() : whyRunIsOver()));
  }

  private String whyRunIsOver() {
    return player.isAtStub()
        ? "The servers need your code first. Write it, and press Ctrl+R."
        : "The violation ends this run. Go back (←) or undo (Z) to try something else.";
  }

  /** Sends a client's call such as {@code put k a}, or proposes a value at the selected peer. */
  public String request(String text) {
    if (proposesAtPeers() && isDown(selectedServer())) {
      return selectedServerName() + " has crashed. Select another peer.";
    }
    try {
      Comparator<Integer> byLoad = Comparator.comparingLong(this::pendingRequests);
      int node = proposesAtPeers() ? selectedServer() : Collections.min(clients(), byLoad);
      return addSteps(List.of(requestStep(text, node)));
    } catch (IllegalArgumentException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private LiveStep requestStep(String text, int node) {
    return session().requestStep(text, node, run(), player.now().index(), player.micros());
  }

  private List<Integer> clients() {
    LiveCluster cluster = session().cluster();
    return IntStream.range(cluster.servers(), cluster.nodes()).boxed().toList();
  }

  /** The number of requests that the user has given to a client, minus its results so far. */
  private long pendingRequests(int client) {
    long pending =
        script().stepsOfKind(LiveStep.Kind.REQUEST).stream()
            .filter(step -> step.peer() == client)
            .count();
    for (int i = 0; i <= player.now().index(); i++) {
      if (run().event(i) instanceof TraceEvent.Result && run().lane(i) == client) {
        pending--;
      }
    }
    return pending;
  }

  /** Why a request can't be sent to this server, or by this client; empty if it can. */
  public Optional<String> requestObstacle(int lane) {
    if (isDown(lane)) {
      return Optional.of(run().laneName(lane) + " has crashed.");
    } else if (!run().isClient(lane) && !session().cluster().mayRedirect()) {
      return Optional.of("In this lab, only the clients can choose a server. Press R.");
    }
    return Optional.empty();
  }

  /**
   * Makes the default request at a client or a Paxos peer. For any other server, an idle client
   * sends it there.
   */
  public String requestAt(int lane) {
    Optional<String> obstacle = requestObstacle(lane);
    if (obstacle.isPresent()) {
      return obstacle.get();
    }
    String text = session().defaultRequest(player.micros());
    if (proposesAtPeers() || run().isClient(lane)) {
      return addSteps(List.of(requestStep(text, lane)));
    }
    for (int client : clients()) {
      if (pendingRequests(client) == 0 && !network().separates(client, lane)) {
        return addSteps(List.of(LiveStep.redirect(client, lane), requestStep(text, client)));
      }
    }
    return "Every client that reaches %s is still waiting for a reply."
        .formatted(run().laneName(lane));
  }

  /** Why a server can't crash or restart; empty if it can. */
  public Optional<String> crashObstacle(int lane) {
    LiveCluster cluster = session().cluster();
    if (!cluster.mayCrash(lane)) {
      return Optional.of("This lab assumes that " + run().laneName(lane) + " never crashes.");
    } else if (isDown(lane) && !cluster.mayRestart(lane)) {
      return Optional.of(
          "In this lab, a crashed server stays down. Rewind to before the crash instead.");
    }
    return Optional.empty();
  }

  public String crashOrRestart() {
    Optional<String> obstacle = crashObstacle(selectedServer());
    if (obstacle.isPresent()) {
      return obstacle.get();
    }
    pinSelection();
    if (isDown(pinnedServer)) {
      return addSteps(List.of(LiveStep.restart(pinnedServer)));
    }
    awaitsSuccessor = pinnedServer == newestLeader();
    boolean restarts = session().cluster().mayRestart(pinnedServer);
    return addSteps(List.of(restarts ? LiveStep.crash(pinnedServer) : LiveStep.kill(pinnedServer)));
  }

  /** Why a server can't be made to time out; empty if it can. */
  public Optional<String> timeOutObstacle(int lane) {
    if (!session().cluster().mayTimeOut()) {
      return Optional.of(
          "This lab assumes that the servers' clocks are right, so no timer fires early.");
    }
    return isDown(lane) ? Optional.of(run().laneName(lane) + " has crashed.") : Optional.empty();
  }

  /** Fires the selected server's timer, and pauses so that others can fire at the same moment. */
  public String timeOut() {
    Optional<String> obstacle = timeOutObstacle(selectedServer());
    if (obstacle.isPresent()) {
      return obstacle.get();
    }
    pinSelection();
    player.pause();
    return addSteps(List.of(LiveStep.timeOut(pinnedServer)));
  }

  /** Cuts the selected server off from the other servers, or reconnects it. */
  public String isolateOrHeal() {
    pinSelection();
    LiveNetwork current = network();
    return changeNetworkTo(
        current.isolates(pinnedServer)
            ? current.withSideSwitched(pinnedServer)
            : current.withIsolated(pinnedServer));
  }

  /**
   * Cuts off the largest possible minority of the selected server's group, consisting of that
   * server and its clockwise neighbours. One client joins them.
   */
  public String partition() {
    int first = selectedServer();
    List<Integer> group =
        run().peerLanes().stream()
            .filter(lane -> run().group(lane).equals(run().group(first)))
            .toList();
    List<Integer> side = new ArrayList<>();
    for (int i = 0; i < Math.max(1, (group.size() - 1) / 2); i++) {
      side.add(group.get((group.indexOf(first) + i) % group.size()));
    }
    if (!proposesAtPeers()) {
      // Take the nearer client. The first half of the servers is drawn on the right, like client 1.
      side.add(clients().get(first < run().peerLanes().size() / 2 ? 1 : 0));
    }
    return partition(side);
  }

  /** Separates these servers and clients from all others. */
  public String partition(List<Integer> side) {
    LiveNetwork next = network().split(side, session().cluster().nodes());
    return next.isPartitioned() ? changeNetworkTo(next) : "A partition needs a node on each side.";
  }

  /** Moves a server or client to the other side of the partition. */
  public String switchSide(int lane) {
    return changeNetworkTo(network().withSideSwitched(lane));
  }

  /** Cuts the link between two servers, or restores it. */
  public String toggleLink(int server, int other) {
    return network().separates(server, other)
        ? "The partition cuts this link. Heal it (H), or click a server to switch its side."
        : changeNetworkTo(network().withLinkToggled(server, other));
  }

  public String heal() {
    return changeNetworkTo(LiveNetwork.connected(session().cluster().servers()));
  }

  private String changeNetworkTo(LiveNetwork next) {
    List<LiveStep> steps = network().stepsTo(next);
    return steps.isEmpty() ? "That wouldn't change the network." : addSteps(steps);
  }

  private String addSteps(List<LiveStep> steps) {
    LiveSession next = session();
    for (LiveStep step : steps) {
      next = next.with(step, player.micros(), run().trace());
    }
    player.branchWhileMoving(next);
    return ACCEPTED;
  }

  public String dropSelectedMessage() {
    return changeSelectedMessage(
        send -> session().withDropped(send, player.micros(), run().trace()));
  }

  /** Lets the selected message arrive a second from now. */
  public String delaySelectedMessage() {
    return changeSelectedMessage(
        send -> session().withDelayed(send, player.micros(), run().trace()));
  }

  private String changeSelectedMessage(Function<TraceEvent, LiveSession> change) {
    Flight flight = selectedMessage().orElse(null);
    if (flight == null) {
      return "Select a message first: click it, or press M.";
    }
    deselectMessage();
    player.branchAndFreeze(change.apply(run().event(flight.arrow().start())));
    return ACCEPTED;
  }

  public String selectedServerName() {
    return run().laneName(selectedServer());
  }
}
