package paxoslab.solution;

import org.jspecify.annotations.Nullable;

/**
 * The name under which a trace or a result records its solution.
 *
 * @param servers the solution that is tested
 * @param base the solution whose consensus protocol the servers ran on; null if they ran on their
 *     own
 */
public record SolutionName(String servers, @Nullable String base) {
  /** Part of the trace format, so it can't be reworded. */
  private static final String SEPARATOR = " on the peers of ";

  /** The inverse of {@link #stored}. */
  public static SolutionName parse(String stored) {
    String[] parts = stored.split(SEPARATOR, 2);
    return new SolutionName(parts[0], parts.length > 1 ? parts[1] : null);
  }

  public String stored() {
    return base == null ? servers : servers + SEPARATOR + base;
  }
}
