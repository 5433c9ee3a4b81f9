/**
 * Connects a run to the student's code: the line of each event, the line that a violation points
 * to, and the statements around it.
 *
 * <p>Imports {@code cli.common}, {@code cli.run}, {@code config}, {@code diagnose}, {@code faults},
 * {@code lab}, {@code rules}, {@code runner}, {@code solution}, {@code store}, {@code trace},
 * {@code visualizer.playback}, {@code visualizer.playback.file}, {@code wire}.
 *
 * <pre>{@code
 * RunSources code = RunSources.find(run.trace().header());
 * Optional<Blame> line = Blame.of(finding, run, code);
 * }</pre>
 */
package paxoslab.visualizer.playback.source;
