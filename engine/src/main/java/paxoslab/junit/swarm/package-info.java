/**
 * The cycles and faults of a {@link paxoslab.junit.Swarm}. Knows no protocol, and is not for test
 * authors.
 *
 * <p>A run follows from the draws of {@link paxoslab.junit.swarm.SwarmRandom}, so changing their
 * order changes which bugs the default seeds detect. A new {@code SwarmExtra} keeps that order,
 * because a keyed choice switches it on.
 *
 * <p>Imports {@code lab}, {@code scenario}, {@code sim}, {@code trace}, {@code wire}.
 *
 * <pre>{@code
 * SwarmNetwork network = new SwarmNetwork(world, supervisor, player);
 * new SwarmRun(network, workload, groups, crashing, random).run(Set.of());
 * }</pre>
 */
package paxoslab.junit.swarm;
