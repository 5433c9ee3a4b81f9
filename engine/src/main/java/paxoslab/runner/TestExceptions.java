package paxoslab.runner;

import java.lang.reflect.UndeclaredThrowableException;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.stream.Stream;
import paxoslab.junit.IncompleteOperationException;
import paxoslab.solution.SolutionException;

/** Says whose fault an exception that ends a test is, and describes it for the test's author. */
record TestExceptions(LessonMethod lesson) {
  /** True for a test by a student, an instructor or a lab's author. */
  boolean isWrittenByUser() {
    return lesson.isOwn() || lesson.lab() != null;
  }

  /**
   * True if the exception may only mean that a shortened run has left out a step, or an
   * expectation, on which the test relies. Such a run ends without a violation.
   */
  boolean mayFollowFromOmission(Throwable thrown) {
    if (thrown instanceof NoSuchElementException) {
      return !isSimulatorBug(thrown);
    }
    return isWrittenByUser() && !(thrown instanceof SolutionException || thrown instanceof Error);
  }

  /**
   * True if the simulator itself took an element that doesn't exist. It may throw other exceptions
   * to reject what a test asks of it.
   */
  boolean isSimulatorBug(Throwable thrown) {
    return thrown instanceof NoSuchElementException
        && !(thrown instanceof IncompleteOperationException)
        && isThrownBySimulator(thrown);
  }

  /** True if the innermost frame outside the JDK is the simulator's. */
  private boolean isThrownBySimulator(Throwable thrown) {
    String testPackage = lesson.method().getDeclaringClass().getPackageName();
    return Stream.of(thrown.getStackTrace())
        .filter(frame -> frame.getModuleName() == null)
        .findFirst()
        .map(FailureStack::packageOf)
        .filter(name -> name.startsWith("paxoslab.") && !name.equals(testPackage))
        .isPresent();
  }

  /** The text of a failed assertion, in one line. */
  String describeAssertion(AssertionError failed) {
    return oneLine(Objects.toString(failed.getMessage(), "it failed")) + lineOfTest(failed);
  }

  /** The text for any other exception, in one line. */
  String describeException(Throwable thrown) {
    if (thrown instanceof SolutionException) {
      return String.valueOf(
          thrown.getMessage()); // It already describes the unusable model or class.
    }
    Throwable cause = thrown.getCause();
    Throwable e = thrown instanceof UndeclaredThrowableException && cause != null ? cause : thrown;
    String message = oneLine(Objects.toString(e.getMessage(), ""));
    return "the test itself ended with "
        + e.getClass().getSimpleName()
        + (message.isEmpty() ? "" : ": " + message)
        + lineOfTest(e);
  }

  private static String oneLine(String message) {
    return message.strip().replaceAll("\\s*\\R\\s*", "; ");
  }

  /** A suffix such as {@code " (MyTest.java:12)"}; empty unless the stack shows a user's test. */
  String lineOfTest(Throwable thrown) {
    String type = lesson.method().getDeclaringClass().getName();
    return Stream.of(thrown.getStackTrace())
        .filter(frame -> isWrittenByUser() && frame.getClassName().startsWith(type))
        .findFirst()
        .map(at -> " (%s:%d)".formatted(at.getFileName(), at.getLineNumber()))
        .orElse("");
  }
}
