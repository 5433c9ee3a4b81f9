package paxoslab.host;

import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;

/**
 * How the names of a student's classes begin.
 *
 * @param own those that solve the lab
 * @param below those of the student's own Paxos or Raft below a lab's server; else the same
 */
record StudentPackages(String own, String below) {
  static StudentPackages of(Solution solution, Cast cast) {
    String peer = solution.peerClass();
    String own = packageOf(cast.isStore() ? solution.serverClass() : peer);
    boolean wroteBoth =
        solution.kit().needsPeers() && peer.startsWith(SolutionCompiler.STUDENT_PACKAGE);
    return new StudentPackages(own, wroteBoth ? packageOf(peer) : own);
  }

  private static String packageOf(String type) {
    return type.substring(0, type.lastIndexOf('.') + 1);
  }
}
