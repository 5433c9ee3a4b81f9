package paxoslab.recorder;

import java.util.List;
import paxoslab.host.NodeList;
import paxoslab.host.Stimulus;

/**
 * Everything that one node received in a run. That is enough to replay the node alone, because its
 * behaviour depends on nothing else.
 *
 * @param seed the seed of the node's own random numbers
 * @param visiblePackages the packages whose objects may be shown, such as {@code paxoslab.student}
 */
public record NodeInput(
    NodeList nodes, int node, long seed, List<String> visiblePackages, List<Turn> turns) {
  /**
   * One stimulus.
   *
   * @param recordsPolls whether to record the lines of status, min and max, which the simulator
   *     polls after the stimulus; true if the run has a new result from them
   */
  public record Turn(long nowMicros, Stimulus stimulus, boolean recordsPolls) {}

  /** True if a class, given by its binary name, belongs to one of the packages. */
  public static boolean isIn(List<String> packages, String className) {
    return packages.contains(className.substring(0, Math.max(0, className.lastIndexOf('.'))));
  }
}
