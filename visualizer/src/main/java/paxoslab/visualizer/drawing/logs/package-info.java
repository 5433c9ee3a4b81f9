/**
 * Draws the table of the servers' logs, which stands beside the lanes and beside the ring.
 *
 * <p>Imports {@code topology}, {@code trace}, {@code visualizer.drawing.canvas}, {@code
 * visualizer.drawing.layout}, {@code visualizer.playback}, {@code visualizer.playback.narration},
 * {@code visualizer.playback.protocol}, {@code visualizer.playback.state}, {@code wire}.
 *
 * <pre>{@code
 * List<Integer> named = NamedPositions.of(run, index, content, violation);
 * LogTable table = LogTable.of(cells, index, servers, named, row, maxColumns);
 * }</pre>
 */
package paxoslab.visualizer.drawing.logs;
