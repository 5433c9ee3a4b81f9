package paxoslab.runner;

import java.util.List;
import java.util.stream.Stream;
import paxoslab.util.TypedName;

/** Selects tests by the name or the title of their topic. */
public final class TopicNames {
  private TopicNames() {}

  /** The tests of the topic that a user has named; none if there is no such topic. */
  public static List<LessonMethod> select(String typed, List<LessonMethod> all) {
    return all.stream()
        .filter(test -> namesOf(test).anyMatch(name -> TypedName.matches(typed, name)))
        .toList();
  }

  /** The name to print in a command. */
  public static String argumentFor(LessonMethod test) {
    return TypedName.asArgument(test.topicTitle());
  }

  /** A selection is split at its commas, so each clause of a title names the topic too. */
  private static Stream<String> namesOf(LessonMethod test) {
    String title = test.topicTitle();
    return Stream.concat(Stream.of(test.topic(), title), Stream.of(title.split(",")));
  }
}
