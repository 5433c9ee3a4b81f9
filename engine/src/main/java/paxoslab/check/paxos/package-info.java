/**
 * The invariants of Paxos, one class per rule. {@link paxoslab.check.paxos.PaxosChecks} gives each
 * of them the events that it needs.
 *
 * <p>Imports {@code check.ballots}, {@code rules}, {@code topology}, {@code trace}, {@code wire}.
 *
 * <pre>{@code
 * PaxosChecks checks = new PaxosChecks(book, findings::add);
 * }</pre>
 */
package paxoslab.check.paxos;
