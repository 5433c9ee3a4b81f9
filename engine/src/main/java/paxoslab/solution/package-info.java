/**
 * Finds, compiles and loads a solution.
 *
 * <p>Sources or class files become a {@link paxoslab.solution.Solution}: scanned once, rewritten
 * once, loaded again for each peer.
 *
 * <p>Imports {@code guard}, {@code intake}, {@code os}, {@code rules}, {@code solution.bytecode},
 * {@code trace}, {@code util.files}, {@code wire}.
 *
 * <pre>{@code
 * Solution solution = SolutionFinder.find("skeleton", root);
 * if (solution.refusals().isEmpty()) {
 *   Solution.LoadedPeer peer = solution.load();
 * }
 * }</pre>
 */
package paxoslab.solution;
