/**
 * Writes the text that accompanies a diagram: labels, captions, the numbered steps of a proof,
 * milestones and slides.
 *
 * <p>Imports {@code check.ballots}, {@code check.store}, {@code diagnose}, {@code lab}, {@code
 * rules}, {@code trace}, {@code visualizer.playback}, {@code visualizer.playback.ballots}, {@code
 * visualizer.playback.file}, {@code visualizer.playback.source}, {@code visualizer.playback.state},
 * {@code wire}.
 *
 * <pre>{@code
 * String sentence = new Captions(run).at(index);
 * List<ProofPoint> steps = ProofPoint.listFor(finding, run);
 * }</pre>
 */
package paxoslab.visualizer.playback.narration;
