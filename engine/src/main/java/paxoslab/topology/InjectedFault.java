package paxoslab.topology;

import paxoslab.trace.NetworkCut;
import paxoslab.trace.TraceEvent;

/** A fault of a node or of the network that lasts for some time, unlike the loss of one message. */
public sealed interface InjectedFault {
  /** The event at which it began. */
  TraceEvent start();

  /** A fault that keeps one node from running. */
  sealed interface OfNode extends InjectedFault {
    default int node() {
      return start().peer();
    }
  }

  /** A fault that drops or holds back messages until the network heals. */
  sealed interface OfNetwork extends InjectedFault {
    /** True if it keeps a request, or else a reply, from passing between two distinct nodes. */
    boolean blocks(int from, int to, boolean isRequest);
  }

  /** The node is down until it restarts. */
  record Crash(TraceEvent start) implements OfNode {}

  /** The node's messages, timers and syncs wait until it resumes or crashes. */
  record Pause(TraceEvent start) implements OfNode {}

  /** The node receives no requests, but still gets replies. */
  record Deafness(TraceEvent start) implements OfNetwork {
    @Override
    public boolean blocks(int from, int to, boolean isRequest) {
      return isRequest && to == start.peer();
    }
  }

  /** One direction of a link holds its messages back, and releases them when it opens. */
  record Clog(TraceEvent start, int from, int to) implements OfNetwork {
    @Override
    public boolean blocks(int sender, int receiver, boolean isRequest) {
      return sender == from && receiver == to;
    }
  }

  /**
   * A partition, or one direction of a link, drops messages.
   *
   * @param peers the number of servers; the nodes after them are clients
   */
  record CutLinks(TraceEvent start, NetworkCut links, int peers) implements OfNetwork {
    @Override
    public boolean blocks(int from, int to, boolean isRequest) {
      if (links instanceof NetworkCut.OneWay link) {
        return link.from() == from && link.to() == to;
      } else if (links instanceof NetworkCut.Unknown || spares(from) || spares(to)) {
        return false;
      }
      return links.groups().stream().noneMatch(side -> side.contains(from) && side.contains(to));
    }

    /** True for a client that a partition doesn't name, and that therefore reaches every node. */
    public boolean spares(int node) {
      return node >= peers && links.groupOf(node) < 0;
    }

    public boolean isOneWay() {
      return links instanceof NetworkCut.OneWay;
    }
  }
}
