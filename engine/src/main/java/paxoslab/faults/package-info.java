/**
 * The catalogue of known faults, and how it is played: each is a mistake put into the reference,
 * and tests whether the graded suite notices it.
 *
 * <p>Imports {@code explore}, {@code host}, {@code lab}, {@code runner}, {@code rules}, {@code
 * solution}, {@code trace}.
 *
 * <pre>{@code
 * for (FaultFile fault : FaultFile.all(root.resolve("reference-solution/src/faults"))) {
 *   Map<String, String> broken = fault.apply(sources);
 * }
 * }</pre>
 */
package paxoslab.faults;
