package paxoslab.visualizer.playback;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import paxoslab.lab.Lab;
import paxoslab.lab.Role;
import paxoslab.topology.ActiveFaults;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;

/**
 * Decides what a replay shows while each replica group of a sharded service is one lane. The lane
 * of a group's first server then stands for all its servers.
 */
public final class GroupLanes {
  private GroupLanes() {}

  /** True for a sharded service, until the user asks for its servers. */
  public static boolean areUsed(Timeline run) {
    return run.folded() == run && run.hasGroups() && run.lab().flatMap(Lab::parts).isPresent();
  }

  /** The lane that stands for a node's group; its own if it is in none. */
  public static int laneOf(int node, Timeline run) {
    return run.group(node).map(group -> group.nodes().getFirst()).orElse(node);
  }

  public static boolean isInternal(Arrow message, Timeline run) {
    return run.group(message.from())
        .filter(group -> group.nodes().contains(message.to()))
        .isPresent();
  }

  /**
   * True for a server's event that is neither a fault nor part of a message that leaves its group.
   */
  public static boolean isInternal(int index, Timeline run) {
    TraceEvent event = run.event(index);
    if (run.group(run.lane(index)).isEmpty()
        || Origins.isCrashOrRestart(event)
        || ActiveFaults.isNetworkEvent(event)
        || event instanceof TraceEvent.Note) {
      return false;
    }
    int sent = run.sent(index) < 0 ? index : run.sent(index);
    return run.arrows().leaving(sent).allMatch(message -> isInternal(message, run));
  }

  /** True if a partition treats the servers of a group differently, so that no wall can show it. */
  public static boolean splitsGroup(Cut cut, Timeline run) {
    int[] sides = cut.sides(run);
    return run.peerLanes().stream().anyMatch(lane -> sides[lane] != sides[laneOf(lane, run)]);
  }

  /**
   * Names a group for a viewer who hasn't read the handout. The only group of its kind has the name
   * of its class, as in {@code master}. Any other has its own, as in {@code group g1}.
   */
  public static String titleOf(Header.Group group, Timeline run) {
    return kindOf(group, run).orElse("group " + group.name());
  }

  /** The kind of a group that is the only one of its kind, such as {@code master}. */
  public static Optional<String> kindOf(Header.Group group, Timeline run) {
    int position = run.trace().header().groups().indexOf(group);
    for (Role role : run.lab().map(Lab::servers).orElse(List.of())) {
      if (position == 0 && role.count() == 1) {
        String kind = role.className().replaceFirst("(?<=.)Server$", "");
        return Optional.of(kind.replaceAll("(?<=.)(?=\\p{Lu})", " ").toLowerCase(Locale.ROOT));
      } else if (role.count() == 0 || position < role.count()) {
        break;
      }
      position -= role.count();
    }
    return Optional.empty();
  }
}
