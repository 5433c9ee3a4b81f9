/**
 * The invariants that check every message of a run. {@link RaftLaws} lists them in order.
 *
 * <p>An invariant can't read a server's fields. It infers the server's state from messages and disk
 * writes, and must never fail a correct server. The classes share these terms:
 *
 * <ul>
 *   <li>A {@code Law} declares an invariant, and registers a handler for each kind of event. A
 *       {@code stalls} handler runs only after a test has failed without a violation, for example
 *       by a timeout, and looks for the reason.
 *   <li>A {@code Moment} is one event at one node. Its method {@code breaks} reports a violation,
 *       and {@code explains} reports one only if the mistake later does harm.
 *   <li>The <i>proof</i> of a violation is the list of moments that its report shows. {@code step}
 *       gives a moment a caption, and {@code cause} also marks it as the one that contains the bug.
 *       In a caption, <code>{p}</code> is the node, and <code>{other}</code> is the message's other
 *       end.
 *   <li>A {@code Place} is an entry's index and term. {@code ServerLogs} reconstructs the logs from
 *       messages, and identifies a client's operation by the list of its clientId and opId.
 * </ul>
 *
 * <p>After a test has paused a server or slowed its disk, the simulator ignores a violation if the
 * invariant has read the clock at the same event. So the order of conditions matters where one of
 * them calls {@code time} or {@code millisSince}.
 */
package raft.invariants;
