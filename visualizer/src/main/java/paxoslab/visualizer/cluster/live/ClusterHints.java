package paxoslab.visualizer.cluster.live;

import java.util.List;
import java.util.Optional;
import paxoslab.explore.LiveScript;
import paxoslab.explore.LiveStep.Kind;
import paxoslab.visualizer.cluster.ClusterHeadlines;
import paxoslab.visualizer.cluster.Flight;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * Writes the hint line of a live cluster. It suggests a command based on the user's commands so
 * far, and so guides a new user through requests, crashes and partitions.
 */
public record ClusterHints(ClusterPlayer player, ClusterCommands commands) {
  /** One line on what the user can do next. */
  public String line() {
    if (player.isBehind()) {
      return "Computing the run…";
    }
    Optional<Flight> selected = commands.selectedMessage();
    if (selected.isPresent()) {
      return "Selected: %s. X drops it, Shift+X delays it by a second, and Space continues."
          .formatted(ClusterHeadlines.describe(selected.get().arrow(), run()));
    }
    if (!player.isPlaying()) {
      return "Paused: Space continues. " + suggestion();
    }
    LectureCode lecture = player.session().orElseThrow().lecture();
    boolean checksAll = lecture == null || lecture.tolerated().isEmpty();
    return (checksAll ? "No invariant is violated. " : "") + suggestion();
  }

  private Timeline run() {
    return player.run().timeline();
  }

  private String suggestion() {
    LiveScript script = commands.script();
    List<Kind> kinds = script.steps().stream().map(timed -> timed.step().kind()).toList();
    if (kinds.isEmpty()) {
      String first = commands.proposesAtPeers() ? "propose a value" : "send a request";
      return "Try this: %s (R), or click a server to see its state.".formatted(first);
    } else if (kinds.equals(List.of(Kind.START))) {
      return "Now click another peer, and propose there before the first value is chosen.";
    } else if (kinds.stream().allMatch(kind -> kind == Kind.REQUEST || kind == Kind.REDIRECT)) {
      return beforeFirstFault();
    }
    long timedOut =
        script.steps().stream()
            .filter(timed -> timed.step().kind() == Kind.TIMEOUT && timed.at() == player.micros())
            .map(timed -> timed.step().peer())
            .distinct()
            .filter(lane -> !commands.node(lane).leads())
            .count();
    if (timedOut > 0) {
      return afterTimeouts(timedOut);
    } else if (commands.network().isPartitioned()) {
      return "Send two requests (R), then heal (H). To move a node to the other side, click it.";
    }
    for (int lane : run().peerLanes()) {
      if (commands.isDown(lane) && commands.crashObstacle(lane).isEmpty()) {
        return "Watch the others, then click %s and restart it with its disk."
            .formatted(run().laneName(lane));
      }
    }
    return "Try this: drag a line across the ring to partition it, or click a link or a message.";
  }

  /**
   * Explains how to cause a split vote. All servers that aren't candidates vote for the first
   * candidate, so they must be too few to give it a majority.
   */
  private String afterTimeouts(long candidates) {
    Protocol protocol = Protocol.of(run());
    if (protocol.hasPhases() || protocol.logTerms().isEmpty()) {
      return "Other servers can time out at the same moment: select one, and press J.";
    }
    List<Integer> servers = run().peerLanes();
    long alive = servers.stream().filter(lane -> !commands.isDown(lane)).count();
    long candidatesNeeded = alive + 1 - servers.size() / 2 - candidates;
    if (candidatesNeeded <= 0) {
      return "No candidate can get a majority now, so the vote will split.";
    }
    long followers =
        servers.stream().map(commands::node).filter(node -> !node.down() && !node.leads()).count();
    return candidatesNeeded + candidates > followers
        ? "For a split vote, the leader must not vote: undo (Z), and crash it first."
        : "For a split vote, time out %d more now: click a follower, and press J."
            .formatted(candidatesNeeded);
  }

  private String beforeFirstFault() {
    NodeState selected = commands.node(commands.selectedServer());
    if (selected.leads() && selected.log().stream().anyMatch(cell -> !cell.decided())) {
      return "%s has the request. Crash it now (C), and watch its successor."
          .formatted(commands.selectedServerName());
    }
    for (int lane = 0; lane < run().laneNames().size(); lane++) {
      if (run().isClient(lane) && !commands.node(lane).role().isEmpty()) {
        return "Watch the request. If a server rejects it, as followers do, the client tries another.";
      }
    }
    return "Try this: crash a server (C), or drag a line across the ring to partition it.";
  }
}
