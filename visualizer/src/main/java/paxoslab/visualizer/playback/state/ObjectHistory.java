package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.wire.Value;

/**
 * The sequence of values of one object, such as a key, an account or the whole service, as its
 * clients observed it. A value begins when a server replies to the operation that wrote it, or
 * knows that this write and all earlier ones are chosen.
 *
 * @param name the object's name; "" if the service has only one
 * @param values the values in order; empty if the results don't reveal them
 */
public record ObjectHistory(String name, List<Held> values) {

  /**
   * One value of the object.
   *
   * @param from the index of the event at which it begins; -1 for the initial value
   * @param by the operation that wrote it; null for the initial value
   * @param again true if that operation had already taken effect once
   */
  public record Held(String value, int from, @Nullable ClientOperation by, boolean again) {}

  /** The history of the object that the run's violation concerns. */
  public static ObjectHistory of(Timeline timeline) {
    return timeline.cached(ObjectHistory.class, () -> compute(timeline));
  }

  private static ObjectHistory compute(Timeline timeline) {
    SerialReplay replay = new SerialReplay(timeline);
    String key = ViolationObjects.of(timeline).main();
    Optional<Held> repetition = repetition(timeline);
    // If a repeated operation explains all results, the object really held those values.
    Predicate<ClientOperation> wrong = one -> repetition.isEmpty() && one.isWrong(timeline);
    List<Held> effects = new ArrayList<>(repetition.stream().toList());
    // Instances may be learned in any order. In other labs, different groups' instances can't be
    // compared.
    boolean fromLog = timeline.isPaxos();
    Map<ClientOperation, ClientOperation> logged =
        fromLog ? ServerStores.of(timeline).logged() : Map.of();
    Map<ClientOperation, Integer> places = new HashMap<>();
    logged.keySet().forEach(one -> places.put(one, places.size()));
    Comparator<ClientOperation> byLog = Comparator.comparing(one -> places.getOrDefault(one, -1));
    String written = "";
    int from = -1;
    List<ClientOperation> writes =
        Operations.of(timeline).on(key).stream()
            .filter(one -> !one.isRead() && replay.effect(one) >= 0)
            .sorted(byLog.thenComparing(replay.order()))
            .toList();
    for (ClientOperation one : writes) {
      String got = wrong.test(one) ? replay.expectedResult(one) : answer(timeline, one);
      if (!got.isEmpty()) {
        written = logged.getOrDefault(one, one).after(written);
        from = Math.max(from, replay.effect(one));
        String value = fromLog ? Wording.quoted(written, Integer.MAX_VALUE) : got;
        effects.add(new Held(value, from, one, false));
      }
    }
    effects.sort(Comparator.comparingInt(Held::from));
    List<Held> values = new ArrayList<>(List.of(new Held(fromLog ? "\"\"" : "", -1, null, false)));
    for (Held effect : effects) {
      if (!effect.value().equals(values.get(values.size() - 1).value())) {
        values.add(effect);
      }
    }
    boolean observed = fromLog || writes.stream().allMatch(one -> returnsState(timeline, one));
    // A write without a reply may have taken effect, and replies may leave in another order.
    boolean complete =
        fromLog
            || repetition.isPresent()
            || writes.stream().filter(wrong.negate()).allMatch(replay::confirms);
    boolean proves =
        complete
            && Findings.concernsResults(timeline.trace())
            && timeline.trace().findings().stream().allMatch(finding -> agrees(finding, timeline));
    return new ObjectHistory(key, observed && proves ? values : List.of());
  }

  /**
   * False if an operation's result can't be the object's value, because it is missing or boolean.
   */
  private static boolean returnsState(Timeline timeline, ClientOperation one) {
    return !one.isPending()
        && timeline.event(one.result()) instanceof TraceEvent.Result result
        && result.value() != null
        && !(result.value() instanceof Value.Scalar scalar && scalar.boxed() instanceof Boolean);
  }

  /** The second effect that a lab's violation is about, if the lab's model can place it. */
  private static Optional<Held> repetition(Timeline timeline) {
    Finding finding = Findings.main(timeline.trace()).orElse(null);
    if (finding == null || finding.kind() != Finding.Kind.REPEATED || timeline.isPaxos()) {
      return Optional.empty();
    }
    return Operations.of(timeline)
        .at(timeline.indexOf(finding.at()))
        .filter(wrong -> !wrong.isPending())
        .flatMap(
            wrong ->
                ViolationObjects.blamedOperation(finding, timeline)
                    .filter(twice -> !twice.equals(wrong))
                    .flatMap(twice -> new SerialReplay(timeline).repetition(twice, wrong)));
  }

  /** The value with which an operation took effect a second time; empty if there is none. */
  public Optional<Held> repeated() {
    return values.stream().filter(Held::again).findFirst();
  }

  /** False if the violation expects a different result than the serial replay gives. */
  private static boolean agrees(Finding finding, Timeline timeline) {
    List<String> expected = finding.facts().expected();
    return Operations.of(timeline).all().stream()
        .filter(one -> !expected.isEmpty() && one.result() == timeline.indexOf(finding))
        .map(new SerialReplay(timeline)::expectedResult)
        .allMatch(right -> right.isEmpty() || expected.contains(right));
  }

  /** A client's result as text; "–" for none. */
  public static String answer(Timeline timeline, ClientOperation operation) {
    return SerialReplay.result(timeline, operation);
  }

  /** The operations that wrote and overwrote the value which the given operation returned. */
  public List<ClientOperation> around(Timeline timeline, ClientOperation observed) {
    int place = source(timeline, observed);
    List<Held> both =
        place < 0 ? List.of() : values.subList(place, Math.min(place + 2, values.size()));
    return both.stream().map(Held::by).filter(Objects::nonNull).toList();
  }

  /** False if a write completes at its client before it is in the log. */
  public boolean hasAllWrites(Timeline timeline) {
    SerialReplay replay = new SerialReplay(timeline);
    return Operations.of(timeline).on(name).stream()
        .filter(one -> !one.isRead() && !one.isPending())
        .allMatch(one -> replay.effect(one) >= 0 && replay.effect(one) <= one.result());
  }

  /** True if no two operations on the object overlap, so that it can have no other values. */
  public boolean isOnlyOrder(Timeline timeline) {
    List<ClientOperation> all = Operations.of(timeline).on(name);
    return IntStream.range(1, all.size())
        .allMatch(i -> !all.get(i - 1).isPending() && all.get(i - 1).result() < all.get(i).call());
  }

  /** The value when an operation begins. */
  public String before(ClientOperation operation) {
    Stream<Held> earlier = values.stream().takeWhile(held -> held.from() < operation.call());
    return earlier.map(Held::value).reduce("", (first, later) -> later);
  }

  /** The position of the last value, before an operation began, that equals its result; or -1. */
  public int source(Timeline timeline, ClientOperation operation) {
    Stream<Held> before = values.stream().takeWhile(held -> held.from() < operation.call());
    return before.map(Held::value).toList().lastIndexOf(answer(timeline, operation));
  }
}
