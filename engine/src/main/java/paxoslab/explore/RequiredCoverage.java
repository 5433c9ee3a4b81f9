package paxoslab.explore;

/**
 * Situations that some run of a search must reach. Otherwise the search proves little, because the
 * rules also hold in runs where nothing goes wrong.
 */
public enum RequiredCoverage {
  /** An acceptor rejected a ballot. */
  PREEMPTED("a proposal was preempted"),
  /** A proposer proposed a value that was not its own. */
  ADOPTED("a value was adopted"),
  /** An accept came to an acceptor that had promised a higher ballot. */
  LATE_ACCEPT("a late accept arrived"),
  /** A request was handled, and its sender never learned of it. */
  REPLY_LOST("a reply was lost after execution"),
  /** Three ballots were in progress for the instance. */
  THREE_BALLOTS("three ballots competed"),
  /** Acceptors accepted at two ballots or more. */
  TWO_ACCEPTED("two ballots were accepted by some"),
  /** A peer restarted from its disk; only a search with crashes reaches this. */
  CAME_BACK("a peer crashed and restarted");

  private final String description;

  RequiredCoverage(String description) {
    this.description = description;
  }

  /** Describes the situation in a clause. */
  public String description() {
    return description;
  }
}
