package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import paxoslab.topology.InjectedFault;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.Roles;

/** Describes the state from which a violation's diagram begins. */
record OpeningCaption(Timeline run) {
  private static final int MAX_NAMED_CUTS = 2;

  /**
   * Says which servers lead, are down, are cut off or are scripted; empty if none is.
   *
   * @param lastEvent the last event before the diagram; -1 if there is none
   */
  Optional<String> after(int lastEvent) {
    int index = Math.max(0, lastEvent);
    List<String> facts = new ArrayList<>();
    for (int lane : run.peerLanes()) {
      Roles.Role role = Roles.of(run).at(index, lane);
      if (role.leads() && !run.faultsAfter(index).isDown(lane)) {
        facts.add(role.describe(run.laneName(lane)));
      }
    }
    facts.addAll(faults(index));
    return facts.isEmpty()
        ? scripting(index)
        : Optional.of(Wording.asHeadline(String.join("; ", facts)));
  }

  private List<String> faults(int index) {
    List<String> faults = new FaultCaptions(run).inForce(index);
    boolean areCuts =
        run.faultsAfter(index).all().stream().allMatch(InjectedFault.CutLinks.class::isInstance);
    return areCuts && faults.size() > MAX_NAMED_CUTS ? List.of("several links are cut") : faults;
  }

  /** The lanes say so too, so this gives way to any other fact. */
  private Optional<String> scripting(int index) {
    List<String> scripted =
        run.peerLanes().stream()
            .filter(lane -> run.isScripted(index, lane))
            .map(run::laneName)
            .toList();
    return scripted.isEmpty()
        ? Optional.empty()
        : Optional.of("The test itself sends the messages of " + Phrases.joinWithAnd(scripted));
  }
}
