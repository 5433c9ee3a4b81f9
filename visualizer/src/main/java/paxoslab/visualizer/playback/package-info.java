/**
 * A recorded run made ready to be watched: lanes, arrows, steps, the acceptors' state at any event,
 * captions, and the playhead that moves over it.
 *
 * <p>Of a store's run it also tells what clients asked for, which instances that became, and what
 * each server's store holds.
 *
 * <p>Needs no screen. Imports {@code paxoslab.api}, {@code paxoslab.wire}, {@code paxoslab.trace},
 * {@code paxoslab.rules}, {@code paxoslab.check}, {@code paxoslab.history}, {@code
 * paxoslab.diagnose}, {@code paxoslab.intake}, {@code paxoslab.junit}, {@code paxoslab.lab}, {@code
 * paxoslab.solution}, Gson.
 *
 * <pre>{@code
 * Timeline run = new Timeline(trace);
 * Playhead playhead = new Playhead(run);
 * playhead.toFinding(true);
 * String sentence = new Captions(run).at(playhead.index());
 * }</pre>
 */
package paxoslab.visualizer.playback;
