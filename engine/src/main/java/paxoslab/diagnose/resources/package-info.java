/**
 * Explains leaks and exceeded budgets. A leak shows one task, value or disk record from beginning
 * to end, and a budget shows what it was spent on.
 *
 * <p>Imports {@code diagnose}, {@code diagnose.paxos}, {@code host}, {@code rules}, {@code trace},
 * {@code wire}.
 *
 * <pre>{@code
 * Finding explained = new TaskLeak(header, events).explain(finding, tasksBefore, tasksNow);
 * }</pre>
 */
package paxoslab.diagnose.resources;
