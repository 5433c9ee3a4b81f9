package paxoslab.visualizer.chapters;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import paxoslab.topology.ActiveFaults;
import paxoslab.topology.InjectedFault;
import paxoslab.util.BinarySearch;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState.Cell;
import paxoslab.visualizer.playback.protocol.Protocol;

/** Finds the events at which a server has learned everything that a fault made it miss. */
final class CatchUpFinder {
  private final Timeline run;
  private final Protocol protocol;

  /** By position, the event at which its value is first chosen. */
  private final NavigableMap<Integer, Integer> chosenAt;

  CatchUpFinder(Timeline run, NavigableMap<Integer, Integer> chosenAt) {
    this.run = run;
    this.protocol = Protocol.of(run);
    this.chosenAt = chosenAt;
  }

  List<StateChange.CaughtUp> find(List<FaultPeriod> faults) {
    int[] faultEnds =
        faults.stream()
            .mapToInt(FaultPeriod::end)
            .filter(end -> end < run.size())
            .sorted()
            .distinct()
            .toArray();
    List<StateChange.CaughtUp> found = new ArrayList<>();
    for (int server : run.peerLanes()) {
      int caughtUpAt = -1;
      for (int end : faultEnds) {
        if (end > caughtUpAt && !takesPart(end - 1, server) && takesPart(end, server)) {
          Optional<StateChange.CaughtUp> catchUp = catchUpAfter(end, server);
          catchUp.ifPresent(found::add);
          caughtUpAt = catchUp.map(StateChange::event).orElse(caughtUpAt);
        }
      }
    }
    return found;
  }

  private boolean takesPart(int event, int server) {
    ActiveFaults faults = run.faultsAfter(event);
    return faults.reachesMajority(server)
        && faults.canCall(server, server)
        && !faults.isDeaf(server);
  }

  private Optional<StateChange.CaughtUp> catchUpAfter(int rejoined, int server) {
    List<Integer> missed = missedPositions(rejoined, server);
    int lastUp = nextCrash(rejoined, server) - 1;
    int caughtUpAt = rejoined;
    for (int position : missed) {
      // Until its next crash, a server keeps what it has learned.
      int learnedAt =
          BinarySearch.firstIndex(
              lastUp + 1,
              event -> event > rejoined && protocol.logCell(event, server, position).decided());
      if (learnedAt > lastUp
          || protocol.logCell(learnedAt, server, position).status() == Cell.Status.FORGOTTEN) {
        return Optional.empty();
      }
      caughtUpAt = Math.max(caughtUpAt, learnedAt);
    }
    // Of the others, it has only learned that they are chosen.
    List<Integer> received =
        missed.stream()
            .filter(position -> protocol.logCell(rejoined, server, position).isEmpty())
            .toList();
    return received.isEmpty()
        ? Optional.empty()
        : Optional.of(new StateChange.CaughtUp(caughtUpAt, server, received));
  }

  /**
   * The chosen positions after the last one that the server has learned, in ascending order. Empty
   * if it has all their values, and only waits for the news that they are chosen.
   */
  private List<Integer> missedPositions(int event, int server) {
    List<Integer> missed = new ArrayList<>();
    boolean lacksValue = false;
    for (Map.Entry<Integer, Integer> chosen : chosenAt.descendingMap().entrySet()) {
      if (chosen.getValue() < event) {
        Cell cell = protocol.logCell(event, server, chosen.getKey());
        if (cell.decided()) {
          break;
        }
        lacksValue |= cell.isEmpty();
        missed.add(chosen.getKey());
      }
    }
    return lacksValue ? List.copyOf(missed.reversed()) : List.of();
  }

  private int nextCrash(int event, int server) {
    return run.faults().all(InjectedFault.Crash.class).stream()
        .filter(crash -> crash.start().peer() == server)
        .mapToInt(run::startOf)
        .filter(start -> start > event)
        .min()
        .orElse(run.size());
  }
}
