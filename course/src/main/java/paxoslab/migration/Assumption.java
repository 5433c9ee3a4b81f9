package paxoslab.migration;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A rule of an earlier release that still applies in a folder. The names are stored in folders.
 *
 * @param test a test that was split from another, its <i>origin</i>; for {@link Kind#OFFSET}, the
 *     deadline
 * @param points for {@link Kind#ANY_TESTS}, the digest of the lab's points; null until a command
 *     has resolved them
 */
record Assumption(String lab, String test, Kind kind, @Nullable String points) {
  Assumption(String lab, String test, Kind kind) {
    this(lab, test, kind, /* points= */ null);
  }

  /** How the releases before version 2 graded a lab. */
  static List<Assumption> beforeVersion2(String lab) {
    return Stream.of(Kind.NO_UNSAFE_LIMIT, Kind.DAYS_OF_24_HOURS, Kind.ANY_TESTS)
        .map(kind -> new Assumption(lab, "", kind))
        .toList();
  }

  /** It is about no lab or test. */
  static final Assumption NESTED_TESTS = new Assumption("", "", Kind.NESTED_TESTS);

  /** It is about all of part B's attested tests. */
  static final Assumption UNATTESTED = new Assumption("B", "", Kind.UNATTESTED);

  enum Kind {
    /** The test is left out with its origin. */
    LEAVE_OUT,
    /** It is in its origin's stages. */
    STAGES,
    /** It has no points if the course sets its origin's. */
    POINTS,
    /** It is as visible as its origin. */
    VISIBILITY,
    /** Its origin has the points of both, because its secret points need them. */
    SECRET_POINTS,
    /** Its origin has the points of both, because an instructor's test has taken its id. */
    REPLACED,
    /** A topic may list tests, as in a suite's {@code rubric.json}. */
    NESTED_TESTS,
    /** The limit on attested tests doesn't count those of part B. */
    UNATTESTED,
    /** A deadline means the moment of its offset, although that contradicts the zone. */
    OFFSET,
    /** Unsafe solutions have no limit unless the course states one. */
    NO_UNSAFE_LIMIT,
    /** A late day has 24 hours, also when the clocks change. */
    DAYS_OF_24_HOURS,
    /** The earlier results count with whatever tests they have, while the lab's points stay. */
    ANY_TESTS;

    /** True if it can be written into a course file, and false if it is about a lab's grades. */
    boolean amendsRubric() {
      return compareTo(NO_UNSAFE_LIMIT) < 0;
    }
  }
}
