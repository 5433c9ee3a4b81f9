package paxoslab.visualizer.chapters;

import paxoslab.util.Phrases;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import paxoslab.topology.InjectedFault;
import java.util.ArrayList;
import paxoslab.visualizer.playback.Timeline;
import java.util.List;
/** Words the faults of a chapter: those that open it, or else those under which it passes. */
final class FaultClauses {
  /** More clauses about faults would bury the chapter's progress. */
  private static final int MAX_CLAUSES = 2;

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

  /** Such as {@code s1 crashes}, if the faults change only in the chapter's first instant. */
  Optional<String> opening() {
    List<StateChange.OfFault> changes = chapter.changes(StateChange.OfFault.class);
    if (changes.isEmpty()
        || run.time(changes.getLast().event()) > run.time(chapter.span().first())) {
      return Optional.empty();
    }
    List<InjectedFault> begun = new ArrayList<>();
    List<InjectedFault> ended = new ArrayList<>();
    for (StateChange.OfFault change : changes) {
      switch (change) {
        case StateChange.FaultBegun(_, InjectedFault fault) -> begun.add(fault);
        case StateChange.FaultEnded(_, InjectedFault fault) -> ended.add(fault);
      }
    }
    ended.removeIf(fault -> isReplaced(fault, begun));

    // A node that crashes and restarts in one instant does so in this order.
    List<InjectedFault> brief = ended.stream().filter(begun::contains).toList();
    ended.removeAll(brief);
    List<String> clauses = new ArrayList<>(tell(FaultKind.Stage.ENDS, ended));
    clauses.addAll(tell(FaultKind.Stage.BEGINS, begun));
    clauses.addAll(tell(FaultKind.Stage.ENDS, brief));
    return join(clauses);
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

  /** Such as {@code while s1 is down} or {@code during 3 partitions}; empty without faults. */
  Optional<String> circumstances() {
    if (faults.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> steady =
        chapter.changes(StateChange.OfFault.class).isEmpty()
            ? join(tell(FaultKind.Stage.HOLDS, faults))
            : Optional.empty();
    return steady.map("while "::concat).or(() -> Optional.of("during " + counts()));
  }

  private String counts() {
    Map<FaultKind, List<InjectedFault>> byKind = byKind(faults);
    if (byKind.size() > MAX_CLAUSES) {
      return faults.size() + " faults";
    }
    String counts = Phrases.joinWithAnd(countsByKind());
    return faults.size() == 1 && faults.getFirst() instanceof InjectedFault.OfNode fault
        ? counts + " of " + run.laneName(fault.start().peer())
        : counts;
  }

  /** Such as {@code 3 partitions} and {@code a crash}. */
  List<String> countsByKind() {
    return byKind(faults).entrySet().stream()
        .map(kind -> kind.getKey().count(kind.getValue().size()))
        .toList();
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
