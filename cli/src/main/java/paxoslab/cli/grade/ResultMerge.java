package paxoslab.cli.grade;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import paxoslab.course.CourseException;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradedPart;
import paxoslab.course.results.Replacement;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.results.ResultInputs;

/** Merges several results folders into one, and holds the merged names and the replaced results. */
record ResultMerge(List<String> names, Optional<ResultFolder> replaced) {
  /** Copies all results; {@code known} has the ids of all tests that the course may grade. */
  static ResultMerge into(ResultFolder target, List<ResultFolder> parts, List<String> known)
      throws IOException {
    Map<String, ResultFolder> from = new TreeMap<>();
    List<GradeResult> results = new ArrayList<>();
    for (ResultFolder part : parts) {
      int before = results.size();
      for (String name : part.damaged()) {
        throw new CourseException(
            "%s is damaged; grade %s there again with --regrade %s, or delete its folder"
                .formatted(part.file(name), name, name));
      }
      for (String name : part.names()) {
        GradeResult result = part.read(name).orElse(null);
        if (result != null) {
          results.add(result);
          ResultFolder other = from.put(name, part);
          if (other != null) {
            throw new CourseException(
                "%s is graded in both %s and %s; leave one of them out"
                    .formatted(name, other.root(), part.root()));
          }
        }
      }
      if (results.size() == before) {
        throw new CourseException(part.root() + ": there are no results in it");
      }
    }
    GradedPart graded = results.get(0).graded();
    if (graded != null) {
      target.requireOnly(graded);
    }
    if (!isUndo(target, parts)) {
      requireSameInputs(results);
      target.requireNoFewer(results.get(0).basis().lessonIds(), known);
    }
    try (Replacement place = new Replacement(target, from.keySet())) {
      for (Map.Entry<String, ResultFolder> each : from.entrySet()) {
        copy(each.getValue(), target, each.getKey(), place);
      }
      return new ResultMerge(List.copyOf(from.keySet()), place.kept());
    }
  }

  /**
   * True if the merge restores results that the target replaced earlier. They are restored
   * unchanged, whichever version, tests and rubric produced them, and the target already knows
   * their students.
   */
  static boolean isUndo(ResultFolder target, List<ResultFolder> parts) throws IOException {
    for (ResultFolder part : parts) {
      if (!target.hasReplaced(part)) {
        return false;
      }
    }
    return true;
  }

  private static void requireSameInputs(List<GradeResult> results) {
    ResultInputs first = results.get(0).basis();
    for (GradeResult result : results) {
      if (!result.basis().differencesTo(first).isEmpty()) {
        throw new CourseException(
            "%s and %s were graded with different labs, rubrics, secret seeds or tests; grade"
                    .formatted(results.get(0).submission(), result.submission())
                + " one again");
      }
    }
  }

  private static void copy(ResultFolder from, ResultFolder to, String name, Replacement place)
      throws IOException {
    if (Files.exists(to.of(name)) && Files.isSameFile(from.of(name), to.of(name))) {
      return;
    }
    place.begin(name, from.of(name));
    place.put(name);
  }
}
