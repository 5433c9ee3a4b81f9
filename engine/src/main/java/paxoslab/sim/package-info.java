/**
 * The simulated world: virtual time, the network, faults, and every choice. Owns the run loop.
 *
 * <p>A {@link paxoslab.sim.World} gives hosts stimuli in the order of virtual time and turns their
 * effects into trace events. All random choices come from one {@link paxoslab.sim.Choices}, keyed
 * by their subject.
 *
 * <p>Imports {@code host}, {@code rules}, {@code topology}, {@code trace}, {@code wire}.
 *
 * <pre>{@code
 * world.partition("0 2 | 1 3 | 4");
 * world.start(1, 0, new Value.Text("x"));
 * world.run(3_000_000); // three seconds of virtual time
 * }</pre>
 */
package paxoslab.sim;
