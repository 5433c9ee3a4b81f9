/**
 * The commands {@code view} and {@code export}. Only {@code view} starts JavaFX; {@code export}
 * works without a screen.
 *
 * <p>Imports {@code child}, {@code cli.common}, {@code config}, {@code course}, {@code diagnose},
 * {@code explore}, {@code junit}, {@code lab}, {@code os}, {@code report}, {@code solution}, {@code
 * store}, {@code trace}, {@code util.files}, {@code visualizer.branch}, {@code visualizer.cluster},
 * {@code visualizer.cluster.live}, {@code visualizer.drawing.canvas}, {@code visualizer.gallery},
 * {@code visualizer.image}, {@code visualizer.playback}, {@code visualizer.playback.file}, {@code
 * visualizer.playback.source}, {@code visualizer.release}, {@code visualizer.view}.
 *
 * <pre>{@code
 * ./lab view A07 --at 11
 * }</pre>
 */
package paxoslab.visualizer.commands;
