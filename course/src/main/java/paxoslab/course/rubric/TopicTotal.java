package paxoslab.course.rubric;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.runner.LessonMethod;

/**
 * The points of a whole topic, as in {@code {"topic": "D", "points": 200}}.
 *
 * @param topic the letter of its tests, its name or its title
 */
public record TopicTotal(String topic, int points) {
  /** True for a built-in test of this topic. */
  public boolean covers(LessonMethod test) {
    return !test.isOwn()
        && Stream.of(letterOf(test), test.topic(), test.topicTitle())
            .anyMatch(topic::equalsIgnoreCase);
  }

  static String letterOf(LessonMethod test) {
    return test.id().substring(0, 1);
  }

  /**
   * Divides the points among this topic's tests that have none of their own.
   *
   * @param counting the lab's tests that count
   * @param ownPoints the points that the course gives the test with an id, or null
   */
  public Map<String, Integer> divide(
      List<LessonMethod> counting, Function<String, @Nullable Integer> ownPoints) {
    Map<String, Integer> weights = new TreeMap<>();
    int rest = points;
    for (LessonMethod test : counting.stream().filter(this::covers).toList()) {
      Integer own = ownPoints.apply(test.id());
      if (own != null) {
        rest -= own;
      } else if (test.points() > 0) {
        weights.put(test.id(), test.points());
      }
    }
    return apportion(Math.max(0, rest), weights);
  }

  /** Divides points by Webster's method. A tie goes to the first of the positive weights. */
  static Map<String, Integer> apportion(int points, Map<String, Integer> weights) {
    Map<String, Integer> shares = new HashMap<>();
    if (weights.isEmpty()) {
      return shares;
    }
    // Starting below each final share makes the time independent of the points.
    long safePoints = Math.max(0, points - weights.size());
    long totalWeight = weights.values().stream().mapToLong(weight -> weight).sum();
    weights.forEach((id, weight) -> shares.put(id, (int) (safePoints * weight / totalWeight)));
    Comparator<Map.Entry<String, Integer>> byClaim =
        Comparator.comparingDouble(
            test -> test.getValue() / (shares.getOrDefault(test.getKey(), 0) + 0.5));
    for (int given = shares.values().stream().mapToInt(share -> share).sum();
        given < points;
        given++) {
      shares.merge(Collections.max(weights.entrySet(), byClaim).getKey(), 1, Integer::sum);
    }
    return shares;
  }
}
