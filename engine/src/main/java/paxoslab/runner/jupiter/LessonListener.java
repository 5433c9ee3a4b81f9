package paxoslab.runner.jupiter;

import java.util.Optional;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.solution.Solution;

/** Receives the results of the lessons of a JUnit run; {@link java.util.ServiceLoader} finds it. */
public interface LessonListener {
  /** The lesson as the course plays it; empty if the course leaves it out. */
  default Optional<LessonMethod> taught(LessonMethod lesson) {
    return Optional.of(lesson);
  }

  /** The solution to test unless {@code lab.solution} names one. */
  String defaultSolution();

  /** True if the course runs this test's servers on the reference of their base. */
  boolean gradesOnReference(LessonMethod test);

  /** The text with its commands as the user must type them. */
  String inUsersShell(String text);

  /** Receives the result of a lesson. */
  void finished(LessonResult result);

  /** The exception that JUnit reports for a failed test of this solution. */
  Throwable failure(LessonResult result, Solution solution);

  /** Receives text for the user, such as the nodes' output. */
  default void show(String text) {}

  /** Called at the end: no lesson follows. */
  void allFinished();
}
