/**
 * The command {@code explore}, and the search that {@code test} runs on a passing solution.
 *
 * <p>Imports {@code child}, {@code cli.common}, {@code course}, {@code course.grading}, {@code
 * diagnose}, {@code explore}, {@code graded}, {@code host}, {@code junit}, {@code lab}, {@code
 * report}, {@code rules}, {@code runner}, {@code solution}, {@code store}, {@code trace}, {@code
 * wire}.
 */
package paxoslab.cli.explore;
