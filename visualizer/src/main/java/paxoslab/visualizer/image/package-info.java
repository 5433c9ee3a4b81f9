/**
 * Pictures of a run in files, made without a screen.
 *
 * <p>Paints a {@link paxoslab.visualizer.drawing.canvas.Drawing} with Java2D, or writes it as SVG;
 * no toolkit is started.
 *
 * <p>Imports {@code cli.common}, {@code course.grading}, {@code diagnose}, {@code trace}, {@code
 * util.files}, {@code visualizer.branch}, {@code visualizer.chapters}, {@code visualizer.cluster},
 * {@code visualizer.drawing}, {@code visualizer.drawing.canvas}, {@code visualizer.drawing.layout},
 * {@code visualizer.drawing.panes}, {@code visualizer.overview}, {@code visualizer.playback},
 * {@code visualizer.playback.file}, {@code visualizer.playback.narration}, {@code
 * visualizer.playback.source}, {@code visualizer.playback.state}, {@code visualizer.steps}, {@code
 * wire}.
 *
 * <pre>{@code
 * new RunExporter(timeline, SnapshotOptions.DEFAULT).write(code, kind, file, percent -> {});
 * }</pre>
 */
package paxoslab.visualizer.image;
