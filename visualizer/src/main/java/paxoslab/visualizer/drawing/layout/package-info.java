/**
 * Decides which events of a run a diagram shows, at which step, and where.
 *
 * <p>Imports {@code lab}, {@code trace}, {@code visualizer.drawing.canvas}, {@code
 * visualizer.playback}, {@code visualizer.playback.ballots}, {@code visualizer.playback.file},
 * {@code visualizer.playback.narration}, {@code visualizer.playback.protocol}, {@code
 * visualizer.playback.selection}, {@code visualizer.playback.state}, {@code wire}.
 *
 * <pre>{@code
 * Content excerpt = new Content.Excerpt(events);
 * double column = Axis.of(timeline, events, Set.of()).at(11);
 * }</pre>
 */
package paxoslab.visualizer.drawing.layout;
