package paxoslab.runner;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.host.ClassCopy;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.host.StuckTaskException;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.sim.Choices;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.wire.LineNote;
import paxoslab.wire.Location;

/**
 * Searches a failing run for nodes that compared two equal values with {@code ==} or {@code !=},
 * and found them different, because the network copies every value.
 *
 * <p>Such a line becomes the violation's cause if the test passes once that line compares contents,
 * both with the run's choices and with its seed. Otherwise it is only quoted.
 */
record CopiedValueSearch(LessonRunFactory runs, Effort effort, LessonMethod test, Trace trace) {
  /** The most lines to try, which is also as many as a report has room for. */
  private static final int MAX_LINES = 2;

  /** The length at which an experiment is abandoned, and so proves nothing. */
  private static final int MAX_EXPERIMENT_EVENTS = 30_000;

  static final String NOTE = "equal values, yet not ==, because values are copied";

  /** False for a failure whose run can't be repeated, or only at great cost. */
  static boolean appliesTo(Finding failure) {
    if (failure.hasCause(Cause.COPIES_COMPARED)) {
      return false;
    } else if (failure.violates(HostRules.RUN_LIMITS)) {
      return !failure.hasAnyCause(StuckTaskException.CAUSES)
          && !failure.hasCause(Cause.MEMORY_FILLED);
    }
    return FailureShortener.isShrinkable(failure);
  }

  /** Returns the violation with the comparisons among the run's first {@code maxEvents} events. */
  Finding explain(Finding failure, int maxEvents) {
    List<Map.Entry<Location, Integer>> comparisons =
        nodesByLine(maxEvents).entrySet().stream().limit(MAX_LINES).toList();
    if (comparisons.isEmpty()) {
      return failure;
    }
    List<LineNote> notes =
        comparisons.stream().map(found -> new LineNote(found.getKey(), NOTE)).toList();
    for (Map.Entry<Location, Integer> found : comparisons) {
      if (passesIfEquated(found.getKey(), Choices.recorded(trace.choiceValues()))
          && passesIfEquated(found.getKey(), Choices.seeded(trace.header().seed()))) {
        return withCause(failure, found.getKey(), found.getValue()).withNotes(notes);
      }
    }
    // A report quotes lines only below a line that it names.
    Finding located =
        failure.line() == null
            ? failure.shownBy(failure.evidence(), notes.getFirst().line())
            : failure;
    return located.withNotes(notes);
  }

  private Finding withCause(Finding failure, Location line, int node) {
    String name = trace.header().nodes().get(node).name();
    List<Finding.Step> steps = failure.steps().stream().map(step -> step.blamed(false)).toList();
    String explanation =
        name
            + " compared two equal values with == or !=, and found them different. Values are"
            + " copied when they are sent, so compare them with equals. ";
    return failure
        .saying(explanation + failure.text(), steps)
        .headed(name + " compared two copies of a value with == or !=", name + " used == on copies")
        .because(Cause.COPIES_COMPARED)
        .shownBy(failure.evidence(), line)
        .proved();
  }

  /** The lines of such comparisons, each with the first node that made one there. */
  private Map<Location, Integer> nodesByLine(int maxEvents) {
    Map<Integer, List<IsolatedPeer.Turn>> turnsByNode = new TreeMap<>();
    LessonRun run =
        runs.newReplay(test, trace.header().seed(), trace.choiceValues(), maxEvents)
            .withEffortMeter(effort::chargeExplanation);
    run.execute((input, _) ->
        turnsByNode
            .computeIfAbsent(input.node(), _ -> new ArrayList<>())
            .add(new IsolatedPeer.Turn(input.nowMicros(), input.stimulus())));
    Map<Location, Integer> nodesByLine = new LinkedHashMap<>();
    turnsByNode.forEach((node, turns) -> {
      turns.add(0, new IsolatedPeer.Turn(0, new Stimulus.ReportCopies()));
      for (List<Effect> effects : run.replayAlone(node, turns)) {
        for (Effect effect : effects) {
          if (effect instanceof Effect.Located located && located.at() != null) {
            nodesByLine.putIfAbsent(located.at(), node);
          }
        }
      }
    });
    return nodesByLine;
  }

  private boolean passesIfEquated(Location line, Choices choices) {
    SeedRun run =
        runs.create(test, trace.header().seed(), choices, MAX_EXPERIMENT_EVENTS, ClassCopy.STOPPING)
            .withEffortMeter(effort::chargeExplanation)
            .runMutated(new Stimulus.EquateCopies(line));
    return run.passed() && run.events() < MAX_EXPERIMENT_EVENTS;
  }
}
