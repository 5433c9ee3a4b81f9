/**
 * Tests that no rule fails a correct peer, in whatever style it is written.
 *
 * <p>The peers are in {@code tests/src/test/peers}, with one directory for each style. They run the
 * graded suite in {@link paxoslab.correct.CorrectPeersTest}, and many {@link
 * paxoslab.correct.RandomRun}s. Imports {@code paxoslab.graded}, {@code paxoslab.junit}, {@code
 * paxoslab.runner}, {@code paxoslab.check}, {@code paxoslab.sim}, and what they import.
 *
 * <pre>{@code
 * List<Finding> findings = RandomRun.play(solution, pool, seed);
 * }</pre>
 */
package paxoslab.correct;
