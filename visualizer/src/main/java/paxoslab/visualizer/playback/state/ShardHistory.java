package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Parts;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.Header.Group;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;
import paxoslab.wire.Words;

/**
 * Tracks which group owns each part of a service, such as a shard of a store, and where the
 * operations on the violation's objects took effect.
 */
public final class ShardHistory {

  private final Timeline timeline;
  private final Parts parts;
  private final List<Group> groups;
  private final int[] owners;
  private final List<Move> moves = new ArrayList<>();
  private final List<Move> duplicateMoves = new ArrayList<>();
  private final List<Wait> waits = new ArrayList<>();
  private final List<Effect> effects = new ArrayList<>();
  private final BitSet rejecting = new BitSet();
  private final ViolationObjects topic;

  /** The topic's objects, and others whose values an operation on two objects may bring there. */
  private final Set<String> followed = new HashSet<>();

  /** The objects' current values, while the constructor scans the run. */
  private final Map<String, String> values = new HashMap<>();

  /** Handovers that the next owner hasn't accepted yet. */
  private final Map<Handover, Offer> offers = new LinkedHashMap<>();

  /** Each part that has arrived, with the numeric fields of the request that brought it. */
  private final Set<List<Object>> arrived = new HashSet<>();

  /** A message that hands over parts, and the request that describes the move. */
  private record Offer(int index, @Nullable Value payload, LabRequest request) {}

  /**
   * A transfer of parts to another group, or from a group to itself.
   *
   * @param parts the part numbers
   * @param from the number of the sending group, which need not be the last owner
   * @param leaves the index of the event at which the parts are sent
   * @param arrives the index at which the next owner has them; the number of events if it never
   *     does
   * @param caption a caption such as {@code g1 hands shard 8 to g2}
   * @param finished the executed operations that the next owner learns about
   * @param values the object values that the next owner gets, as far as a message shows them
   */
  public record Move(
      List<Integer> parts,
      int from,
      int to,
      int leaves,
      int arrives,
      String caption,
      Set<RequestedOperation.Id> finished,
      Map<String, String> values) {}

  /**
   * An operation that changed an object.
   *
   * @param index the event at which its server acknowledges it
   * @param value the object's value from then on, in a correct store
   * @param again true if the operation had already taken effect once
   */
  public record Effect(
      ClientOperation operation,
      RequestedOperation.Id id,
      String object,
      int group,
      int index,
      String value,
      boolean again) {}

  /**
   * A stalled operation for which one group needs another group's object.
   *
   * @param index the event at which the other group rejects the request
   */
  public record Wait(ClientOperation operation, int from, int to, int index, String object) {}

  private ShardHistory(Timeline timeline, Parts parts) {
    this.timeline = timeline;
    this.parts = parts;
    this.groups = timeline.trace().header().groups();
    this.owners = new int[parts.count()];
    Arrays.fill(owners, first());
    this.topic = ViolationObjects.of(timeline);
    followed.addAll(objects());
    Operations.of(timeline).all().stream()
        .map(ClientOperation::objects)
        .filter(touched -> touched.size() > 1)
        .forEach(followed::addAll);
    boolean stuck =
        Findings.main(timeline.trace()).filter(its -> its.severity() == Severity.BOUND).isPresent();
    for (int i = 0; i < timeline.size(); i++) {
      TraceEvent event = timeline.event(i);
      if (event instanceof TraceEvent.Send send && send.msg() instanceof LabRequest request) {
        Offer offer = new Offer(i, request.body(), request);
        target(request)
            .filter(target -> groupOf(send.to()) == target.to())
            .ifPresent(target -> offers.putIfAbsent(target, offer));
      } else if (event instanceof TraceEvent.Reply reply
          && timeline.matter().asked(i) instanceof LabRequest request) {
        if (Replies.isOk(reply.msg())) {
          move(i, reply, request);
          effect(i, reply, request);
        } else if (stuck) {
          await(i, reply, request);
        }
      }
    }
    effects.removeIf(effect -> !objects().contains(effect.object()));
    // At the end of the run, parts may have been sent but not have arrived.
    new LinkedHashMap<>(offers).forEach((target, offer) -> move(target, offer, timeline.size()));
    timeline.trace().findings().stream()
        .flatMapToInt(this::rejections)
        .forEach(index -> rejecting.set(groupOf(timeline.lane(index))));
  }

  /** The history of a run whose lab has parts, if the run is about an object in one of them. */
  public static Optional<ShardHistory> of(Timeline timeline) {
    return timeline.cached(ShardHistory.class, () -> compute(timeline));
  }

  private static Optional<ShardHistory> compute(Timeline timeline) {
    boolean grouped = !timeline.isUnfolded() && !timeline.trace().header().groups().isEmpty();
    Optional<Parts> declared = timeline.lab().flatMap(lab -> lab.parts());
    return declared
        .filter(any -> grouped && ViolationObjects.areKnown(timeline))
        .filter(any -> ViolationObjects.isKey(ViolationObjects.of(timeline).main(), timeline))
        .map(parts -> new ShardHistory(timeline, parts));
  }

  // ---- ownership ----

  private int groupOf(String name) {
    return Math.max(0, groups.stream().map(Group::name).toList().indexOf(name));
  }

  /** The number of the group of a server; -1 for a client. */
  public int groupOf(int lane) {
    return timeline.group(lane).map(groups::indexOf).orElse(-1);
  }

  /** The numbers of the parts that a request moves, and their next owner. */
  private Optional<Handover> target(LabRequest request) {
    return Handover.of(request, parts, this::groupOf);
  }

  /** Records the move after a successful reply, whether the parts were pulled or pushed. */
  private void move(int index, TraceEvent.Reply reply, LabRequest request) {
    Offer given = new Offer(timeline.matter().sentAt(index), request.body(), request);
    Offer answered = new Offer(index, Records.body(reply.msg()), request);
    Handover target = target(request).orElse(null);
    // A request sent to a different group than it names moves nothing.
    if (target != null
        && (groupOf(reply.from()) == target.to() || groupOf(reply.to()) == target.to())) {
      boolean takes = groupOf(reply.from()) == target.to();
      move(target, takes ? offers.getOrDefault(target, given) : answered, index);
    }
  }

  private void move(Handover target, Offer offer, int arrives) {
    offers.remove(target);
    int from = Math.max(0, groupOf(timeline.lane(offer.index())));
    int to = target.to();
    Predicate<Integer> goes = part -> part < owners.length && (owners[part] != to || from == to);
    Predicate<Integer> isNew = part -> arrived.add(List.of(part, target.numbers()));
    List<Integer> moved = target.parts().stream().filter(goes.and(isNew)).toList();
    Set<RequestedOperation.Id> finished = new HashSet<>();
    Records.within(offer.payload(), Value.Struct.class)
        .forEach(its -> RequestedOperation.id(its).ifPresent(finished::add));
    String words = Words.of(offer.request().body()).orElse("");
    Map<String, String> carried = topic.valuesIn(offer.payload(), this::part);
    if (moved.isEmpty()) {
      // The next owner has or had the parts already, so this is a duplicate.
      int sent = offer.index();
      duplicateMoves.add(
          new Move(target.parts(), from, to, sent, arrives, words, finished, carried));
      return;
    }
    int since =
        moved.stream()
            .flatMap(part -> moves(part).stream())
            .mapToInt(Move::arrives)
            .max()
            .orElse(0);
    int leaves = Math.max(since, offer.index());
    moves.add(new Move(moved, from, to, leaves, arrives, words, finished, carried));
    values.putAll(carried);
    moved.forEach(part -> owners[part] = to);
  }

  // ---- effects ----

  private void effect(int index, TraceEvent.Reply reply, LabRequest request) {
    RequestedOperation.Id id = RequestedOperation.id(request.body()).orElse(null);
    List<String> texts = Records.texts(request.body());
    if (id == null || texts.size() < 2 || !followed.contains(texts.get(0))) {
      return;
    }
    String its = texts.get(0);
    String last = texts.get(texts.size() - 1);
    boolean half = objects().contains(its) && groupOf(reply.to()) >= 0 && isRead(its, last, index);
    Optional<ClientOperation> open =
        Operations.of(timeline).named(id).filter(one -> half && one.isPending());
    ClientOperation operation = Operations.of(timeline).at(index).or(() -> open).orElse(null);
    int group = groupOf(reply.from());
    boolean again = effects.stream().anyMatch(e -> e.id().equals(id));
    boolean known = effects.stream().anyMatch(e -> e.id().equals(id) && e.group() == group);
    // A retry gets another reply, but has no second effect unless a violation says so.
    if (operation != null
        && !known
        && (!again || ViolationObjects.isRepeated(operation, timeline))) {
      String before = values.getOrDefault(its, "");
      boolean appends = new SerialReplay(timeline).accumulates(operation);
      if (!last.equals(its) && operation.objects().contains(last)) {
        // Two objects exchange their values.
        values.put(its, values.getOrDefault(last, ""));
        values.put(last, before);
        effects.add(new Effect(operation, id, last, owners[part(last)], index, before, again));
      } else {
        values.put(its, (appends ? before : "") + last);
      }
      effects.add(new Effect(operation, id, its, group, index, values.get(its), again));
    }
  }

  /**
   * True if a client later reads the value. For an operation that never completes, only this proves
   * that a group did its share, because groups may exchange requests before they write.
   */
  private boolean isRead(String object, String value, int index) {
    return Operations.of(timeline).on(object).stream()
        .anyMatch(one -> one.isRead() && one.result() > index && one.read().equals(value));
  }

  /** Records that another group rejects a request which a pending client operation needs. */
  private void await(int index, TraceEvent.Reply reply, LabRequest request) {
    List<String> texts = Records.texts(request.body());
    int from = groupOf(reply.to());
    int to = groupOf(reply.from());
    boolean needs = from >= 0 && from != to && !texts.isEmpty() && objects().contains(texts.get(0));
    RequestedOperation.id(request.body())
        .flatMap(Operations.of(timeline)::named)
        .filter(one -> needs && one.isPending())
        .filter(one -> waits.stream().noneMatch(wait -> wait.operation().equals(one)))
        .ifPresent(one -> waits.add(new Wait(one, from, to, index, texts.get(0))));
  }

  // ---- queries ----

  /** The object, such as a key, that the run's violation concerns. */
  public String object() {
    return topic.main();
  }

  /** The main object and those that an operation touches together with it. */
  public List<String> objects() {
    return topic.all();
  }

  /** The one of these objects that an event's message is about. */
  public String object(int index) {
    return timeline.matter().asked(index) instanceof LabRequest request
        ? objects().stream().filter(its -> isAbout(request, its)).findFirst().orElse(object())
        : object();
  }

  private boolean isAbout(LabRequest request, String its) {
    return Records.texts(request.body()).indexOf(its) == 0
        || target(request).filter(target -> target.parts().contains(part(its))).isPresent();
  }

  /** The number of the part that holds an object. */
  public int part(String its) {
    return parts.of().applyAsInt(its);
  }

  /** True for a part that holds one of the objects. */
  public boolean isTopic(int part) {
    return objects().stream().anyMatch(its -> part(its) == part);
  }

  /** How many parts there are, and what the lab calls them. */
  public Parts declared() {
    return parts;
  }

  public List<Group> groups() {
    return groups;
  }

  public List<Move> moves() {
    return moves;
  }

  /** The moves of one part. */
  public List<Move> moves(int part) {
    return moves.stream().filter(move -> move.parts().contains(part)).toList();
  }

  /** The move with which an object's part has last changed its owner, up to an event. */
  public Optional<Move> arrived(String object, int index) {
    return moves(part(object)).stream().filter(move -> move.arrives() <= index).reduce((a, b) -> b);
  }

  /** Duplicate handovers to a group that already had the parts. */
  List<Move> duplicateMoves() {
    return duplicateMoves;
  }

  public List<Effect> effects() {
    return effects;
  }

  /** The last change of an object up to an event. */
  public Optional<Effect> latest(String object, int index) {
    return effects.stream()
        .filter(effect -> effect.object().equals(object) && effect.index() <= index)
        .reduce((earlier, later) -> later);
  }

  /** The value that the operations up to an event give an object in a correct store. */
  public String value(String object, int index) {
    return latest(object, index).map(Effect::value).orElse("");
  }

  public List<Wait> waits() {
    return waits;
  }

  /**
   * The operations on the objects. If the violation captions its events, irrelevant ones are
   * omitted.
   */
  public List<ClientOperation> operations() {
    Set<ClientOperation> busy = new HashSet<>(topic.operations());
    effects.forEach(effect -> busy.add(effect.operation()));
    Set<Integer> captioned = FindingText.told(timeline, timeline.size()).keySet();
    captioned.forEach(index -> Operations.of(timeline).at(index).ifPresent(busy::add));
    return Operations.of(timeline).all().stream()
        .filter(one -> !Collections.disjoint(one.objects(), objects()))
        .filter(one -> captioned.isEmpty() || busy.contains(one))
        .toList();
  }

  /** The group that initially owns the parts. */
  public int first() {
    return groupOf(parts.owner());
  }

  /**
   * True if a violation blames the operation: it took effect twice, or the next owner doesn't know
   * of it.
   */
  public boolean isBlamed(ClientOperation operation) {
    return topic.operations().contains(operation);
  }

  /** The indexes at which a group's server receives a reply that is evidence for the violation. */
  public IntStream evidenceReplies() {
    return Findings.main(timeline.trace()).stream()
        .flatMap(finding -> finding.evidence().stream())
        .mapToInt(timeline::indexOf)
        .filter(i -> i >= 0 && timeline.event(i) instanceof TraceEvent.DeliverReply)
        .filter(i -> groupOf(timeline.lane(i)) >= 0 && timeline.sent(i) >= 0);
  }

  /** True if a violation's proof has a rejection by a group, which may never have had a part. */
  public boolean rejects(int group) {
    return rejecting.get(group);
  }

  /** The indexes of the groups' rejections that keep a client from making progress. */
  public IntStream rejections(Finding finding) {
    boolean inVain = finding.severity() == Severity.BOUND && waits.isEmpty();
    return finding.evidence().stream()
        .mapToInt(timeline::indexOf)
        .filter(i -> inVain && i >= 0)
        .filter(i -> timeline.answersClient(i) && groupOf(timeline.lane(i)) >= 0)
        .filter(i -> !Replies.isOk(((TraceEvent.Reply) timeline.event(i)).msg()));
  }
}
