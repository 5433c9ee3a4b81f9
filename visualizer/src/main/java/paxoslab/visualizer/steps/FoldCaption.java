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

/** Writes the sentence of a fold, which counts the episodes that it stands for. */
record FoldCaption(Action fold, Timeline run) {
  String text() {
    List<String> counts = new ArrayList<>();
    count(
        counts,
        "operation",
        "operations",
        index -> run.event(index) instanceof TraceEvent.Result result && result.isStores());
    count(
        counts,
        "call of done",
        "calls of done",
        index -> run.event(index) instanceof TraceEvent.Call call && call.op().equals("done"));
    count(counts, "change of leader", "changes of leader", this::isNewLeader);
    count(counts, "crash", "crashes", index -> run.event(index) instanceof TraceEvent.Kill);
    count(counts, "restart", "restarts", index -> run.event(index) instanceof TraceEvent.Restart);
    count(
        counts,
        "network change",
        "network changes",
        index -> NodeActions.isFault(run.event(index)) && !Origins.isCrash(run.event(index)));

    List<String> sentences = new ArrayList<>();
    NavigableSet<Integer> decided = decidedInstances();
    if (!decided.isEmpty()) {
      sentences.add(describe(decided));
    }
    if (!counts.isEmpty()) {
      sentences.add("Skipped, like those before: " + Names.listed(counts));
    } else if (decided.isEmpty()) {
      long attempts = fold.folded().stream().filter(action -> action.isAttempt(run)).count();
      sentences.add(
          "Skipped, like those before: "
              + (attempts > 0
                  ? counted(attempts, "attempt", "attempts") + " to win a majority"
                  : counted(fold.folded().size(), "step", "steps")));
    }
    if (events().anyMatch(index -> NodeActions.isFault(run.event(index)) || isNewLeader(index))) {
      sentences.add("Now " + new StepCaptions(run).state(fold.index(), -1));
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

  private void count(List<String> counts, String singular, String plural, IntPredicate matches) {
    long count = events().filter(matches).count();
    if (count > 0) {
      counts.add(counted(count, singular, plural));
    }
  }

  private static String counted(long count, String singular, String plural) {
    return count + " " + (count == 1 ? singular : plural);
  }

  /** The instances whose value the first peer learns. Below a service, its operations count. */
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
