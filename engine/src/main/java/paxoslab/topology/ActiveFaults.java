package paxoslab.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import paxoslab.topology.InjectedFault.Clog;
import paxoslab.topology.InjectedFault.Crash;
import paxoslab.topology.InjectedFault.CutLinks;
import paxoslab.topology.InjectedFault.Deafness;
import paxoslab.topology.InjectedFault.OfNetwork;
import paxoslab.topology.InjectedFault.Pause;
import paxoslab.trace.NetworkCut;
import paxoslab.trace.TraceEvent;

/**
 * The faults that are in force at one point of a run. {@link #after} is the only code that knows
 * which event begins or ends which fault.
 *
 * @param peers the number of servers; the nodes after them are clients
 * @param all the faults, oldest first
 */
public record ActiveFaults(int peers, List<InjectedFault> all) {
  /** The state before a run's first event. */
  public static ActiveFaults none(int peers) {
    return new ActiveFaults(peers, List.of());
  }

  /** True for a partition, cut, heal, clog or deafness, even if it changes nothing. */
  public static boolean isNetworkEvent(TraceEvent event) {
    return event instanceof TraceEvent.Partition
        || event instanceof TraceEvent.Heal
        || event instanceof TraceEvent.Deaf
        || event instanceof TraceEvent.Clog;
  }

  /** True for a partition or a heal, as opposed to the change of one link or node. */
  public static boolean concernsWholeNetwork(TraceEvent event) {
    return event instanceof TraceEvent.Heal
        || (event instanceof TraceEvent.Partition partition
            && !(partition.cut() instanceof NetworkCut.OneWay));
  }

  /** The state after the next event; this very object if the event changes nothing. */
  public ActiveFaults after(TraceEvent event) {
    if (event instanceof TraceEvent.Kill) {
      return without(ofNode(Pause.class, event)).with(new Crash(event), ofNode(Crash.class, event));
    } else if (event instanceof TraceEvent.Restart) {
      return without(ofNode(Crash.class, event));
    } else if (event instanceof TraceEvent.Heal) {
      return without(OfNetwork.class::isInstance);
    } else if (event instanceof TraceEvent.Deaf change) {
      Predicate<InjectedFault> same = ofNode(Deafness.class, event);
      return change.deaf() ? with(new Deafness(event), same) : without(same);
    } else if (event instanceof TraceEvent.Partition partition) {
      return afterCut(new CutLinks(event, partition.cut(), peers));
    } else if (event instanceof TraceEvent.Clog link) {
      Predicate<InjectedFault> same =
          fault ->
              fault instanceof Clog clog && clog.from() == link.from() && clog.to() == link.to();
      return link.clogged() ? with(new Clog(event, link.from(), link.to()), same) : without(same);
    } else if (event instanceof TraceEvent.Pause) {
      return with(new Pause(event), ofNode(Pause.class, event));
    } else if (event instanceof TraceEvent.Resume) {
      return without(ofNode(Pause.class, event));
    }
    return this;
  }

  private ActiveFaults afterCut(CutLinks cut) {
    if (cut.isOneWay()) {
      return with(
          cut, fault -> fault instanceof CutLinks other && other.links().equals(cut.links()));
    }
    ActiveFaults joined = without(CutLinks.class::isInstance);
    return separatesNodes(cut) ? joined.with(cut, _ -> false) : joined;
  }

  /** False for a partition that puts all nodes on one side. */
  private boolean separatesNodes(CutLinks partition) {
    return !(partition.links() instanceof NetworkCut.Sides sides)
        || sides.withIsolatedServers(IntStream.range(0, peers).boxed().toList()).groups().size()
            > 1;
  }

  private static Predicate<InjectedFault> ofNode(Class<?> kind, TraceEvent event) {
    return fault -> kind.isInstance(fault) && fault.start().peer() == event.peer();
  }

  /** Adds a fault, unless the same one has begun earlier. */
  private ActiveFaults with(InjectedFault fault, Predicate<InjectedFault> same) {
    if (all.stream().anyMatch(same)) {
      return this;
    }
    List<InjectedFault> more = new ArrayList<>(all);
    more.add(fault);
    return new ActiveFaults(peers, List.copyOf(more));
  }

  private ActiveFaults without(Predicate<InjectedFault> ended) {
    List<InjectedFault> rest = all.stream().filter(ended.negate()).toList();
    return rest.size() == all.size() ? this : new ActiveFaults(peers, rest);
  }

  /** The crash since which a node is down. */
  public Optional<InjectedFault> crashOf(int node) {
    return find(Crash.class, node);
  }

  public boolean isDown(int node) {
    return crashOf(node).isPresent();
  }

  public boolean isDeaf(int node) {
    return find(Deafness.class, node).isPresent();
  }

  private Optional<InjectedFault> find(Class<?> kind, int node) {
    for (InjectedFault fault : all) {
      if (kind.isInstance(fault) && fault.start().peer() == node) {
        return Optional.of(fault);
      }
    }
    return Optional.empty();
  }

  /** True while any link is cut or clogged, or any node is deaf. */
  public boolean hasNetworkFault() {
    for (InjectedFault fault : all) {
      if (fault instanceof OfNetwork) {
        return true;
      }
    }
    return false;
  }

  /**
   * The oldest fault that drops or holds back a request, or else a reply, whether or not the two
   * nodes are running. A node always reaches itself.
   */
  public Optional<InjectedFault> networkObstacle(int from, int to, boolean isRequest) {
    for (InjectedFault fault : all) {
      if (from != to && fault instanceof OfNetwork network && network.blocks(from, to, isRequest)) {
        return Optional.of(fault);
      }
    }
    return Optional.empty();
  }

  /** As {@link #networkObstacle}, but without the clogs, which drop nothing. */
  public boolean drops(int from, int to, boolean isRequest) {
    return without(Clog.class::isInstance).networkObstacle(from, to, isRequest).isPresent();
  }

  /** The fault that keeps a call from getting its reply now; empty if there is none. */
  public Optional<InjectedFault> obstacleToCall(int caller, int receiver) {
    return crashOf(receiver)
        .or(() -> networkObstacle(caller, receiver, /* isRequest= */ true))
        .or(() -> networkObstacle(receiver, caller, /* isRequest= */ false))
        .or(() -> find(Pause.class, receiver));
  }

  public boolean canCall(int caller, int receiver) {
    return obstacleToCall(caller, receiver).isEmpty();
  }

  /** True if a live server can call a majority of a group, to which it may belong itself. */
  public boolean reachesMajority(int server, List<Integer> group) {
    long reached = group.stream().filter(member -> canCall(server, member)).count();
    return !isDown(server) && 2 * reached > group.size();
  }

  /** As {@link #reachesMajority(int, List)}, for the group of all servers. */
  public boolean reachesMajority(int server) {
    return reachesMajority(server, IntStream.range(0, peers).boxed().toList());
  }
}
