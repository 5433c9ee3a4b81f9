/**
 * Divides a run into the steps that key presses show. Automatic playback, the cluster view and the
 * exports follow the same steps. A lecture's steps come from its notes, and those of any other run
 * from its events.
 *
 * <p>Imports {@code check.ballots}, {@code debug}, {@code diagnose}, {@code topology}, {@code
 * trace}, {@code visualizer.chapters}, {@code visualizer.drawing.canvas}, {@code
 * visualizer.drawing.layout}, {@code visualizer.drawing.logs}, {@code visualizer.overview}, {@code
 * visualizer.playback}, {@code visualizer.playback.ballots}, {@code visualizer.playback.file},
 * {@code visualizer.playback.narration}, {@code visualizer.playback.protocol}, {@code
 * visualizer.playback.selection}, {@code visualizer.playback.source}, {@code
 * visualizer.playback.state}, {@code wire}.
 *
 * <pre>{@code
 * Steps steps = Steps.of(run, LectureStops.of(run), RunSources.NONE);
 * String caption = steps.get(1).text().sentence();
 * }</pre>
 */
package paxoslab.visualizer.steps;
