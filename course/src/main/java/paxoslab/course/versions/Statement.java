package paxoslab.course.versions;

import java.util.List;
import java.util.Optional;

/** A value, and who stated it. */
record Statement<T>(Source source, T value) {
  /** Each source overrules those before it. */
  enum Source {
    PLATFORM,

    /** The staff's table, given with files. */
    ROSTER,

    /** The row {@code *}, which dates all submissions that have no time. */
    STAR_ROW,

    /** The staff's table, given without files. */
    CORRECTION
  }

  /** The last statement of the strongest source. */
  static <T> Optional<Statement<T>> effective(List<Statement<T>> oldestFirst) {
    return oldestFirst.stream()
        .reduce((earlier, later) -> earlier.source.compareTo(later.source) > 0 ? earlier : later);
  }
}
