/**
 * Finds the line behind a violation of a Paxos peer or of part B's store, by replaying the node.
 *
 * <p>Imports {@code check.store}, {@code diagnose}, {@code history}, {@code host}, {@code
 * localize.replay}, {@code rules}, {@code sim}, {@code trace}, {@code wire}.
 *
 * <pre>{@code
 * Optional<Finding> explained = new LostStateSearch(failed).explainWrongReply();
 * }</pre>
 */
package paxoslab.localize.paxos;
