/**
 * Derives from a trace of Paxos how each acceptor voted, and what each proposer knew.
 *
 * <p>Imports {@code check.ballots}, {@code rules}, {@code trace}, {@code visualizer.playback},
 * {@code visualizer.playback.state}, {@code wire}.
 *
 * <pre>{@code
 * int quorum = Votes.of(run).quorum();
 * boolean adopts = Proposers.of(run).adopts(11);
 * }</pre>
 */
package paxoslab.visualizer.playback.ballots;
