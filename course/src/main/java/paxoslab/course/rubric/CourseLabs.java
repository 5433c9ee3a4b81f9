package paxoslab.course.rubric;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The labs and tests that a course file names.
 *
 * @param weights the labs in order, each with its points in the course total; either all labs have
 *     a weight or none has
 * @param testIds the ids of the tests
 * @param hiddenPoints by lab, the points of the tests that only the grader runs; only the students'
 *     copy of the file states them
 */
public record CourseLabs(
    Map<String, Optional<Integer>> weights,
    Set<String> testIds,
    Map<String, Integer> hiddenPoints) {
  /**
   * Reads the names without checking that the labs and tests exist.
   *
   * @throws CourseException if the file is not a valid rubric, with one line per error
   */
  public static CourseLabs read(Path file) throws IOException {
    return RubricReader.readLabs(file.toString(), CourseRubric.readText(file));
  }
}
