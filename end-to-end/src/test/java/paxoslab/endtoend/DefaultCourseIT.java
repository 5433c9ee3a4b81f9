package paxoslab.endtoend;

import org.junit.jupiter.api.Tag;

/** A course without {@code course.json}. */
@Tag("nightly")
class DefaultCourseIT extends CourseScenario {
  DefaultCourseIT() {
    super(Solution.PAXOS, 760);
  }

  @Override
  void setUp(Terminal instructor) {}
}
