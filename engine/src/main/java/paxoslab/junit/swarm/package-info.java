/**
 * The cycles and faults of a {@link paxoslab.junit.Swarm}. Knows no protocol, and is not for test
 * authors.
 *
 * <p>A replay repeats the draws of {@link paxoslab.junit.swarm.SwarmRandom} from the trace's seed,
 * so changing their order breaks stored traces. Add a fault as a new {@code SwarmExtra} instead: it
 * is switched on by a keyed choice, which older traces don't have.
 *
 * <p>Imports {@code lab}, {@code scenario}, {@code sim}, {@code trace}, {@code wire}.
 *
 * <pre>{@code
 * SwarmNetwork network = new SwarmNetwork(world, supervisor, player);
 * new SwarmRun(network, workload, groups, crashing, random).run(Set.of());
 * }</pre>
 */
package paxoslab.junit.swarm;
