/**
 * Draws any trace as servers on a ring with moving messages, without a screen. {@link
 * paxoslab.visualizer.cluster.RunAnimation} maps screen time to moments of the run, and {@link
 * paxoslab.visualizer.cluster.ClusterDrawing} draws one moment. {@link
 * paxoslab.visualizer.cluster.RingSlide} draws a lecture's slide.
 *
 * <p>Imports {@code check.ballots}, {@code debug}, {@code diagnose}, {@code lab}, {@code rules},
 * {@code sim}, {@code topology}, {@code trace}, {@code visualizer.chapters}, {@code
 * visualizer.drawing.canvas}, {@code visualizer.drawing.layout}, {@code visualizer.drawing.logs},
 * {@code visualizer.playback}, {@code visualizer.playback.ballots}, {@code
 * visualizer.playback.file}, {@code visualizer.playback.narration}, {@code
 * visualizer.playback.protocol}, {@code visualizer.playback.source}, {@code
 * visualizer.playback.state}, {@code visualizer.steps}, {@code wire}.
 *
 * <pre>{@code
 * PlaybackMoment moment = RunAnimation.of(timeline).atSecond(2.5);
 * }</pre>
 */
package paxoslab.visualizer.cluster;
