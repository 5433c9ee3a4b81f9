/**
 * The debugger pane: the lines that a node ran at the selected event, its variables and their
 * history. {@link paxoslab.visualizer.view.debugger.DebuggerPane} is the entry point.
 *
 * <p>Imports {@code debug}, {@code diagnose}, {@code rules}, {@code trace}, {@code
 * visualizer.drawing}, {@code visualizer.drawing.canvas}, {@code visualizer.playback}, {@code
 * visualizer.playback.source}, {@code visualizer.view.run}, {@code visualizer.view.widgets}, {@code
 * wire}.
 *
 * <pre>{@code
 * debugger.show(run);
 * debugger.update(); // after the playhead has moved
 * }</pre>
 */
package paxoslab.visualizer.view.debugger;
