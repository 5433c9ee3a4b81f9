package paxoslab.visualizer.playback.ballots;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.check.ballots.MajorityTracker;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.EventMessages;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Acceptors;

/** The votes of Paxos peers. A run with clients has none, because its diagrams draw no boxes. */
public final class Votes {
  private final Timeline run;
  private final Map<Integer, Vote> byIndex = new HashMap<>();
  private final Map<Integer, Vote> byRequestArrival = new HashMap<>();
  private final Map<Integer, NavigableMap<Integer, Vote>> byInstance = new HashMap<>();
  private final Map<Poll, List<Vote>> byPoll = new HashMap<>();

  /** The first event that implies a proposer's own promise, which no message has carried. */
  private final Map<Poll, Integer> impliedPromises = new HashMap<>();

  /** By instance and event, the proposal with which each value is first chosen. */
  private final Map<Integer, NavigableMap<Integer, AcceptArgs>> choices = new HashMap<>();

  private record Poll(int instance, int ballot, Phase phase) {}

  public static Votes of(Timeline run) {
    return run.cached(Votes.class, () -> new Votes(run));
  }

  private Votes(Timeline run) {
    this.run = run;
    if (run.isPaxosAlone()) {
      IntStream.range(0, run.size()).forEach(this::addReply);
      Acceptors.majorities(run).forEach(this::addMajority);
    }
  }

  private void addReply(int index) {
    EventMessages messages = run.matter();
    if (run.event(index) instanceof TraceEvent.Reply reply
        && Replies.isAcceptorReply(reply.msg())
        && messages.requestMessage(index) != null) {
      Phase phase = Phase.of(reply.msg());
      boolean isInferred = repeatsOwnPromise(index, reply);
      Vote vote =
          new Vote(
              index,
              reply.from(),
              reply.to(),
              messages.instance(index),
              messages.ballot(index),
              phase,
              isInferred || Replies.isOk(reply.msg()),
              phase == Phase.ACCEPT ? messages.value(index) : null,
              isInferred);
      add(vote);
      if (isInferred) {
        impliedPromises.put(new Poll(vote.instance(), vote.ballot(), phase), index);
      }
      byRequestArrival.put(Origins.trigger(run, index), vote);
    }
  }

  /**
   * True if a proposer rejects its own prepare because it has promised that very ballot, although
   * no message has shown a promise that high. It has then promised by a method call.
   */
  private boolean repeatsOwnPromise(int index, TraceEvent.Reply reply) {
    int ballot = run.matter().ballot(index);
    return reply.from() == reply.to()
        && reply.msg() instanceof PrepareReply rejection
        && !rejection.ok()
        && rejection.n() == ballot
        && inInstance(run.matter().instance(index)).values().stream()
            .noneMatch(
                vote ->
                    vote.acceptor() == reply.from() && vote.granted() && vote.ballot() >= ballot);
  }

  private void addMajority(MajorityTracker.Reached majority) {
    int index = run.indexOf(majority.event());
    int lane = run.lane(index);
    Phase phase = majority.value() == null ? Phase.PREPARE : Phase.ACCEPT;
    if (majority.value() != null) {
      choices
          .computeIfAbsent(majority.instance(), any -> new TreeMap<>())
          .put(index, new AcceptArgs(majority.instance(), majority.ballot(), majority.value()));
    }
    if (phase == Phase.PREPARE && run.event(index) instanceof TraceEvent.Send) {
      // The engine completes a majority at the first accept only with such a promise.
      impliedPromises.merge(
          new Poll(majority.instance(), majority.ballot(), phase), index, Math::min);
    }
    boolean hasReplied =
        inPhase(majority.instance(), majority.ballot(), phase).stream()
            .anyMatch(vote -> vote.acceptor() == lane);
    if (majority.members().contains(lane) && !hasReplied && !byIndex.containsKey(index)) {
      add(
          new Vote(
              index,
              lane,
              lane,
              majority.instance(),
              majority.ballot(),
              phase,
              /* granted= */ true,
              majority.value(),
              /* inferred= */ true));
    }
  }

  private void add(Vote vote) {
    byIndex.put(vote.index(), vote);
    byInstance.computeIfAbsent(vote.instance(), any -> new TreeMap<>()).put(vote.index(), vote);
    byPoll
        .computeIfAbsent(
            new Poll(vote.instance(), vote.ballot(), vote.phase()), any -> new ArrayList<>())
        .add(vote);
  }

  /** The number of votes that make a majority. */
  public int quorum() {
    return run.peerLanes().size() / 2 + 1;
  }

  public @Nullable Vote at(int index) {
    return byIndex.get(index);
  }

  /** The vote at an event, or the immediate reply to the request that arrives there. */
  public @Nullable Vote shownBy(int index) {
    Vote reply = byRequestArrival.get(index);
    return reply != null && run.column(reply.index()) == run.column(index) ? reply : at(index);
  }

  /** An instance's votes, by event. */
  public NavigableMap<Integer, Vote> inInstance(int instance) {
    return byInstance.getOrDefault(instance, Collections.emptyNavigableMap());
  }

  public List<Vote> inPhase(int instance, int ballot, Phase phase) {
    return byPoll.getOrDefault(new Poll(instance, ballot, phase), List.of());
  }

  /** True if the events up to {@code last} imply that a proposer has promised by a method call. */
  public boolean impliesOwnPromise(PrepareArgs prepare, int last) {
    Integer index = impliedPromises.get(new Poll(prepare.seq(), prepare.n(), Phase.PREPARE));
    return index != null && index <= last;
  }

  /** By event, the proposals that first choose a value. Only a bug leads to more than one. */
  public NavigableMap<Integer, AcceptArgs> choices(int instance) {
    return choices.getOrDefault(instance, Collections.emptyNavigableMap());
  }

  /** The number of peers that have accepted a proposal up to an event. */
  public int acceptances(AcceptArgs proposal, int last) {
    return (int)
        inPhase(proposal.seq(), proposal.n(), Phase.ACCEPT).stream()
            .filter(vote -> vote.index() <= last && vote.accepts(proposal))
            .map(Vote::acceptor)
            .distinct()
            .count();
  }

  /** True if a vote accepts the proposal that has first chosen its value, up to an event. */
  public boolean hasChosen(Vote vote, int last) {
    return choices(vote.instance()).headMap(last, true).values().stream().anyMatch(vote::accepts);
  }

  /** The votes that some events lack, in their instances and before the last of them. */
  public BitSet missingFrom(BitSet events) {
    BitSet missing = new BitSet();
    events.stream()
        .map(Acceptors.of(run)::instance)
        .distinct()
        .forEach(
            instance ->
                inInstance(instance).headMap(events.length()).keySet().forEach(missing::set));
    events.stream()
        .mapToObj(this::shownBy)
        .filter(Objects::nonNull)
        .forEach(vote -> missing.clear(vote.index()));
    return missing;
  }
}
