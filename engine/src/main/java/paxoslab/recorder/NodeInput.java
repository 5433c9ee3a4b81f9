package paxoslab.recorder;

import java.util.List;
import paxoslab.host.NodeList;
import paxoslab.host.Stimulus;

/**
 * Everything that one node received in a run. A host is a pure function of it.
 *
 * @param seed the seed of the node's own random numbers
 * @param openPackages the packages whose objects may be shown, such as {@code paxoslab.student}
 */
public record NodeInput(
    NodeList nodes, int node, long seed, List<String> openPackages, List<Turn> turns) {
  /**
   * One stimulus.
   *
   * @param answers true if the run has a new result of status, min or max after this stimulus; only
   *     then are the lines of these methods recorded
   */
  public record Turn(long nowMicros, Stimulus stimulus, boolean answers) {}

  /** True if a class, given by its binary name, belongs to one of the packages. */
  public static boolean isIn(List<String> packages, String className) {
    return packages.contains(className.substring(0, Math.max(0, className.lastIndexOf('.'))));
  }
}
