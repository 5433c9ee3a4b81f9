/**
 * Executes the steps and waits of one test in the simulator, and stops it at the first violation.
 *
 * <p>{@link paxoslab.scenario.ScriptPlayer} executes steps, or omits them when a run is being
 * shrunk. {@link paxoslab.scenario.Supervisor} passes each event to the invariants, and {@link
 * paxoslab.scenario.ViolationStages} lists what may then replace a violation.
 *
 * <p>Imports {@code check}, {@code check.ballots}, {@code check.paxos}, {@code check.restart},
 * {@code config}, {@code diagnose}, {@code diagnose.paxos}, {@code diagnose.service}, {@code host},
 * {@code lab}, {@code localize}, {@code rules}, {@code sim}, {@code topology}, {@code trace},
 * {@code wire}.
 *
 * <pre>{@code
 * player.step("heal", world::heal);
 * player.await(condition, player.bounds().decide(), Rules.DECIDES_AFTER_HEAL);
 * }</pre>
 */
package paxoslab.scenario;
