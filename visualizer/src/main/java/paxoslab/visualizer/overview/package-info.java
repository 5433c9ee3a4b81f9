/**
 * Shows a whole run as rows over time, from which the user chooses a part to replay. The rows are
 * Paxos instances, or clients and servers or their groups. Needs no screen.
 *
 * <p>Imports {@code lab}, {@code topology}, {@code trace}, {@code visualizer.chapters}, {@code
 * visualizer.drawing.canvas}, {@code visualizer.playback}, {@code visualizer.playback.ballots},
 * {@code visualizer.playback.state}, {@code wire}.
 *
 * <pre>{@code
 * Drawing drawing = OverviewLayout.ofScreen(RunOverview.of(timeline), frame, measure, 0).draw();
 * }</pre>
 */
package paxoslab.visualizer.overview;
