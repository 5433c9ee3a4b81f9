/**
 * Checks that the results that a service's clients got are linearizable with respect to its {@link
 * paxoslab.history.Model}.
 *
 * <p>A {@link paxoslab.history.History} holds operations, each with the times of its call and its
 * result. {@link paxoslab.history.Linearizability} looks for an order that explains all results,
 * and shows why if there is none. {@link paxoslab.history.ClientHistory} does so for a run, and
 * {@link paxoslab.history.WrongResultDiagnosis} finds the cause of a wrong result. The file format
 * is {@code docs/formats/history.md}.
 *
 * <p>Imports {@code rules}, {@code trace}, {@code wire}.
 *
 * <pre>{@code
 * History history = new History(KeyValueStore.MODEL, operations);
 * HistoryVerdict verdict = Linearizability.check(history);
 * }</pre>
 */
package paxoslab.history;
