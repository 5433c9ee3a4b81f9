/**
 * The entry points: the {@code lab} command, and the report of {@code mvn test}. Only this package
 * and those below it print.
 *
 * <p>Imports {@code bench}, {@code bundle}, {@code child}, {@code cli.bundle}, {@code cli.common},
 * {@code cli.explore}, {@code cli.grade}, {@code cli.run}, {@code config}, {@code course}, {@code
 * course.grading}, {@code course.rubric}, {@code course.versions}, {@code diagnose}, {@code
 * faults}, {@code host}, {@code junit}, {@code lab}, {@code os}, {@code report}, {@code runner},
 * {@code runner.jupiter}, {@code scenario}, {@code solution}, {@code store}, {@code trace}, {@code
 * util.files}.
 *
 * <pre>{@code
 * int status = new Main(Surroundings.ofProcess()).run("test", "--only", "A01,B");
 * }</pre>
 */
package paxoslab.cli;
