/**
 * The graded tests of part B, a key-value store on the student's Paxos, with one class for each
 * topic. An {@code Assignment} finds the tests and solutions of any lab, and {@code LiveCluster}
 * runs a lab under the user's control.
 *
 * <p>Imports {@code check}, {@code child}, {@code explore}, {@code faults}, {@code graded}, {@code
 * junit}, {@code junit.swarm}, {@code lab}, {@code restart}, {@code rules}, {@code runner}, {@code
 * scenario}, {@code sim}, {@code solution}, {@code trace}, {@code wire}.
 *
 * <pre>{@code
 * List<LessonMethod> lessons = StoreSuite.lessons();
 * }</pre>
 */
package paxoslab.store;
