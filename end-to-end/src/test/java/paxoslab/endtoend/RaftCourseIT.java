package paxoslab.endtoend;

import java.io.IOException;
import org.junit.jupiter.api.Tag;

/** A course without Paxos. */
@Tag("ci")
class RaftCourseIT extends CourseScenario {
  RaftCourseIT() {
    super(new Solution("raft", "RaftServer.java", " && free && ", " && "), 12);
  }

  @Override
  void setUp(Terminal instructor) throws IOException {
    writeCourse(
        instructor,
        """
        "labs": [{"lab": "raft", "leaveOut": "T05 T06 T07 T08 T09 T1 T2"}]
        """);
  }
}
