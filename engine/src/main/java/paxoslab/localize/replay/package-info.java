/**
 * Replays one node of a failed run in isolation, with changes to its stimuli or its code.
 *
 * <p>Imports {@code diagnose}, {@code host}, {@code rules}, {@code sim}, {@code trace}, {@code
 * wire}.
 *
 * <pre>{@code
 * PeerReplay replay = failed.blamedNodeReplay();
 * }</pre>
 */
package paxoslab.localize.replay;
