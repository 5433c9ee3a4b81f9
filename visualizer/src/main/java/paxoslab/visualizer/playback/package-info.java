/**
 * A recorded run, indexed for viewing: its lanes, steps, messages and partitions, and the playhead
 * that moves over it. The subpackages analyse a {@link paxoslab.visualizer.playback.Timeline}, each
 * building on the earlier ones: {@code ballots}, {@code state}, {@code source}, {@code narration},
 * {@code selection}. None of them needs a screen.
 *
 * <p>An event has one number. Its id in violations, notes and reports is also its index in the
 * timeline, so ids can be compared, counted and used as bit positions.
 *
 * <p>Imports {@code diagnose}, {@code lab}, {@code rules}, {@code topology}, {@code trace}, {@code
 * visualizer.playback.file}, {@code wire}.
 *
 * <pre>{@code
 * Timeline run = new Timeline(trace);
 * Playhead playhead = new Playhead(run);
 * playhead.toFinding(true);
 * }</pre>
 */
package paxoslab.visualizer.playback;
