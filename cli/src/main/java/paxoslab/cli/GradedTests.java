package paxoslab.cli;

import java.io.IOException;
import java.nio.file.Path;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.run.EditedTests;
import paxoslab.runner.LessonMethod;

/** Says which of the simulated tests that JUnit runs belong to the grade. */
record GradedTests(CourseFile course, EditedTests edited) {
  static GradedTests in(Path root) throws IOException {
    return new GradedTests(CourseFile.ofProject(root), EditedTests.in(root));
  }

  /** A test that the student has edited earns no points: the grader runs the original. */
  boolean contains(LessonMethod test) {
    return course.grades(test) && !edited.affect(test);
  }
}
