/**
 * The command {@code grade}, which grades a class, and its reports.
 *
 * <p>Imports {@code child}, {@code cli.common}, {@code config}, {@code course}, {@code
 * course.download}, {@code course.grading}, {@code course.people}, {@code course.pipeline}, {@code
 * course.results}, {@code course.rubric}, {@code course.scores}, {@code course.versions}, {@code
 * gradebook}, {@code intake}, {@code junit}, {@code lab}, {@code os}, {@code report}, {@code
 * runner}, {@code solution}, {@code store}, {@code trace}, {@code trace.files}, {@code wire}.
 */
package paxoslab.cli.grade;
