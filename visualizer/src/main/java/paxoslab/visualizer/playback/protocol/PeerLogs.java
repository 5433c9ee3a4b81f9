package paxoslab.visualizer.playback.protocol;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.trace.Header.Group;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.LearnedDecision;
import paxoslab.visualizer.playback.protocol.NodeState.Cell;
import paxoslab.visualizer.playback.state.AcceptorState;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.RequestedOperation;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * The logs of Paxos peers. An instance's cell has the value that the peer has learned, or else the
 * one that it has accepted last, until the peer forgets the instance.
 */
final class PeerLogs {
  /** Higher instances don't lengthen a log, because a test may start one with any number. */
  private static final int MAX_INSTANCES = 10_000;

  private static final int MAX_SAMPLES = 40;

  /** A sample leaves room for a ballot of two digits. */
  private static final int SAMPLE_BALLOT = 99;

  /** The event at which some peer of a group first knows an instance's value. */
  private record Decision(int index, int instance) {}

  private final Timeline run;

  /** By replica group and event, the length of the logs from that event on. */
  private final Map<Optional<Group>, NavigableMap<Integer, Integer>> lengths = new HashMap<>();

  private final Map<TimelineOperation, List<Decision>> decisionsByOperation = new HashMap<>();
  private final Set<Cell> samples = new LinkedHashSet<>();

  PeerLogs(Timeline run) {
    this.run = run;
    Set<Object> values = new LinkedHashSet<>();
    Set<List<Object>> decided = new HashSet<>();
    for (int index = 0; index < run.size(); index++) {
      int instance = run.matter().paxosInstance(index);
      Object value = instance < 0 ? null : run.matter().value(index);
      if (value == null) {
        continue;
      }
      if (samples.size() < MAX_SAMPLES && values.add(value)) {
        samples.add(cellOf(value, SAMPLE_BALLOT, Cell.Status.TENTATIVE));
      }
      Optional<Group> group = run.group(run.lane(index));
      boolean isOnlyStarted = PaxosProtocol.isStart(run.event(index));
      if (!isOnlyStarted
          && instance < MAX_INSTANCES
          && instance >= length(index, run.lane(index))) {
        lengths.computeIfAbsent(group, _ -> new TreeMap<>()).put(index, instance + 1);
      }
      Decision decision = new Decision(index, instance);
      if (LearnedDecision.at(run, index).isPresent() && decided.add(List.of(group, instance))) {
        for (var requested : Operations.of(run).encodedIn(value)) {
          decisionsByOperation
              .computeIfAbsent(requested.operation(), _ -> new ArrayList<>())
              .add(decision);
        }
      }
    }

    // A store's other values, such as no-ops, are long and tell little.
    if (samples.stream().anyMatch(cell -> !cell.request().isEmpty())) {
      samples.removeIf(cell -> cell.request().isEmpty());
    }
    if (ForgettingTracker.of(run).changes().cardinality() > 0) {
      samples.add(Cell.FORGOTTEN);
    }
  }

  int length(int index, int lane) {
    NavigableMap<Integer, Integer> history = lengths.get(run.group(lane));
    Map.Entry<Integer, Integer> latest = history == null ? null : history.floorEntry(index);
    return latest == null ? 0 : latest.getValue();
  }

  Set<Cell> samples() {
    return samples;
  }

  Cell cell(int index, int lane, int instance) {
    AcceptorState state = Acceptors.of(run).at(index, instance, lane);
    if (Acceptors.of(run).isForgotten(index, instance, lane)) {
      return forgottenCell(Acceptors.of(run).beforeForgetting(index, instance, lane));
    } else if (state.chosen() != null) {
      // A ballot would seem to be the one that chose the value.
      Cell learned = cellOf(state.chosen(), Cell.NO_EPOCH, Cell.Status.DECIDED);
      return markRepeat(learned, state.chosen(), index, instance);
    } else if (state.va() != null) {
      return withRivalBallot(
          cellOf(state.va(), state.na(), Cell.Status.TENTATIVE), state, index, lane, instance);
    }
    if (state.na() >= 0) {
      return new Cell("no value", state.na(), Cell.Status.TENTATIVE, /* request= */ "");
    }
    return state.isVoteUnknown() ? Cell.UNKNOWN : Cell.EMPTY;
  }

  /** Forgetting dims what the peer had, and leaves a hole as it is. */
  private Cell forgottenCell(AcceptorState last) {
    Object learned = last.chosen();
    if (learned != null && !Operations.of(run).encodedIn(learned).isEmpty()) {
      // A store has executed the operation, and later results depend on it, so the cell names it.
      return cellOf(learned, Cell.NO_EPOCH, Cell.Status.FORGOTTEN);
    }
    boolean wasEmpty = learned == null && last.na() < 0 && !last.isVoteUnknown();
    return wasEmpty ? Cell.EMPTY : Cell.FORGOTTEN;
  }

  /** Acceptances of one operation in different ballots would otherwise look like a majority. */
  private Cell withRivalBallot(Cell cell, AcceptorState state, int index, int lane, int instance) {
    String clients = Operations.of(run).clientsOf(state.va());
    boolean hasRival =
        !clients.isEmpty()
            && run.peerLanes().stream()
                .filter(other -> run.group(other).equals(run.group(lane)))
                .map(other -> Acceptors.of(run).at(index, instance, other))
                .anyMatch(other -> other.va() != null && other.na() != state.na());
    if (!hasRival) {
      return cell;
    }
    return new Cell(cell.text(), cell.epoch(), cell.status(), clients + ", ballot " + state.na());
  }

  /** A correct store may choose an operation twice, which would look like two executions. */
  private Cell markRepeat(Cell cell, Object value, int index, int instance) {
    List<RequestedOperation> operations = Operations.of(run).encodedIn(value);
    if (operations.size() != 1 || run.trace().failure().isPresent()) {
      return cell;
    }
    return decisionsByOperation.getOrDefault(operations.getFirst().operation(), List.of()).stream()
        .filter(earlier -> earlier.index <= index && earlier.instance < instance)
        .min(Comparator.comparingInt(Decision::instance))
        .map(earlier ->
            new Cell(cell.text(), cell.epoch(), cell.status(), "repeats #" + earlier.instance))
        .orElse(cell);
  }

  /** An operation's number takes the place of the ballot, so that the two aren't confused. */
  private Cell cellOf(Object value, int ballot, Cell.Status status) {
    List<RequestedOperation> batch = Operations.of(run).encodedIn(value);
    // Two batches may begin with the same operation.
    String request =
        batch.size() == 1
            ? Cell.requestOf(batch.getFirst(), run)
            : Operations.of(run).clientsOf(value);
    int epoch = request.isEmpty() && run.hasBallots() ? ballot : Cell.NO_EPOCH;
    return new Cell(Cell.textOf(value, run), epoch, status, request);
  }

  /** An event's instance, or those in which its operation is chosen up to the event {@code now}. */
  List<Integer> instancesOf(int event, int now) {
    int instance = run.matter().paxosInstance(event);
    if (instance >= 0) {
      return List.of(instance);
    }
    return Operations.of(run).at(event).map(decisionsByOperation::get).orElse(List.of()).stream()
        .filter(decision -> decision.index <= now)
        .map(Decision::instance)
        .toList();
  }
}
