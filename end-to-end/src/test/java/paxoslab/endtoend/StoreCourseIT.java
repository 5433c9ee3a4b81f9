package paxoslab.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A course whose students build a store on the Raft that they are given. */
@Tag("nightly")
class StoreCourseIT extends CourseScenario {
  StoreCourseIT() {
    super(new Solution("kv", "Values.java", "List.copyOf(latest.values())", "List.of()"), 8);
  }

  @Override
  void setUp(Terminal instructor) throws IOException {
    writeCourse(
        instructor,
        """
        "labs": [{"lab": "kv", "leaveOut": "J03 J04 J05 J06 J07 J08 J09 J1 J2"}], "raft": "reference"
        """);
  }

  @Test
  @Order(5)
  @EnabledOnOs(value = OS.LINUX, disabledReason = "Gradescope runs Linux")
  void gradescopeHasTheRaftThatStudentsAreGiven() throws Exception {
    assertThat(gradescopeScore(UPLOAD_DRAFT_FOLDER)).isEqualTo(draft.earned());
  }
}
