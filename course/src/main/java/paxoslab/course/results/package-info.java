/**
 * The result of one submission, and the folder that keeps the results of a class.
 *
 * <p>Imports {@code child}, {@code course}, {@code course.rubric}, {@code graded}, {@code host},
 * {@code junit}, {@code os}, {@code report}, {@code rules}, {@code runner}, {@code solution},
 * {@code trace}, {@code util.files}, {@code wire}.
 */
package paxoslab.course.results;
