package paxoslab.migration;

/**
 * Something that an earlier release read into a course file. The names are stored in folders.
 *
 * @param test a test that was split from another, its <i>origin</i>
 */
record Assumption(String lab, String test, Kind kind) {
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
    UNATTESTED
  }
}
