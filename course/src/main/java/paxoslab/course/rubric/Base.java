package paxoslab.course.rubric;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Selects the implementation of the underlying consensus protocol that a lab is graded on. */
public enum Base {
  /** The implementation in the same submission. */
  OWN,
  REFERENCE,
  /** Whichever of the two earns more. */
  BETTER;

  public static Optional<Base> named(String name) {
    return Stream.of(values()).filter(base -> base.name().equalsIgnoreCase(name)).findFirst();
  }

  /**
   * Describes this choice for students.
   *
   * @param protocol such as {@code Paxos}
   */
  public String describe(String protocol) {
    return (switch (this) {
          case OWN -> "graded on your own %s";
          case REFERENCE -> "graded on the reference %s, not on yours";
          case BETTER -> "graded on the reference %s and on yours; the better result counts";
        })
        .formatted(protocol);
  }

  /** Its name in {@code course.json} and on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
