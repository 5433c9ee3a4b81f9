/**
 * Draws source lines in place of a run's lanes.
 *
 * <p>Imports {@code visualizer.drawing.canvas}, {@code visualizer.playback.source}.
 *
 * <pre>{@code
 * Drawing lines = CodeDrawing.render(snippet, frame, measure);
 * }</pre>
 */
package paxoslab.visualizer.drawing.panes;
