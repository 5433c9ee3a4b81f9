package paxoslab.visualizer.playback.selection;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Arrows;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.protocol.Relevance;
import paxoslab.visualizer.playback.state.ClientOperation;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerStores;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * Selects the events that a diagram shows: visible state changes, the proof of the violation, and
 * their causes. Periodic messages and others without an effect are omitted. Diagrams share this
 * class so that they agree on which causes to show. Short versions such as {@link #alone} keep only
 * the direct triggers.
 */
public final class Selection {
  /**
   * If the proof of a wrong or repeated result has at most this many client operations, all of them
   * are drawn.
   */
  private static final int MAX_PROOF_OPERATIONS = 4;

  private final Timeline timeline;
  private final Relevance relevance;
  private final Optional<BitSet> fixedEvents;
  private final BitSet effects;
  private final BitSet all;
  private final Causes causes;

  /**
   * The events at which a store's server learns a decision, if the diagram hides Paxos's messages;
   * otherwise empty.
   */
  private final BitSet decisions;

  public static Selection of(Timeline timeline) {
    return timeline.cached(Selection.class, () -> new Selection(timeline));
  }

  private Selection(Timeline timeline) {
    this.timeline = timeline;
    this.relevance = Protocol.of(timeline).relevance();
    this.fixedEvents = relevance.fixed();
    this.effects = new Effects(timeline).all();
    this.decisions = relevance.decisions();
    effects.or(decisions);
    BitSet captioned = (BitSet) decisions.clone();
    for (Finding finding : timeline.trace().findings()) {
      Evidence.of(finding, timeline).numbers().keySet().forEach(captioned::set);
    }
    this.causes = new Causes(timeline, captioned);
    BitSet shown = (BitSet) effects.clone();
    shown.or(captioned);
    steps().ifPresent(shown::or);
    this.all =
        fixedEvents.orElseGet(() -> complete(relevance.withRounds(causes.of(shown, captioned))));
  }

  /** The indexes of the events in a diagram of the whole run. */
  public BitSet all() {
    return (BitSet) all.clone();
  }

  /** The events in the diagram of a violation. */
  public BitSet proof(Finding finding) {
    if (fixedEvents.isPresent()) {
      return all();
    }
    Evidence evidence = Evidence.of(finding, timeline);
    // Cached, because this is called whenever the user moves to another event.
    BitSet events =
        timeline.cached(
            List.of(Selection.class, finding, evidence),
            () ->
                new ViolationPicture(finding, timeline).select(proofCandidates(finding, evidence)));
    return (BitSet) events.clone();
  }

  /** The evidence with its causes, in versions from the fullest to the shortest. */
  private List<BitSet> proofCandidates(Finding finding, Evidence evidence) {
    Set<Integer> proof = evidence.numbers().keySet();
    Optional<BitSet> captioned = ProofEvents.of(finding, timeline);
    if (captioned.isPresent() || relevance.isSelfContained(evidence)) {
      return List.of(captioned.orElseGet(() -> alone(proof)));
    }
    // The servers' logs already show the clients' commands, so omit client lanes if the proof has
    // no client operation.
    boolean amongServers =
        Operations.of(timeline).at(proof).isEmpty() && !ServerTable.of(timeline).log().isEmpty();
    BitSet full = amongServers ? withoutClients(only(proof), proof) : only(proof);
    // If a proof step sends a reply, or a request that is lost, also draw its end unless it follows
    // the violation.
    int end = timeline.indexOf(finding);
    Set<Integer> steps = Set.copyOf(evidence.steps().values());
    full.or(
        timeline
            .arrows()
            .events(
                a ->
                    (a.kind() == Arrow.Kind.REPLY || a.isLost())
                        && !a.loopback()
                        && steps.contains(a.start())
                        && a.end() <= end));
    return Stream.of(full, alone(proof))
        .map(events -> withCrashes(LastMessages.orElse(events, finding, timeline)))
        .toList();
  }

  /** The events of the run's violation, if an invariant supplies its proof step by step. */
  public Optional<BitSet> steps() {
    return timeline
        .cached(
            ProofEvents.class,
            () -> Findings.main(timeline.trace()).flatMap(one -> ProofEvents.of(one, timeline)))
        .map(events -> (BitSet) events.clone());
  }

  /** True for {@link #steps()}, and for the diagram that completes them. */
  public boolean areSteps(@Nullable BitSet events) {
    BitSet steps = steps().orElse(null);
    return steps != null
        && (steps.equals(events)
            || proof(Findings.main(timeline.trace()).orElseThrow()).equals(events));
  }

  /** The given events with their requests and replies. */
  public BitSet around(List<Integer> steps) {
    return ProofEvents.around(steps, timeline.size(), timeline);
  }

  /**
   * The servers that a diagram of these events omits because the proof doesn't involve them. Empty
   * if all lanes fit or the proof counts votes.
   */
  public List<Integer> bystanders(BitSet events) {
    return ProofEvents.bystanders(events, timeline);
  }

  /** The servers that need no lane in a diagram of these events. */
  public List<Integer> idle(BitSet events) {
    if (areSteps(events)) {
      List<Integer> idle = new ArrayList<>(bystanders(events));
      idle.removeAll(events.stream().map(timeline::lane).boxed().toList());
      return idle;
    }
    Set<Integer> busy = new HashSet<>(events.stream().map(timeline::lane).boxed().toList());
    timeline.arrows().stream().filter(a -> events.get(a.start())).forEach(a -> busy.add(a.to()));
    var idle =
        timeline.trace().header().groups().stream()
            .map(Header.Group::nodes)
            .filter(group -> Collections.disjoint(group, busy))
            .toList();
    boolean all = idle.size() == timeline.trace().header().groups().size();
    return all || fixedEvents.isPresent()
        ? List.of()
        : idle.stream().flatMap(List::stream).toList();
  }

  /** The selected event, the send of its message, and the request of each reply among them. */
  public BitSet at(int index) {
    BitSet own = new BitSet();
    IntStream.of(index, timeline.sent(index)).filter(i -> i >= 0).forEach(own::set);
    // A message sent in the same diagram column is drawn even if its arrival is not.
    BitSet ends = new BitSet();
    IntStream.rangeClosed(timeline.firstOfStep(index), timeline.lastOfStep(index))
        .filter(i -> i == index || all.get(i))
        .boxed()
        .flatMap(timeline.arrows()::leaving)
        .forEach(arrow -> arrow.addTo(ends));
    ends.andNot(own);
    BitSet shown = (BitSet) own.clone();
    shown.or(ends);
    complete(shown).andNot(ends);
    return shown;
  }

  /** Adds the request of each reply in {@code events}. */
  private BitSet complete(BitSet events) {
    return ProofEvents.withRequests(events, timeline);
  }

  /**
   * The given events with their causes and context, such as leader changes, for a diagram with
   * little room. Returns {@link #all()} if the run has a {@linkplain Relevance#fixed fixed layout}.
   */
  public BitSet only(Collection<Integer> focusEvents) {
    if (fixedEvents.isPresent()) {
      return all();
    }
    BitSet events = needed(focusEvents);
    int last = events.length();
    events.or(relevance.background().get(0, last));
    ReplicationEvents logs = new ReplicationEvents(timeline);
    if (!logs.isAbout(focusEvents)) {
      // Show a leader change, because a waiting client should switch to the new leader.
      int first = focusEvents.stream().mapToInt(i -> i).min().orElse(last);
      Roles.of(timeline).begins(timeline).filter(i -> i > first && i < last).forEach(events::set);
      BitSet shown = relevance.withRounds(causes.of(events, events));
      shown.or(logs.forwardedRequests(shown));
      shown.or(logs.effects(shown));
      return complete(shown);
    }
    events.or(logs.writes(focusEvents));
    events.or(logs.majorities(focusEvents));
    BitSet shown = causes.of(events, events);
    shown.andNot(logs.idle(focusEvents));
    shown.or(logs.rejections(focusEvents));
    // Leader changes are relevant to any topic.
    int end = shown.length();
    Roles.of(timeline).begins(timeline).filter(i -> i < end).forEach(shown::set);
    return complete(shown);
  }

  /** The given events, with the messages that trigger them and that they send. */
  public BitSet alone(Collection<Integer> events) {
    BitSet kept = needed(events);
    events.forEach(index -> kept.set(timeline.firstOfStep(index), index + 1));
    Arrows sent = timeline.arrows();
    kept.or(sent.events(a -> events.contains(a.start()) || (a.isHeard() && kept.get(a.end()))));
    return withCrashes(complete(kept));
  }

  private BitSet withCrashes(BitSet events) {
    return ProofEvents.withCrashes(events, List.of(), timeline);
  }

  /** Removes the clients' events and messages from {@code kept}, except the captioned events. */
  public BitSet withoutClients(BitSet kept, Collection<Integer> captioned) {
    BitSet theirs = timeline.arrows().events(a -> a.isOfClient(timeline));
    kept.stream().filter(i -> timeline.isClient(timeline.lane(i))).forEach(theirs::set);
    captioned.forEach(theirs::clear);
    kept.andNot(theirs);
    return kept;
  }

  /**
   * The given events with their operations, and the operations that wrote and overwrote the values
   * which those returned.
   */
  public BitSet needed(Collection<Integer> focusEvents) {
    BitSet events = new BitSet();
    focusEvents.forEach(events::set);
    Operations operations = Operations.of(timeline);
    operations.all().forEach(one -> ServerStores.of(timeline).repeated(one).forEach(events::set));
    ObjectHistory.of(timeline).repeated().ifPresent(again -> events.set(again.from()));
    operations.at(focusEvents).stream().flatMapToInt(relevance::requests).forEach(events::set);
    for (ClientOperation one : operations(focusEvents)) {
      IntStream.of(one.call(), one.result(), operations.chosenAt(one))
          .filter(index -> index >= one.call())
          .forEach(events::set);
    }
    return events;
  }

  /**
   * The operations of the given events, plus those that wrote and overwrote the values which they
   * returned.
   */
  private List<ClientOperation> operations(Collection<Integer> focusEvents) {
    Set<ClientOperation> all = new LinkedHashSet<>();
    for (ClientOperation one : Operations.of(timeline).at(focusEvents)) {
      all.add(one);
      remembered(timeline, one).ifPresent(all::add);
      all.addAll(ObjectHistory.of(timeline).around(timeline, one));
    }
    for (Finding finding : timeline.trace().findings()) {
      boolean ofResults =
          finding.kind() == Finding.Kind.REPEATED || finding.kind() == Finding.Kind.WRONG_ANSWER;
      var proving =
          Operations.of(timeline).at(finding.evidence().stream().map(timeline::indexOf).toList());
      if (ofResults
          && focusEvents.contains(timeline.indexOf(finding))
          && proving.size() <= MAX_PROOF_OPERATIONS) {
        all.addAll(proving);
      }
    }
    return List.copyOf(all);
  }

  /**
   * The events that a lecture (a run presented with notes) has shown by its end.
   *
   * @param focusEvents the indexes of the events that it discusses
   * @param last the index of the last event
   * @param room the number of diagram columns that fit legibly; with more, the selection shrinks to
   *     {@link #only} the discussed events
   */
  public BitSet lecture(Collection<Integer> focusEvents, int last, int room) {
    // Cached, because a lecture calls this at each of its notes.
    List<Object> key = List.of(Selection.class, List.copyOf(focusEvents), last, room);
    return (BitSet) timeline.cached(key, () -> ofLecture(focusEvents, last, room)).clone();
  }

  private BitSet ofLecture(Collection<Integer> focusEvents, int last, int room) {
    if (fixedEvents.isPresent()) {
      BitSet events = all();
      focusEvents.stream().filter(timeline::answersClient).forEach(events::set);
      return events;
    }
    BitSet whole = effects.get(0, last + 1);
    List<Integer> heard =
        focusEvents.stream().flatMap(this::replyArrivals).filter(i -> i <= last).toList();
    heard.forEach(whole::set);
    BitSet captioned = (BitSet) decisions.clone();
    focusEvents.forEach(captioned::set);
    focusEvents.forEach(index -> rivals(index).filter(i -> i <= last).forEach(captioned::set));
    whole.or(captioned);
    BitSet shown = causes.of(whole, captioned);
    if (shown.stream().map(timeline::column).distinct().count() <= room) {
      shown = relevance.withRounds(shown);
      shown.or(new ReplicationEvents(timeline).forwardedRequests(shown));
      shown.clear(last + 1, Math.max(last + 1, shown.length()));
      return complete(shown);
    }
    if (new ReplicationEvents(timeline).isAbout(focusEvents)) {
      BitSet few = only(focusEvents);
      few.or(new ReplicationEvents(timeline).phases(few.length() - 1));
      return complete(few);
    }
    List<Integer> leads =
        Roles.of(timeline).begins(timeline).filter(i -> i <= last).boxed().toList();
    return only(Stream.of(leads, focusEvents, heard).flatMap(Collection::stream).toList());
  }

  /** The events at which a client receives the reply that a server sends at an event. */
  private Stream<Integer> replyArrivals(int index) {
    Stream<Integer> ends = timeline.arrows().leaving(index).map(Arrow::end);
    return ends.filter(end -> end >= 0 && timeline.answersClient(index));
  }

  /** For a server's call of start, all calls of start for the same instance. */
  private IntStream rivals(int index) {
    if (!(timeline.event(index) instanceof Call own && own.op().equals("start"))) {
      return IntStream.empty();
    }
    BitSet starts = timeline.where(e -> e instanceof Call other && other.op().equals("start"));
    return starts.stream().filter(i -> ((Call) timeline.event(i)).seq() == own.seq());
  }

  /** The causes of the given events, with the replies that a server awaited before it responded. */
  public BitSet withReplies(Collection<Integer> events) {
    List<Integer> led = new ArrayList<>(events);
    led.addAll(relevance.awaitedReplies(events, all()));
    return Origins.of(timeline, led);
  }

  /**
   * For an operation that completed without any request: the client's previous operation on the
   * same key, whose result it may have cached.
   */
  private static Optional<ClientOperation> remembered(
      Timeline timeline, ClientOperation operation) {
    return operation.isPending() || !Operations.of(timeline).messages(operation).isEmpty()
        ? Optional.empty()
        : Operations.of(timeline).on(operation.key()).stream()
            .filter(one -> one.client() == operation.client() && one.call() < operation.call())
            .reduce((before, last) -> last);
  }
}
