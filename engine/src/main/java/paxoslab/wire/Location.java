package paxoslab.wire;

import java.util.Optional;

/**
 * Where in a node's code something happened. {@code toString()} gives the text that reports show
 * and files store, such as {@code Peer.start, Peer.java:41}, and {@link #parse} reads it.
 */
public sealed interface Location
    permits Place, Location.InMethod, Location.Unnumbered, Location.Scripted {
  /**
   * A line with its method.
   *
   * @param method such as {@code Peer.start} or {@code the constructor of Peer}
   */
  record InMethod(String method, Location line) implements Location {
    private static final String SEPARATOR = ", ";

    @Override
    public String toString() {
      return method + SEPARATOR + line;
    }
  }

  /** Code without a line number, of which only the name of its file is known. */
  record Unnumbered(String file) implements Location {
    @Override
    public String toString() {
      return file;
    }
  }

  /**
   * The test scripts the node, so none of the student's code runs. Invariants skip its messages.
   */
  enum Scripted implements Location {
    BY_TEST;

    @Override
    public String toString() {
      return "played by the lesson";
    }
  }

  /** The line; empty if the location names none. */
  default Optional<Place> place() {
    return withoutMethod() instanceof Place place ? Optional.of(place) : Optional.empty();
  }

  default Location withoutMethod() {
    return this instanceof InMethod(_, Location line) ? line : this;
  }

  default boolean isSameLineAs(Location other) {
    return withoutMethod().equals(other.withoutMethod());
  }

  /** The method, such as {@code Peer.start}; the whole location if it names none. */
  default String methodOrLine() {
    return this instanceof InMethod(String method, _) ? method : toString();
  }

  /** Reads a location from a file, a process, a command line or a class's constants. */
  static Location parse(String text) {
    int end = text.lastIndexOf(InMethod.SEPARATOR);
    return end < 0
        ? parseLine(text)
        : new InMethod(
            text.substring(0, end), parseLine(text.substring(end + InMethod.SEPARATOR.length())));
  }

  private static Location parseLine(String text) {
    if (text.equals(Scripted.BY_TEST.toString())) {
      return Scripted.BY_TEST;
    }
    return Place.parse(text).map(Location.class::cast).orElseGet(() -> new Unnumbered(text));
  }
}
