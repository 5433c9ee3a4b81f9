package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.AcceptArgs;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Tally;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.steps.Claim.Kind;
import paxoslab.wire.Messages;

/** Finds what one step of an {@link Exchange} claims, and marks exactly that. */
final class PhaseClaims {
  private final Timeline run;
  private final Votes votes;
  private final Proposers proposers;
  private final Exchange exchange;

  /** The step tells the events after this one; -1 in the exchange's first step. */
  private final int since;

  private final int end;

  /** By lane, the votes for the request so far, in this exchange or an earlier one. */
  private final Map<Integer, Vote> grants = new TreeMap<>();

  private final NavigableMap<Integer, Arrow> overdue;
  private final List<Claim> claims = new ArrayList<>();

  PhaseClaims(Timeline run, Exchange exchange, int since, int end) {
    this.run = run;
    this.votes = Votes.of(run);
    this.proposers = Proposers.of(run);
    this.exchange = exchange;
    this.since = since;
    this.end = end;
    this.overdue = exchange.overduePromises(run);
    for (Vote vote : votes.forRequest(exchange.start())) {
      if (vote.granted() && !vote.isCopy() && votes.castAt(vote) <= end) {
        grants.put(vote.acceptor(), vote);
      }
    }
  }

  /**
   * Returns the step's action, which has no claims if there is nothing to tell.
   *
   * @param outcome the event at which the phase succeeds; -1 if it never does
   * @param results the events at which peers learn or forget through the exchange
   */
  Action action(int outcome, Collection<Integer> results) {
    List<Integer> points = results.stream().filter(this::isTold).sorted().toList();
    if (isTold(outcome)) {
      points = List.of(outcome);
      addSuccess(outcome);
      addDrops(dropped(reply -> proposers.lacks(reply.start(), reply.end())));
    } else if (exchange.phase().isVoting()) {
      points = List.copyOf(overdue.subMap(since + 1, end + 1).keySet());
      addVotes(points);
    } else if (!points.isEmpty()) {
      add(exchange.phase() == Phase.DECIDE ? Kind.LEARNED : Kind.FORGOT, List.of(), points);
    } else if (exchange.phase() == Phase.FORGET) {
      add(Kind.INFORMED, List.of(), ends(requests().filter(Arrow::isHeard)));
    }
    if (claims.isEmpty() && (since < 0 || exchange.phase().isVoting())) {
      List<Arrow> sent =
          requests()
              .filter(request ->
                  isTold(request.start()) || (!request.isHeard() && isTold(request.end())))
              .toList();
      boolean areDropped =
          sent.stream().noneMatch(request -> request.isHeard() || request.isUnderWay(end));
      add(
          Kind.MISSED,
          List.of(),
          areDropped ? ends(sent.stream().filter(request -> !request.copy())) : List.of());
      List<Integer> first =
          since < 0
              ? List.of(exchange.start())
              : sent.stream().map(Arrow::start).filter(this::isTold).limit(1).toList();
      add(Kind.SENT, List.of(), claims.isEmpty() ? first : List.of());
    }
    List<Vote> named = claims.stream().flatMap(claim -> claim.votes().stream()).toList();
    addOvertaking();
    Layer layer = new Layer(messages(isTold(outcome), named), points, named);
    return new Action(Action.Kind.PHASE, end, exchange.sender(), layer, claims);
  }

  private boolean isTold(int index) {
    return since < index && index <= end;
  }

  private void add(Kind kind, List<Vote> named, List<Integer> events) {
    if (!named.isEmpty() || !events.isEmpty()) {
      claims.add(new Claim(kind, named, events));
    }
  }

  private Stream<Arrow> requests() {
    return exchange.messages().stream()
        .filter(message -> message.kind() == Arrow.Kind.REQUEST && !message.loopback());
  }

  private List<Integer> ends(Stream<Arrow> messages) {
    return messages.map(Arrow::end).filter(this::isTold).toList();
  }

  private List<Vote> grantsIn(List<Arrow> replies) {
    return grantsOf(replies.stream().map(Arrow::from).toList());
  }

  private List<Vote> grantsOf(Collection<Integer> lanes) {
    List<Vote> granted = new ArrayList<>(grants.values());
    granted.removeIf(vote -> !lanes.contains(vote.acceptor()));
    return granted;
  }

  private List<Vote> promises() {
    return grantsOf(tally().voters());
  }

  private Tally tally() {
    return proposers.tally(exchange.start(), end);
  }

  private List<Vote> cast(Predicate<Vote> which) {
    List<Vote> cast = new ArrayList<>(exchange.votes());
    cast.removeIf(vote -> !which.test(vote) || !isTold(votes.castAt(vote)));
    return cast;
  }

  private void addSuccess(int outcome) {
    if (run.carries(exchange.start()) instanceof AcceptArgs accept) {
      Set<Integer> members = votes.acceptors(accept, end);
      grants.values().stream().filter(Vote::inferred).forEach(vote -> members.add(vote.acceptor()));
      add(Kind.MAJORITY, grantsOf(members), List.of(outcome));
      return;
    }
    add(Kind.PROPOSED, promises(), List.of(outcome));
    if (proposers.adopts(outcome)) {
      Arrow source = proposers.source(outcome).orElseThrow();
      int instance = run.matter().instance(outcome);
      add(
          Kind.ADOPTED,
          votes.inPhase(instance, proposers.report(source).na(), Phase.ACCEPT).stream()
              .filter(vote ->
                  vote.granted()
                      && !vote.isCopy()
                      && votes.castAt(vote) <= end
                      && proposers.reporters(outcome).contains(vote.acceptor()))
              .toList(),
          List.of());
    }
  }

  private void addVotes(List<Integer> timeouts) {
    List<Vote> granted = cast(vote -> vote.granted() && !vote.isCopy());
    List<Arrow> dropped = dropped(_ -> true);
    boolean hasCrashed =
        run.hasCrashes()
            && IntStream.rangeClosed(exchange.start(), end)
                .anyMatch(index ->
                    run.event(index) instanceof TraceEvent.Kill kill
                        && kill.peer() == exchange.sender());
    // A count would suggest a failure while votes are on their way.
    boolean counts =
        !hasCrashed
            && (!timeouts.isEmpty()
                || (since >= 0 && completesPromises())
                || (isOver() && (since < 0 ? !cast(_ -> true).isEmpty() : !dropped.isEmpty())));
    Claim count = new Claim(Kind.COUNTED, promises(), List.of());
    boolean beginsWithCount = counts && since < 0 && exchange.phase() == Phase.PREPARE;
    if (beginsWithCount) {
      claims.add(count);
      if (!Cut.after(end, run).isEmpty()) {
        // A viewer would blame the partition for these too.
        add(Kind.MISSED, List.of(), ends(requests().filter(this::isLostByChance)));
      }
    } else {
      boolean fails = counts && since < 0 && grants.size() < tally().needed();
      add(fails ? Kind.MINORITY : Kind.GRANTED, granted, List.of());
    }
    if (dropped.isEmpty()) {
      add(Kind.REJECTED, cast(vote -> !vote.granted() && !vote.isCopy()), List.of());
    }
    addDrops(dropped);
    add(
        Kind.ABANDONED,
        grantsIn(List.copyOf(overdue.subMap(since + 1, end + 1).values())),
        timeouts);
    if (dropped.isEmpty() && run.faultsAfter(end).isDown(exchange.sender())) {
      add(Kind.STRANDED, granted, List.of());
    }
    if (claims.isEmpty()) {
      add(Kind.REPEATED, cast(vote -> vote.isCopy() && !votes.repeatsMethodCall(vote)), List.of());
    }
    if (claims.isEmpty()) {
      add(
          Kind.ARRIVED,
          List.of(),
          ends(
              exchange.messages().stream()
                  .filter(reply -> reply.kind() == Arrow.Kind.REPLY && reply.isHeard())));
    }
    // A majority's promises would otherwise seem to end the phase.
    boolean seemsWon =
        !hasCrashed
            && !granted.isEmpty()
            && grants.size() >= votes.quorum()
            && tally().count() < tally().needed();
    if ((counts || seemsWon) && !beginsWithCount && exchange.phase() == Phase.PREPARE) {
      claims.add(count);
    }
  }

  /** True if the promise that the proposer needed arrives, although no phase 2 follows yet. */
  private boolean completesPromises() {
    List<Arrow> promises = proposers.promises(exchange.start(), end);
    int needed = proposers.needed(exchange.start());
    return needed > 0
        && grantsIn(promises).size() >= needed
        && isTold(promises.get(needed - 1).end());
  }

  /** The votes that this step loses, unless the reply to a duplicate has brought them. */
  private List<Arrow> dropped(Predicate<Arrow> which) {
    List<Arrow> replies = new ArrayList<>(exchange.messages());
    replies.removeIf(reply ->
        reply.isHeard()
            || !isTold(reply.end())
            || !Messages.isYes(run.carries(reply.start()))
            || !which.test(reply)
            || proposers.received(exchange.start(), end).stream()
                .anyMatch(heard -> heard.from() == reply.from()));
    return replies;
  }

  private void addDrops(List<Arrow> replies) {
    Map<TraceEvent.Why, List<Arrow>> byReason = new TreeMap<>();
    for (Arrow reply : replies) {
      byReason.computeIfAbsent(whyDropped(reply.end(), run), _ -> new ArrayList<>()).add(reply);
    }
    for (List<Arrow> alike : byReason.values()) {
      add(Kind.DROPPED, grantsIn(alike), ends(alike.stream()));
    }
  }

  private boolean isLostByChance(Arrow request) {
    return request.isLost()
        && !request.copy()
        && ((TraceEvent.Drop) run.event(request.end())).why() == TraceEvent.Why.LOSS;
  }

  /** A partition loses a message like any other loss. */
  static TraceEvent.Why whyDropped(int drop, Timeline run) {
    TraceEvent.Why why = ((TraceEvent.Drop) run.event(drop)).why();
    return why == TraceEvent.Why.PARTITION ? TraceEvent.Why.LOSS : why;
  }

  /** True if no further vote of this exchange can reach the proposer. */
  private boolean isOver() {
    // A violation's diagram may omit a vote's reply.
    return exchange.votes().stream()
            .noneMatch(vote ->
                vote.granted()
                    && run.arrows().leaving(vote.index()).anyMatch(this::isAwaited)
                    && !vote.inferred())
        && exchange.messages().stream().noneMatch(this::isAwaited);
  }

  private boolean isAwaited(Arrow message) {
    return !message.rejected() && !message.copy() && (message.end() < 0 || message.end() > end);
  }

  /** The table has each acceptor's latest vote, so a caption about an earlier one must say so. */
  private void addOvertaking() {
    for (Claim claim : claims) {
      for (Vote vote : claim.kind() == Kind.ADOPTED ? List.<Vote>of() : claim.votes()) {
        if (vote.granted()
            && !vote.isCopy()
            && votes.overtaking(vote, vote.acceptor(), end).isPresent()) {
          List<Vote> later = new ArrayList<>();
          run.peerLanes().forEach(lane -> votes.overtaking(vote, lane, end).ifPresent(later::add));
          add(Kind.OVERTAKEN, later, List.of());
          return;
        }
      }
    }
  }

  private boolean isBareAcknowledgement(Arrow message) {
    return message.kind() == Arrow.Kind.REPLY
        && !exchange.phase().isVoting()
        && !(message.isHeard() && ForgettingTracker.of(run).bringsNewDone(message));
  }

  private boolean isNews(Arrow message, List<Vote> named) {
    boolean isTold = isTold(message.start()) || isTold(message.end());
    if (!exchange.phase().isVoting()
        || claims.stream()
            .anyMatch(claim ->
                claim
                    .events()
                    .contains(claim.kind() == Kind.SENT ? message.start() : message.end()))) {
      return isTold;
    }
    // No box will ever show a request that is lost.
    boolean isLostRequest =
        message.kind() == Arrow.Kind.REQUEST && !message.copy() && !message.isHeard();
    return (isLostRequest && isTold)
        || named.stream()
            .anyMatch(vote ->
                vote.arrival() == message.end()
                    ? isTold || isTold(votes.castAt(vote))
                    : isTold && vote.index() == message.start());
  }

  /** A step for stragglers has only their messages. */
  private List<Arrow> messages(boolean succeeds, List<Vote> named) {
    List<Arrow> sent = new ArrayList<>(exchange.messages());
    sent.removeIf(message ->
        message.start() > end || isBareAcknowledgement(message) || message.isIdleCopy(end));
    if (succeeds || since < 0) {
      return sent;
    }
    List<Arrow> own = new ArrayList<>(sent);
    own.removeIf(message -> !isNews(message, named));
    // A peer that asks the others one by one sends a request when the previous reply arrives.
    List<Integer> causes = own.stream().map(message -> run.firstOfStep(message.start())).toList();
    sent.stream()
        .filter(reply -> reply.kind() == Arrow.Kind.REPLY && causes.contains(reply.end()))
        .filter(reply -> !own.contains(reply))
        .forEach(own::add);
    return own.isEmpty() ? sent : own;
  }
}
