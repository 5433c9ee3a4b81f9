/**
 * Derives from a run's events which nodes are up, and which can reach which. Reports, invariants
 * and diagrams all ask this package, so they agree with the simulator and with each other.
 *
 * <p>Imports {@code trace}.
 *
 * <pre>{@code
 * ActiveFaults faults = new FaultHistory(trace.events(), trace.header().peers()).atEnd();
 * boolean isServed = faults.canCall(client, 0);
 * }</pre>
 */
package paxoslab.topology;
