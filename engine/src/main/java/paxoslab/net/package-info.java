/**
 * Runs the student's classes as real processes that communicate over TCP, on the machine's clock.
 *
 * <p>A {@link paxoslab.net.Reactor} feeds the hosts of one process with outside stimuli, and
 * executes their effects. {@link paxoslab.net.ServerMain} adds sockets and HTTP. The {@link
 * paxoslab.net.ClusterLauncher} controls each process through a {@link paxoslab.net.ServerProcess},
 * and injects faults. Each process writes its turns to disk before their messages leave it; {@link
 * paxoslab.net.TraceMerger} merges them into one trace, and {@link paxoslab.net.TurnReplay} replays
 * a server's turns.
 *
 * <p>Imports {@code child}, {@code host}, {@code host.local}, {@code os}, {@code rules}, {@code
 * sim}, {@code solution}, {@code trace}, {@code util.files}, {@code wire}.
 *
 * <pre>{@code
 * TurnReplay.Outcome outcome = TurnReplay.replayAll(Path.of("target/lab/run/1"), 1);
 * }</pre>
 */
package paxoslab.net;
