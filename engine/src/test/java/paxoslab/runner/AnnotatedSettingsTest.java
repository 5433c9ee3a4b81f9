package paxoslab.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Peers;
import paxoslab.junit.Topic;

class AnnotatedSettingsTest {
  @Topic(
      value = "Forgetting",
      stage = 1,
      noted = {"max-law", "min-bound"})
  static class Declared {
    @Lesson(id = "X01", laws = "max-law")
    void aboutMax(@Peers(3) Cluster cluster) {}

    @Lesson(id = "X02", noted = "done-honest")
    void aboutSomethingElse(@Peers(3) Cluster cluster) {}
  }

  private final List<LessonMethod> tests = LessonMethod.in(List.of(Declared.class));

  @Test
  void ruleThatTheTopicNotesFailsOnlyTheTestsThatNameIt() {
    assertThat(tests.get(0).noted()).containsOnly("min-bound");
    assertThat(tests.get(1).noted()).containsOnly("max-law", "min-bound", "done-honest");
  }

  @Test
  void lawsOfACourseReplaceThoseOfTheTopicAndTheTest() {
    Map<String, Set<String>> laws = Map.of("max-law", Set.of("X02"));

    assertThat(tests.get(0).withLaws(laws).noted()).containsOnly("max-law");
    assertThat(tests.get(1).withLaws(laws).noted()).containsOnly("done-honest");
  }
}
