/**
 * The shapes, colours and fonts of a drawing, and the placement of its labels.
 *
 * <p>A {@link paxoslab.visualizer.drawing.canvas.Sketch} collects marks, and {@link
 * paxoslab.visualizer.drawing.canvas.Labels} finds free places for texts. The result is a {@link
 * paxoslab.visualizer.drawing.canvas.Drawing}, which the visualizer and the exports paint.
 *
 * <p>Imports {@code visualizer.playback}, {@code visualizer.playback.protocol}, {@code
 * visualizer.playback.state}, {@code wire}.
 *
 * <pre>{@code
 * Sketch sketch = new Sketch(DrawingOptions.of(1280, 720, Theme.DARK), measure);
 * sketch.line(new Point(0, 40), new Point(200, 40), 2, Theme.DARK.lane());
 * Drawing drawing = sketch.finish();
 * }</pre>
 */
package paxoslab.visualizer.drawing.canvas;
