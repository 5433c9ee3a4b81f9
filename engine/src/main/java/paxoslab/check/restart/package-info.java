/**
 * Attributes a violation to a crash: a disk write that was missing, late or lost.
 *
 * <p>Imports {@code rules}, {@code trace}, {@code wire}.
 *
 * <pre>{@code
 * Finding explained = CrashExplainer.explain(finding, header, events);
 * }</pre>
 */
package paxoslab.check.restart;
