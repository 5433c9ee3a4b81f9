/**
 * Divides a run into at most 25 chapters, and tells each in one sentence. A chapter ends where the
 * run's state changes, and every event is in exactly one. Needs no screen.
 *
 * <p>Imports {@code check.ballots}, {@code lab}, {@code topology}, {@code trace}, {@code
 * visualizer.playback}, {@code visualizer.playback.ballots}, {@code visualizer.playback.protocol},
 * {@code visualizer.playback.state}, {@code wire}.
 *
 * <pre>{@code
 * List<Chapter> chapters = RunChapters.of(timeline).all();
 * }</pre>
 */
package paxoslab.visualizer.chapters;
