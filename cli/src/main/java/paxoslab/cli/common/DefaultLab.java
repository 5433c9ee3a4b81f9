package paxoslab.cli.common;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

/**
 * The lab that a command means without {@code --lab}: the one whose files the student has changed
 * since the last tests, or else the one that they tested last. So the same command twice means the
 * same lab.
 */
public record DefaultLab(Assignment lab, Reason reason) {
  /** The name of the student's own solution. No other has a history. */
  static final String STUDENTS = "skeleton";

  /** Why a lab was chosen. */
  public enum Reason {
    CHANGED,
    TESTED_LAST,
    /** The latest one that the solution has begun. */
    LATEST,
    /** The first one of the course. */
    FIRST
  }

  /** Chooses for the student's code by its history, and for any other by {@link #bySources}. */
  public static DefaultLab of(String solution, CourseFile course, Path root) throws IOException {
    return solution.equals(STUDENTS)
        ? LabEdits.read(course, root).defaultLab()
        : bySources(solution, course, root);
  }

  /** Chooses whatever has been tested before. */
  public static DefaultLab bySources(String solution, CourseFile course, Path root) {
    boolean hasChoice = course.listedLabs().size() > 1;
    return amongBegun(hasChoice ? course.begunLabs(solution, root) : List.of(), course);
  }

  /** The last of some begun labs. A course without a list has no order, so it prefers part A. */
  static DefaultLab amongBegun(List<Assignment> begun, CourseFile course) {
    return begun.isEmpty() || (course.listedLabs().isEmpty() && begun.contains(Part.A))
        ? new DefaultLab(course.labs().getFirst(), Reason.FIRST)
        : new DefaultLab(begun.getLast(), Reason.LATEST);
  }
}
