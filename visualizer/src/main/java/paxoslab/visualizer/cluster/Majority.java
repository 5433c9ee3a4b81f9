package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.api.AcceptReply;
import paxoslab.check.ballots.MajorityTracker;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.wire.Value;

/**
 * The moment at which a majority has promised a ballot, or has accepted a value in one ballot. The
 * value is then chosen, although no server may know it yet. The protocols that lead up to Paxos
 * have no promises; the replies to a proposer that comes too late take their place.
 *
 * @param index the event that completes the majority
 * @param members the indexes of its servers
 * @param choosesValue true for a majority of acceptances, and false for one of promises
 * @param position the position in the log, from 0
 * @param value the text of the chosen cell
 */
record Majority(
    int index,
    List<Integer> members,
    boolean choosesValue,
    int position,
    String value,
    int ballot) {
  /** The chosen value in quotes, unless it already contains some. */
  String quotedValue() {
    return value.contains("\"") ? value : '"' + value + '"';
  }

  /** The majorities that the engine counts in a run, in the order of their events. */
  static List<Majority> findAll(Timeline run) {
    return run.cached(
        Majority.class,
        () ->
            Stream.concat(
                    Votes.of(run).majorities().stream().flatMap(first -> withRivals(first, run)),
                    run.peerLanes().stream()
                        .collect(Collectors.groupingBy(run::group))
                        .values()
                        .stream()
                        .flatMap(group -> inLogs(run, group).stream()))
                .map(reached -> convert(reached, run))
                .sorted(Comparator.comparingInt(Majority::index))
                .toList());
  }

  /** A majority, and in a run without ballots each later one that a proposer hears from. */
  private static Stream<MajorityTracker.Reached> withRivals(
      MajorityTracker.Reached first, Timeline run) {
    if (run.hasBallots()) {
      return Stream.of(first);
    }
    List<MajorityTracker.Reached> all = new ArrayList<>(List.of(first));
    Map<Integer, Set<Integer>> repliersByProposer = new HashMap<>();
    for (int i = first.event(); i < run.size(); i++) {
      for (Arrow reply : run.arrows().ending(i).filter(Arrow::isHeard).toList()) {
        Set<Integer> repliers =
            repliersByProposer.computeIfAbsent(reply.to(), _ -> new TreeSet<>());
        if (reply.start() > first.event()
            && run.carries(reply.start()) instanceof AcceptReply
            && Acceptors.of(run).instance(reply.start()) == first.instance()
            && repliers.add(reply.from())
            && repliers.size() == Votes.of(run).quorum()) {
          all.add(
              new MajorityTracker.Reached(
                  i, List.copyOf(repliers), first.instance(), first.ballot(), null));
        }
      }
    }
    return all.stream();
  }

  private static Majority convert(MajorityTracker.Reached reached, Timeline run) {
    int index = reached.event();
    String text =
        isLabPhase2Message(index, run) && reached.value() instanceof Value.Text cell
            ? cell.text()
            : NodeState.Cell.textOf(reached.value(), run);
    return new Majority(
        index,
        reached.members(),
        reached.value() != null,
        reached.instance(),
        text,
        reached.ballot());
  }

  /** True for a phase 2 message of a lab that has its own message types, such as Multi-Paxos. */
  private static boolean isLabPhase2Message(int index, Timeline run) {
    return ServerTable.ofReplication(run).belongsToPhase2(index);
  }

  private static List<MajorityTracker.Reached> inLogs(Timeline run, List<Integer> group) {
    MajorityTracker counter = new MajorityTracker(run.trace().header(), group);

    for (Arrow reply : run.arrows()) {
      if (reply.kind() == Arrow.Kind.REPLY
          && !reply.rejected()
          && group.contains(reply.from())
          && isLabPhase2Message(reply.start(), run)) {
        // A leader accepts its own proposal without a message.
        countSlotsAsVotes(run, reply.start(), reply.to(), counter);
        countSlotsAsVotes(run, reply.start(), reply.from(), counter);
      }
    }
    return counter.all();
  }

  /**
   * The engine's counter doesn't understand a lab's own messages, so this reports a server's
   * entries in the slots of a message as votes.
   */
  private static void countSlotsAsVotes(
      Timeline run, int index, int server, MajorityTracker counter) {
    for (int slot :
        ServerTable.ofReplication(run)
            .slotPositions(index)
            .filter(position -> position >= 0)
            .toArray()) {
      NodeState.Cell cell = Protocol.of(run).logCell(index, server, slot);
      if (cell.epoch() >= 0) {
        counter.countAcceptance(index, server, slot, cell.epoch(), new Value.Text(cell.text()));
      }
    }
  }
}
