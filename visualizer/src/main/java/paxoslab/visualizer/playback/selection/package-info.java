/**
 * Decides which events a diagram draws, and which a search highlights. Diagrams get their events
 * from {@link paxoslab.visualizer.playback.selection.EventSelection}.
 *
 * <p>Imports {@code rules}, {@code topology}, {@code trace}, {@code visualizer.playback}, {@code
 * visualizer.playback.ballots}, {@code visualizer.playback.narration}, {@code
 * visualizer.playback.protocol}, {@code visualizer.playback.state}, {@code wire}.
 *
 * <pre>{@code
 * BitSet drawn = EventSelection.of(run).forWholeRun();
 * List<Integer> found = EventQuery.parse("peer:p2 kind:promise", run).matches();
 * }</pre>
 */
package paxoslab.visualizer.playback.selection;
