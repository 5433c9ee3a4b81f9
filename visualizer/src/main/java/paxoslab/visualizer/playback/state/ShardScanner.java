package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Parts;
import paxoslab.rules.Severity;
import paxoslab.trace.Header.Group;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.ShardHistory.Effect;
import paxoslab.visualizer.playback.state.ShardHistory.Move;
import paxoslab.visualizer.playback.state.ShardHistory.Wait;
import paxoslab.wire.LabRequest;
import paxoslab.wire.RecordLabels;
import paxoslab.wire.Value;

/**
 * Reads the messages of a sharded store's run in order, and collects the data of a {@link
 * ShardHistory}. A trace doesn't show the servers' memory, so the scanner goes by their replies:
 *
 * <ul>
 *   <li>A successful reply to a {@link Handover} request moves shards to another replica group.
 *   <li>A successful reply to a write changes an object (a key). The scanner computes the value
 *       that a correct store would then have.
 *   <li>In a run that stalls, a rejection between two groups shows what an operation is waiting
 *       for.
 * </ul>
 *
 * <p>Events are given by id, and groups by their position in the trace header.
 */
final class ShardScanner {
  private final Timeline timeline;
  private final Parts declaration;
  final List<Group> groups;

  /** The objects that the run's violation concerns. */
  private final ViolationObjects violationObjects;

  /** The violation's objects, and all objects that may swap values with another. */
  private final Set<String> trackedObjects = new HashSet<>();

  // The state at the event that is being scanned.
  private final int[] ownerByShard;
  private final Map<String, String> valueByObject = new HashMap<>();

  /** The handovers that were sent to their next owner, which hasn't accepted them yet. */
  private final Map<Handover, Offer> pendingOffers = new LinkedHashMap<>();

  /** The moves so far, to recognize duplicates. */
  private final Set<MoveKey> completedMoves = new HashSet<>();

  // The results.
  final List<Move> moves = new ArrayList<>();
  final List<Move> duplicateMoves = new ArrayList<>();
  final List<Effect> effects = new ArrayList<>();
  final List<Wait> waits = new ArrayList<>();

  /**
   * A message that carries shards.
   *
   * @param index the event at which it is sent
   * @param payload the request's body if the shards are pushed, or the reply's if they are pulled
   * @param request the request, which describes the move in either case
   */
  private record Offer(int index, @Nullable Value payload, LabRequest request) {}

  /**
   * A request that appears to write. A lab doesn't declare its writes, so this is a guess: any
   * request with an operation id and at least two strings counts.
   *
   * @param object the first string
   * @param argument the last string: the new value or, in a swap, the other object
   */
  private record PresumedWrite(RequestedOperation.Id id, String object, String argument) {
    static Optional<PresumedWrite> in(LabRequest request) {
      List<String> strings = Records.stringFields(request.body());
      return RequestedOperation.id(request.body())
          .filter(_ -> strings.size() >= 2)
          .map(id -> new PresumedWrite(id, strings.getFirst(), strings.getLast()));
    }
  }

  /** A shard's move, which its {@link Handover#numbers} distinguish from its other moves. */
  private record MoveKey(int shard, List<Value> numbers) {}

  /** Scans the whole run. */
  ShardScanner(Timeline timeline, Parts declaration, ViolationObjects violationObjects) {
    this.timeline = timeline;
    this.declaration = declaration;
    this.groups = timeline.trace().header().groups();
    this.violationObjects = violationObjects;
    this.ownerByShard = new int[declaration.count()];
    Arrays.fill(ownerByShard, groupNamed(declaration.owner()));
    trackedObjects.addAll(violationObjects.all());
    Operations.of(timeline).all().stream()
        .map(TimelineOperation::objects)
        .filter(touched -> touched.size() > 1)
        .forEach(trackedObjects::addAll);
    scan();
  }

  private void scan() {
    boolean stalls =
        Findings.mainViolation(timeline.trace())
            .filter(finding -> finding.severity() == Severity.BOUND)
            .isPresent();
    for (int i = 0; i < timeline.size(); i++) {
      TraceEvent event = timeline.event(i);
      if (event instanceof TraceEvent.Send send && send.msg() instanceof LabRequest request) {
        Offer offer = new Offer(i, request.body(), request);
        handoverIn(request)
            .filter(handover -> groupOf(send.to()) == handover.to())
            .ifPresent(handover -> pendingOffers.putIfAbsent(handover, offer));
      } else if (event instanceof TraceEvent.Reply reply
          && timeline.matter().requestMessage(i) instanceof LabRequest request) {
        if (Replies.isOk(reply.msg())) {
          recordIfHandover(i, reply, request);
          PresumedWrite.in(request)
              .filter(write -> trackedObjects.contains(write.object()))
              .ifPresent(write -> recordWrite(reply, write));
        } else if (stalls) {
          recordIfWait(i, reply, request);
        }
      }
    }
    effects.removeIf(effect -> !violationObjects.all().contains(effect.object()));
    // The remaining shards were sent, but never arrive.
    new LinkedHashMap<>(pendingOffers)
        .forEach((handover, offer) -> recordMove(handover, offer, timeline.size()));
  }

  /**
   * Records a move if the next owner is the receiver (a push) or the sender (a pull) of the
   * request.
   */
  private void recordIfHandover(int index, TraceEvent.Reply reply, LabRequest request) {
    Handover handover = handoverIn(request).orElse(null);
    if (handover == null) {
      return;
    }
    if (groupOf(reply.from()) == handover.to()) {
      Offer pushed = new Offer(timeline.matter().requestIndex(index), request.body(), request);
      recordMove(handover, pendingOffers.getOrDefault(handover, pushed), index);
    } else if (groupOf(reply.to()) == handover.to()) {
      Offer pulled = new Offer(index, Records.body(reply.msg()), request);
      recordMove(handover, pulled, index);
    }
  }

  private void recordMove(Handover handover, Offer offer, int arrival) {
    pendingOffers.remove(handover);
    int from = Math.max(0, groupOf(timeline.lane(offer.index())));
    int to = handover.to();
    List<Integer> moved = new ArrayList<>();
    for (int shard : handover.shards()) {
      // A group can't receive a shard that it already owns, except from itself.
      boolean canMove = shard < ownerByShard.length && (ownerByShard[shard] != to || from == to);
      if (canMove && completedMoves.add(new MoveKey(shard, handover.numbers()))) {
        moved.add(shard);
      }
    }
    Set<RequestedOperation.Id> executedIds = new HashSet<>();
    Records.findNested(offer.payload(), Value.Struct.class)
        .forEach(record -> RequestedOperation.id(record).ifPresent(executedIds::add));
    String caption = RecordLabels.label(offer.request().body()).orElse("");
    Map<String, String> values = violationObjects.valuesIn(offer.payload(), declaration.of());
    if (moved.isEmpty()) {
      // The next owner has or had the shards already, so this is a duplicate.
      duplicateMoves.add(
          new Move(
              handover.shards(), from, to, offer.index(), arrival, caption, executedIds, values));
      return;
    }
    // A shard can't leave a group before it has arrived there.
    int previousArrival =
        moves.stream()
            .filter(move -> !Collections.disjoint(move.shards(), moved))
            .mapToInt(Move::arrives)
            .max()
            .orElse(0);
    int departure = Math.max(previousArrival, offer.index());
    moves.add(
        new Move(List.copyOf(moved), from, to, departure, arrival, caption, executedIds, values));
    valueByObject.putAll(values);
    moved.forEach(shard -> ownerByShard[shard] = to);
  }

  /** Records the effect of an acknowledged write, unless the reply only answers a retry. */
  private void recordWrite(TraceEvent.Reply reply, PresumedWrite write) {
    TimelineOperation operation =
        Operations.of(timeline).at(reply.id()).or(() -> unfinishedSwap(reply, write)).orElse(null);
    if (operation == null) {
      return;
    }
    int group = groupOf(reply.from());
    List<Effect> earlier =
        effects.stream().filter(effect -> effect.id().equals(write.id())).toList();
    boolean isRepeat = !earlier.isEmpty();
    // A retry counts again only in another group, and if a violation says so.
    boolean isInNewGroup = earlier.stream().noneMatch(effect -> effect.group() == group);
    if (!isRepeat || (isInNewGroup && ViolationObjects.isRepeated(operation, timeline))) {
      apply(write, operation, reply, isRepeat);
    }
  }

  /**
   * A swap between two groups that never completed, although a read proves that this group wrote
   * its half.
   */
  private Optional<TimelineOperation> unfinishedSwap(TraceEvent.Reply reply, PresumedWrite write) {
    boolean isProved =
        groupOf(reply.to()) >= 0
            && violationObjects.all().contains(write.object())
            && isReadLater(write.object(), write.argument(), reply.id());
    return isProved
        ? Operations.of(timeline).withId(write.id()).filter(TimelineOperation::isPending)
        : Optional.empty();
  }

  /** Computes the values that a correct store has after a write. */
  private void apply(
      PresumedWrite write, TimelineOperation operation, TraceEvent.Reply reply, boolean isRepeat) {
    String object = write.object();
    String argument = write.argument();
    String oldValue = valueByObject.getOrDefault(object, "");
    boolean isSwap = !argument.equals(object) && operation.objects().contains(argument);
    String newValue;
    if (isSwap) {
      newValue = valueByObject.getOrDefault(argument, "");
      valueByObject.put(argument, oldValue);
      int otherGroup = ownerByShard[declaration.of().applyAsInt(argument)];
      effects.add(
          new Effect(operation, write.id(), argument, otherGroup, reply.id(), oldValue, isRepeat));
    } else {
      newValue = new SerialReplay(timeline).accumulates(operation) ? oldValue + argument : argument;
    }
    valueByObject.put(object, newValue);
    effects.add(
        new Effect(
            operation, write.id(), object, groupOf(reply.from()), reply.id(), newValue, isRepeat));
  }

  /** True if a client reads this value from the object after the given event. */
  private boolean isReadLater(String object, String value, int index) {
    return Operations.of(timeline).onKey(object).stream()
        .anyMatch(operation ->
            operation.isRead() && operation.result() > index && operation.read().equals(value));
  }

  /** Records the first time that one group rejects another's request for a pending operation. */
  private void recordIfWait(int index, TraceEvent.Reply reply, LabRequest request) {
    List<String> strings = Records.stringFields(request.body());
    int from = groupOf(reply.to());
    int to = groupOf(reply.from());
    if (from < 0
        || from == to
        || strings.isEmpty()
        || !violationObjects.all().contains(strings.getFirst())) {
      return;
    }
    RequestedOperation.id(request.body())
        .flatMap(Operations.of(timeline)::withId)
        .filter(TimelineOperation::isPending)
        .filter(operation -> waits.stream().noneMatch(wait -> wait.operation().equals(operation)))
        .ifPresent(
            operation -> waits.add(new Wait(operation, from, to, index, strings.getFirst())));
  }

  /** The shards that a request moves, and their next owner; empty for other requests. */
  Optional<Handover> handoverIn(LabRequest request) {
    return Handover.of(request, declaration, this::groupNamed);
  }

  /** The group with this name; the first group if there is none. */
  int groupNamed(String name) {
    return Math.max(0, groups.stream().map(Group::name).toList().indexOf(name));
  }

  /** The group of a node; -1 if it is in none, like a client. */
  int groupOf(int lane) {
    return timeline.group(lane).map(groups::indexOf).orElse(-1);
  }
}
