package paxoslab.visualizer.playback.ballots;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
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
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareReply;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Messages;

/** The values that each proposer was asked to propose, the votes that it got, and what it sent. */
public final class Proposers {
  private final Timeline run;
  private final Map<Proposer, NavigableMap<Integer, TraceEvent.Start>> starts = new HashMap<>();
  private final Map<Proposer, NavigableSet<Integer>> prepares = new HashMap<>();
  private final Map<Proposer, Integer> lastRequests = new HashMap<>();
  private final Map<Ballot, Integer> firstPrepares = new HashMap<>();
  private final Map<Integer, Set<Integer>> ballotsByInstance = new HashMap<>();
  private final Map<Integer, Integer> lastPrepareByLane = new HashMap<>();

  /** The promises and acceptances that have reached a proposer, in order of arrival. */
  private final Map<Ballot, List<Arrow>> receivedVotes = new HashMap<>();

  /** The ballot for which a proposer has last received an acceptance. */
  private final Map<Proposer, Ballot> lastAccepted = new HashMap<>();

  private final Map<Proposer, Integer> lastDecisions = new HashMap<>();

  /** By event, the votes on which an accept request or a proposer's first decision relies. */
  private final Map<Integer, List<Arrow>> votesByAction = new HashMap<>();

  private final Map<Ballot, Integer> firstAccepts = new HashMap<>();
  private final Set<Phase> phasesSentToSelf = EnumSet.noneOf(Phase.class);
  private final Set<Ballot> wrongValues = new HashSet<>();

  private record Proposer(int instance, int lane) {}

  private record Ballot(Proposer proposer, int number) {}

  public static Proposers of(Timeline run) {
    return Ballots.of(run).proposers;
  }

  Proposers(Timeline run) {
    this.run = run;
    for (Finding finding : run.trace().findings()) {
      if (run.has(finding.at()) && finding.violates(Rules.VALUE_ADOPTED)) {
        wrongValues.add(ballotAt(finding.at()));
      }
    }
  }

  /** Reads a peer's next event. */
  void observe(int index) {
    TraceEvent event = run.event(index);
    if (event instanceof TraceEvent.Start call) {
      starts.computeIfAbsent(proposerAt(index), _ -> new TreeMap<>()).put(index, call);
    } else if (event instanceof TraceEvent.Send send && run.matter().paxosInstance(index) >= 0) {
      observeRequest(index, send);
    } else if (event instanceof TraceEvent.StatusIs result && result.isChosen()) {
      observeDecision(index);
    } else if (event instanceof TraceEvent.DeliverReply
        && Messages.isYes(run.carries(run.sent(index)))) {
      run.arrows()
          .leaving(run.sent(index))
          .filter(reply -> reply.end() == index)
          .forEach(receivedVotes.computeIfAbsent(ballotAt(index), _ -> new ArrayList<>())::add);
      if (run.phase(index) == Phase.ACCEPT) {
        lastAccepted.put(proposerAt(index), ballotAt(index));
      }
    }
  }

  private void observeRequest(int index, TraceEvent.Send send) {
    Ballot ballot = ballotAt(index);
    lastRequests.put(ballot.proposer, index);
    if (send.msg() instanceof ChooseArgs) {
      observeDecision(index);
      return;
    }
    ballotsByInstance
        .computeIfAbsent(ballot.proposer.instance, _ -> new HashSet<>())
        .add(ballot.number);
    if (send.from() == send.to()) {
      phasesSentToSelf.add(send.msg() instanceof AcceptArgs ? Phase.ACCEPT : Phase.PREPARE);
    }
    if (send.msg() instanceof AcceptArgs) {
      firstAccepts.putIfAbsent(ballot, index);
      votesByAction.put(index, promises(index, index));
    } else if (firstPrepares.putIfAbsent(ballot, index) == null) {
      prepares.computeIfAbsent(ballot.proposer, _ -> new TreeSet<>()).add(index);
      lastPrepareByLane.put(send.from(), index);
    }
  }

  /** A decision names no ballot, so it is credited to the latest phase 2. */
  private void observeDecision(int index) {
    Ballot ballot = lastAccepted.get(proposerAt(index));
    int trigger = Origins.trigger(run, index);
    boolean wasAnnounced = trigger >= 0 && run.phase(trigger) == Phase.DECIDE;
    // After a restart, a proposer may decide again, with new votes.
    int life = run.lifeAt(index);
    Integer previous = lastDecisions.put(proposerAt(index), index);
    boolean isNew =
        previous == null || (previous < life && firstAccepts.getOrDefault(ballot, -1) > life);
    if (isNew && ballot != null && !wasAnnounced) {
      votesByAction.put(index, received(ballot, Phase.ACCEPT, index));
    }
  }

  private Proposer proposerAt(int index) {
    return new Proposer(run.matter().instance(index), run.lane(index));
  }

  private Ballot ballotAt(int index) {
    return new Ballot(proposerAt(index), run.matter().ballot(index));
  }

  /** False if no peer sends itself a request of this phase, so that own votes have no reply. */
  boolean askThemselves(Phase phase) {
    return phasesSentToSelf.contains(phase);
  }

  /** The replies that a request needs for a majority, besides any vote by a method call. */
  public int needed(int send) {
    return quorum(send) - (votesByMethodCall(send) ? 1 : 0);
  }

  private int quorum(int send) {
    return run.group(run.lane(send)).map(Header.Group::nodes).orElse(run.peerLanes()).size() / 2
        + 1;
  }

  private boolean votesByMethodCall(int send) {
    return Votes.of(run).ownVote(send).isPresent()
        || !(run.hasBallots() || askThemselves(Objects.requireNonNull(run.phase(send))));
  }

  /** The votes that the proposer of a request has after the event {@code last}. */
  public Tally tally(int send, int last) {
    Set<Integer> voters = new TreeSet<>();
    received(send, last).forEach(reply -> voters.add(reply.from()));
    Votes.of(run)
        .ownVote(send)
        .filter(own -> !own.isUnknown() && own.place() <= last)
        .ifPresent(own -> voters.add(own.acceptor()));
    boolean mayLackOwn = !voters.contains(run.lane(send)) && votesByMethodCall(send);
    return new Tally(List.copyOf(voters), mayLackOwn, quorum(send));
  }

  /** True if a proposer has neither a reply's vote nor a majority without it, after an event. */
  public boolean lacks(int reply, int last) {
    int send = run.matter().requestIndex(reply);
    List<Integer> voters = received(send, last).stream().map(Arrow::from).distinct().toList();
    return voters.size() < needed(send) && !voters.contains(run.lane(reply));
  }

  /** The promises for the ballot of a send that have reached the proposer up to an event. */
  public List<Arrow> promises(int send, int last) {
    return received(ballotAt(send), Phase.PREPARE, last);
  }

  /** The votes for the request at {@code send} that have reached its proposer up to an event. */
  public List<Arrow> received(int send, int last) {
    return received(ballotAt(send), Objects.requireNonNull(run.phase(send)), last);
  }

  private List<Arrow> received(Ballot ballot, Phase phase, int last) {
    List<Arrow> votes = new ArrayList<>(receivedVotes.getOrDefault(ballot, List.of()));
    votes.removeIf(vote -> vote.phase() != phase || vote.end() > last);
    return votes;
  }

  /** By event, the votes that allowed an accept request, or a proposer's first decision. */
  public Map<Integer, List<Arrow>> votesByAction() {
    return votesByAction;
  }

  /** The number of different ballots in an instance. */
  public int ballotCount(int instance) {
    return ballotsByInstance.getOrDefault(instance, Set.of()).size();
  }

  /** The event at which a peer begins its last ballot. */
  public Optional<Integer> lastPrepare(int lane) {
    return Optional.ofNullable(lastPrepareByLane.get(lane));
  }

  /** The promises that report a value, and arrive before the send of an accept. */
  public List<Arrow> reports(int accept) {
    List<Arrow> reports = promises(accept, accept);
    reports.removeIf(promise -> !run.bringsValue(promise.start()));
    return reports;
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
        .map(this::report)
        .max(Comparator.comparing(PrepareReply::na))
        .filter(highest -> !Objects.equals(run.matter().value(accept), highest.va()));
  }

  /** The first send of the same ballot and phase. */
  public int firstRequest(int send) {
    return (run.phase(send) == Phase.ACCEPT ? firstAccepts : firstPrepares)
        .getOrDefault(ballotAt(send), send);
  }

  /** The promises that would have changed the value of an accept, had they arrived before it. */
  public List<Vote> missedReports(int accept) {
    int highest =
        reports(accept).stream().mapToInt(promise -> report(promise).na()).max().orElse(-1);
    return Votes.of(run)
        .inPhase(run.matter().instance(accept), run.matter().ballot(accept), Phase.PREPARE)
        .stream()
        .filter(vote -> vote.granted() && vote.kind() == Vote.Kind.REPLIED)
        .filter(vote ->
            run.carries(vote.index()) instanceof PrepareReply promise
                && promise.va() != null
                && promise.na() > highest
                && !promise.va().equals(run.matter().value(accept)))
        .toList();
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

  /**
   * The values that a sender has been asked to propose in the instance since it last restarted, in
   * order.
   */
  public List<Object> ownValues(int send) {
    return ownValues(run.matter().instance(send), run.lane(send), send - 1);
  }

  /** The same for a peer after any event. */
  public List<Object> ownValues(int instance, int lane, int last) {
    return starts
        .getOrDefault(new Proposer(instance, lane), Collections.emptyNavigableMap())
        .subMap(last < 0 ? last : run.lifeAt(last, lane), last + 1)
        .values()
        .stream()
        .<Object>map(TraceEvent.Start::value)
        .distinct()
        .toList();
  }

  /** True if an accept has a reported value instead of the proposer's own. */
  public boolean adopts(int accept) {
    if (source(accept).isEmpty()) {
      return false;
    }
    List<Object> ownValues = ownValues(accept);
    return !ownValues.isEmpty() && !ownValues.contains(run.matter().value(accept));
  }

  /** The promise that reports the value of an accept from the highest ballot, if any reports it. */
  public Optional<Arrow> source(int accept) {
    Object value = run.matter().value(accept);
    return reports(accept).stream()
        .filter(promise -> Objects.equals(value, run.matter().value(promise.start())))
        .max(Comparator.comparingInt(promise -> report(promise).na()));
  }

  /** The acceptors whose promises report the same proposal as the {@link #source}. */
  public List<Integer> reporters(int accept) {
    PrepareReply highest = report(source(accept).orElseThrow());
    return reports(accept).stream()
        .filter(promise -> report(promise).na() == highest.na())
        .map(Arrow::from)
        .distinct()
        .toList();
  }

  /** The content of a promise. */
  public PrepareReply report(Arrow promise) {
    return (PrepareReply) Objects.requireNonNull(run.carries(promise.start()));
  }

  /** True if a peer sends no request for the instance after a call of start. */
  public boolean staysSilentAfter(int start) {
    return lastRequests.getOrDefault(proposerAt(start), -1) < start;
  }
}
