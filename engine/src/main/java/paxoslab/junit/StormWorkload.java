package paxoslab.junit;

/** The application's requests to the student's servers in a {@link Storm}. */
sealed interface StormWorkload permits ClientWorkload, ProposalWorkload {
  /** May start further requests, at random. */
  void mayStartRequests();

  /** Whether all requests so far are complete. */
  boolean isComplete();

  /** Waits for all requests within the test's time limit, or fails the test. */
  void await();

  /** Whether this scripted server could serve a client instead of the student's server. */
  boolean isRival(int server);
}
