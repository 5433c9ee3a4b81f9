/**
 * Runs peers in a child JVM, so that a student's code can't tamper with its grade.
 *
 * <p>The parent keeps the seed, the simulator and the checks. {@link paxoslab.child.ChildHosts}
 * starts the child (in a {@link paxoslab.child.Jail}) and acts as a proxy for its peers: each
 * stimulus goes over a pipe as one frame, each reply comes back as one, and both sides check the
 * frames they read. The child, {@link paxoslab.child.ChildMain}, runs ordinary local hosts; it
 * learns neither the seed, nor the test, nor the result. {@link paxoslab.child.SandboxPolicy}
 * decides which code must run there.
 *
 * <p>Imports {@code host}, {@code host.local}, {@code os}, {@code recorder}, {@code rules}, {@code
 * solution}, {@code solution.bytecode}, {@code util.files}, {@code wire}.
 *
 * <pre>{@code
 * try (ChildHosts hosts = new ChildHosts(solution, Jail.best(), ChildLimits.DEFAULT)) {
 *   Grading grading = new Grader(solution, options, hosts).grade(GradedSuite.lessons(), listener);
 * }
 * }</pre>
 */
package paxoslab.child;
