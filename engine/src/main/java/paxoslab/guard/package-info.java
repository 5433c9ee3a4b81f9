/**
 * The replacements for loops' ends, monitors and futures that a student's rewritten classes call.
 *
 * <p>{@link paxoslab.guard.Guard} and the classes beside it that hold static state, or that reach
 * it (such as {@link paxoslab.guard.LocalFuture} and {@link paxoslab.guard.LocalLock}), are
 * templates: each peer's class loader defines its own copy, so no two peers share them. Everything
 * else here is shared, and public where a template uses it, because a copy is in another run-time
 * package.
 *
 * <p>Imports no other package.
 *
 * <pre>{@code
 * while (!decided) {
 *   Guard.spend(); // written in by the rewriter
 * }
 * }</pre>
 */
package paxoslab.guard;
