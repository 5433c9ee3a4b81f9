/**
 * Loads and runs the catalogue of seeded bugs, which this package calls faults. Each is inserted
 * into the reference, to check that the graded tests detect it.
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
