package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import paxoslab.diagnose.Names;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Acceptors;

/**
 * Writes the caption of a <i>fold</i>, the step that summarizes a skipped part of a run. An example
 * is "Skipped, like those before: 3 operations and 1 crash".
 */
record FoldCaption(Action fold, Timeline run) {
  String text() {
    List<String> counts = new ArrayList<>();
    addCount(
        counts,
        "operation",
        "operations",
        index -> run.event(index) instanceof TraceEvent.Result result && result.isStores());
    addCount(
        counts,
        "call of done",
        "calls of done",
        index -> run.event(index) instanceof TraceEvent.Call call && call.op().equals("done"));
    addCount(counts, "change of leader", "changes of leader", this::isNewLeader);
    addCount(counts, "crash", "crashes", index -> run.event(index) instanceof TraceEvent.Kill);
    addCount(
        counts, "restart", "restarts", index -> run.event(index) instanceof TraceEvent.Restart);
    addCount(
        counts,
        "network change",
        "network changes",
        index ->
            NodeActions.isFault(run.event(index)) && !Origins.isCrashOrRestart(run.event(index)));

    List<String> sentences = new ArrayList<>();
    NavigableSet<Integer> decided = decidedInstances();
    if (!decided.isEmpty()) {
      sentences.add(describe(decided));
    }
    if (!counts.isEmpty()) {
      sentences.add("Skipped, like those before: " + Names.joinWithAnd(counts));
    } else if (decided.isEmpty()) {
      long attempts = fold.folded().stream().filter(action -> action.isAttempt(run)).count();
      sentences.add(
          "Skipped, like those before: "
              + (attempts > 0
                  ? pluralize(attempts, "attempt", "attempts") + " to win a majority"
                  : pluralize(fold.folded().size(), "step", "steps")));
    }
    if (events().anyMatch(index -> NodeActions.isFault(run.event(index)) || isNewLeader(index))) {
      sentences.add("Now " + new StepCaptions(run).describeState(fold.index(), /* instance= */ -1));
    }
    return String.join(". ", sentences);
  }

  /** The indexes of the folded calls, results, changes and faults. */
  private IntStream events() {
    return fold.folded().stream()
        .filter(action -> action.layer().arrows().isEmpty())
        .mapToInt(Action::index);
  }

  private boolean isNewLeader(int index) {
    return run.lane(index) >= 0 && NodeActions.beginsToLead(index, run);
  }

  private void addCount(List<String> counts, String singular, String plural, IntPredicate matches) {
    long count = events().filter(matches).count();
    if (count > 0) {
      counts.add(pluralize(count, singular, plural));
    }
  }

  private static String pluralize(long count, String singular, String plural) {
    return count + " " + (count == 1 ? singular : plural);
  }

  /**
   * Returns the instances whose value is first learned in this fold. A run with clients gives none,
   * because its operations are counted instead.
   */
  private NavigableSet<Integer> decidedInstances() {
    NavigableSet<Integer> instances = new TreeSet<>();
    for (int index : events().toArray()) {
      if (!run.hasClients()
          && run.event(index) instanceof TraceEvent.Result result
          && result.isChosen()
          && run.peerLanes().stream()
              .allMatch(
                  lane -> Acceptors.of(run).at(index - 1, result.seq(), lane).chosen() == null)) {
        instances.add(result.seq());
      }
    }
    return instances;
  }

  private static String describe(NavigableSet<Integer> decided) {
    if (decided.size() == 1) {
      return "Instance " + decided.first() + " is decided the same way";
    }
    boolean consecutive = decided.last() - decided.first() == decided.size() - 1;
    String instances =
        consecutive
            ? "Instances " + decided.first() + " to " + decided.last()
            : decided.size() + " more instances";
    return instances + " are decided the same way";
  }
}
