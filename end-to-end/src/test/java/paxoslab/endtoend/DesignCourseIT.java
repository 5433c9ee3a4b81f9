package paxoslab.endtoend;

import java.io.IOException;
import org.junit.jupiter.api.Tag;

/** A course of Paxos and the final project; the student works on the project. */
@Tag("nightly")
class DesignCourseIT extends CourseScenario {
  DesignCourseIT() {
    // A client that numbers each retry anew has its operations executed twice.
    super(
        new Solution(
            "design",
            "StoreClient.java",
            "(leader), request)",
            "(leader), new Submit(me, ++operations, kind, key, value))"),
        20);
  }

  @Override
  void setUp(Terminal instructor) throws IOException {
    writeCourse(
        instructor,
        """
        "labs": [
          {"lab": "A", "leaveOut": "%s", "due": "2026-09-01T23:59:00+02:00"},
          {"lab": "design", "leaveOut": "I02 I04 I05 I06 I07 I08 I10 I11 I12 I14 I21",
           "lessons": [{"id": "I13", "seeds": 1}]}]
        """
            .formatted(MOST_OF_A));
  }

  @Override
  int pointsOfFirstLab() {
    return 70;
  }
}
