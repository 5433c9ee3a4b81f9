/**
 * The parts that every screen shows a run with: its diagram, headline and proof cards.
 *
 * <p>Imports {@code diagnose}, {@code trace}, {@code visualizer.branch}, {@code
 * visualizer.cluster}, {@code visualizer.drawing}, {@code visualizer.drawing.canvas}, {@code
 * visualizer.drawing.layout}, {@code visualizer.drawing.panes}, {@code visualizer.overview}, {@code
 * visualizer.playback}, {@code visualizer.playback.file}, {@code visualizer.playback.narration},
 * {@code visualizer.playback.protocol}, {@code visualizer.playback.selection}, {@code
 * visualizer.playback.source}, {@code visualizer.playback.state}, {@code visualizer.steps}, {@code
 * visualizer.view.widgets}.
 *
 * <pre>{@code
 * lanes.show(OpenRun.of(timeline));
 * }</pre>
 */
package paxoslab.visualizer.view.run;
