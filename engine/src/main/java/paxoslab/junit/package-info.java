/**
 * The API that test authors use.
 *
 * <p>A method annotated {@link paxoslab.junit.Lesson} is one JUnit test that runs under several
 * seeds. It takes a {@link paxoslab.junit.Cluster}, a {@link paxoslab.junit.Store} or a {@link
 * paxoslab.junit.Service}. So may a plain {@code @Test}. A unit test takes a {@link
 * paxoslab.junit.TestEnv}.
 *
 * <p>Imports {@code diagnose.resources}, {@code explore}, {@code guard}, {@code host}, {@code
 * host.local}, {@code junit.swarm}, {@code lab}, {@code rules}, {@code scenario}, {@code sim},
 * {@code solution}, {@code trace}, {@code wire}.
 *
 * <pre>{@code
 * @Lesson(id = "A04", points = 5, title = "A minority decides nothing")
 * void minorityDecidesNothing(@Peers(5) Cluster cluster) {
 *   cluster.partition("0 2 | 1 3 | 4");
 *   cluster.peer(1).start(1, "x");
 *   cluster.run(Duration.ofSeconds(3));
 *   assertThat(cluster.decidedCount(1)).isZero();
 * }
 * }</pre>
 */
package paxoslab.junit;
