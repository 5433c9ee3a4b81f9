package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Acceptors;

/** Orders the steps of a run so that they follow one Paxos instance at a time. */
final class InstanceOrder {
  private static final int NO_INSTANCE = -1;

  private InstanceOrder() {}

  /**
   * Groups actions into steps, instance by instance, in the order in which the instances begin.
   * Nothing moves across an action without an instance, such as a crash or a call of done, because
   * that may affect or depend on all of them. A run with clients keeps its original order.
   */
  static List<ActionGroup> groupIntoSteps(List<Action> actions, Timeline run) {
    if (run.hasClients() || !Acceptors.of(run).manyInstances()) {
      return ActionGroup.join(actions, NO_INSTANCE, run);
    }
    List<ActionGroup> groups = new ArrayList<>();
    Map<Integer, List<Action>> byInstance = new LinkedHashMap<>();
    for (Action action : actions) {
      int instance = action.instance(run);
      // The buffer holds either actions with instances or actions without, but never both.
      if (byInstance.containsKey(NO_INSTANCE) != (instance < 0)) {
        flush(byInstance, groups, run);
      }
      byInstance.computeIfAbsent(instance, any -> new ArrayList<>()).add(action);
    }
    flush(byInstance, groups, run);
    return groups;
  }

  private static void flush(
      Map<Integer, List<Action>> byInstance, List<ActionGroup> groups, Timeline run) {
    byInstance.forEach(
        (instance, actions) -> groups.addAll(ActionGroup.join(actions, instance, run)));
    byInstance.clear();
  }
}
