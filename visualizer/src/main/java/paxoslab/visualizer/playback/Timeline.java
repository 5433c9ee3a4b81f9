package paxoslab.visualizer.playback;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.PrepareReply;
import paxoslab.diagnose.TraceIndex;
import paxoslab.lab.Lab;
import paxoslab.lab.Labs;
import paxoslab.topology.ActiveFaults;
import paxoslab.topology.FaultHistory;
import paxoslab.topology.InjectedFault;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.file.Notes;

/**
 * A trace, indexed for watching. Events are known by id, which is their index in the trace; their
 * place along the diagram is a column. One column holds one step: a stimulus at a peer and what the
 * peer did at once.
 */
public final class Timeline {
  /** The parameters in the header of a run whose ballots mean nothing. */
  public static final Map<String, String> NO_BALLOTS = Map.of("ballots", "none");

  private final Trace trace;
  private final TraceIndex lookUp;
  private final TraceEvent[] events;
  private final int[] lanes;
  private final int[] columns;
  private final int[] requests;
  private final BitSet beginsStep = new BitSet();
  private final List<String> laneNames;
  private final List<Integer> peerLanes;
  private final List<Header.Group> groups;
  private final Arrows arrows;
  private final List<Cut> cuts;
  private final Map<Object, Object> cache = new ConcurrentHashMap<>();
  private final EventMessages messages = new EventMessages(this);
  private final Timeline folded;
  private final boolean hasCrashes;
  private final @Nullable Notes notes;

  public Timeline(Trace trace) {
    this(trace, null);
  }

  /** A run with notes, if there are any: where they say what breaks a rule, all views do. */
  public Timeline(Trace trace, @Nullable Notes notes) {
    this(trace, notes, /* folded= */ null);
  }

  private Timeline(Trace trace, @Nullable Notes notes, @Nullable Timeline folded) {
    this.folded = folded == null ? this : folded;
    this.trace = trace;
    this.notes = notes;
    this.lookUp = new TraceIndex(trace);
    this.events = trace.events().toArray(TraceEvent[]::new);
    this.laneNames = trace.header().nodes().stream().map(Header.Node::name).toList();
    this.groups = trace.header().groups();
    this.peerLanes =
        IntStream.range(0, laneNames.size()).filter(l -> !isClient(l)).boxed().toList();
    this.lanes = new int[size()];
    this.columns = new int[size()];
    this.requests = new int[size()];
    for (int i = 0; i < lanes.length; i++) {
      TraceEvent event = event(i);
      int earlier = event instanceof TraceEvent.Reply ? cause(i) : sent(i);
      requests[i] = event instanceof TraceEvent.Send ? i : earlier < 0 ? -1 : requests[earlier];
      lanes[i] = !isOnTheWay(event) ? event.peer() : sent(i) < 0 ? -1 : lanes[sent(i)];
      beginsStep.set(i, i == 0 || !continuesStep(i, event));
      columns[i] = i == 0 ? 0 : columns[i - 1] + (beginsStep.get(i) ? 1 : 0);
    }
    this.hasCrashes = Stream.of(events).anyMatch(Origins::isCrashOrRestart);
    this.arrows = new Arrows(this);
    this.cuts = Cut.allOf(this);
  }

  public Trace trace() {
    return trace;
  }

  public int violationOrLastIndex() {
    return trace.failure().map(this::eventOf).orElse(size() - 1);
  }

  /** The run's scenario with its title. */
  public String title() {
    return (trace.header().scenario() + " " + trace.header().title()).strip();
  }

  /**
   * The title of the test's named scenario at an event. The violation's own event has the scenario
   * in which the run failed, because a leak or a stall need not have an event there.
   */
  public Optional<String> scenarioAt(int index) {
    Finding failure = trace.failure().orElse(null);
    if (failure != null && index == eventOf(failure)) {
      return trace.scenarioOf(failure);
    }
    if (!has(index)) {
      return Optional.empty();
    }
    // A straggler from another scenario belongs to neither.
    int request = isPaxosAlone() ? matter().requestIndex(index) : -1;
    Optional<String> scenario = trace.scenarioAt(index);
    return scenario.filter(_ -> request < 0 || scenario.equals(trace.scenarioAt(request)));
  }

  public @Nullable Notes notes() {
    return notes;
  }

  /** What became of each message. */
  public TraceIndex run() {
    return lookUp;
  }

  public int size() {
    return events.length;
  }

  public TraceEvent event(int index) {
    return events[index];
  }

  /** The indexes of some events. */
  public BitSet where(Predicate<TraceEvent> which) {
    BitSet found = new BitSet();
    IntStream.range(0, size()).filter(i -> which.test(event(i))).forEach(found::set);
    return found;
  }

  /** False for what a peer answers to min() and max(): that is no step for somebody who watches. */
  public boolean isStep(int index) {
    return !(event(index) instanceof TraceEvent.MinIs || event(index) instanceof TraceEvent.MaxIs);
  }

  /** True where a peer's answer arrives on which its receiver does nothing. */
  public boolean isIdle(int index) {
    boolean reply = event(index) instanceof TraceEvent.DeliverReply && phase(index) != Phase.OTHER;
    return reply && lastOfStep(index) == index && firstOfStep(index) == index;
  }

  /** The message of a Send or Reply; null for all else, and for -1: a trace may lack an event. */
  public @Nullable Record carries(int index) {
    TraceEvent event = index < 0 ? null : event(index);
    if (event instanceof TraceEvent.Send send) {
      return (Record) send.msg();
    }
    return event instanceof TraceEvent.Reply reply ? reply.msg() : null;
  }

  /** True where a promise leaves that reports a value: the next proposal depends on it. */
  public boolean bringsValue(int index) {
    return carries(index) instanceof PrepareReply promise && promise.ok() && promise.va() != null;
  }

  /** The phase of the message that leaves or arrives at an event; null if none does. */
  public @Nullable Phase phase(int index) {
    TraceEvent event = event(index);
    boolean arrives =
        event instanceof TraceEvent.Deliver || event instanceof TraceEvent.DeliverReply;
    Record message = carries(arrives ? sent(index) : index);
    return message == null ? null : Phase.of(message);
  }

  public long time(int index) {
    return event(index).t();
  }

  /** False for {@link TraceEvent#NONE}, and for an id after the end of a shortened trace. */
  public boolean has(int id) {
    return id >= 0 && id < size();
  }

  /**
   * The id itself if the trace has that event, or else the first or last one; 0 in an empty run.
   */
  public int nearestEvent(int id) {
    return Math.max(0, Math.min(id, size() - 1));
  }

  /** The index of the event that caused another one, or -1. */
  public int cause(int index) {
    return event(index).cause();
  }

  /** The index at which the message left that arrives or is missed at an event, or -1. */
  public int sent(int index) {
    return event(index).send();
  }

  /** The index at which the request left that an event concerns, or -1. */
  int request(int index) {
    return requests[index];
  }

  /** The messages, instances and values that events are about. */
  public EventMessages matter() {
    return messages;
  }

  /** What the instructor declares of this run's lab, if it is at hand. */
  public Optional<Lab> lab() {
    return Labs.declaration(trace.header().lab());
  }

  /** The declaration of the lab that replicates this run's service, if it has one. */
  public Optional<Lab> baseLab() {
    return Labs.declaration(trace.header().params().getOrDefault(Header.ON, ""));
  }

  /** True if a lane is that of a client of a store: it has no vote, and no acceptor. */
  public boolean isClient(int lane) {
    return lane >= 0 && trace.header().nodes().get(lane).role().equals(Header.Node.CLIENT);
  }

  /** True where a server's answer to a client leaves. */
  public boolean answersClient(int index) {
    return event(index) instanceof TraceEvent.Reply reply && isClient(reply.to());
  }

  public boolean hasClients() {
    return peerLanes.size() < laneNames.size();
  }

  /** True for a run of Paxos or its store; false for one of another lab. */
  public boolean isPaxos() {
    return trace.header().lab().isEmpty();
  }

  /** False for the protocols that lead up to Paxos, whose messages all have the same ballot. */
  public boolean hasBallots() {
    return !trace.header().params().entrySet().containsAll(NO_BALLOTS.entrySet());
  }

  /**
   * True for a run that is shown as Paxos peers, without clients. A store's run is if it is {@link
   * #unfolded}, or if Paxos messages prove its violation without any client.
   */
  public boolean isPaxosAlone() {
    return isPaxos()
        && (!hasClients() || folded != this || cached("isAboutPaxos", this::isAboutPaxos));
  }

  private boolean isAboutPaxos() {
    Finding violation = Findings.mainViolation(trace).orElse(null);
    if (violation == null) {
      return false;
    }
    List<Integer> proof = violation.marks().isEmpty() ? violation.evidence() : violation.marks();
    List<Integer> indexes =
        Stream.concat(proof.stream(), Stream.of(violation.at())).filter(this::has).toList();
    return !isClient(violation.peer())
        && indexes.stream().noneMatch(index -> isClient(lane(index)))
        && indexes.stream().anyMatch(index -> phase(index) != null && phase(index) != Phase.OTHER);
  }

  /** The same run with the Paxos below its store, or with a lane for each server of a group. */
  public Timeline unfolded() {
    return cached(Timeline.class, () -> new Timeline(trace, notes, folded));
  }

  /** The run that was unfolded, or else this one. */
  public Timeline folded() {
    return folded;
  }

  /**
   * The result of an analysis of this run, computed on first use. An analysis may use others.
   *
   * @param key identifies the analysis and its arguments, and so the type of its result
   */
  @SuppressWarnings("unchecked")
  public <T> T cached(Object key, Supplier<T> analysis) {
    // computeIfAbsent doesn't allow nested calls.
    Object known = cache.get(key);
    if (known == null) {
      cache.putIfAbsent(key, analysis.get());
      known = cache.get(key);
    }
    return (T) Objects.requireNonNull(known);
  }

  public boolean hasGroups() {
    return !groups.isEmpty();
  }

  /** The group of a server; empty for a client, and in a run without groups. */
  public Optional<Header.Group> group(int lane) {
    return groups.stream().filter(group -> group.nodes().contains(lane)).findFirst();
  }

  public List<Integer> peerLanes() {
    return peerLanes;
  }

  /** The names of peers and clients, in lane order. */
  public List<String> laneNames() {
    return laneNames;
  }

  /** The name of a lane, or {@code peer 7} for a lane that the header does not list. */
  public String laneName(int lane) {
    return lane >= 0 && lane < laneNames.size() ? laneNames.get(lane) : "peer " + lane;
  }

  /** The lane on which an event happens, or -1 for what concerns the whole network. */
  public int lane(int index) {
    return lanes[index];
  }

  /** The column of an event, from 0; never falls from one event to the next. */
  public int column(int index) {
    return columns[index];
  }

  /** The last event of the step that an event belongs to: both have one column. */
  public int lastOfStep(int index) {
    int next = beginsStep.nextSetBit(index + 1);
    return next < 0 ? Math.max(index, size() - 1) : next - 1;
  }

  /** The first event of the step that an event belongs to. */
  public int firstOfStep(int index) {
    return size() == 0 ? index : beginsStep.previousSetBit(index);
  }

  public int columnCount() {
    return size() == 0 ? 0 : columns[size() - 1] + 1;
  }

  public Arrows arrows() {
    return arrows;
  }

  public List<Cut> cuts() {
    return cuts;
  }

  public FaultHistory faults() {
    return lookUp.faults();
  }

  /** The faults in force right after an event; none for an index below 0. */
  public ActiveFaults faultsAfter(int index) {
    return faults().after(Math.max(TraceEvent.NONE, Math.min(index, size() - 1)));
  }

  /** The index of the event that begins a fault. */
  public int startOf(InjectedFault fault) {
    return fault.start().id();
  }

  /** The index of the event that ends a fault, or the number of events if none does. */
  public int endOf(InjectedFault fault) {
    return faults().end(fault).map(TraceEvent::id).orElse(size());
  }

  /** The index of the event that killed the peer for good, or the number of events if it lives. */
  public int killedAt(int lane) {
    return faults().atEnd().crashOf(lane).map(this::startOf).orElse(size());
  }

  /** The last event of some kinds on a lane up to an index; empty if there is none. */
  public Optional<TraceEvent> last(int index, int lane, Predicate<TraceEvent> kinds) {
    for (int i = index; i >= 0; i--) {
      if (lanes[i] == lane && kinds.test(event(i))) {
        return Optional.of(event(i));
      }
    }
    return Optional.empty();
  }

  /** The index of the restart that has begun the life of an event's node; -1 in its first life. */
  public int lifeAt(int index) {
    return lifeAt(index, lane(index));
  }

  /** The same for any node. */
  public int lifeAt(int index, int lane) {
    if (!hasCrashes) {
      return -1;
    }
    BitSet restarts =
        cached(
            List.of(TraceEvent.Restart.class, lane),
            () ->
                where(event ->
                    event instanceof TraceEvent.Restart restart
                        && !restart.memory()
                        && restart.peer() == lane));
    return restarts.previousSetBit(index);
  }

  /** True if a peer stops or restarts anywhere in the run. */
  public boolean hasCrashes() {
    return hasCrashes;
  }

  /**
   * The index of the event at which a finding shows, or of a later one that proves it; the last
   * event if it names none, or if it is about what never came.
   */
  public int eventOf(Finding finding) {
    if (MissedDeadline.isReasonOf(finding) || !has(finding.at())) {
      return Math.max(0, size() - 1);
    }
    return finding.marks().stream().filter(this::has).reduce(finding.at(), Math::max);
  }

  /** The indexes at which the findings show. */
  public TreeSet<Integer> findingIndexes() {
    return new TreeSet<>(trace.findings().stream().map(this::eventOf).toList());
  }

  /** The answer to the request that arrives at the event with this index, if there is one. */
  public Optional<TraceEvent.Reply> answer(int arrival) {
    return lookUp.replyToDelivery(arrival);
  }

  /** True if an event is what the network does to a message: it stands at its sender. */
  public static boolean isOnTheWay(TraceEvent e) {
    return e instanceof TraceEvent.Drop || e instanceof TraceEvent.Duplicate;
  }

  private boolean continuesStep(int i, TraceEvent e) {
    int left = isOnTheWay(e) ? sent(i) : -1;
    boolean reports = e instanceof TraceEvent.Result || e instanceof TraceEvent.Log;
    boolean justLeft = left >= 0 && left < i && columns[left] == columns[i - 1];
    boolean effect = carries(i) != null || reports || justLeft;
    boolean sameLane = lanes[i] != TraceEvent.NONE && lanes[i] == lanes[i - 1];
    return effect && sameLane && e.t() == time(i - 1);
  }

  /**
   * The index of the event from which the test acts as a server; the number of events if it never
   * does.
   */
  public int scriptedFrom(int lane) {
    return cached(TraceEvent.Scripted.class, this::scriptStarts).getOrDefault(lane, size());
  }

  /** True if the test acts as a server at an event. It then sends messages, but has no state. */
  public boolean isScripted(int index, int lane) {
    return scriptedFrom(lane) <= Math.min(index, size() - 1);
  }

  private Map<Integer, Integer> scriptStarts() {
    Map<Integer, Integer> starts = new HashMap<>();
    for (int index = 0; index < size(); index++) {
      if (event(index) instanceof TraceEvent.Scripted note) {
        for (int lane : peerLanes()) {
          if (note.servers().contains(laneName(lane))) {
            starts.putIfAbsent(lane, note.t() == 0 ? 0 : index);
          }
        }
      }
    }
    return starts;
  }
}
