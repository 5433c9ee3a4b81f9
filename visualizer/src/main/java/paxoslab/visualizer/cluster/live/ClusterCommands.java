package paxoslab.visualizer.cluster.live;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;
import paxoslab.explore.LiveScript;
import paxoslab.explore.LiveStep;
import paxoslab.store.LiveCluster;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.cluster.ClusterHeadlines;
import paxoslab.visualizer.cluster.Flight;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * The user's selection in a live run, and the commands that apply to it. A command returns "" if it
 * was accepted, and otherwise the reason why it is impossible.
 */
public final class ClusterCommands {
  private static final int NONE = -1;

  private final ClusterPlayer player;
  private int server = NONE;

  /** The index of the event that sent the selected message. */
  private int message = NONE;

  private @Nullable LiveSession parsed;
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

  /** The steps up to now. Each frame calls this several times, so a session is parsed only once. */
  private LiveScript script() {
    if (!session().equals(parsed)) {
      parsed = session();
      allSteps = parsed.script(Long.MAX_VALUE);
    }
    return allSteps.upTo(player.micros());
  }

  // ---- the selection ----

  /** The selected server. Until the user picks one, it is the newest leader that can crash. */
  public int server() {
    if (server != NONE) {
      return server;
    }
    // Cached, because each frame calls this several times.
    return run().cached(List.of(ClusterCommands.class, player.now().index()), this::leader);
  }

  private int leader() {
    int first = NONE;
    int leader = NONE;
    int highest = Integer.MIN_VALUE;
    for (int lane : run().peerLanes()) {
      NodeState node = Protocol.of(run()).node(player.now().index(), lane);
      if (session().cluster().mayCrash(lane)) {
        if (first == NONE) {
          first = lane;
        }
        if (node.leads() && !node.down() && node.number() > highest) {
          leader = lane;
          highest = node.number();
        }
      }
    }
    return leader != NONE ? leader : Math.max(0, first);
  }

  /** Selects a server, if there is one with this index. */
  public void selectServer(int index) {
    if (run().peerLanes().contains(index)) {
      server = index;
    }
  }

  /** Selects the neighbour on the ring: clockwise for 1, the other way for -1. */
  public void selectNextServer(int direction) {
    server = Math.floorMod(server() + direction, run().peerLanes().size());
  }

  /** The messages that can be dropped or delayed now. */
  public List<Flight> messages() {
    return player.run().motion().flights(player.now()).stream()
        .filter(flight -> flight.isInFlight(player.now()))
        .toList();
  }

  /** The selected message, while it is in flight. */
  public Optional<Flight> message() {
    return messages().stream().filter(flight -> flight.arrow().start() == message).findFirst();
  }

  /** Selects a message, and pauses so that it stays in flight. */
  public void selectMessage(Flight flight) {
    message = flight.arrow().start();
    player.pause();
  }

  public String selectNextMessage() {
    List<Flight> all = messages();
    if (all.isEmpty()) {
      return "No message is under way. Press → to step to the next one.";
    }
    int place = message().map(all::indexOf).orElse(NONE);
    selectMessage(all.get((place + 1) % all.size()));
    return "";
  }

  public boolean isDown() {
    return script().isDown(server());
  }

  public boolean isIsolated() {
    return script().isolated().contains(server());
  }

  /** True if the application proposes at a peer, and false if clients send requests. */
  public boolean proposes() {
    return session().cluster().calls().isEmpty();
  }

  // ---- the commands ----

  /** Sends a client's call such as {@code put k a}, or proposes a value at the selected peer. */
  public String request(String text) {
    if (proposes() && isDown()) {
      return name() + " has crashed. Select another peer.";
    }
    try {
      return addStep(
          session().request(text, server(), run(), player.now().index(), player.micros()));
    } catch (IllegalArgumentException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** Why the selected server can't crash or restart; "" if it can. */
  public String crashObstacle() {
    LiveCluster cluster = session().cluster();
    if (!cluster.mayCrash(server())) {
      return "This lab assumes that " + name() + " never crashes.";
    } else if (isDown() && !cluster.mayRestart(server())) {
      return "In this lab, a crashed server stays down. Rewind to before the crash instead.";
    }
    return "";
  }

  public String crashOrRestart() {
    String obstacle = crashObstacle();
    if (!obstacle.isEmpty()) {
      return obstacle;
    }
    server = server();
    if (isDown()) {
      return addStep(LiveStep.restart(server));
    }
    return addStep(
        session().cluster().mayRestart(server) ? LiveStep.crash(server) : LiveStep.kill(server));
  }

  /** Cuts the selected server off from the other servers, or reconnects it. */
  public String isolateOrHeal() {
    server = server();
    SortedSet<Integer> isolated = script().isolated();
    if (!isolated.remove(server)) {
      isolated.add(server);
    }
    return addStep(isolated.isEmpty() ? LiveStep.heal() : LiveStep.cutOff(isolated));
  }

  private String addStep(LiveStep step) {
    player.branch(session().with(step, player.micros(), run().trace()), true);
    return "";
  }

  /** Drops the selected message, or delays it by a second if {@code drop} is false. */
  public String interfere(boolean drop) {
    Flight flight = message().orElse(null);
    if (flight == null) {
      return "Select a message first: click it, or press M.";
    }
    TraceEvent sent = run().event(flight.arrow().start());
    long now = player.micros();
    message = NONE;
    player.branch(
        drop
            ? session().dropping(sent, now, run().trace())
            : session().delaying(sent, now, run().trace()),
        false);
    return "";
  }

  public String name() {
    return run().laneName(server());
  }

  /** One line on what the user can do next. */
  public String advice() {
    if (player.isBehind()) {
      return "Computing the run…";
    }
    Optional<Flight> selected = message();
    if (selected.isPresent()) {
      return "Selected: %s. X drops it, L delays it by a second, and Space continues."
          .formatted(ClusterHeadlines.describe(selected.get().arrow(), run()));
    }
    String state = player.isPlaying() ? "No invariant is violated. " : "Paused: Space continues. ";
    return state + suggestion();
  }

  /** Guides a new user through a request, a crash and a partition. */
  private String suggestion() {
    List<LiveScript.Planned> steps = script().steps();
    if (steps.isEmpty()) {
      return proposes() ? "Try this: propose a value (R)." : "Try this: send a request (R).";
    } else if (steps.size() == 1 && steps.get(0).step().kind() == LiveStep.Kind.START) {
      return "Now click another peer, and propose there before the first value is chosen.";
    } else if (steps.stream().allMatch(it -> it.step().kind() == LiveStep.Kind.REQUEST)) {
      return beforeFirstFault();
    } else if (isDown() && crashObstacle().isEmpty()) {
      return "Watch the others, then restart %s (C) with its disk.".formatted(name());
    } else if (isIsolated()) {
      return "Send a request (R) while %s is cut off, then heal it (I).".formatted(name());
    } else if (steps.stream().noneMatch(it -> it.step().kind() == LiveStep.Kind.CUTOFF)) {
      return "Try this: click a server and isolate it (I), or click a message and drop it (X).";
    }
    return "Click a server or a message to select it.";
  }

  private String beforeFirstFault() {
    Protocol protocol = Protocol.of(run());
    int index = player.now().index();
    NodeState selected = protocol.node(index, server());
    if (selected.leads() && selected.log().stream().anyMatch(cell -> !cell.decided())) {
      return "%s has the request. Crash it now (C), and watch its successor.".formatted(name());
    }
    for (int lane = 0; lane < run().laneNames().size(); lane++) {
      if (run().isClient(lane) && !protocol.node(index, lane).role().isEmpty()) {
        return "Watch the request. If a server rejects it, as followers do, the client tries another.";
      }
    }
    return "Try this: send another request (R), and crash a server (C) before it completes.";
  }
}
