package paxoslab.course;

/**
 * Thrown if a course can't be graded with the given input. The message names the problem and the
 * remedy.
 */
public final class CourseException extends RuntimeException {
  public CourseException(String message) {
    super(message);
  }
}
