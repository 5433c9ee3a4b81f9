/**
 * The start screen: recent runs, failed tests and the gallery's lectures.
 *
 * <p>Imports {@code cli.common}, {@code config}, {@code course}, {@code explore}, {@code junit},
 * {@code report}, {@code rules}, {@code solution}, {@code store}, {@code trace}, {@code
 * visualizer.branch}, {@code visualizer.cluster}, {@code visualizer.cluster.live}, {@code
 * visualizer.drawing}, {@code visualizer.drawing.canvas}, {@code visualizer.drawing.canvas}, {@code
 * visualizer.playback}, {@code visualizer.playback.file}, {@code visualizer.playback.narration},
 * {@code visualizer.playback.selection}, {@code visualizer.view.run}, {@code
 * visualizer.view.whatif}, {@code visualizer.view.widgets}.
 *
 * <pre>{@code
 * Optional<Path> next = CourseLectures.adjacent(file, gallery, FORWARDS);
 * }</pre>
 */
package paxoslab.visualizer.view.start;
