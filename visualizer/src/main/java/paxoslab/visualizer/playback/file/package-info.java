/**
 * The files that the visualizer opens: a trace, a saved page that contains one, and a lecturer's
 * notes.
 *
 * <p>Imports {@code config}, {@code diagnose}, {@code intake}, {@code os}, {@code report}, {@code
 * rules}, {@code trace}, {@code util.files}, {@code wire}.
 *
 * <pre>{@code
 * TraceFile file = TraceFile.open(path);
 * Timeline run = new Timeline(file.trace(), Notes.of(path, file));
 * }</pre>
 */
package paxoslab.visualizer.playback.file;
