package paxoslab.visualizer.chapters;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.trace.Header.ScenarioSpan;
import paxoslab.util.BinarySearch;
import paxoslab.visualizer.playback.Timeline;

/**
 * Divides a run into chapters. It first cuts the run at every change of its state and at each of
 * the test's scenarios, and then merges neighbours, beginning with those that have the least to
 * tell.
 *
 * <p>A fault's beginning or end opens a chapter, and every other change closes one. So a chapter's
 * last moment still shows the faults under which its changes happened.
 */
final class ChapterDivider {
  static final int MAX_CHAPTERS = 25;

  /** Steady progress is told in fewer chapters, because they would all look alike. */
  private static final int MAX_ROUTINE_CHAPTERS = 6;

  // How reluctant a cut is to go, by what causes it.
  private static final double ROUTINE_CUT = 0.25;
  private static final double NOTABLE_CUT = 1;
  private static final double FAULT_CUT = 1.5;
  private static final double SCENARIO_CUT = 6;

  /** A slide shows a majority best under the partition in which it formed. */
  private static final double MAJORITY_BONUS = 2;

  /** A chapter in the making, in a linked list. */
  private static final class Draft {
    final int first;
    int last;
    double notableWeight;
    int routineChanges;

    /** The strength of the cut after it. */
    double cut;

    /** True if a value is chosen, or a leader elected, after its last change of faults. */
    boolean endsOnMajority;

    @Nullable Draft previous;
    @Nullable Draft next;

    /** Counts the changes to it and to its successor, which outdate the queued merges. */
    int version;

    Draft(int first, int last, double cut) {
      this.first = first;
      this.last = last;
      this.cut = cut;
    }

    /** Routine changes are only counted, so many of them say little more than a few. */
    double weight() {
      return notableWeight + Math.sqrt(routineChanges);
    }
  }

  private record Merge(Draft left, int version, double cost) {}

  private final Timeline run;
  private final List<StateChange> changes;
  private final PriorityQueue<Merge> merges =
      new PriorityQueue<>(
          Comparator.comparingDouble(Merge::cost).thenComparingInt(merge -> merge.left.first));

  ChapterDivider(Timeline run, List<StateChange> changes) {
    this.run = run;
    this.changes = changes;
  }

  List<Chapter> divide() {
    List<Draft> drafts = drafts(cuts());
    drafts.forEach(this::offerMerge);
    for (int count = drafts.size(); count > MAX_ROUTINE_CHAPTERS && !merges.isEmpty(); ) {
      Merge merge = merges.remove();
      if (merge.version == merge.left.version && (count > MAX_CHAPTERS || isRoutine(merge.left))) {
        absorbNext(merge.left);
        count--;
      }
    }

    List<Chapter> chapters = new ArrayList<>();
    for (Draft draft = drafts.getFirst(); draft != null; draft = draft.next) {
      EventSpan span = new EventSpan(draft.first, draft.last);
      chapters.add(new Chapter(chapters.size() + 1, span, List.copyOf(changesIn(span))));
    }
    return chapters;
  }

  /** The strength of each cut, by the event after which it lies. */
  private NavigableMap<Integer, Double> cuts() {
    NavigableMap<Integer, Double> cuts = new TreeMap<>();
    long lastFaultTime = run.time(0);
    for (StateChange change : changes) {
      if (!(change instanceof StateChange.OfFault)) {
        double strength = notableWeight(change) > 0 ? NOTABLE_CUT : ROUTINE_CUT;
        cuts.merge(run.lastOfStep(change.event()), strength, Math::max);
      } else if (run.time(change.event()) > lastFaultTime) {
        // The faults of one instant open one chapter.
        lastFaultTime = run.time(change.event());
        cuts.put(change.event() - 1, FAULT_CUT);
      }
    }
    for (ScenarioSpan scenario : run.trace().header().scenarioSpans()) {
      if (scenario.from() > 0 && run.has(scenario.from())) {
        cuts.put(scenario.from() - 1, SCENARIO_CUT);
      }
    }
    cuts.put(run.size() - 1, FAULT_CUT);
    return cuts;
  }

  private List<Draft> drafts(NavigableMap<Integer, Double> cuts) {
    List<Draft> drafts = new ArrayList<>();
    cuts.forEach((last, strength) -> {
      Draft previous = drafts.isEmpty() ? null : drafts.getLast();
      Draft draft = new Draft(previous == null ? 0 : previous.last + 1, last, strength);
      EventSpan span = new EventSpan(draft.first, last);
      for (StateChange change : changesIn(span)) {
        draft.endsOnMajority |=
            change instanceof StateChange.Chosen || change instanceof StateChange.Elected;
        draft.notableWeight += notableWeight(change);
        draft.routineChanges += notableWeight(change) > 0 ? 0 : 1;
      }
      if (previous == null) {
        drafts.add(draft);
      } else if (previous.cut != SCENARIO_CUT && isAftermath(span)) {
        previous.notableWeight += draft.notableWeight;
        previous.routineChanges += draft.routineChanges;
        previous.last = last;
        previous.cut = strength == ROUTINE_CUT ? previous.cut : strength;
      } else {
        previous.next = draft;
        draft.previous = previous;
        drafts.add(draft);
      }
    });
    return drafts;
  }

  /** True for a stretch that only finishes what the one before has begun. */
  private boolean isAftermath(EventSpan span) {
    List<StateChange> own = changesIn(span);
    int first = changesBefore(span.first());
    if (own.isEmpty() || first == 0) {
      return own.isEmpty() && !isFinalWait(span);
    }
    StateChange before = changes.get(first - 1);
    boolean repliesFollow =
        (before instanceof StateChange.Chosen || before instanceof StateChange.Assigned)
            && own.stream().allMatch(StateChange.Completed.class::isInstance);
    return repliesFollow
        || (isRecovery(before) && own.stream().allMatch(ChapterDivider::isRecovery));
  }

  private static boolean isRecovery(StateChange change) {
    return change instanceof StateChange.CaughtUp || change instanceof StateChange.Overwritten;
  }

  private boolean isFinalWait(EventSpan span) {
    return span.last() == run.size() - 1
        && run.trace().failure().filter(Finding::isStall).isPresent()
        && run.time(span.last()) > run.time(span.first());
  }

  /** How much a change adds to a sentence; 0 for one that is only counted. */
  private static double notableWeight(StateChange change) {
    return switch (change) {
      case StateChange.Elected _, StateChange.Moved _, StateChange.Assigned _ -> 3;
      case StateChange.CaughtUp _, StateChange.Overwritten _ -> 2;
      case StateChange.OfFault _ -> 1;
      case StateChange.Chosen _,
          StateChange.Preempted _,
          StateChange.Forgotten _,
          StateChange.Compacted _,
          StateChange.Completed _ ->
          0;
    };
  }

  private List<StateChange> changesIn(EventSpan span) {
    return changes.subList(changesBefore(span.first()), changesBefore(span.last() + 1));
  }

  private int changesBefore(int event) {
    return BinarySearch.firstIndex(changes.size(), i -> changes.get(i).event() >= event);
  }

  /** True if nothing but steady progress parts a chapter from the next. */
  private static boolean isRoutine(Draft left) {
    return left.cut == ROUTINE_CUT;
  }

  private void offerMerge(Draft left) {
    if (left.next != null) {
      left.version++;
      double strength = left.cut * (left.endsOnMajority ? MAJORITY_BONUS : 1);
      merges.add(new Merge(left, left.version, strength * (left.weight() + left.next.weight())));
    }
  }

  private void absorbNext(Draft left) {
    Draft right = Objects.requireNonNull(left.next);
    left.last = right.last;
    left.notableWeight += right.notableWeight;
    left.routineChanges += right.routineChanges;
    left.endsOnMajority = right.endsOnMajority || (left.endsOnMajority && left.cut != FAULT_CUT);
    left.cut = right.cut;
    left.next = right.next;
    left.version++;
    right.version++;
    if (right.next != null) {
      right.next.previous = left;
    }
    offerMerge(left);
    if (left.previous != null) {
      offerMerge(left.previous);
    }
  }
}
