package paxoslab.host.local;

import java.util.ArrayList;
import java.util.List;
import paxoslab.host.ClassCopy;
import paxoslab.host.Host;
import paxoslab.host.HostFactory;
import paxoslab.host.NodeList;
import paxoslab.host.Stage;
import paxoslab.solution.Solution;

/** Creates hosts that run their nodes in this JVM. */
public record LocalHosts(Solution solution) implements HostFactory {
  @Override
  public List<Host> hosts(Stage stage, NodeList nodes, List<Long> seeds, ClassCopy copy) {
    // Take a spare copy of the classes, so that the first peer doesn't get the previous run's copy
    // again.
    Solution.LoadedPeer spare = copy == ClassCopy.OTHER ? solution.load() : null;
    List<Host> hosts = new ArrayList<>();
    for (int node = 0; node < nodes.size(); node++) {
      hosts.add(new RestartableHost(stage, copy.variantOf(solution), nodes, node, seeds.get(node)));
    }
    if (spare != null) {
      spare.release();
    }
    return hosts;
  }
}
