package paxoslab.cli.run;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.child.Placement;
import paxoslab.child.SandboxPolicy;
import paxoslab.diagnose.Hints;
import paxoslab.report.Grading.LabLimit;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.RunOptions;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;

/**
 * What one round of {@code ./lab test} runs, once its options and the course have been resolved.
 *
 * @param labs all selected tests, in the order of the report
 * @param onlyFailed true to run only the tests that failed last time, if there are any
 * @param unsafeLimits gives the limit that a test's lab has for an unsafe solution
 * @param child true to run even trusted code in a child process
 * @param keepsReport true if {@code ./lab why} should still explain the previous round
 */
record TestRequest(
    String solution,
    List<LabTests> labs,
    boolean onlyFailed,
    RunOptions options,
    Hints hints,
    Function<LessonMethod, LabLimit> unsafeLimits,
    int jobs,
    SandboxPolicy sandbox,
    boolean child,
    Stopping stopping,
    boolean keepsReport,
    Output output) {

  /** When failures end a round before all tests have run. */
  enum Stopping {
    AT_FIRST_FAILURE,
    /** Once they have spent a {@link paxoslab.runner.FailureBudget}. */
    AFTER_LONG_FAILURES,
    NEVER
  }

  /** How the results are presented. */
  enum Output {
    REPORT,
    /** Like a report, but the first test's result is shown as soon as it is known. */
    WATCH,
    /** Each result goes to JUnit as soon as it is known. */
    MAVEN,
    JSON
  }

  /** Where the solution runs, if its servers run on this base. */
  Placement placement(@Nullable String base) {
    return child ? sandbox.placeInChild(solution, base) : sandbox.place(solution, base);
  }

  boolean failFast() {
    return stopping == Stopping.AT_FIRST_FAILURE;
  }

  boolean isWatched() {
    return output == Output.WATCH;
  }

  boolean isJson() {
    return output == Output.JSON;
  }

  /**
   * False if all selected tests are the user's own. Such a round doesn't replace the saved results
   * and points.
   */
  boolean isGraded() {
    return !tests().stream().allMatch(LessonMethod::isOwn);
  }

  List<LessonMethod> tests() {
    return labs.stream().flatMap(lab -> lab.tests().stream()).toList();
  }

  /**
   * The selected tests of one lab.
   *
   * @param base the solution whose consensus implementation the servers run on; null for that of
   *     the tested solution
   * @param offersReference true if the user also has the reference implementation of that consensus
   *     protocol
   */
  record LabTests(List<LessonMethod> tests, @Nullable String base, boolean offersReference) {
    /**
     * Returns the assignment whose sources to compile. For Paxos, the part only selects the variant
     * of the reference solution. Tests of part D and a user's own tests may crash peers, so they
     * need part D's, which uses a disk.
     */
    Assignment assignment() {
      boolean crashes = tests.stream().anyMatch(test -> test.isOwn() || Part.of(test) == Part.D);
      return switch (Assignment.of(tests.getFirst())) {
        case Part _ -> crashes ? Part.D : Part.A;
        case LabAssignment lab -> lab;
      };
    }
  }

  /**
   * True if the user selected a single test that they wrote themselves. Its run is shown even if it
   * passes.
   */
  static boolean isOneOwnTest(List<LessonMethod> tests) {
    return tests.size() == 1 && tests.getFirst().isOwn();
  }
}
