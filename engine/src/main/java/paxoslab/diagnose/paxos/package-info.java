/**
 * Finds out why Paxos peers make no progress: an instance stays undecided, a decision doesn't
 * spread, or min() doesn't rise.
 *
 * <p>Imports {@code diagnose}, {@code rules}, {@code topology}, {@code trace}, {@code wire}.
 *
 * <pre>{@code
 * Optional<Diagnosis> why = DuelDetector.detect(events, instance, now, names::get);
 * }</pre>
 */
package paxoslab.diagnose.paxos;
