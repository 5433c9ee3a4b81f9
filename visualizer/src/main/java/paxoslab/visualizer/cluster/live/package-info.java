/**
 * The state of the cluster view, which needs no screen: the playhead, and the user's commands in a
 * live run.
 *
 * <p>Imports {@code bundle}, {@code child}, {@code cli.common}, {@code course}, {@code debug},
 * {@code diagnose}, {@code explore}, {@code host}, {@code lab}, {@code runner}, {@code sim}, {@code
 * solution}, {@code store}, {@code trace}, {@code visualizer.branch}, {@code visualizer.cluster},
 * {@code visualizer.playback}, {@code visualizer.playback.narration}, {@code
 * visualizer.playback.protocol}, {@code visualizer.playback.source}, {@code visualizer.steps},
 * {@code wire}.
 *
 * <pre>{@code
 * LiveSession session = LiveSession.start(new LiveSession.Setup("raft", 5, null, null), root);
 * }</pre>
 */
package paxoslab.visualizer.cluster.live;
