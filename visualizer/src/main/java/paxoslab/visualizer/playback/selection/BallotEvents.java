package paxoslab.visualizer.playback.selection;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;

/** Selects by ballots and their phases what a diagram of Paxos peers draws. */
public record BallotEvents(Timeline run) {
  /** A lane has room for this many boxes on a slide. */
  private static final int MAX_VOTES_PER_PEER = 8;

  /** More lanes are too low for legible boxes. */
  private static final int MAX_LANES = 11;

  private static final int USUAL_LANES = 5;

  /** Adds the missing votes to {@code events} if they fit, because a reader counts the boxes. */
  public BitSet withVotes(BitSet events) {
    if (fits(events)) {
      events.or(Votes.of(run).missingFrom(events));
    }
    return events;
  }

  /** True if the lanes have room for all votes in the instances of some events. */
  boolean fits(BitSet events) {
    int[] counts = new int[run.laneNames().size()];
    for (int instance : instances(events)) {
      Votes.of(run).inInstance(instance).stream()
          .filter(vote -> vote.place() < events.length())
          .forEach(vote -> counts[vote.acceptor()]++);
    }
    return Protocol.of(run).drawsVoteBoxes()
        && IntStream.of(counts).allMatch(count -> count <= MAX_VOTES_PER_PEER);
  }

  /** In a large cluster, the peers that neither propose nor take part in the violation's proof. */
  List<Integer> omittedPeers(BitSet events) {
    if (run.peerLanes().size() <= MAX_LANES) {
      return List.of();
    }
    Set<Integer> evidence = Evidence.of(run).events();
    Set<Integer> needed =
        events.stream()
            .filter(index -> run.event(index) instanceof TraceEvent.Send)
            .map(run::lane)
            .boxed()
            .collect(Collectors.toCollection(HashSet::new));
    for (int index : evidence) {
      needed.add(run.lane(index));
      run.arrows().leaving(index).forEach(message -> needed.add(message.to()));
    }
    return run.peerLanes().stream()
        .filter(peer -> !needed.contains(peer))
        .skip(Math.max(0, USUAL_LANES - needed.size()))
        .toList();
  }

  private Set<Integer> instances(BitSet events) {
    return events.stream()
        .map(Acceptors.of(run)::instance)
        .filter(seq -> seq >= 0)
        .boxed()
        .collect(Collectors.toSet());
  }

  /** Adds the starts, and the ballots that got any vote, in the instances of {@code events}. */
  void addBallots(BitSet events) {
    Set<Integer> instances = instances(events);
    int last = events.isEmpty() ? -1 : run.lastOfStep(events.length() - 1);
    Set<List<Object>> requests = new HashSet<>();
    for (int index = 0; index <= last; index++) {
      TraceEvent event = run.event(index);
      int instance = Acceptors.of(run).instance(index);
      if (!instances.contains(instance)) {
        continue;
      }
      if (event instanceof TraceEvent.Send send) {
        boolean hasVotes =
            !Votes.of(run)
                .inPhase(instance, run.matter().ballot(index), Phase.of((Record) send.msg()))
                .isEmpty();
        if (hasVotes && requests.add(List.of(send.from(), send.to(), send.msg()))) {
          events.set(index);
        }
      }
      if (event instanceof TraceEvent.Call
          || !Votes.of(run).touching(index).isEmpty()
          || (run.sent(index) >= 0 && events.get(run.sent(index)))) {
        events.set(index);
      }
    }
  }

  /** The messages of the phase to which an event, or else its node's turn, belongs. */
  public List<Arrow> phaseAt(int index, List<Arrow> candidates) {
    int request = requestAt(index);
    return candidates.stream()
        .filter(message -> areOnePhase(request, run.matter().requestIndex(message.start())))
        .toList();
  }

  private boolean areOnePhase(int request, int other) {
    return request >= 0
        && other >= 0
        && run.lane(request) == run.lane(other)
        && Objects.equals(run.carries(request), run.carries(other));
  }

  private int requestAt(int index) {
    int request = run.matter().requestIndex(index);
    for (int earlier = index - 1; request < 0 && earlier >= run.firstOfStep(index); earlier--) {
      request = run.matter().requestIndex(earlier);
    }
    return request;
  }

  /**
   * The messages that explain one event: its request and the reply or, for a request, the whole
   * broadcast and the votes on which that relies.
   */
  public List<Arrow> messagesAt(int index, List<Arrow> candidates) {
    int request = requestAt(index);
    List<Arrow> votes = CountedVotes.of(run).votesFor(index);
    List<Arrow> messages = new ArrayList<>();
    for (Arrow message : candidates) {
      boolean belongs =
          request == index
              ? areOnePhase(request, message.start())
                  && run.time(message.start()) == run.time(request)
              : request >= 0 && run.matter().requestIndex(message.start()) == request;
      if (belongs || votes.contains(message)) {
        messages.add(message);
      }
    }
    return messages;
  }
}
