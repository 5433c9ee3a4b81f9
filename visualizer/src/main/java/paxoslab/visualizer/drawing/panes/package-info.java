/**
 * Draws the texts of an image: its title, and source lines in place of a run's lanes.
 *
 * <p>Imports {@code trace}, {@code visualizer.drawing.canvas}, {@code visualizer.playback}, {@code
 * visualizer.playback.narration}, {@code visualizer.playback.source}.
 *
 * <pre>{@code
 * Drawing lines = CodeDrawing.render(snippet, frame, measure);
 * }</pre>
 */
package paxoslab.visualizer.drawing.panes;
