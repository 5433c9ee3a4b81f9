package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.Attempt;
import paxoslab.visualizer.playback.selection.Round;

/**
 * A part of a replay that runs in time order: one Paxos instance, or else the whole run.
 *
 * @param instance the Paxos instance that it follows, or -1
 * @param messages its messages, including those of no step
 * @param omitted the {@link Repetitions} that it only counts, by the index of their first event
 */
record ReplayPart(
    int instance,
    List<ActionGroup> steps,
    List<Arrow> messages,
    NavigableMap<Integer, Attempt> omitted) {
  /** The parts of a whole run; at least one. */
  static List<ReplayPart> allOf(Timeline run) {
    if (GroupLanes.areUsed(run)) {
      return List.of(new GroupReplay(run).chapter());
    }
    List<Arrow> arrows = run.arrows();
    List<Action> nodeActions = NodeActions.find(run);

    if (run.isPaxos() && run.hasClients()) {
      // A store and its Paxos have separate replays.
      arrows =
          arrows.stream()
              .filter(arrow -> run.isPaxosAlone() == (arrow.phase() != Phase.OTHER))
              .toList();
      if (run.isPaxosAlone()) {
        nodeActions.removeIf(action -> run.isClient(action.lane()));
      } else {
        nodeActions = new LogActions(run).replacePaxos(nodeActions);
      }
    }
    List<Round> rounds = Round.group(arrows, run);
    Repetitions repetitions = new Repetitions(run, nodeActions);
    List<ReplayPart> parts = new ArrayList<>();
    for (InstanceParts.Part part : InstanceParts.divide(run, rounds, nodeActions)) {
      NavigableMap<Integer, Attempt> omitted =
          repetitions.among(List.copyOf(part.rounds().values()));
      for (Attempt attempt : omitted.values()) {
        attempt.rounds().forEach(round -> part.rounds().remove(round.start()));
      }
      if (run.isPaxosAlone()) {
        parts.add(ofInstance(part, omitted, run));
        continue;
      }
      MessageActions messages =
          new MessageActions(
              run, List.copyOf(part.rounds().values()), List.copyOf(part.actions().values()));
      parts.add(
          new ReplayPart(
              part.instance(), ActionGroup.join(messages.actions(), run), messages.all(), omitted));
    }
    return parts;
  }

  private static ReplayPart ofInstance(
      InstanceParts.Part part, NavigableMap<Integer, Attempt> omitted, Timeline run) {
    List<Round> rounds = List.copyOf(part.rounds().values());
    PhaseActions phases =
        new PhaseActions(
            run,
            rounds,
            part.actions().values(),
            _ -> true,
            /* evidence= */ Set.of(),
            /* omitsFutileResends= */ true);
    phases.futileResends().forEach(resend -> omitted.put(resend.start(), resend));
    List<Arrow> messages = rounds.stream().flatMap(round -> round.messages().stream()).toList();

    return new ReplayPart(
        part.instance(), ActionGroup.join(phases.actions(), run), messages, omitted);
  }

  /** A part with only the messages of the given steps. */
  static ReplayPart ofSteps(List<ActionGroup> steps) {
    List<Arrow> arrows =
        steps.stream().flatMap(step -> step.layer().arrows().stream()).distinct().toList();
    return new ReplayPart(/* instance= */ -1, steps, arrows, new TreeMap<>());
  }

  /** The event of the step before the given one, which counts from 0; -1 if there is none. */
  int indexBefore(int step) {
    return step == 0 ? -1 : steps.get(step - 1).index();
  }
}
