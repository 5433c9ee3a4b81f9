/**
 * The time-travel debugger, which shows a node's lines and variables at any event of a recorded
 * run.
 *
 * <p>{@link paxoslab.debug.Debugger} replays the run once with the usual classes, to learn what
 * each node received. It then has {@code recorder} replay the node in view alone, with traced
 * classes, and turns the tape into a {@link paxoslab.debug.Recording}. It knows no lab and no
 * variable's name. {@link paxoslab.debug.FailureInspector} picks the few values that a report
 * shows.
 *
 * <p>Imports {@code child}, {@code diagnose}, {@code guard}, {@code host}, {@code host.local},
 * {@code recorder}, {@code rules}, {@code sim}, {@code solution}, {@code solution.bytecode}, {@code
 * trace}, {@code wire}.
 *
 * <pre>{@code
 * Recording node = debugger.record(0);
 * node.history("votedFor").forEach(change -> System.out.println(change.text()));
 * }</pre>
 */
package paxoslab.debug;
