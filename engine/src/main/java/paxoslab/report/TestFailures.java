package paxoslab.report;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;
import paxoslab.diagnose.Hints;
import paxoslab.rules.HostRules;
import paxoslab.runner.FailureStack;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.solution.Solution;
import paxoslab.solution.bytecode.Refusal;
import paxoslab.solution.bytecode.StackFrames;
import paxoslab.util.Phrases;
import paxoslab.wire.Location;

/** Turns the failed tests of one JUnit run into the exceptions that JUnit reports. */
public final class TestFailures {
  private final boolean oneLine;
  private final UnaryOperator<String> adapt;
  private boolean refusalsReported;

  /**
   * Begins a JUnit run.
   *
   * @param oneLine true for Maven, which prints all messages before the report; false for an IDE,
   *     which shows one at a time
   * @param adapt fits a message to the user's shell and charset
   */
  public TestFailures(boolean oneLine, UnaryOperator<String> adapt) {
    this.oneLine = oneLine;
    this.adapt = adapt;
  }

  /** The exception of a failed test. Its frames are the student's lines, then the test's. */
  public Throwable toException(LessonResult result, Solution solution, Report report) {
    Mistake mistake = Mistake.of(result);
    LessonMethod test = result.lesson();
    FailureStack stack = mistake.run().stack();
    if (mistake.finding().violates(HostRules.REFUSED)) {
      return forbiddenCodeFailure(test, solution, stack);
    }
    Location line = mistake.isSymptom() ? null : mistake.finding().line();
    List<Location> places =
        line == null || report.hints() == Hints.NONE ? List.of() : stack.studentStackFrom(line);
    String trace =
        report.traces().apply(test).map(file -> ", " + report.again().name(file)).orElse("");
    String run = "%s [seed %d%s]".formatted(test.displayName(), mistake.run().seed(), trace);
    return failure(
        oneLine || mistake.isBrief()
            ? run + ": " + report.reason(result)
            : run + "\n" + report.failureBelowHeading(mistake),
        Stream.concat(frames(places, solution), stack.testFrames(test.method())));
  }

  /** Forbidden code stops every test. The first one lists it, and the others are skipped. */
  private Throwable forbiddenCodeFailure(LessonMethod test, Solution solution, FailureStack stack) {
    if (refusalsReported) {
      return new TestAbortedException("not run: the first failed test lists forbidden code");
    }
    refusalsReported = true;
    List<Refusal> refusals = solution.refusals();
    Throwable combined =
        failure(
            "%s: not run, because the solution has forbidden code in %s"
                .formatted(test.displayName(), Phrases.count(refusals.size(), "place")),
            stack.testFrames(test.method()));
    for (Refusal refusal : refusals) {
      combined.addSuppressed(failure(refusal.toString(), frames(List.of(refusal.at()), solution)));
    }
    return combined;
  }

  private static Stream<StackTraceElement> frames(List<Location> places, Solution solution) {
    return places.stream().flatMap(place -> StackFrames.at(place, solution.classes()).stream());
  }

  private Throwable failure(String message, Stream<StackTraceElement> frames) {
    Throwable failure = new AssertionFailedError(adapt.apply(message));
    failure.setStackTrace(frames.toArray(StackTraceElement[]::new));
    return failure;
  }
}
