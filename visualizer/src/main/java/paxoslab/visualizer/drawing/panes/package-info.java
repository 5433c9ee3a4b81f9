/**
 * The drawings of a run that have no lanes: its overview, and the student's lines.
 *
 * <p>Imports {@code trace}, {@code visualizer.drawing.canvas}, {@code visualizer.playback}, {@code
 * visualizer.playback.narration}, {@code visualizer.playback.source}.
 *
 * <pre>{@code
 * Drawing track = new Overview(run).draw(frame, index, Set.of());
 * }</pre>
 */
package paxoslab.visualizer.drawing.panes;
