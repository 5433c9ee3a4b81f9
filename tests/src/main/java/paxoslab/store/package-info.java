/**
 * The graded suite of part B: one class a topic, one method a lesson, about a store on the
 * student's Paxos.
 *
 * <p>Imports {@code check}, {@code explore}, {@code graded}, {@code junit}, {@code junit.swarm},
 * {@code lab}, {@code restart}, {@code rules}, {@code runner}, {@code scenario}, {@code sim},
 * {@code solution}, {@code trace}, {@code wire}.
 *
 * <pre>{@code
 * List<LessonMethod> lessons = StoreSuite.lessons();
 * }</pre>
 */
package paxoslab.store;
