package paxoslab.cli.run;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.Hints;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.RunOptions;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

/**
 * What one round of {@code ./lab test} runs, once its options and the course have been resolved.
 *
 * @param labs all selected tests, in the order of the report
 * @param onlyFailed true to run only those that have failed, if there are any
 * @param keepsReport true if {@code ./lab why} should still explain the previous round
 */
record TestRequest(
    String solution,
    List<LabTests> labs,
    boolean onlyFailed,
    RunOptions options,
    Hints hints,
    int jobs,
    boolean child,
    boolean failFast,
    boolean keepsReport,
    Output output) {

  /** Who reads the results. */
  enum Output {
    REPORT,
    /** Like a report, but the first test's result is shown as soon as it is known. */
    WATCH,
    /** Each result goes to JUnit as soon as it is known. */
    MAVEN,
    JSON
  }

  /** False if only the user's own tests run, which leave the last points as they are. */
  boolean isGraded() {
    return !tests().stream().allMatch(LessonMethod::isOwn);
  }

  List<LessonMethod> tests() {
    return labs.stream().flatMap(lab -> lab.tests().stream()).toList();
  }

  /**
   * The selected tests of one lab.
   *
   * @param base the solution on whose consensus protocol the servers run; null for their own
   * @param offersReference true if the user has the reference base besides their own
   */
  record LabTests(List<LessonMethod> tests, @Nullable String base, boolean offersReference) {
    /**
     * The assignment whose sources run; all parts of Paxos have one solution. A user's own test may
     * crash peers, so the reference runs it with a disk.
     */
    Assignment assignment() {
      boolean crashes = tests.stream().anyMatch(one -> one.isOwn() || Part.of(one) == Part.D);
      return new Assignment(crashes ? Part.D : null, tests.get(0).lab());
    }
  }

  /** True if the user asked for one of their own tests, whose run is then the result. */
  static boolean isOneOwnTest(List<LessonMethod> tests) {
    return tests.size() == 1 && tests.get(0).isOwn();
  }
}
