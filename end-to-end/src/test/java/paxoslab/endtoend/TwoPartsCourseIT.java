package paxoslab.endtoend;

import java.io.IOException;
import org.junit.jupiter.api.Tag;

/** A course of parts A and B. The student has written both, so part B is the one to grade. */
@Tag("ci")
class TwoPartsCourseIT extends CourseScenario {
  TwoPartsCourseIT() {
    super(Solution.STORE, 65);
  }

  @Override
  void setUp(Terminal instructor) throws IOException {
    writeCourse(
        instructor,
        """
        "labs": [{"lab": "A", "leaveOut": "%s"}, {"lab": "B", "leaveOut": "M N O"}]
        """
            .formatted(MOST_OF_A));
  }

  @Override
  int pointsOfFirstLab() {
    return 70;
  }
}
