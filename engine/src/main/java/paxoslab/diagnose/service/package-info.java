/**
 * Finds out why a client's operation on a replicated service doesn't complete.
 *
 * <p>Imports {@code check.store}, {@code diagnose}, {@code host}, {@code rules}, {@code topology},
 * {@code trace}, {@code wire}.
 *
 * <pre>{@code
 * Optional<Diagnosis> why =
 *     StalledOperation.find(events, client, header, now).flatMap(stall -> WaitChain.follow(stall, nodes));
 * }</pre>
 */
package paxoslab.diagnose.service;
