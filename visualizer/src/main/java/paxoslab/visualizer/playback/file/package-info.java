/**
 * The files that the visualizer opens: a trace, a saved page that contains one, and a lecturer's
 * notes.
 *
 * <p>Imports {@code config}, {@code diagnose}, {@code intake}, {@code os}, {@code report}, {@code
 * rules}, {@code trace}, {@code util.files}, {@code wire}.
 *
 * <pre>{@code
 * Timeline run = new Timeline(TraceFile.open(path).trace(), Notes.of(path));
 * }</pre>
 */
package paxoslab.visualizer.playback.file;
