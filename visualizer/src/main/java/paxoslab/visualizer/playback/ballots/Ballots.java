package paxoslab.visualizer.playback.ballots;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.AcceptArgs;
import paxoslab.check.ballots.Handling;
import paxoslab.check.ballots.MajorityTracker;
import paxoslab.check.ballots.Round;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;

/**
 * Reads a run once through the engine's book of ballots, and fills {@link Votes} and {@link
 * Proposers}. It copies each fact when it happens, because the book forgets instances.
 */
final class Ballots {
  final Votes votes;
  final Proposers proposers;
  private final Timeline run;
  private final Map<Acceptor, AcceptorHistory> histories = new LinkedHashMap<>();

  /** The requests that have arrived and have no reply, by the id of their arrival. */
  private final Map<Integer, Handling> unanswered = new LinkedHashMap<>();

  /** The rounds, by the id of their first request. */
  private final Map<Integer, Round> rounds = new LinkedHashMap<>();

  /** The votes that have a reply. */
  private final List<Vote> replied = new ArrayList<>();

  private record Acceptor(int instance, int lane) {}

  private record Ballot(int instance, int proposer, int number) {}

  static Ballots of(Timeline run) {
    return run.cached(Ballots.class, () -> new Ballots(run));
  }

  private Ballots(Timeline run) {
    this.run = run;
    this.proposers = new Proposers(run);
    List<MajorityTracker.Reached> majorities = new ArrayList<>();
    // Each replica group runs its own Paxos.
    for (List<Integer> group :
        run.peerLanes().stream().collect(Collectors.groupingBy(run::group)).values()) {
      majorities.addAll(read(group));
    }
    majorities.sort(Comparator.comparingInt(MajorityTracker.Reached::event));
    unanswered.values().forEach(this::addUnanswered);
    rounds.values().forEach(this::addOwnVotes);
    List<Vote> undrawn = addSavedVotes();
    majorities.forEach(this::inferOwnVote);
    proposers.votesByAction().forEach(this::inferOwnAcceptance);
    List<Vote> all = new ArrayList<>();
    histories.values().forEach(history -> all.addAll(history.resolve()));
    all.sort(Vote.BY_PLACE);
    // A proposer that has voted by a method call may also send itself the request.
    Set<Phase> methodCalls =
        all.stream()
            .filter(vote -> vote.arrival() < 0)
            .map(Vote::phase)
            .collect(Collectors.toSet());
    List<Vote> unknown =
        histories.values().stream()
            .flatMap(history -> history.unknownVotes().stream())
            .filter(_ -> run.hasBallots())
            .filter(vote ->
                vote.arrival() < 0
                    ? methodCalls.contains(vote.phase()) || !proposers.askThemselves(vote.phase())
                    : endsInCrash(vote))
            .toList();
    Set<Integer> drawnArrivals = new HashSet<>();
    Stream.concat(all.stream(), unknown.stream())
        .forEach(vote -> drawnArrivals.add(vote.arrival()));
    unanswered.values().stream()
        .filter(handling -> !drawnArrivals.contains(handling.deliver) && writes(handling.deliver))
        .map(handling -> vote(handling, handling.deliver, /* granted= */ true, Vote.Kind.UNKNOWN))
        .filter(vote -> !history(vote.instance(), vote.acceptor()).repeatsGrant(vote))
        .forEach(undrawn::add);
    this.votes = new Votes(run, all, unknown, undrawn, majorities);
  }

  private boolean writes(int arrival) {
    return IntStream.iterate(
            arrival + 1, next -> next < run.size() && run.cause(next) == arrival, next -> next + 1)
        .anyMatch(next ->
            run.event(next) instanceof TraceEvent.Disk disk
                && disk.op() == TraceEvent.DiskOp.WRITE);
  }

  /** Adds the own votes that the disks show, and returns those whose request never leaves. */
  private List<Vote> addSavedVotes() {
    List<Vote> requests = new ArrayList<>(replied);
    unanswered.values().forEach(handling -> requests.add(possibleGrant(handling)));
    Map<Ballot, Round> byBallot = new HashMap<>();
    for (Round round : rounds.values()) {
      byBallot.putIfAbsent(new Ballot(round.instance.seq, round.proposer, round.ballot), round);
    }
    List<Vote> unsent = new ArrayList<>();
    for (SavedBallots.SavedVote saved : new SavedBallots(run).ownVotes(requests)) {
      Round round = byBallot.get(new Ballot(saved.instance(), saved.lane(), saved.ballot()));
      int send = round == null ? TraceEvent.NONE : firstSend(round, saved.phase());
      boolean isSent = send != TraceEvent.NONE && run.lifeAt(send) == run.lifeAt(saved.index());
      Vote vote =
          new Vote(
              Math.max(isSent ? send : -1, saved.index()),
              /* arrival= */ -1,
              saved.index(),
              saved.lane(),
              saved.lane(),
              saved.instance(),
              saved.ballot(),
              saved.phase(),
              /* granted= */ true,
              round != null && saved.phase() == Phase.ACCEPT ? round.value() : null,
              isSent ? Vote.Kind.INFERRED : Vote.Kind.UNKNOWN);
      if (isSent) {
        history(vote.instance(), vote.acceptor()).add(vote);
      } else {
        unsent.add(vote);
      }
    }
    return unsent;
  }

  private static int firstSend(Round round, Phase phase) {
    return phase == Phase.ACCEPT ? round.firstAccept : round.began;
  }

  /** Any other request without a reply is ignored, or still waits when the trace ends. */
  private boolean endsInCrash(Vote unanswered) {
    return run.hasCrashes()
        && IntStream.range(unanswered.place(), run.size())
            .anyMatch(index ->
                run.event(index) instanceof TraceEvent.Kill crash
                    && crash.peer() == unanswered.acceptor());
  }

  private List<MajorityTracker.Reached> read(List<Integer> group) {
    MajorityTracker tracker = new MajorityTracker(run.trace().header(), group);
    for (int index = 0; index < run.size(); index++) {
      TraceEvent event = run.event(index);
      tracker.observe(event);
      if (!group.contains(event.peer())) {
        continue;
      }
      proposers.observe(index);
      Round round = tracker.book().round();
      Handling handling = tracker.book().handling();
      if (round != null) {
        rounds.put(round.began, round);
      } else if (handling != null && (handling.isPrepare() || handling.isAccept())) {
        if (event instanceof TraceEvent.Deliver) {
          unanswered.put(handling.deliver, handling);
        } else if (event instanceof TraceEvent.Reply) {
          unanswered.remove(handling.deliver);
          Vote vote = vote(handling, index, handling.isYes(), Vote.Kind.REPLIED);
          replied.add(vote);
          AcceptorHistory history = history(vote.instance(), vote.acceptor());
          if (vote.instance() < tracker.book().min(vote.acceptor())) {
            history.addForgotten(vote);
          } else {
            history.add(vote);
          }
        }
      }
    }
    return tracker.all();
  }

  private AcceptorHistory history(int instance, int lane) {
    return histories.computeIfAbsent(new Acceptor(instance, lane), _ -> new AcceptorHistory(run));
  }

  private Vote vote(Handling handling, int index, boolean granted, Vote.Kind kind) {
    int arrival = handling.deliver;
    return new Vote(
        index,
        arrival,
        arrival,
        handling.peer(),
        handling.send.from(),
        handling.seq(),
        handling.ballot(),
        handling.isPrepare() ? Phase.PREPARE : Phase.ACCEPT,
        granted,
        handling.send.msg() instanceof AcceptArgs accept ? accept.v() : null,
        kind);
  }

  private void addUnanswered(Handling handling) {
    history(handling.seq(), handling.peer()).addPossible(possibleGrant(handling));
  }

  private Vote possibleGrant(Handling unanswered) {
    return vote(unanswered, run.size(), /* granted= */ true, Vote.Kind.INFERRED);
  }

  /** A proposer may call its own acceptor as a method when it begins a phase. */
  private void addOwnVotes(Round round) {
    if (round.ownPromise.isUnknown() && !round.prepares.isEmpty()) {
      addOwnVote(round, Phase.PREPARE, round.began);
    }
    if (round.ownAccept.isUnknown() && round.firstAccept != TraceEvent.NONE) {
      addOwnVote(round, Phase.ACCEPT, round.firstAccept);
    }
  }

  private void addOwnVote(Round round, Phase phase, int sendId) {
    history(round.instance.seq, round.proposer)
        .addPossible(
            new Vote(
                run.size(),
                /* arrival= */ -1,
                sendId,
                round.proposer,
                round.proposer,
                round.instance.seq,
                round.ballot,
                phase,
                /* granted= */ true,
                phase == Phase.ACCEPT ? round.value() : null,
                Vote.Kind.INFERRED));
  }

  /** The engine finds only a value's first majority, but a proposer relies on a later one too. */
  private void inferOwnAcceptance(int decision, List<Arrow> counted) {
    if (run.hasBallots()
        && run.trace().failure().isEmpty()
        && !counted.isEmpty()
        && counted.getFirst().phase() == Phase.ACCEPT
        && counted.stream().map(Arrow::from).distinct().count() == run.peerLanes().size() / 2) {
      history(run.matter().instance(decision), run.lane(decision))
          .infer(run.matter().ballot(counted.getFirst().start()), Phase.ACCEPT, decision);
    }
  }

  /** The engine counts an unseen vote at an event of its proposer. */
  private void inferOwnVote(MajorityTracker.Reached majority) {
    int index = majority.event();
    if (majority.members().contains(run.lane(index))) {
      Phase phase = majority.value() == null ? Phase.PREPARE : Phase.ACCEPT;
      history(majority.instance(), run.lane(index)).infer(majority.ballot(), phase, index);
    }
  }
}
