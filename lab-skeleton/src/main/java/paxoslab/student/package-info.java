/**
 * Your solution; you need to edit no other package. Classes may be added beside {@link
 * paxoslab.student.PaxosPeer}. Imports {@code paxoslab.api} and the JDK.
 *
 * <pre>{@code
 * mvn test     # grades it
 * }</pre>
 */
package paxoslab.student;
