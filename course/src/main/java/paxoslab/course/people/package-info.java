/**
 * Identifies the authors of submissions from rosters, worksheets and the names of submissions.
 *
 * <p>Imports {@code course}, {@code course.download}, {@code course.results}, {@code intake},
 * {@code os}, {@code trace}, {@code util.files}.
 */
package paxoslab.course.people;
