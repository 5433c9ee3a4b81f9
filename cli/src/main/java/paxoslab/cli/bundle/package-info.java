/**
 * The commands that pack and unpack: {@code bundle}, {@code autograder}, {@code submit} and {@code
 * update}.
 *
 * <p>Imports {@code bundle}, {@code child}, {@code cli.common}, {@code cli.grade}, {@code cli.run},
 * {@code config}, {@code course}, {@code course.grading}, {@code course.rubric}, {@code diagnose},
 * {@code host}, {@code intake}, {@code junit}, {@code lab}, {@code os}, {@code report}, {@code
 * runner}, {@code solution}, {@code store}, {@code trace}, {@code util.files}.
 */
package paxoslab.cli.bundle;
