package paxoslab.visualizer.playback.ballots;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.check.ballots.MajorityTracker;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;

/** How each acceptor voted, and when there was a majority. Lists of votes are in order of place. */
public final class Votes {
  private final Timeline run;
  private final List<MajorityTracker.Reached> majorities;

  /** The votes that an event requests, reveals or is the place of. */
  private final List<List<Vote>> byEvent;

  private final Map<Integer, List<Vote>> byInstance = new HashMap<>();
  private final Map<Poll, List<Vote>> byPoll = new HashMap<>();

  /** By instance and lane, the promises and acceptances by their place. */
  private final Map<List<Integer>, NavigableMap<Integer, List<Vote>>> states = new HashMap<>();

  /** By instance and event, the proposal with which each value is first chosen. */
  private final Map<Integer, NavigableMap<Integer, AcceptArgs>> choices = new HashMap<>();

  private final Map<Integer, MajorityTracker.Reached> choicesByEvent = new LinkedHashMap<>();

  /** Only the methods for boxes return these votes. */
  private final Map<Integer, Set<Vote>> unknownByEvent = new HashMap<>();

  private final Map<Integer, List<Vote>> unknownByInstance;

  /** By their place, the unknown votes that have no box. */
  private final Map<Integer, List<Vote>> undrawnByEvent;

  private record Poll(int instance, int ballot, Phase phase) {}

  public static Votes of(Timeline run) {
    return Ballots.of(run).votes;
  }

  Votes(
      Timeline run,
      List<Vote> all,
      List<Vote> unknown,
      List<Vote> undrawn,
      List<MajorityTracker.Reached> majorities) {
    this.undrawnByEvent = undrawn.stream().collect(Collectors.groupingBy(Vote::place));
    this.run = run;
    this.majorities = majorities;
    this.byEvent = new ArrayList<>(Collections.nCopies(run.size() + 1, List.of()));
    all.forEach(this::add);
    for (Vote vote : unknown) {
      for (int event : List.of(vote.place(), vote.index())) {
        unknownByEvent.computeIfAbsent(event, _ -> new LinkedHashSet<>()).add(vote);
      }
    }
    this.unknownByInstance = unknown.stream().collect(Collectors.groupingBy(Vote::instance));
    for (MajorityTracker.Reached majority : majorities) {
      if (majority.value() != null) {
        int index = majority.event();
        choicesByEvent.put(index, majority);
        choices
            .computeIfAbsent(majority.instance(), _ -> new TreeMap<>())
            .put(index, new AcceptArgs(majority.instance(), majority.ballot(), majority.value()));
      }
    }
  }

  private void add(Vote vote) {
    addAt(vote.index(), vote);
    addAt(vote.place(), vote);
    addAt(vote.arrival(), vote);
    byInstance.computeIfAbsent(vote.instance(), _ -> new ArrayList<>()).add(vote);
    byPoll
        .computeIfAbsent(
            new Poll(vote.instance(), vote.ballot(), vote.phase()), _ -> new ArrayList<>())
        .add(vote);
    if (vote.granted() && !vote.isCopy()) {
      List<Vote> state =
          new ArrayList<>(grantsInForce(vote.instance(), vote.acceptor(), vote.place()));
      supersede(state, vote);
      states
          .computeIfAbsent(List.of(vote.instance(), vote.acceptor()), _ -> new TreeMap<>())
          .put(vote.place(), state);
    }
  }

  private static void supersede(List<Vote> state, Vote grant) {
    state.removeIf(earlier -> grant.isAcceptance() || !earlier.isAcceptance());
    state.add(grant);
  }

  private void addAt(int event, Vote vote) {
    if (event >= 0 && !byEvent.get(event).contains(vote)) {
      List<Vote> touching = new ArrayList<>(byEvent.get(event));
      touching.add(vote);
      byEvent.set(event, List.copyOf(touching));
    }
  }

  /** The number of votes that make a majority. */
  public int quorum() {
    return run.peerLanes().size() / 2 + 1;
  }

  /** The vote whose reply leaves at an event. */
  public @Nullable Vote at(int index) {
    Vote vote = shownBy(index);
    return vote != null && vote.index() == index ? vote : null;
  }

  /** The vote whose request arrives at an event, or whose reply leaves there. */
  public @Nullable Vote shownBy(int index) {
    for (Vote vote : touching(index)) {
      if (vote.arrival() == index || (vote.index() == index && !vote.inferred())) {
        return vote;
      }
    }
    return null;
  }

  /** The votes that an event requests, reveals or is the place of. */
  public List<Vote> touching(int index) {
    return index < 0 ? List.of() : byEvent.get(index);
  }

  /** The votes that have a box if an event is drawn. */
  public List<Vote> boxesOf(int index) {
    Set<Vote> unknown = unknownByEvent.get(index);
    return unknown == null
        ? touching(index)
        : Stream.concat(touching(index).stream(), unknown.stream()).sorted(Vote.BY_PLACE).toList();
  }

  /**
   * The votes without a box that a write may save: an own one whose request never leaves, or one
   * that is lost in a crash or still waits when the trace ends.
   */
  public List<Vote> undrawnAt(int index) {
    return undrawnByEvent.getOrDefault(index, List.of());
  }

  /** The votes of {@link #boxesOf} and of {@link #undrawnAt}. */
  public List<Vote> allAt(int index) {
    return undrawnAt(index).isEmpty()
        ? boxesOf(index)
        : Stream.concat(boxesOf(index).stream(), undrawnAt(index).stream()).toList();
  }

  /** A proposer's vote by a method call for its request at an event. It may be unknown. */
  public Optional<Vote> ownVote(int send) {
    return Stream.concat(
            forRequest(send).stream(), boxesOf(Proposers.of(run).firstRequest(send)).stream())
        .filter(vote -> vote.arrival() < 0 && vote.acceptor() == run.lane(send))
        .filter(vote -> vote.instance() == run.matter().instance(send))
        .filter(
            vote -> vote.ballot() == run.matter().ballot(send) && vote.phase() == run.phase(send))
        .findFirst();
  }

  /** The {@link #grantsInForce}, and the unknown votes that may have replaced them. */
  public List<Vote> boxesInForce(int instance, int lane, int last) {
    List<Vote> known = grantsInForce(instance, lane, last);
    Stream<Vote> unknown =
        unknownByInstance.getOrDefault(instance, List.of()).stream()
            .filter(vote -> vote.acceptor() == lane && vote.place() <= last);
    List<Vote> state = new ArrayList<>();
    Stream.concat(known.stream(), unknown).sorted(Vote.BY_PLACE).forEach(v -> supersede(state, v));
    return Stream.concat(known.stream(), state.stream()).distinct().toList();
  }

  public List<Vote> inInstance(int instance) {
    return byInstance.getOrDefault(instance, List.of());
  }

  public List<Vote> inPhase(int instance, int ballot, Phase phase) {
    return byPoll.getOrDefault(new Poll(instance, ballot, phase), List.of());
  }

  /** The votes for the request that leaves at an event, and for its sender's equal ones. */
  public List<Vote> forRequest(int send) {
    Phase phase = Objects.requireNonNull(run.phase(send));
    Object value = run.matter().value(send);
    List<Vote> votes =
        new ArrayList<>(inPhase(run.matter().instance(send), run.matter().ballot(send), phase));
    votes.removeIf(
        vote -> vote.proposer() != run.lane(send) || !Objects.equals(vote.value(), value));
    return votes;
  }

  /** An acceptor's latest grant up to an event, if that has a higher ballot than a vote. */
  public Optional<Vote> overtaking(Vote vote, int lane, int last) {
    for (Vote grant : grantsInForce(vote.instance(), lane, last).reversed()) {
      if (grant.ballot() > vote.ballot() && castAt(grant) <= last) {
        return Optional.of(grant);
      }
    }
    return Optional.empty();
  }

  /** A proposer that has voted by a method call may still send itself the request. */
  public boolean repeatsMethodCall(Vote vote) {
    return vote.isCopy()
        && inPhase(vote.instance(), vote.ballot(), vote.phase()).stream()
            .anyMatch(own -> own.arrival() < 0 && own.acceptor() == vote.acceptor());
  }

  /** True for a prepare whose acceptor has already accepted in the same ballot. */
  public boolean trailsItsAccept(Vote vote) {
    return vote.phase() == Phase.PREPARE
        && grantsInForce(vote.instance(), vote.acceptor(), vote.place()).stream()
            .anyMatch(grant -> grant.isAcceptance() && grant.ballot() == vote.ballot());
  }

  /** An acceptor's latest acceptance up to an event, and its latest promise since, if any. */
  public List<Vote> grantsInForce(int instance, int lane, int last) {
    Map.Entry<Integer, List<Vote>> state =
        states
            .getOrDefault(List.of(instance, lane), Collections.emptyNavigableMap())
            .floorEntry(last);
    return state == null ? List.of() : state.getValue();
  }

  /**
   * The restart that has undone a vote without a reply, as a lower grant after it shows; -1 for any
   * other vote. The vote had then not reached the disk.
   */
  public int undoneAt(Vote vote) {
    for (Vote later : vote.inferred() ? inInstance(vote.instance()) : List.<Vote>of()) {
      if (later.acceptor() == vote.acceptor()
          && later.granted()
          && !later.isCopy()
          && later.ballot() < vote.ballot()
          && run.lifeAt(later.place()) > vote.place()) {
        return run.lifeAt(later.place());
      }
    }
    return -1;
  }

  /** The event from which a vote is known: an immediate reply belongs to the request's step. */
  public int castAt(Vote vote) {
    return run.column(vote.place()) == run.column(vote.index()) ? vote.index() : vote.place();
  }

  /** The majorities of promises and of acceptances, in order. */
  public List<MajorityTracker.Reached> majorities() {
    return majorities;
  }

  /** By event, the majorities that first choose a value in any instance. */
  public Map<Integer, MajorityTracker.Reached> choices() {
    return choicesByEvent;
  }

  /** By event, the proposals that first choose a value. Only a bug leads to more than one. */
  public NavigableMap<Integer, AcceptArgs> choices(int instance) {
    return choices.getOrDefault(instance, Collections.emptyNavigableMap());
  }

  /** The names of the majority that chooses a value at an event; empty if none does. */
  public Optional<String> choosers(int index) {
    return Optional.ofNullable(choicesByEvent.get(index))
        .map(majority ->
            Phrases.joinWithAnd(majority.members().stream().map(run::laneName).toList()));
  }

  /** The peers that are known at an event to have accepted a proposal. */
  public Set<Integer> acceptors(AcceptArgs proposal, int last) {
    Set<Integer> acceptors = new HashSet<>();
    for (Vote vote : inPhase(proposal.seq(), proposal.n(), Phase.ACCEPT)) {
      if (vote.index() <= last && vote.accepts(proposal)) {
        acceptors.add(vote.acceptor());
      }
    }
    return acceptors;
  }

  /** True if a vote accepts the proposal that has first chosen its value, up to an event. */
  public boolean hasChosen(Vote vote, int last) {
    return !vote.isUnknown()
        && choices(vote.instance()).headMap(last, true).values().stream().anyMatch(vote::accepts);
  }

  /** The events of the votes that some events lack, in their instances and before the last. */
  public BitSet missingFrom(BitSet events) {
    BitSet missing = new BitSet();
    Set<Integer> instances = new HashSet<>();
    events.stream().map(run.matter()::paxosInstance).forEach(instances::add);
    for (int instance : instances) {
      for (Vote vote : inInstance(instance)) {
        boolean isShown = events.get(vote.place()) || events.get(vote.index());
        if (!isShown && !vote.isCopy() && castAt(vote) < events.length()) {
          missing.set(castAt(vote));
        }
      }
    }
    return missing;
  }
}
