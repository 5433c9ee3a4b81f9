/**
 * Types that all grading packages share: students, submissions, dates and CSV tables.
 *
 * <p>Imports {@code graded}, {@code intake}, {@code junit}, {@code os}, {@code solution}, {@code
 * trace}, {@code util.files}.
 */
package paxoslab.course;
