package paxoslab.endtoend;

import java.io.IOException;
import org.junit.jupiter.api.Tag;

/** A course that teaches only part B of Paxos. */
@Tag("nightly")
class OnePartCourseIT extends CourseScenario {
  OnePartCourseIT() {
    super(Solution.STORE, 65);
  }

  @Override
  void setUp(Terminal instructor) throws IOException {
    writeCourse(
        instructor,
        """
        "labs": [{"lab": "B", "leaveOut": "M N O"}], "paxos": "reference"
        """);
  }
}
