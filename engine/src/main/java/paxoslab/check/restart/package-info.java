/**
 * Attributes a violation to a node's disk: a write that was missing, late or lost, or a deletion.
 *
 * <p>Imports {@code rules}, {@code trace}, {@code wire}.
 *
 * <pre>{@code
 * Finding explained = CrashExplainer.explain(finding, header, events);
 * }</pre>
 */
package paxoslab.check.restart;
