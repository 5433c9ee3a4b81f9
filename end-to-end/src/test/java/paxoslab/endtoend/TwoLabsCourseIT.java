package paxoslab.endtoend;

import java.io.IOException;

/** A course with Paxos and a lab from {@code labs}; the student works on the second. */
class TwoLabsCourseIT extends CourseScenario {
  TwoLabsCourseIT() {
    super(
        new Solution(
            "multipaxos",
            "Acceptor.java",
            "if (!promise(args.ballot())) {\n      return new AcceptReply(false, promised);\n    }",
            "promise(args.ballot());"),
        15);
  }

  @Override
  void setUp(Terminal instructor) throws IOException {
    writeCourse(
        instructor,
        """
        "labs": [
          {"lab": "A", "leaveOut": "%s", "due": "2026-09-01T23:59:00+02:00"},
          {"lab": "multipaxos",
           "leaveOut": "H03 H04 H05 H06 H07 H08 H09 H10 H12 H13 H14 H15 H16 H17 H18 H19 H2"}]
        """
            .formatted(MOST_OF_A));
  }

  @Override
  int pointsOfFirstLab() {
    return 70;
  }
}
