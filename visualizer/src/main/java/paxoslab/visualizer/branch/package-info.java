/**
 * What-if runs: delivers, delays or drops a message at any event of a run, and continues from there
 * with the solution's real code. The branches of a run form a tree, and each is a trace that can be
 * saved and replayed.
 *
 * <p>A branch runs from the beginning with its parent's choices, except those about one message, so
 * the two are identical up to that message. New messages get the default: no loss, and a latency of
 * a millisecond.
 *
 * <p>A manual run begins with new peers. Each action of the user creates a branch, so that it can
 * be undone.
 *
 * <p>Needs no screen.
 *
 * <p>Imports {@code child}, {@code config}, {@code debug}, {@code diagnose}, {@code explore},
 * {@code faults}, {@code host}, {@code rules}, {@code runner}, {@code sim}, {@code solution},
 * {@code store}, {@code topology}, {@code trace}, {@code visualizer.drawing.layout}, {@code
 * visualizer.playback}, {@code visualizer.playback.ballots}, {@code visualizer.playback.file},
 * {@code visualizer.playback.narration}, {@code visualizer.playback.protocol}, {@code
 * visualizer.playback.selection}, {@code visualizer.playback.source}, {@code
 * visualizer.playback.state}, {@code wire}.
 *
 * <pre>{@code
 * WhatIf whatIf = WhatIf.of(trace, SolutionFinder.find("reference", root));
 * InFlightMessage message = whatIf.original().optionsAt(17).waiting().get(0);
 * Branch branch = whatIf.branchFrom(whatIf.original(), message.fates().get(1));
 * TraceWriter.write(Path.of("branch.jsonl"), branch.trace());
 * }</pre>
 */
package paxoslab.visualizer.branch;
