/**
 * Replays one node alone with traced classes, and records its lines and variables on a tape.
 *
 * <p>This is the part of the debugger that touches a student's objects, so it also runs in the
 * child JVM. A {@link paxoslab.recorder.Tape} holds only numbers and strings.
 *
 * <p>Imports {@code guard}, {@code host}, {@code host.local}, {@code solution}.
 *
 * <pre>{@code
 * Tape tape = TapeRecorder.record(solution, nodeInput, pool);
 * }</pre>
 */
package paxoslab.recorder;
