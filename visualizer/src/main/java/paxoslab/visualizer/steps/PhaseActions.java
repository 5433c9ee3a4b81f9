package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import paxoslab.api.AcceptArgs;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Pause;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.LearnedDecision;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.selection.Attempt;
import paxoslab.visualizer.playback.selection.Round;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.wire.Messages;

/**
 * Turns the messages of Paxos peers into {@link Action}s. An {@link Exchange} has one action for as
 * long as that can tell it as one moment: until it succeeds or fails, or a rival or a crash
 * intervenes. Later messages get further actions if they matter, such as an old accept that reaches
 * an acceptor, or a promise that is lost.
 */
final class PhaseActions {
  private final Timeline run;
  private final Votes votes;
  private final Proposers proposers;

  /** True for the events that the diagram may draw. */
  private final IntPredicate selected;

  private final Set<Integer> evidence;
  private final NavigableMap<Integer, Action> nodeActions = new TreeMap<>();

  /** The faults, calls of done and rises of min(), which can make earlier news stale. */
  private final NavigableSet<Integer> changes = new TreeSet<>();

  /** The events at which an action is due. */
  private final NavigableSet<Integer> due = new TreeSet<>();

  private final List<Burst> bursts = new ArrayList<>();
  private final List<Attempt> futileResends = new ArrayList<>();

  private final ExchangeResults results;

  /**
   * Events of an exchange that one action tells. It also tells those that follow promptly, unless
   * another action is due first.
   *
   * @param outcome the event at which the exchange's phase succeeds; -1 if it never does
   */
  private record Burst(Exchange exchange, int first, int last, int outcome) {}

  PhaseActions(
      Timeline run,
      List<Round> rounds,
      Collection<Action> otherActions,
      IntPredicate selected,
      Set<Integer> evidence,
      boolean omitsFutileResends) {
    this.run = run;
    this.votes = Votes.of(run);
    this.proposers = Proposers.of(run);
    this.selected = selected;
    this.evidence = evidence;
    for (Action action : otherActions) {
      nodeActions.put(action.index(), action);
      if (LearnedDecision.at(run, action.index()).isEmpty() && action.instance(run) < 0) {
        changes.add(action.index());
      }
    }
    List<Exchange> exchanges = Exchange.group(rounds, run);
    this.results = new ExchangeResults(run, exchanges, nodeActions.keySet(), selected);
    nodeActions.keySet().retainAll(results.unassigned());
    Set<Integer> leadToPhaseTwo = preparesLeadingToPhaseTwo(exchanges);
    due.addAll(nodeActions.keySet());
    // How an announcement is divided depends on the actions of the votes.
    exchanges.sort(Comparator.comparing(exchange -> !exchange.phase().isVoting()));
    for (Exchange exchange : exchanges) {
      NavigableSet<Integer> news = news(exchange);
      int outcome =
          leadToPhaseTwo.contains(exchange.start())
              ? proposers.firstAccept(exchange.start())
              : majority(exchange, news);
      if (omitsFutileResends && exchange.isResend() && news.isEmpty() && outcome < 0) {
        exchange
            .rounds()
            .forEach(round -> futileResends.add(new Attempt(Attempt.Kind.OTHER, List.of(round))));
      } else {
        divide(exchange, news, outcome);
      }
    }
    addBurstsForLastVotes(exchanges);
  }

  /**
   * The first events of the exchanges of prepares that are the last before their ballot's accept.
   */
  private Set<Integer> preparesLeadingToPhaseTwo(List<Exchange> exchanges) {
    Map<Integer, Integer> lastPrepareByAccept = new HashMap<>();
    for (Exchange exchange : exchanges) {
      int accept = proposers.firstAccept(exchange.start());
      if (exchange.phase() == Phase.PREPARE
          && accept > exchange.start()
          && isInSelectedStep(accept)) {
        lastPrepareByAccept.put(accept, exchange.start());
      }
    }
    return Set.copyOf(lastPrepareByAccept.values());
  }

  /** No later action would show the boxes of the votes that follow the last action. */
  private void addBurstsForLastVotes(List<Exchange> exchanges) {
    int last =
        bursts.stream().mapToInt(this::end).reduce(due.isEmpty() ? -1 : due.last(), Math::max);
    for (Exchange exchange : exchanges) {
      exchange.votes().stream()
          .map(votes::castAt)
          .filter(cast -> cast > last && selected.test(cast))
          .sorted()
          .forEach(cast -> addBurst(exchange, new ArrayList<>(List.of(cast)), /* outcome= */ -1));
    }
  }

  private boolean isInSelectedStep(int index) {
    return IntStream.rangeClosed(index, run.lastOfStep(index)).anyMatch(selected);
  }

  /** The resends that change nothing, and get no action. */
  List<Attempt> futileResends() {
    return futileResends;
  }

  /** The actions of the messages and the nodes, in order. */
  List<Action> actions() {
    List<Action> actions = new ArrayList<>();
    Map<Integer, Integer> toldByExchange = new HashMap<>();
    for (Burst burst : bursts) {
      int start = burst.exchange.start();
      int end = end(burst);
      Integer told = toldByExchange.put(start, end);
      int since = told == null ? -1 : Math.max(told, run.firstOfStep(burst.first) - 1);
      actions.add(
          new PhaseClaims(run, burst.exchange, since, end)
              .action(burst.outcome, results.of(burst.exchange)));
    }
    actions.removeIf(action -> action.claims().isEmpty());
    actions.addAll(nodeActions.values());
    actions.sort(Comparator.comparingInt(Action::index).thenComparingInt(Action::firstEvent));
    return actions;
  }

  /** The last event that a burst's action describes. */
  private int end(Burst burst) {
    Exchange exchange = burst.exchange;
    if (burst.last == burst.outcome && exchange.phase() == Phase.PREPARE) {
      return burst.last;
    }
    int next = Objects.requireNonNullElse(due.higher(burst.last), run.size());
    NavigableSet<Integer> events = new TreeSet<>();
    for (Arrow message : exchange.messages()) {
      // The reply to an announcement isn't drawn.
      boolean isDrawn = exchange.phase().isVoting() || message.kind() == Arrow.Kind.REQUEST;
      if (isDrawn && Math.max(message.start(), message.end()) > burst.last) {
        Collections.addAll(events, message.start(), message.end());
      }
    }
    int end = burst.last;
    for (int index : events.subSet(burst.last, false, next, false)) {
      if (run.event(index) instanceof TraceEvent.Deliver && run.lastOfStep(index) >= next) {
        break; // The next action tells this request's effect.
      } else if (isPrompt(burst.last, index) && selected.test(index)) {
        end = index;
        if (exchange.phase().isVoting()
            && run.event(index) instanceof TraceEvent.DeliverReply
            && !run.isIdle(index)) {
          break; // The proposer's reaction belongs to its next phase.
        }
      }
    }
    return end;
  }

  private boolean isPrompt(int earlier, int later) {
    return MessageActions.isPrompt(earlier, later, run);
  }

  /** The events of an exchange at which a peer votes or learns something, or a vote's way ends. */
  private NavigableSet<Integer> news(Exchange exchange) {
    NavigableSet<Integer> news = new TreeSet<>(results.of(exchange));
    exchange.votes().stream()
        .filter(vote -> vote.arrival() >= 0)
        .forEach(vote -> news.add(votes.castAt(vote)));
    for (Arrow message : exchange.messages()) {
      if (message.kind() == Arrow.Kind.REPLY && message.phase().isVoting()) {
        news.addAll(List.of(message.start(), Math.max(message.start(), message.end())));
      } else if (message.phase().isVoting()
          && !message.copy()
          && !message.isHeard()
          && message.end() > run.lastOfStep(message.start())) {
        news.add(message.end());
      } else if (message.isHeard() && ForgettingTracker.of(run).bringsNewDone(message)) {
        news.add(message.end());
      }
    }
    // Without this, no step would say why a ballot with enough promises goes no further.
    exchange
        .overduePromises(run)
        .forEach((timeout, promise) -> {
          if (timeout < proposers.nextBallot(exchange.start())
              && proposers.lacks(promise.start(), timeout)
              && isPromisedByEnough(exchange, timeout)
              && !hasLearned(exchange, timeout)) {
            news.add(timeout);
          }
        });
    news.removeIf(index -> !selected.test(index));
    return news;
  }

  /**
   * The event at which an exchange gives its proposal a majority of acceptances; -1 if none does.
   */
  private int majority(Exchange exchange, Set<Integer> news) {
    if (!(run.carries(exchange.start()) instanceof AcceptArgs proposal)) {
      return -1;
    }
    return votes.forRequest(exchange.start()).stream()
        .map(Vote::index)
        .sorted()
        .filter(index -> votes.acceptors(proposal, index).size() >= votes.quorum())
        .findFirst()
        .filter(index ->
            votes.at(index) != null
                ? news.contains(index)
                : !exchange.isResend()
                    && selected.test(index)
                    && votes.choices().containsKey(index))
        .orElse(-1);
  }

  /** Divides the events of an exchange into bursts, and leaves out those that don't matter. */
  private void divide(Exchange exchange, NavigableSet<Integer> news, int outcome) {
    NavigableSet<Integer> events = new TreeSet<>(news);
    if (exchange.phase().isVoting() || news.isEmpty()) {
      exchange.rounds().forEach(round -> round.requests().forEach(sent -> events.add(told(sent))));
    }
    if (outcome >= 0) {
      events.add(outcome);
    }
    NavigableSet<Integer> rivals =
        new TreeSet<>(votes.choices(run.matter().instance(exchange.start())).keySet());
    rivals.add(proposers.nextBallot(exchange.start()));
    int firstBurst = bursts.size();
    List<Integer> burst = new ArrayList<>();
    for (int event : events) {
      if (!burst.isEmpty()
          && isStale(exchange, burst, event, rivals, bursts.size() == firstBurst)) {
        addBurst(exchange, burst, outcome);
      }
      if (event == outcome
          || evidence.contains(event)
          || !exchange.phase().isVoting()
          || (bursts.size() == firstBurst
              ? isDecisive(exchange, event)
                  || isStraggler(exchange, event, burst.isEmpty() ? event : burst.getLast())
              : isNotable(exchange, event, outcome))) {
        burst.add(event);
      }
      if (event == outcome) {
        addBurst(exchange, burst, outcome);
      }
    }
    if (!burst.isEmpty()) {
      addBurst(exchange, burst, outcome);
    }
  }

  /** A peer that passes a decision on may report it only later in that step. */
  private int told(Arrow request) {
    return IntStream.rangeClosed(request.start(), run.lastOfStep(request.start()))
        .filter(index -> request.phase() == Phase.DECIDE && Acceptors.of(run).learns(index))
        .filter(index -> run.matter().instance(index) == run.matter().instance(request.start()))
        .reduce(request.start(), Math::max);
  }

  private void addBurst(Exchange exchange, List<Integer> events, int outcome) {
    int last = events.getLast();
    bursts.add(new Burst(exchange, events.getFirst(), last, outcome));
    due.add(last);
    events.clear();
  }

  /**
   * True if an action at a later event could no longer tell a burst as one moment.
   *
   * @param rivals the events at which the sender begins its next ballot, or a value is chosen
   */
  private boolean isStale(
      Exchange exchange,
      List<Integer> burst,
      int later,
      NavigableSet<Integer> rivals,
      boolean isFirstBurst) {
    int first = burst.getFirst();
    for (int change : changes.subSet(first, later)) {
      int lane = run.lane(change);
      if (!burst.contains(change)
          && burst.stream()
              .anyMatch(event -> event < change && (lane < 0 || lane == run.lane(event)))) {
        return true;
      }
    }
    if (!exchange.phase().isVoting()) {
      return !isPrompt(first, later)
          || (exchange.phase() == Phase.DECIDE && !due.subSet(first, later).isEmpty());
    }
    if (!rivals.subSet(first, later).isEmpty()) {
      return true;
    }
    // A higher ballot ends only a slow phase, so that each ballot of a quick duel is one step.
    return !isPrompt(first, later)
        && (!isFirstBurst
            || run.event(later) instanceof TraceEvent.Send
            || exchange.votes().stream()
                .anyMatch(vote ->
                    votes.castAt(vote) < later
                        && votes.overtaking(vote, vote.acceptor(), later).isPresent()));
  }

  /** Once too many peers have rejected a request, further rejections change nothing. */
  private boolean isDecisive(Exchange exchange, int event) {
    Vote vote = exchange.voteAt(event, votes);
    if (vote == null) {
      Record reply = run.matter().replyMessage(event);
      return reply == null || Replies.isOk(reply);
    }
    long rejections =
        exchange.votes().stream()
            .filter(other -> !other.granted() && !other.isCopy() && votes.castAt(other) < event)
            .count();
    return !vote.isCopy()
        && (vote.granted() || run.peerLanes().size() - rejections >= votes.quorum());
  }

  private boolean isPromisedByEnough(Exchange exchange, int event) {
    return votes.forRequest(exchange.start()).stream()
            .filter(vote -> vote.granted() && vote.arrival() >= 0 && votes.castAt(vote) < event)
            .map(Vote::acceptor)
            .distinct()
            .count()
        >= proposers.needed(exchange.start());
  }

  private boolean hasLearned(Exchange exchange, int event) {
    return Acceptors.of(run)
        .learners(event, run.matter().instance(event))
        .contains(exchange.sender());
  }

  /** Long after the rest of its phase, a vote's box would seem to belong to another message. */
  private boolean isStraggler(Exchange exchange, int event, int previous) {
    Vote vote = exchange.voteAt(event, votes);
    return vote != null
        && !vote.isCopy()
        && run.time(event) - run.time(previous) >= Pause.MIN_MICROS;
  }

  /** True for an event that deserves an action after the exchange's first. */
  private boolean isNotable(Exchange exchange, int event, int outcome) {
    Vote vote = exchange.voteAt(event, votes);
    boolean isOpen = outcome < 0 || event < outcome;
    if (vote != null) {
      return isStraggler(exchange, event, bursts.getLast().last)
          || (!vote.isCopy() && (vote.granted() ? isOpen : votes.trailsItsAccept(vote)));
    } else if (run.event(event) instanceof TraceEvent.Send) {
      // A peer that asks the others one by one would seem idle while its requests are lost.
      return isOpen && run.arrows().leaving(event).noneMatch(Arrow::isHeard);
    } else if (run.event(event) instanceof TraceEvent.Drop
        && run.event(run.sent(event)) instanceof TraceEvent.Send) {
      return isOpen && exchange.phase() == Phase.ACCEPT;
    } else if (!Messages.isYes(run.carries(run.sent(event)))) {
      return run.event(event) instanceof TraceEvent.Timeout;
    } else if (run.event(event) instanceof TraceEvent.Drop drop) {
      // A promise that merely comes too late is no news once its proposer has moved on.
      boolean hasMovedOn =
          (exchange.phase() == Phase.PREPARE && event > proposers.nextBallot(exchange.start()))
              || hasLearned(exchange, event);
      return proposers.lacks(run.sent(event), event)
          && !(hasMovedOn && drop.why() == TraceEvent.Why.LATE);
    }
    // A proposer could mistake this vote for one of its new ballot.
    return event > proposers.nextBallot(exchange.start()) && !isPrompt(run.sent(event), event);
  }
}
