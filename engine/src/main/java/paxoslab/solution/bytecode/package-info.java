/**
 * Scans a student's class files for forbidden code, and rewrites them to call {@link
 * paxoslab.guard.Guard}.
 *
 * <p>{@link paxoslab.solution.bytecode.CompiledClasses} is the entry point for both.
 *
 * <p>Imports {@code guard}, {@code rules}, {@code wire}.
 *
 * <pre>{@code
 * for (Refusal refusal : solution.refusals()) {
 *   Location line = refusal.at(); // PaxosPeer.java:41
 * }
 * }</pre>
 */
package paxoslab.solution.bytecode;
