/**
 * Grades: scores and reports.
 *
 * <p>Imports {@code child}, {@code diagnose}, {@code explore}, {@code host}, {@code host.local},
 * {@code lab}, {@code localize}, {@code os}, {@code rules}, {@code runner}, {@code scenario},
 * {@code sim}, {@code solution}, {@code solution.bytecode}, {@code trace}, {@code util.files},
 * {@code wire}.
 *
 * <pre>{@code
 * Grading grading = new Grader(solution, options, hosts).grade(GradedSuite.lessons(), listener);
 * }</pre>
 */
package paxoslab.report;
