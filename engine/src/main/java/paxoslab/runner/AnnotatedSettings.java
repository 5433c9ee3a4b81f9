package paxoslab.runner;

import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.junit.Lesson;
import paxoslab.junit.Topic;
import paxoslab.scenario.Bounds;

/** Reads a test's title, topic, points, seeds and limits from its annotations. */
final class AnnotatedSettings {
  private static final int LAST_STAGE = 99;

  private AnnotatedSettings() {}

  /**
   * Returns the settings of a method with {@link Lesson}, or the entry of its package's rubric if
   * that overrides them.
   *
   * @throws IllegalArgumentException if a number is out of range, or the test needs an entry
   */
  static Rubric.Entry of(Method test, Optional<Rubric> packageRubric) {
    Lesson lesson = test.getAnnotation(Lesson.class);
    requireAtLeast(1, lesson.seeds(), "seeds", lesson);
    requireAtLeast(0, lesson.decideSeconds(), "decideSeconds", lesson);
    requireAtLeast(0, lesson.minSeconds(), "minSeconds", lesson);
    requireAtLeast(0, lesson.calls(), "calls", lesson);

    boolean hasTopic = test.getDeclaringClass().isAnnotationPresent(Topic.class);
    Rubric rubric = packageRubric.orElse(null);
    if (rubric != null && (rubric.knows(lesson.id()) || !hasTopic)) {
      Rubric.Entry entry = rubric.entry(lesson.id());
      // A course may have kept its version of an older class, whose annotations have only ids.
      if (rubric.overrides(lesson.id()) || !hasTopic || lesson.title().isEmpty()) {
        return entry;
      }
    }
    return annotated(test, lesson);
  }

  /** The rules that only warn in a test: those that it notes, and the laws that don't list it. */
  static Set<String> notedRules(Lesson test, Map<String, Set<String>> laws) {
    Set<String> noted = new HashSet<>(List.of(test.noted()));
    for (Map.Entry<String, Set<String>> law : laws.entrySet()) {
      if (!law.getValue().contains(test.id())) {
        noted.add(law.getKey());
      }
    }
    return Set.copyOf(noted);
  }

  private static void requireAtLeast(int least, int value, String name, Lesson lesson) {
    if (value < least) {
      throw new IllegalArgumentException(
          "%s: %s must be %d or more, not %d".formatted(lesson.id(), name, least, value));
    }
  }

  /** The names of class and method stand in for whatever the annotations leave out. */
  private static Rubric.Entry annotated(Method test, Lesson lesson) {
    Class<?> type = test.getDeclaringClass();
    Topic topic = type.getAnnotation(Topic.class);
    Bounds.Changes limits =
        new Bounds.Changes(
            nullIfZero(lesson.decideSeconds()), nullIfZero(lesson.minSeconds()), lesson.calls());
    return new Rubric.Entry(
        lesson.id(),
        lesson.title().isEmpty() ? inWords(test.getName()) : lesson.title(),
        topic == null ? inWords(type.getSimpleName()) : topic.value(),
        topic == null ? LAST_STAGE : topic.stage(),
        lesson.points(),
        lesson.seeds(),
        lesson.partial(),
        Bounds.USUAL.with(limits));
  }

  private static @Nullable Integer nullIfZero(int seconds) {
    return seconds == 0 ? null : seconds;
  }

  /** Such as {@code My lessons} for {@code MyLessons}. */
  private static String inWords(String name) {
    String words = name.replaceAll("(?<=[a-z\\d])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    return Character.toUpperCase(words.charAt(0)) + words.substring(1);
  }
}
