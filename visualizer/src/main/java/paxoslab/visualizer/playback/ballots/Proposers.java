package paxoslab.visualizer.playback.ballots;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Acceptors;

/**
 * The value that each proposer was asked to propose, the promises that it got, and what it sent.
 */
public final class Proposers {
  private final Timeline run;
  private final Map<Proposer, NavigableMap<Integer, TraceEvent.Call>> starts = new HashMap<>();
  private final Map<Proposer, NavigableSet<Integer>> prepares = new HashMap<>();
  private final Map<Proposer, Integer> lastRequests = new HashMap<>();
  private final Map<Ballot, List<Arrow>> promises = new HashMap<>();
  private final Map<Ballot, Integer> firstAccepts = new HashMap<>();
  private final Set<Integer> selfCallers = new HashSet<>();
  private final Set<Ballot> wrongValues = new HashSet<>();

  private record Proposer(int lane, int instance) {}

  private record Ballot(Proposer proposer, int number) {}

  public static Proposers of(Timeline run) {
    return run.cached(Proposers.class, () -> new Proposers(run));
  }

  private Proposers(Timeline run) {
    this.run = run;
    Set<Ballot> prepared = new HashSet<>();
    for (int index = 0; index < run.size(); index++) {
      if (run.event(index) instanceof TraceEvent.Call call && call.op().equals("start")) {
        starts.computeIfAbsent(proposerAt(index), any -> new TreeMap<>()).put(index, call);
      } else if (run.event(index) instanceof TraceEvent.Send send
          && Acceptors.of(run).instance(index) >= 0) {
        lastRequests.put(proposerAt(index), index);
        if (send.msg() instanceof AcceptArgs) {
          firstAccepts.putIfAbsent(ballotAt(index), index);
        } else if (send.msg() instanceof PrepareArgs && prepared.add(ballotAt(index))) {
          prepares.computeIfAbsent(proposerAt(index), any -> new TreeSet<>()).add(index);
        }
      }
    }
    for (Finding finding : run.trace().findings()) {
      int index = run.indexOf(finding.at());
      if (index >= 0 && finding.rule().equals(Rules.VALUE_ADOPTED.id())) {
        wrongValues.add(ballotAt(index));
      }
    }
    for (Arrow message : run.arrows()) {
      if (message.loopback() && message.phase().isVoting()) {
        selfCallers.add(message.from());
      }
      if (message.isHeard()
          && run.carries(message.start()) instanceof PrepareReply reply
          && reply.ok()) {
        promises.computeIfAbsent(ballotAt(message.end()), any -> new ArrayList<>()).add(message);
      }
    }
  }

  private Proposer proposerAt(int index) {
    return new Proposer(run.lane(index), run.matter().instance(index));
  }

  private Ballot ballotAt(int index) {
    return new Ballot(proposerAt(index), run.matter().ballot(index));
  }

  /** False if a peer never sends itself a prepare or accept, so that its own votes are unknown. */
  public boolean asksItself(int lane) {
    return selfCallers.contains(lane);
  }

  /** The promises for the ballot of a send that have reached the proposer up to an event. */
  public List<Arrow> promises(int send, int last) {
    return promises.getOrDefault(ballotAt(send), List.of()).stream()
        .filter(promise -> promise.end() <= last)
        .toList();
  }

  /** The promises that report a value, and arrive before the send of an accept. */
  public List<Arrow> reports(int accept) {
    return promises(accept, accept).stream()
        .filter(promise -> run.bringsValue(promise.start()))
        .toList();
  }

  /**
   * The report with the highest ballot, if an accept has another value and the checks object. A
   * correct proposer may ignore the promises beyond a majority, or know a later proposal.
   */
  public Optional<PrepareReply> ignoredReport(int accept) {
    if (!wrongValues.contains(ballotAt(accept))) {
      return Optional.empty();
    }
    return reports(accept).stream()
        .map(promise -> (PrepareReply) Objects.requireNonNull(run.carries(promise.start())))
        .max(Comparator.comparing(PrepareReply::na))
        .filter(highest -> !Objects.equals(run.matter().value(accept), highest.va()));
  }

  /** The event at which the ballot of a send begins phase 2; -1 if it never does. */
  public int firstAccept(int send) {
    return firstAccepts.getOrDefault(ballotAt(send), -1);
  }

  /**
   * The event at which the sender begins its next ballot; the number of events if it never does.
   */
  public int nextBallot(int send) {
    return Objects.requireNonNullElse(
        prepares.getOrDefault(proposerAt(send), Collections.emptyNavigableSet()).higher(send),
        run.size());
  }

  /**
   * True for the first prepare of each of a proposer's ballots in an instance, except its first.
   */
  public boolean beginsRetry(int send) {
    NavigableSet<Integer> firstSends =
        prepares.getOrDefault(proposerAt(send), Collections.emptyNavigableSet());
    return firstSends.contains(send) && firstSends.first() < send;
  }

  /** The values that a sender has been asked to propose in the instance so far, in order. */
  public List<Object> ownValues(int send) {
    return starts
        .getOrDefault(proposerAt(send), Collections.emptyNavigableMap())
        .headMap(send)
        .values()
        .stream()
        .<Object>flatMap(start -> Stream.ofNullable(start.value()))
        .distinct()
        .toList();
  }

  /** True if an accept has a reported value instead of the proposer's own. */
  public boolean adopts(int accept) {
    Object value = run.matter().value(accept);
    List<Object> ownValues = ownValues(accept);
    return !ownValues.isEmpty()
        && !ownValues.contains(value)
        && reports(accept).stream()
            .anyMatch(promise -> Objects.equals(value, run.matter().value(promise.start())));
  }

  /** True if a peer sends no request for the instance after a call of start. */
  public boolean staysSilentAfter(int start) {
    return lastRequests.getOrDefault(proposerAt(start), -1) < start;
  }
}
