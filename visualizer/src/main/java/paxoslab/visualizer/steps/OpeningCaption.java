package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.Roles;

/** Describes the state from which a violation's diagram begins. */
record OpeningCaption(Timeline run) {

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
    facts.addAll(new FaultCaptions(run).inForce(index));
    String scripted =
        run.trace().events().subList(0, index).stream()
            .flatMap(event ->
                event instanceof TraceEvent.Scripted note
                    ? note.servers().stream()
                    : Stream.empty())
            .distinct()
            .collect(Collectors.joining(", "));
    List<String> sentences = new ArrayList<>();
    if (!scripted.isEmpty()) {
      sentences.add("The test itself sends the messages of " + scripted);
    }
    if (!facts.isEmpty()) {
      sentences.add(Wording.asHeadline(String.join("; ", facts)));
    }
    return sentences.stream().reduce((first, second) -> first + ". " + second);
  }
}
