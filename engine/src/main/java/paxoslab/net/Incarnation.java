package paxoslab.net;

import static paxoslab.child.Codec.BOOL;
import static paxoslab.child.Codec.INT;
import static paxoslab.child.Codec.LONG;

import java.util.List;
import paxoslab.child.Codec;
import paxoslab.child.HostCodecs;
import paxoslab.host.NodeList;
import paxoslab.host.Stimulus;

/**
 * One lifetime of a server's memory in a run of real processes. A restart that loses the memory
 * begins a new incarnation. A restart that restores it continues the same incarnation in a new
 * process.
 *
 * <p>The process has several <i>hosts</i>, each of which runs one node of the student's code: the
 * server, and any clients that execute the operations requested there.
 *
 * @param servers the number of servers in the run
 * @param store true for a store's servers, false for plain Paxos peers
 * @param node the server's index
 * @param number unique within the run; the first incarnations have their servers' indexes
 * @param seed the seed of the server's random numbers
 * @param firstStimulus the server's first stimulus: its creation, or a restart with its disk
 */
record Incarnation(
    int servers, boolean store, int node, int number, long seed, Stimulus firstStimulus) {
  static final Codec<Incarnation> CODEC =
      Codec.record(Incarnation.class, INT, BOOL, INT, INT, LONG, HostCodecs.STIMULUS);

  /** The incarnation of a new server. */
  Incarnation(int servers, boolean store, int node, int number, long seed) {
    this(servers, store, node, number, seed, new Stimulus.Created());
  }

  /** The number of the server's host in its process; its clients follow. */
  static final int SERVER_HOST = 0;

  /** The nodes that a host knows: all servers and, in a store, one client named after the host. */
  NodeList knownNodes(int host) {
    return store
        ? new NodeList(NodeList.store(servers, 1).names(), List.of(clientId(host)))
        : NodeList.peers(servers);
  }

  /** A host's index among the nodes that it knows. */
  int nodeIndex(int host) {
    return host == SERVER_HOST ? node : servers;
  }

  /** A client's id, which is unique within the run. */
  String clientId(int host) {
    return "c" + number + (host <= 1 ? "" : "-" + host);
  }
}
