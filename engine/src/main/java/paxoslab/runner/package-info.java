/**
 * Finds tests, runs them against a solution under their seeds, and shrinks and replays failing
 * runs.
 *
 * <p>{@link paxoslab.runner.LessonMethod} describes a test, and {@link
 * paxoslab.runner.LessonRunner} runs it.
 *
 * <p>Imports {@code child}, {@code config}, {@code debug}, {@code diagnose}, {@code explore},
 * {@code guard}, {@code host}, {@code host.local}, {@code junit}, {@code lab}, {@code localize},
 * {@code localize.replay}, {@code rules}, {@code scenario}, {@code sim}, {@code solution}, {@code
 * solution.bytecode}, {@code trace}, {@code wire}.
 *
 * <pre>{@code
 * LessonResult result = new LessonRunner(solution, pool).run(lesson, options);
 * }</pre>
 */
package paxoslab.runner;
