/**
 * The looks of a space-time diagram, as a list of marks with coordinates and colours.
 *
 * <p>One model for every picture: the window paints it on its canvas, the export into an image, and
 * tests look at the marks. Needs no screen.
 *
 * <p>Imports {@code diagnose}, {@code lab}, {@code rules}, {@code topology}, {@code trace}, {@code
 * visualizer.drawing.canvas}, {@code visualizer.drawing.layout}, {@code visualizer.drawing.logs},
 * {@code visualizer.drawing.panes}, {@code visualizer.overview}, {@code visualizer.playback},
 * {@code visualizer.playback.ballots}, {@code visualizer.playback.file}, {@code
 * visualizer.playback.narration}, {@code visualizer.playback.protocol}, {@code
 * visualizer.playback.selection}, {@code visualizer.playback.source}, {@code
 * visualizer.playback.state}, {@code wire}.
 *
 * <pre>{@code
 * DrawingOptions frame = DrawingOptions.of(1920, 1080, Theme.DARK);
 * Drawing drawing = new Diagram(timeline, measure).draw(frame, 11);
 * }</pre>
 */
package paxoslab.visualizer.drawing;
