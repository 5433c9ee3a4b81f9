/**
 * Runs the tests on many submissions, each in its own process.
 *
 * <p>{@link paxoslab.course.grading.GradingRound} starts one worker for each submission, and {@link
 * paxoslab.course.grading.SubmissionGrader} does a worker's job. Results survive an interruption
 * and are the same every time.
 *
 * <p>Imports {@code child}, {@code course}, {@code course.results}, {@code course.rubric}, {@code
 * diagnose}, {@code explore}, {@code host}, {@code intake}, {@code junit}, {@code lab}, {@code
 * localize}, {@code os}, {@code report}, {@code rules}, {@code runner}, {@code scenario}, {@code
 * solution}, {@code solution.bytecode}, {@code store}, {@code trace}, {@code util.files}, {@code
 * wire}.
 *
 * <pre>{@code
 * List<Submission> found = Submissions.fromPaths(List.of(Path.of("ada.zip"), Path.of("bob")));
 * ChildCompiler compiler = ChildCompiler.inBestJail(ChildLimits.DEFAULT);
 * GradeResult result =
 *     new SubmissionGrader(settings, compiler, ChildLimits.DEFAULT, System::nanoTime)
 *         .grade(found.get(0), Path.of("results/ada"), (label, index, total) -> {});
 * }</pre>
 */
package paxoslab.course.grading;
