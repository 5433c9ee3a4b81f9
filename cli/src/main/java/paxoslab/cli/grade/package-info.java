/**
 * The command {@code grade}, which parses the options of a grading and prints its reports.
 *
 * <p>Imports {@code child}, {@code cli.common}, {@code course}, {@code course.download}, {@code
 * course.grading}, {@code course.people}, {@code course.results}, {@code course.rubric}, {@code
 * course.scores}, {@code course.versions}, {@code gradebook}, {@code lab}, {@code migration},
 * {@code pipeline}, {@code report}, {@code runner}, {@code solution}, {@code store}, {@code util},
 * {@code util.files}, {@code wire}.
 */
package paxoslab.cli.grade;
