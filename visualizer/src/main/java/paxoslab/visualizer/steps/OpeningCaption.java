package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.AcceptorState;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Roles;

/** Writes the caption of a failure's first step: what came before its diagram. */
record OpeningCaption(Timeline run) {
  /** Gives the state right after an event. */
  String at(int index, int instance) {
    String scripted =
        run.trace().events().subList(0, index).stream()
            .flatMap(
                event ->
                    event instanceof TraceEvent.Note note
                        ? note.scripted().stream()
                        : Stream.empty())
            .distinct()
            .collect(Collectors.joining(", "));
    return describePast(index)
        + ", "
        + describeState(index, instance)
        + (scripted.isEmpty() ? "" : "; the test acts as " + scripted);
  }

  /** Says how much of the run a diagram omits that begins after an event. */
  private String describePast(int index) {
    String time = VirtualTime.formatPrecise(run.time(index));
    List<Arrow> ended =
        run.arrows().crossing(0, index).stream()
            .filter(message -> !message.isUnderWay(index))
            .toList();
    if (ended.isEmpty()) {
      return run.time(index) == 0 ? "At the start" : "After " + time;
    }
    long lost = ended.stream().filter(Arrow::isLost).count();
    String text =
        String.format(
            Locale.ROOT,
            "After %s and %,d message%s",
            time,
            ended.size(),
            ended.size() == 1 ? "" : "s");
    return lost == 0 ? text : String.format(Locale.ROOT, "%s (%,d lost)", text, lost);
  }

  /**
   * Says which servers lead, are down, are cut off or have accepted a value in the instance, right
   * after an event.
   */
  private String describeState(int index, int instance) {
    List<String> facts = new ArrayList<>();
    Map<String, List<Integer>> voters = new LinkedHashMap<>();
    for (int lane : run.peerLanes()) {
      Roles.Role role = Roles.of(run).at(index, lane);
      AcceptorState acceptor = Acceptors.of(run).at(index, instance, lane);
      if (run.faultsAfter(index).isDown(lane)) {
        continue;
      }
      if (role.leads()) {
        facts.add(role.describe(run.laneName(lane)));
      } else if (acceptor.va() != null && run.isPaxosAlone()) {
        voters
            .computeIfAbsent(
                new StepCaptions(run).formatValue(acceptor.va()) + " at ballot " + acceptor.na(),
                any -> new ArrayList<>())
            .add(lane);
      }
    }
    voters.forEach(
        (vote, lanes) -> facts.add(StepCaptions.listNames(lanes, run) + " accepted " + vote));
    facts.addAll(new FaultCaptions(run).inForce(index));
    return facts.isEmpty()
        ? "every %s is up".formatted(run.hasClients() ? "server" : "peer")
        : String.join("; ", facts);
  }
}
