package paxoslab.net;

import static paxoslab.child.Codec.INT;

import paxoslab.child.Codec;

/**
 * Identifies an RPC across all processes of a run.
 *
 * @param node the server whose process contains the caller
 * @param incarnation the number of the caller's {@link Incarnation}
 * @param host the caller's number within that incarnation
 * @param number the call's number among the caller's calls
 */
record CallId(int node, int incarnation, int host, int number) {
  static final Codec<CallId> CODEC = Codec.record(CallId.class, INT, INT, INT, INT);
}
