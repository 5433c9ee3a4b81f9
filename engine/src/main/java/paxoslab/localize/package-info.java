/**
 * Fault localisation: finds the cause of a violation, and its line in the student's code, by
 * replaying nodes of the run.
 *
 * <p>{@link paxoslab.localize.FaultLocalizer} examines a run that is over. {@link
 * paxoslab.localize.RunInspector} examines one that is paused, whose tasks still show where they
 * wait.
 *
 * <p>Imports {@code check.restart}, {@code check.store}, {@code diagnose}, {@code diagnose.paxos},
 * {@code diagnose.resources}, {@code diagnose.service}, {@code history}, {@code host}, {@code
 * localize}, {@code localize.paxos}, {@code localize.replay}, {@code rules}, {@code sim}, {@code
 * solution}, {@code trace}, {@code wire}.
 *
 * <pre>{@code
 * Finding explained = new FaultLocalizer(solution).explain(test, trace, finding);
 * }</pre>
 */
package paxoslab.localize;
