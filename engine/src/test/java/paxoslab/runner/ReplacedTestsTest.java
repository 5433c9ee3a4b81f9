package paxoslab.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Peers;

/** A course's test keeps an id that a later version takes, and the lab keeps its total. */
class ReplacedTestsTest {
  static class BuiltIn {
    @Lesson(id = "T01", points = 3)
    void older(@Peers(3) Cluster cluster) {}

    @Lesson(id = "T02", points = 2, splitFrom = "T01")
    void later(@Peers(3) Cluster cluster) {}
  }

  static class Course {
    @Lesson(id = "T02", points = 4)
    void own(@Peers(3) Cluster cluster) {}
  }

  @Test
  void replacedTestReturnsItsPoints() {
    List<LessonMethod> tests =
        OwnLessons.merge(
            LessonMethod.in(List.of(BuiltIn.class)), LessonMethod.in(List.of(Course.class)));
    assertThat(tests).extracting(LessonMethod::points).containsExactly(5, 4);
  }

  @Test
  void ownTestMayBeInTheLabsFolder() {
    List<LessonMethod> tests =
        OwnLessons.withoutReplaced(LessonMethod.in(List.of(Course.class, BuiltIn.class)));
    assertThat(tests).extracting(LessonMethod::points).containsExactly(5, 4);
  }
}
