package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import paxoslab.lab.Lab;
import paxoslab.lab.Parts;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.Header.Group;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.wire.LabRequest;

/**
 * The data for the diagram of a sharded store's run: when each shard moved between replica groups,
 * and in which group each write took effect. {@link ShardScanner} collects the data, and this class
 * answers queries about it.
 *
 * <p>The diagram follows only the one or two <i>objects</i> (keys) that the run's violation
 * concerns, so writes to other objects are omitted. The lab's {@link Parts} declaration says which
 * shard holds an object. Events are given by id, nodes by lane (their number), and groups by their
 * position in {@link #groups}.
 */
public final class ShardHistory {
  private final Timeline timeline;
  private final Parts declaration;

  private final ShardScanner scanner;

  /** The objects and operations that the run's violation concerns. */
  private final ViolationObjects violationObjects;

  /** The groups that send one of the {@link #rejections}. */
  private final BitSet rejectingGroups = new BitSet();

  /**
   * A transfer of shards to another group, or from a group to itself.
   *
   * @param shards the numbers of the shards
   * @param from the sending group, which need not be the last owner
   * @param to the receiving group
   * @param leaves the event at which the shards are sent
   * @param arrives the event at which the receiver has them; the number of events if it never does
   * @param caption a caption such as {@code g1 hands shard 8 to g2}
   * @param executedIds the operation ids in the duplicate table that is sent with the shards
   * @param values the values of the followed objects, as far as the message shows them
   */
  public record Move(
      List<Integer> shards,
      int from,
      int to,
      int leaves,
      int arrives,
      String caption,
      Set<RequestedOperation.Id> executedIds,
      Map<String, String> values) {}

  /**
   * An operation that changed an object.
   *
   * @param group the group that executed it
   * @param index the event at which its server acknowledges it
   * @param value the object's value from then on, in a correct store
   * @param isRepeat true if the operation had already taken effect once
   */
  public record Effect(
      TimelineOperation operation,
      RequestedOperation.Id id,
      String object,
      int group,
      int index,
      String value,
      boolean isRepeat) {}

  /**
   * A stalled operation for which one group needs another group's object.
   *
   * @param from the group that needs the object
   * @param to the group that has it
   * @param index the event at which the other group rejects the request
   */
  public record Wait(TimelineOperation operation, int from, int to, int index, String object) {}

  /**
   * A period in which a group owns some shards. It keeps a shard until the receiver has it.
   *
   * @param end the event at which its shards change; the number of events if they never do
   */
  public record Holding(int start, int end, List<Integer> shards) {}

  private ShardHistory(Timeline timeline, Parts declaration) {
    this.timeline = timeline;
    this.declaration = declaration;

    this.violationObjects = ViolationObjects.of(timeline);
    this.scanner = new ShardScanner(timeline, declaration, violationObjects);
    timeline.trace().findings().stream()
        .flatMapToInt(this::rejections)
        .forEach(index -> rejectingGroups.set(groupOf(timeline.lane(index))));
  }

  /**
   * The history of a run, if it should be drawn as a diagram of shards. Empty if the lab has no
   * shards, if the user has asked to see the individual servers, or if the violation isn't about a
   * client's key.
   */
  public static Optional<ShardHistory> of(Timeline timeline) {
    return timeline.cached(ShardHistory.class, () -> compute(timeline));
  }

  /** The history of any run for which {@link GroupLanes#areUsed} holds, even one without keys. */
  public static ShardHistory ofGroups(Timeline timeline) {
    return timeline.cached(
        Move.class,
        () -> new ShardHistory(timeline, timeline.lab().flatMap(Lab::parts).orElseThrow()));
  }

  private static Optional<ShardHistory> compute(Timeline timeline) {
    boolean followsKey =
        GroupLanes.areUsed(timeline)
            && ViolationObjects.areKnown(timeline)
            && ViolationObjects.isKey(ViolationObjects.of(timeline).main(), timeline);
    return followsKey ? Optional.of(ofGroups(timeline)) : Optional.empty();
  }

  /** The group of a server; -1 for a client. */
  public int groupOf(int lane) {
    return scanner.groupOf(lane);
  }

  /** The object, such as a key, that the run's violation concerns. */
  public String mainObject() {
    return violationObjects.main();
  }

  /** The followed objects: the main one, and one that an operation touches together with it. */
  public List<String> objects() {
    return violationObjects.all();
  }

  /** The followed object that an event's request concerns; the main object if there is none. */
  public String objectAt(int index) {
    return timeline.matter().requestMessage(index) instanceof LabRequest request
        ? objects().stream()
            .filter(object -> isAbout(request, object))
            .findFirst()
            .orElse(mainObject())
        : mainObject();
  }

  /** True if a request names the object in its first string, or moves the object's shard. */
  private boolean isAbout(LabRequest request, String object) {
    return Records.stringFields(request.body()).indexOf(object) == 0
        || scanner
            .handoverIn(request)
            .filter(handover -> handover.shards().contains(shardOf(object)))
            .isPresent();
  }

  /** The number of the shard that holds an object. */
  public int shardOf(String object) {
    return declaration.of().applyAsInt(object);
  }

  /** True for a shard that holds a followed object. */
  public boolean holdsFollowedObject(int shard) {
    return objects().stream().anyMatch(object -> shardOf(object) == shard);
  }

  /** How many shards there are, and what the lab calls them. */
  public Parts declaration() {
    return declaration;
  }

  public List<Group> groups() {
    return scanner.groups;
  }

  /** The moves of all shards in order of arrival, without duplicates. */
  public List<Move> moves() {
    return scanner.moves;
  }

  /** The periods in which a group owns any shards, in time order. */
  public List<Holding> holdings(int group) {
    Set<Integer> held = new TreeSet<>();
    if (group == initialOwner()) {
      IntStream.range(0, declaration.count()).forEach(held::add);
    }
    List<Holding> holdings = new ArrayList<>();
    int start = 0;
    for (Move move : moves()) {
      List<Integer> before = List.copyOf(held);
      if (move.arrives() < timeline.size()
          && (move.to() == group ? held.addAll(move.shards()) : held.removeAll(move.shards()))) {
        holdings.add(new Holding(start, move.arrives(), before));
        start = move.arrives();
      }
    }
    holdings.add(new Holding(start, timeline.size(), List.copyOf(held)));
    holdings.removeIf(holding -> holding.shards().isEmpty() || holding.start() == holding.end());
    return holdings;
  }

  /** The move that is complete at an event. */
  public Optional<Move> moveArrivingAt(int index) {
    return moves().stream().filter(move -> move.arrives() == index).findFirst();
  }

  /** A text such as {@code shards 0–4, 7}. */
  public String describe(Collection<Integer> shards) {
    return declaration.word() + (shards.size() == 1 ? " " : "s ") + Wording.ranges(shards);
  }

  /** The moves of one shard. */
  public List<Move> moves(int shard) {
    return moves().stream().filter(move -> move.shards().contains(shard)).toList();
  }

  /** The last move of an object's shard that has arrived by an event. */
  public Optional<Move> lastMove(String object, int index) {
    return moves(shardOf(object)).stream()
        .filter(move -> move.arrives() <= index)
        .reduce((_, later) -> later);
  }

  /** Duplicate handovers to a group that already had the shards. */
  List<Move> duplicateMoves() {
    return scanner.duplicateMoves;
  }

  /** The writes to the followed objects, in time order. */
  public List<Effect> effects() {
    return scanner.effects;
  }

  /** The last change of an object up to an event. */
  public Optional<Effect> lastEffect(String object, int index) {
    return effects().stream()
        .filter(effect -> effect.object().equals(object) && effect.index() <= index)
        .reduce((_, later) -> later);
  }

  /** The value that the operations up to an event give an object in a correct store. */
  public String correctValue(String object, int index) {
    return lastEffect(object, index).map(Effect::value).orElse("");
  }

  public List<Wait> waits() {
    return scanner.waits;
  }

  /**
   * The operations on the followed objects that the diagram shows. If a violation captions its
   * events, these are only the operations that are captioned, are blamed, or changed an object.
   */
  public List<TimelineOperation> operations() {
    Set<TimelineOperation> relevant = new HashSet<>(violationObjects.operations());
    effects().forEach(effect -> relevant.add(effect.operation()));
    Set<Integer> captioned = FindingText.captionsUpTo(timeline, timeline.size()).keySet();
    captioned.forEach(index -> Operations.of(timeline).at(index).ifPresent(relevant::add));
    return Operations.of(timeline).all().stream()
        .filter(operation -> !Collections.disjoint(operation.objects(), objects()))
        .filter(operation -> captioned.isEmpty() || relevant.contains(operation))
        .toList();
  }

  /** The group that initially owns all shards. */
  public int initialOwner() {
    return scanner.groupNamed(declaration.owner());
  }

  /** True if a violation blames the operation, for example because it took effect twice. */
  public boolean isBlamed(TimelineOperation operation) {
    return violationObjects.operations().contains(operation);
  }

  /** The indexes at which a group's server receives a reply that is evidence for the violation. */
  public IntStream evidenceReplies() {
    return Findings.mainViolation(timeline.trace()).stream()
        .flatMap(finding -> finding.evidence().stream())
        .mapToInt(Integer::intValue)
        .filter(i -> timeline.has(i) && timeline.event(i) instanceof TraceEvent.DeliverReply)
        .filter(i -> groupOf(timeline.lane(i)) >= 0 && timeline.sent(i) >= 0);
  }

  /** True if a group sends one of the {@link #rejections} of any violation. */
  public boolean rejects(int group) {
    return rejectingGroups.get(group);
  }

  /**
   * For a violation of progress, the evidence events at which a group rejects a client. Empty if a
   * {@link Wait} between groups explains the stall instead.
   */
  public IntStream rejections(Finding finding) {
    boolean clientIsStalled = finding.severity() == Severity.BOUND && waits().isEmpty();
    return finding.evidence().stream()
        .mapToInt(Integer::intValue)
        .filter(i -> clientIsStalled && timeline.has(i))
        .filter(i -> timeline.answersClient(i) && groupOf(timeline.lane(i)) >= 0)
        .filter(i -> !Replies.isOk(((TraceEvent.Reply) timeline.event(i)).msg()));
  }
}
