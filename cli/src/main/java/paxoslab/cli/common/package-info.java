/**
 * Code that all commands share: their base class, the terminal, the course file and the build.
 *
 * <p>Imports {@code bundle}, {@code child}, {@code config}, {@code course}, {@code course.grading},
 * {@code course.rubric}, {@code course.versions}, {@code diagnose}, {@code graded}, {@code host},
 * {@code intake}, {@code junit}, {@code lab}, {@code os}, {@code report}, {@code rules}, {@code
 * runner}, {@code solution}, {@code store}, {@code trace}, {@code util.files}.
 */
package paxoslab.cli.common;
