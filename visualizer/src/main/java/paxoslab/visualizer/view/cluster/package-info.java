/**
 * The screen of the cluster view: its buttons, keys and animation.
 *
 * <p>Imports {@code debug}, {@code explore}, {@code store}, {@code trace}, {@code
 * visualizer.cluster}, {@code visualizer.cluster.live}, {@code visualizer.drawing.canvas}, {@code
 * visualizer.drawing.panes}, {@code visualizer.playback}, {@code visualizer.playback.narration},
 * {@code visualizer.playback.source}, {@code visualizer.steps}, {@code visualizer.view.run}, {@code
 * visualizer.view.widgets}.
 *
 * <pre>{@code
 * ClusterView view = new ClusterView(player, window);
 * }</pre>
 */
package paxoslab.visualizer.view.cluster;
