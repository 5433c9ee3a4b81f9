package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * The moment at which a majority has promised a ballot, or has accepted a value in one ballot. The
 * value is then chosen, although no server may know it yet.
 *
 * @param index the event that completes the majority: the arrival of a promise at the proposer, or
 *     the reply of an acceptor
 * @param place the position of the chosen value in the log, from 0; -1 for promises
 * @param value the text of the chosen cell
 */
record Majority(int index, List<Integer> members, int place, String value, int ballot) {
  boolean chooses() {
    return place >= 0;
  }

  /** The chosen value as a sentence names it. */
  String quoted() {
    return '"' + value + '"';
  }

  /** The majorities of a run, in the order of their events. A value is chosen only once. */
  static List<Majority> of(Timeline run) {
    return run.cached(Majority.class, () -> new Count(run).all());
  }

  private static final class Count {
    private final Timeline run;
    private final Protocol protocol;
    private final List<Majority> found = new ArrayList<>();

    /** The servers that have voted, by what they voted for. */
    private final Map<List<Object>, SortedSet<Integer>> votes = new HashMap<>();

    private final Set<List<Object>> chosen = new HashSet<>();

    Count(Timeline run) {
      this.run = run;
      this.protocol = Protocol.of(run);
    }

    List<Majority> all() {
      for (Arrow reply : run.arrows()) {
        if (reply.kind() == Arrow.Kind.REPLY && !reply.rejected()) {
          count(reply);
        }
      }
      found.sort(Comparator.comparingInt(Majority::index));
      return List.copyOf(found);
    }

    private void count(Arrow reply) {
      Object request = run.matter().asked(reply.start());
      if (request instanceof PrepareArgs prepare && reply.isHeard()) {
        List<Integer> members = vote(List.of(reply.to(), prepare), reply.from());
        if (!members.isEmpty()) {
          found.add(new Majority(reply.end(), members, -1, "", prepare.n()));
        }
      } else if (request instanceof AcceptArgs accept) {
        String value = ValueLabel.of(accept.v(), Wording.LABEL_VALUE, run).replace("\"", "");
        countAccepted(reply.start(), reply.from(), accept.seq(), value, accept.n());
      } else if (protocol.phase(reply) == Phase.ACCEPT) {
        // A leader accepts its own proposal without a message.
        countLog(reply.start(), reply.to());
        countLog(reply.start(), reply.from());
      }
    }

    private void countLog(int index, int server) {
      List<NodeState.Cell> log = protocol.node(index, server).log();
      for (int place = 0; place < log.size(); place++) {
        NodeState.Cell cell = log.get(place);
        if (cell.number() >= 0) {
          countAccepted(index, server, place, cell.text(), cell.number());
        }
      }
    }

    private void countAccepted(int index, int server, int place, String value, int ballot) {
      List<Object> proposal = List.of(run.group(server), place, value);
      List<Integer> members = vote(List.of(proposal, ballot), server);
      if (!members.isEmpty() && chosen.add(proposal)) {
        found.add(new Majority(index, members, place, value, ballot));
      }
    }

    /** Counts a vote, and returns the voters if it makes them a majority; else nobody. */
    private List<Integer> vote(List<Object> subject, int server) {
      SortedSet<Integer> voters = votes.computeIfAbsent(subject, any -> new TreeSet<>());
      long group =
          run.peerLanes().stream().filter(it -> run.group(it).equals(run.group(server))).count();
      return voters.add(server) && voters.size() == group / 2 + 1 ? List.copyOf(voters) : List.of();
    }
  }
}
