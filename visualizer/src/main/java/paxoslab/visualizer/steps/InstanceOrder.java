package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;

/** Orders the steps of a run so that they follow one Paxos instance at a time. */
final class InstanceOrder {
  private record Section(int instance, List<Action> actions) {}

  private InstanceOrder() {}

  /**
   * The instances in the order in which they begin. An action without an instance, such as a crash,
   * precedes the next action that has one. It also ends the decided instances, so what happens in
   * them later is told later. Below a service, the order is that of the run.
   */
  static List<ActionGroup> of(List<Action> actions, Timeline run) {
    List<Section> sections = new ArrayList<>();
    Map<Integer, Section> open = new HashMap<>();
    Set<Integer> decided = new HashSet<>();
    List<Action> waiting = new ArrayList<>();
    Action fault = null;
    for (Action action : actions) {
      int instance = run.isPaxosAlone() ? action.instance(run) : -1;
      waiting.add(action);
      if (instance >= 0) {
        if (!open.containsKey(instance)) {
          sections.add(new Section(instance, new ArrayList<>()));
        }
        List<Action> own =
            open.computeIfAbsent(instance, any -> sections.get(sections.size() - 1)).actions;
        if (run.event(action.index()) instanceof TraceEvent.Result result && result.isChosen()) {
          decided.add(instance);
        }
        // A fault in the middle of several instances is mentioned in each.
        if (fault != null
            && !own.isEmpty()
            && own.get(own.size() - 1).index() < fault.index()
            && fault.index() < waiting.get(0).index()) {
          own.add(fault);
        }
        own.addAll(waiting);
        waiting.clear();
      } else {
        open.keySet().removeAll(decided);
        fault = NodeActions.isFault(run.event(action.index())) ? action : fault;
      }
    }
    if (sections.stream().map(Section::instance).distinct().count() < 2) {
      return ActionGroup.join(actions, -1, run);
    }
    List<ActionGroup> groups = new ArrayList<>();
    sections.forEach(
        section -> groups.addAll(ActionGroup.join(section.actions, section.instance, run)));
    groups.addAll(ActionGroup.join(waiting, -1, run));
    return groups;
  }
}
