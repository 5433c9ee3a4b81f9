package paxoslab.visualizer.playback.selection;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Facts;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Arrows;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.protocol.Relevance;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * Chooses the events that a space-time diagram draws. A run has far too many to draw them all, and
 * most, such as heartbeats, change nothing. So a diagram starts from the events that it has to
 * explain, and adds their causes. The main selections, from the largest to the smallest, are:
 *
 * <ul>
 *   <li>{@link #forWholeRun}: every state change and all evidence of violations, with their causes;
 *   <li>{@link #focusedOn}: some <i>focus events</i> with their causes;
 *   <li>{@link #minimalFor}: some events with only the messages that they receive and send.
 * </ul>
 *
 * <p>{@link #forViolation} and {@link #forLecture} use the largest selection that fits on a slide.
 * The run's protocol adjusts the selections through its {@link Relevance}. A violation's {@link
 * Evidence} lists the events that prove it. Its proof is <i>step-by-step</i> if the violated
 * invariant has supplied captions for them.
 *
 * <p>A selection is a set of event indexes, which the caller may modify. A <i>lane</i> is a node's
 * line in the diagram. A <i>column</i> holds one step: a stimulus and the node's immediate reaction
 * to it.
 */
public final class EventSelection {
  private final Timeline timeline;
  private final Relevance relevance;
  private final DiagramCauses causes;

  /** If present, the protocol prescribes these events for every diagram of the run. */
  private final Optional<BitSet> fixedEvents;

  /** The calls, results, faults and state changes, without their causes. */
  private final BitSet effects;

  /** The selection for a diagram of the whole run. */
  private final BitSet wholeRun;

  /**
   * The events at which a store's server learns a decision, if the diagram hides Paxos's messages;
   * otherwise empty.
   */
  private final BitSet decisions;

  public static EventSelection of(Timeline timeline) {
    return timeline.cached(EventSelection.class, () -> new EventSelection(timeline));
  }

  private EventSelection(Timeline timeline) {
    this.timeline = timeline;
    this.relevance = Protocol.of(timeline).relevance();
    this.fixedEvents = relevance.fixedEvents();
    this.effects = new EffectiveEvents(timeline).all();
    this.decisions = relevance.decisions();
    effects.or(decisions);
    // These events have a label in the diagram, so they stay even if Paxos's messages are hidden.
    BitSet captioned = (BitSet) decisions.clone();
    for (Finding finding : timeline.trace().findings()) {
      Evidence.of(finding, timeline).events().forEach(captioned::set);
    }
    this.causes = new DiagramCauses(timeline, relevance, relevance.proofMessages(captioned));
    BitSet shown = (BitSet) effects.clone();
    shown.or(captioned);
    proofSteps().ifPresent(shown::or);
    if (Protocol.of(timeline).drawsVoteBoxes()) {
      shown.or(Votes.of(timeline).missingFrom(shown));
    }
    this.wholeRun =
        fixedEvents.orElseGet(
            () -> withRequests(relevance.withRounds(causes.withCauses(shown, captioned))));
  }

  /** The indexes of the events in a diagram of the whole run. */
  public BitSet forWholeRun() {
    return (BitSet) wholeRun.clone();
  }

  /** The events that the steps to a violation draw. */
  public BitSet forViolation(Finding finding) {
    if (fixedEvents.isPresent()) {
      return forWholeRun();
    }
    Evidence evidence = Evidence.of(finding, timeline);
    // Cached, because this is called whenever the user moves to another event.
    BitSet events =
        timeline.cached(
            List.of(EventSelection.class, finding, evidence),
            () ->
                new ViolationDiagramEvents(finding, timeline)
                    .select(proofCandidates(finding, evidence)));
    return (BitSet) events.clone();
  }

  /** Those of them without which the violation's messages wouldn't prove it. */
  BitSet forProofOf(Finding finding) {
    BitSet events = forViolation(finding);
    if (fixedEvents.isEmpty()) {
      List<BitSet> candidates = proofCandidates(finding, Evidence.of(finding, timeline));
      events.and(new ViolationDiagramEvents(finding, timeline).selectProof(candidates));
    }
    return events;
  }

  /** The evidence with its causes, in versions from the fullest to the shortest. */
  private List<BitSet> proofCandidates(Finding finding, Evidence evidence) {
    Set<Integer> proof = evidence.events();
    Optional<BitSet> stepByStep = ProofEvents.select(finding, timeline);
    if (stepByStep.isPresent()) {
      return List.of(stepByStep.get());
    } else if (relevance.isSelfContained(evidence)) {
      return List.of(minimalFor(proof));
    }
    // The servers' logs already show the clients' commands, so omit client lanes if the proof has
    // no client operation.
    boolean amongServers =
        Operations.of(timeline).at(proof).isEmpty() && !ServerTable.of(timeline).log().isEmpty();
    BitSet full = amongServers ? withoutClients(focusedOn(proof), proof) : focusedOn(proof);
    full.or(repliesAndLosses(evidence, timeline.eventOf(finding)));
    return Stream.of(full, minimalFor(proof))
        .map(events -> withCrashes(LastMessages.addIfNeeded(events, finding, timeline)))
        .toList();
  }

  /**
   * The replies and the lost requests that the proof's steps send, unless they end after {@code
   * last}.
   */
  private BitSet repliesAndLosses(Evidence evidence, int last) {
    Set<Integer> steps = Set.copyOf(evidence.steps().values());
    Predicate<Arrow> isReplyOrLost = arrow -> arrow.kind() == Arrow.Kind.REPLY || arrow.isLost();
    Predicate<Arrow> isSentByProof =
        arrow -> !arrow.loopback() && steps.contains(arrow.start()) && arrow.end() <= last;
    return timeline.arrows().events(isReplyOrLost.and(isSentByProof));
  }

  /** The events of the main violation's step-by-step proof; empty if it supplies no such proof. */
  public Optional<BitSet> proofSteps() {
    return timeline
        .cached(
            ProofEvents.class,
            () ->
                Findings.mainViolation(timeline.trace())
                    .flatMap(finding -> ProofEvents.select(finding, timeline)))
        .map(events -> (BitSet) events.clone());
  }

  /**
   * True if the main violation has a step-by-step proof, and these are its events or its diagram's.
   */
  public boolean areProofSteps(@Nullable BitSet events) {
    BitSet steps = proofSteps().orElse(null);
    return steps != null
        && (steps.equals(events)
            || Findings.mainViolation(timeline.trace())
                .filter(violation ->
                    forViolation(violation).equals(events)
                        || VerdictEvents.of(violation, timeline).events().equals(events))
                .isPresent());
  }

  /** The given events with their requests and replies. */
  public BitSet withMessages(List<Integer> events) {
    return ProofEvents.withMessages(events, timeline.size(), timeline);
  }

  /**
   * The servers that a diagram of these events omits because the proof doesn't involve them. Empty
   * if all lanes fit or the proof counts votes.
   */
  public List<Integer> bystanders(BitSet events) {
    Facts facts = Findings.mainViolation(timeline.trace()).map(Finding::facts).orElse(Facts.NONE);
    return ProofEvents.bystanders(events, Evidence.of(timeline), facts, timeline);
  }

  /**
   * The servers that need no lane in a diagram of these events. For a step-by-step proof, these are
   * the bystanders without events. Otherwise they are the replica groups or, in a store, the
   * servers that the events don't involve.
   */
  public List<Integer> idleServers(BitSet events) {
    if (Protocol.of(timeline).drawsVoteBoxes()) {
      return new BallotEvents(timeline).omittedPeers(events);
    }
    if (areProofSteps(events)) {
      List<Integer> idle = new ArrayList<>(bystanders(events));
      idle.removeAll(events.stream().map(timeline::lane).boxed().toList());
      return idle;
    }
    Set<Integer> busy = new HashSet<>(events.stream().map(timeline::lane).boxed().toList());
    timeline.arrows().stream()
        .filter(arrow -> events.get(arrow.start()))
        .forEach(arrow -> busy.add(arrow.to()));
    if (Protocol.of(timeline).omitsIdleServers()) {
      List<Integer> idle =
          timeline.peerLanes().stream().filter(lane -> !busy.contains(lane)).toList();
      return idle.equals(timeline.peerLanes()) ? List.of() : idle;
    }
    List<Header.Group> groups = timeline.trace().header().groups();
    List<List<Integer>> idleGroups =
        groups.stream()
            .map(Header.Group::nodes)
            .filter(group -> Collections.disjoint(group, busy))
            .toList();
    if (idleGroups.size() == groups.size() || fixedEvents.isPresent()) {
      return List.of();
    }
    return idleGroups.stream().flatMap(List::stream).toList();
  }

  /**
   * The events to add to a diagram when the user selects one: the event itself, the send of the
   * message that it receives, and the requests of the replies that are drawn in its column.
   */
  public BitSet forSelectedEvent(int index) {
    BitSet shown = new BitSet();
    IntStream.of(index, timeline.sent(index)).filter(i -> i >= 0).forEach(shown::set);
    // The messages that leave this column are added only while their requests are looked up.
    BitSet outgoing = new BitSet();
    for (int i = timeline.firstOfStep(index); i <= timeline.lastOfStep(index); i++) {
      if (i == index || wholeRun.get(i)) {
        timeline.arrows().leaving(i).forEach(arrow -> arrow.addTo(outgoing));
      }
    }
    outgoing.andNot(shown);
    shown.or(outgoing);
    withRequests(shown).andNot(outgoing);
    return shown;
  }

  /** Adds the request of each reply to {@code events}, and returns that same set. */
  private BitSet withRequests(BitSet events) {
    return ProofEvents.withRequests(events, timeline);
  }

  /** The focus events with their causes and some context, such as crashes and leader changes. */
  public BitSet focusedOn(Collection<Integer> focusEvents) {
    if (fixedEvents.isPresent()) {
      return forWholeRun();
    }
    BitSet events = withOperations(focusEvents);
    events.or(relevance.background().get(0, events.length()));
    return new ReplicationEvents(timeline).concernsReplication(focusEvents)
        ? withLogContext(events, focusEvents)
        : withMessageContext(events, focusEvents);
  }

  /** Completes a diagram that isn't about log replication, with whole rounds of messages. */
  private BitSet withMessageContext(BitSet events, Collection<Integer> focusEvents) {
    int end = events.length();
    int first = focusEvents.stream().mapToInt(i -> i).min().orElse(end);
    // Show a leader change, because a waiting client should switch to the new leader.
    Roles.of(timeline)
        .leadershipStarts(timeline)
        .filter(i -> i > first && i < end)
        .forEach(events::set);
    BitSet shown = relevance.withRounds(causes.withCauses(events, events));
    ReplicationEvents replication = new ReplicationEvents(timeline);
    shown.or(replication.forwardedRequests(shown));
    shown.or(replication.messagesWithShownEffect(shown));
    return withRequests(shown);
  }

  /** Completes a diagram about log replication, omitting the messages that change no log. */
  private BitSet withLogContext(BitSet events, Collection<Integer> focusEvents) {
    ReplicationEvents replication = new ReplicationEvents(timeline);
    events.or(replication.writes(focusEvents));
    events.or(replication.majorities(focusEvents));
    BitSet shown = causes.withCauses(events, events);
    shown.andNot(replication.messagesWithoutEffect(focusEvents));
    shown.or(replication.rejections(focusEvents));
    // Every earlier leader change helps to explain the logs.
    int end = shown.length();
    Roles.of(timeline).leadershipStarts(timeline).filter(i -> i < end).forEach(shown::set);
    return withRequests(shown);
  }

  /** The given events, with the messages that trigger them and that they send. */
  public BitSet minimalFor(Collection<Integer> events) {
    BitSet kept = withOperations(events);
    events.forEach(index -> kept.set(timeline.firstOfStep(index), index + 1));
    // Add the messages that leave these events or arrive at a kept one.
    Arrows arrows = timeline.arrows();
    kept.or(
        arrows.events(
            arrow -> events.contains(arrow.start()) || (arrow.isHeard() && kept.get(arrow.end()))));
    return withCrashes(withRequests(kept));
  }

  private BitSet withCrashes(BitSet events) {
    return Origins.withCrashes(events, /* omittedLanes= */ List.of(), timeline);
  }

  /** Removes the clients' events and messages from {@code kept}, except the captioned events. */
  public BitSet withoutClients(BitSet kept, Collection<Integer> captioned) {
    BitSet clientEvents = timeline.arrows().events(arrow -> arrow.isOfClient(timeline));
    kept.stream().filter(i -> timeline.isClient(timeline.lane(i))).forEach(clientEvents::set);
    captioned.forEach(clientEvents::clear);
    kept.andNot(clientEvents);
    return kept;
  }

  /** The focus events with the client operations that explain them; see {@link OperationEvents}. */
  public BitSet withOperations(Collection<Integer> focusEvents) {
    return new OperationEvents(timeline, relevance).select(focusEvents);
  }

  /**
   * The events that a lecture (a run presented with notes) has shown by its end.
   *
   * @param focusEvents the indexes of the events that it discusses
   * @param last the index of the last event
   * @param maxColumns the number of diagram columns that fit legibly; with more, the selection
   *     shrinks to {@link #focusedOn} the discussed events
   */
  public BitSet forLecture(Collection<Integer> focusEvents, int last, int maxColumns) {
    // Cached, because a lecture calls this at each of its notes.
    List<Object> key = List.of(EventSelection.class, List.copyOf(focusEvents), last, maxColumns);
    BallotEvents ballots = new BallotEvents(timeline);
    BitSet events =
        timeline.cached(
            key, () -> ballots.withVotes(selectForLecture(focusEvents, last, maxColumns)));
    return (BitSet) events.clone();
  }

  private BitSet selectForLecture(Collection<Integer> focusEvents, int last, int maxColumns) {
    if (fixedEvents.isPresent()) {
      BitSet events = forWholeRun();
      // The prescribed events may lack the replies to clients that the lecture discusses.
      focusEvents.stream().filter(timeline::answersClient).forEach(events::set);
      return events;
    }
    BitSet wanted = effects.get(0, last + 1);
    List<Integer> replyArrivals =
        focusEvents.stream().flatMap(this::replyArrivals).filter(i -> i <= last).toList();
    replyArrivals.forEach(wanted::set);
    BitSet captioned = (BitSet) decisions.clone();
    focusEvents.forEach(captioned::set);
    focusEvents.forEach(
        index -> competingProposals(index).filter(i -> i <= last).forEach(captioned::set));
    wanted.or(captioned);
    BitSet shown = causes.withCauses(wanted, captioned);
    if (shown.stream().map(timeline::column).distinct().count() <= maxColumns) {
      shown = relevance.withRounds(shown);
      shown.or(new ReplicationEvents(timeline).forwardedRequests(shown));
      shown.clear(last + 1, Math.max(last + 1, shown.length()));
      return withRequests(shown);
    }
    // The state changes don't all fit, so show only the discussed events and their context.
    if (new ReplicationEvents(timeline).concernsReplication(focusEvents)) {
      BitSet focused = focusedOn(focusEvents);
      focused.or(new ReplicationEvents(timeline).phaseMessages(focused.length() - 1));
      return withRequests(focused);
    }
    List<Integer> leaderChanges =
        Roles.of(timeline).leadershipStarts(timeline).filter(i -> i <= last).boxed().toList();
    return focusedOn(
        Stream.of(leaderChanges, focusEvents, replyArrivals).flatMap(Collection::stream).toList());
  }

  /** The events at which a client receives the reply that a server sends at an event. */
  private Stream<Integer> replyArrivals(int index) {
    Stream<Integer> ends = timeline.arrows().leaving(index).map(Arrow::end);
    return ends.filter(end -> end >= 0 && timeline.answersClient(index));
  }

  /** If the event proposes a Paxos value, all proposals for the same instance; otherwise none. */
  private IntStream competingProposals(int index) {
    if (!(timeline.event(index) instanceof Start proposal)) {
      return IntStream.empty();
    }
    return timeline
        .where(event -> event instanceof Start other && other.seq() == proposal.seq())
        .stream();
  }

  /** The causes of the given events, with the replies that a server awaited before it responded. */
  public BitSet withCausesAndReplies(Collection<Integer> events) {
    List<Integer> withAwaited = new ArrayList<>(events);
    withAwaited.addAll(relevance.awaitedReplies(events, forWholeRun()));
    return Origins.withCauses(timeline, withAwaited);
  }
}
