/**
 * Hosts a node in this JVM: implements its {@code Env}, disk and waits, and enforces the limits.
 *
 * <p>{@link paxoslab.host.local.LocalHosts} makes the hosts of a run. A {@link
 * paxoslab.host.local.LocalHost} is one incarnation of a node, from its constructor to its crash.
 *
 * <p>Imports {@code guard}, {@code host}, {@code host.node}, {@code rules}, {@code solution},
 * {@code wire}.
 *
 * <pre>{@code
 * HostFactory local = new LocalHosts(solution);
 * }</pre>
 */
package paxoslab.host.local;
