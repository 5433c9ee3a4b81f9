package paxoslab.visualizer.chapters;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import paxoslab.topology.ActiveFaults;
import paxoslab.topology.InjectedFault;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;

/** Words the faults of a chapter: how they change, or else under which ones it passes. */
final class FaultClauses {
  /** More clauses about faults would bury the chapter's progress. */
  private static final int MAX_CLAUSES = 2;

  private static final int MAX_IN_SEQUENCE = 3;

  private final Timeline run;
  private final Chapter chapter;

  /** The faults that hold at any time in the chapter. */
  private final List<InjectedFault> faults;

  FaultClauses(Timeline run, Chapter chapter, List<FaultPeriod> periods) {
    this.run = run;
    this.chapter = chapter;
    this.faults =
        periods.stream()
            .filter(period -> period.overlaps(chapter.span()))
            .map(FaultPeriod::fault)
            .toList();
  }

  /** True if a fault holds or ends in the chapter. */
  boolean exist() {
    return !faults.isEmpty() || !chapter.changes(StateChange.OfFault.class).isEmpty();
  }

  /** Adds the faults to the clause about the chapter's other changes, which may be empty. */
  String surround(Optional<String> progress) {
    List<String> changes = changes();
    List<StateChange> all = chapter.changes();
    int count = chapter.changes(StateChange.OfFault.class).size();
    if (areFaults(all.subList(0, count)) && join(changes).isPresent()) {
      return join(changes).get() + progress.map("; "::concat).orElse("");
    } else if (changes.size() != 1 || progress.isEmpty()) {
      return qualify(progress.orElseGet(this::withoutProgress));
    }
    boolean comeLast = areFaults(all.subList(all.size() - count, all.size()));
    return progress.get() + (comeLast ? "; then " : "; meanwhile ") + changes.getFirst();
  }

  private static boolean areFaults(List<StateChange> changes) {
    return changes.stream().allMatch(StateChange.OfFault.class::isInstance);
  }

  private String withoutProgress() {
    return Protocol.of(run)
        .logTerms()
        .filter(_ -> !run.hasGroups())
        .map(terms -> "nothing new is " + terms.chosenLabel())
        .orElse("no operation completes");
  }

  /** Clauses such as {@code s1 crashes}; none if the faults don't change, or must be counted. */
  private List<String> changes() {
    List<StateChange.OfFault> changes = chapter.changes(StateChange.OfFault.class);
    if (changes.isEmpty()) {
      return List.of();
    }
    List<InjectedFault> begun = new ArrayList<>();
    List<InjectedFault> ended = new ArrayList<>();
    for (StateChange.OfFault change : changes) {
      switch (change) {
        case StateChange.FaultBegun(_, InjectedFault fault) -> begun.add(fault);
        case StateChange.FaultEnded(_, InjectedFault fault) -> ended.add(fault);
      }
    }
    if (repeats(begun) || repeats(ended)) {
      return List.of();
    }
    Optional<String> shift = shiftOfPartition(ended, begun);
    if (shift.isPresent()) {
      return List.of(shift.get());
    }
    ended.removeIf(fault -> isReplaced(fault, begun));
    List<InjectedFault> brief = ended.stream().filter(begun::contains).toList();
    ended.removeIf(fault -> brief.contains(fault) || isMoot(fault, changes.getFirst().event() - 1));
    begun.removeIf(fault -> brief.contains(fault) || isMoot(fault, changes.getLast().event()));

    if (!ended.isEmpty()
        && !begun.isEmpty()
        && !brief.isEmpty()
        && changes.stream().allMatch(change -> change.fault() instanceof InjectedFault.Crash)) {
      // Three clauses would only be counted.
      begun.addAll(brief);
      ended.addAll(brief);
      return List.of(
          FaultKind.CRASH.tell(FaultKind.Stage.BEGINS, begun, run),
          FaultKind.CRASH.tell(FaultKind.Stage.ENDS, ended, run));
    }
    List<String> clauses = new ArrayList<>(tell(FaultKind.Stage.ENDS, ended));
    clauses.addAll(tell(FaultKind.Stage.BEGINS, begun));
    clauses.addAll(tell(FaultKind.Stage.BEGINS_AND_ENDS, brief));
    return clauses;
  }

  /** Tells only the difference, if all that happens is that one partition replaces another. */
  private Optional<String> shiftOfPartition(List<InjectedFault> ended, List<InjectedFault> begun) {
    if (ended.size() == 1
        && begun.size() == 1
        && ended.getFirst() instanceof InjectedFault.CutLinks before
        && begun.getFirst() instanceof InjectedFault.CutLinks after
        && !before.isOneWay()
        && !after.isOneWay()
        && run.time(run.endOf(before)) == run.time(run.startOf(after))) {
      return new PartitionSides(after, run).describeChangeFrom(new PartitionSides(before, run));
    }
    return Optional.empty();
  }

  /** True for two partitions, or two like faults of one node, which a list of names would hide. */
  private static boolean repeats(List<InjectedFault> some) {
    return some.stream()
            .map(fault -> List.of(FaultKind.of(fault), fault.start().peer()))
            .distinct()
            .count()
        < some.size();
  }

  /** True for a partition that only cuts off servers that are down after an event. */
  private boolean isMoot(InjectedFault fault, int event) {
    if (!(fault instanceof InjectedFault.CutLinks links) || links.isOneWay()) {
      return false;
    }
    ActiveFaults active = run.faultsAfter(event);
    return Cut.of(links, run).allSides(run).stream()
            .filter(side -> !side.stream().allMatch(active::isDown))
            .count()
        < 2;
  }

  /** A new partition ends the network's faults without healing it, and a crash ends a pause. */
  private static boolean isReplaced(InjectedFault ended, List<InjectedFault> begun) {
    return begun.stream()
        .filter(fault -> fault.start().id() > ended.start().id())
        .anyMatch(fault ->
            switch (FaultKind.of(fault)) {
              case PARTITION -> ended instanceof InjectedFault.CutLinks;
              case CRASH ->
                  ended instanceof InjectedFault.Pause
                      && ended.start().peer() == fault.start().peer();
              case PAUSE, DEAFNESS, CLOG, ONE_WAY_CUT -> false;
            });
  }

  /**
   * Adds the faults to a clause, as in {@code while s1 is down, …} or {@code …, during 3
   * partitions}.
   */
  private String qualify(String clause) {
    if (faults.isEmpty()) {
      return clause;
    }
    List<InjectedFault> told =
        faults.stream().filter(fault -> !isMoot(fault, chapter.span().last())).toList();
    Optional<String> steady =
        chapter.changes(StateChange.OfFault.class).isEmpty()
            ? join(tell(FaultKind.Stage.HOLDS, told))
            : Optional.empty();
    return steady
        .map(state -> "while " + state + ", " + clause)
        .orElseGet(() -> clause + ", during " + counts());
  }

  /** Names the faults in their order, if the sentence can only count a few. */
  Optional<String> sequence() {
    if (faults.size() < 2
        || faults.size() > MAX_IN_SEQUENCE
        || join(changes()).isPresent()
        || chapter.changes(StateChange.OfFault.class).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        faults.stream()
            .sorted(Comparator.comparingInt(fault -> fault.start().id()))
            .map(fault -> FaultKind.of(fault).tell(FaultKind.Stage.HOLDS, List.of(fault), run))
            .collect(Collectors.joining(", then ", "first ", "")));
  }

  private String counts() {
    Map<FaultKind, List<InjectedFault>> byKind = byKind(faults);
    if (byKind.size() > MAX_CLAUSES) {
      return faults.size() + " faults";
    }
    return Phrases.joinWithAnd(
        byKind.entrySet().stream()
            .map(kind -> kind.getKey().count(kind.getValue().size()))
            .toList());
  }

  private List<String> tell(FaultKind.Stage stage, List<InjectedFault> some) {
    return byKind(some).entrySet().stream()
        .map(kind -> kind.getKey().tell(stage, kind.getValue(), run))
        .toList();
  }

  private static Map<FaultKind, List<InjectedFault>> byKind(List<InjectedFault> some) {
    return some.stream()
        .collect(Collectors.groupingBy(FaultKind::of, TreeMap::new, Collectors.toList()));
  }

  private static Optional<String> join(List<String> clauses) {
    return clauses.isEmpty() || clauses.size() > MAX_CLAUSES
        ? Optional.empty()
        : Optional.of(String.join(", and ", clauses));
  }
}
