/**
 * Checks the results that the clients of part B's store received, and finds the server's action
 * that explains a wrong one.
 *
 * <p>Imports {@code history}, {@code rules}, {@code trace}, {@code wire}.
 *
 * <pre>{@code
 * StoreChecks checks = new StoreChecks(header, run, findings::add, configurations -> {});
 * }</pre>
 */
package paxoslab.check.store;
