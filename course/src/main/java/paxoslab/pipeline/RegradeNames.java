package paxoslab.pipeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import paxoslab.config.Nearest;
import paxoslab.course.CourseException;
import paxoslab.intake.Intake;

/** Finds the submissions that {@code --regrade} names, in any letter case. */
final class RegradeNames {
  private RegradeNames() {}

  /**
   * Maps the option's values to submission names. The command line splits the values at commas, so
   * this rejoins names such as {@code Doe, Jane}, trying the longest match first.
   */
  static List<String> resolve(List<String> fragments, List<String> names) {
    Map<String, String> known = new TreeMap<>(Comparator.comparing(Intake::foldCase));
    names.forEach(name -> known.put(name, name));
    List<String> found = new ArrayList<>();
    int from = 0;
    while (from < fragments.size()) {
      int to = fragments.size();
      while (to > from && !known.containsKey(String.join(",", fragments.subList(from, to)))) {
        to--;
      }
      if (to == from) {
        String name = fragments.get(from);
        throw new CourseException(
            "no submission %s; did you mean %s?".formatted(name, Nearest.of(name, names)));
      }
      found.add(Objects.requireNonNull(known.get(String.join(",", fragments.subList(from, to)))));
      from = to;
    }
    return found;
  }
}
