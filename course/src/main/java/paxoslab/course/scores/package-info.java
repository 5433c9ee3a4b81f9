/**
 * A student's score after lateness and manual changes, and the history of all scores.
 *
 * <p>Imports {@code course}, {@code course.people}, {@code course.results}, {@code course.rubric},
 * {@code report}, {@code trace}, {@code util.files}.
 */
package paxoslab.course.scores;
