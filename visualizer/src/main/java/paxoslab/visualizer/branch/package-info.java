/**
 * What if: at any event of a run, lets a message arrive now, or late, or never, and plays on from
 * there with the solution's real code. The branches of a run form a tree, and each is a trace that
 * can be saved and played again.
 *
 * <p>A branch is played from the beginning, with the choices of the run that it leaves, of which
 * those about one message are changed; so it is the same up to there, and what is new in it takes
 * the default: no loss, a millisecond on its way.
 *
 * <p>Runs by hand begin with peers that were just created; each thing that somebody does there
 * makes a branch, so that it can be taken back.
 *
 * <p>Needs no screen.
 *
 * <p>Imports {@code config}, {@code diagnose}, {@code explore}, {@code faults}, {@code host},
 * {@code rules}, {@code runner}, {@code sim}, {@code solution}, {@code store}, {@code trace},
 * {@code visualizer.drawing.layout}, {@code visualizer.playback}, {@code visualizer.playback.file},
 * {@code visualizer.playback.narration}, {@code visualizer.playback.protocol}, {@code
 * visualizer.playback.selection}, {@code visualizer.playback.source}, {@code
 * visualizer.playback.state}, {@code wire}.
 *
 * <pre>{@code
 * WhatIf whatIf = WhatIf.of(trace, SolutionFinder.find("reference", root));
 * InFlight message = whatIf.original().at(17).waiting().get(0);
 * Branch branch = whatIf.play(whatIf.original(), message.ends().get(1));
 * TraceWriter.write(Path.of("branch.jsonl"), branch.trace());
 * }</pre>
 */
package paxoslab.visualizer.branch;
