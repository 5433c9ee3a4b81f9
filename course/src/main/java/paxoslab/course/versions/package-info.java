/**
 * Records the versions that students hand in, and computes the grades from them. Start at {@link
 * paxoslab.course.versions.CourseFacts}.
 *
 * <p>Imports {@code bundle}, {@code course}, {@code course.people}, {@code course.results}, {@code
 * course.rubric}, {@code course.scores}, {@code intake}, {@code lab}, {@code solution}, {@code
 * store}, {@code util.files}.
 */
package paxoslab.course.versions;
