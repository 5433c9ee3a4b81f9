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
 * The values of one object of a service, as its clients were told: a store's key, an account, or
 * all there is. Each value begins where a server answered the operation that made it, or knew that
 * it was chosen and all writes before it.
 *
 * @param name that of the object; "" if the service has only one
 * @param values in their order; none if the answers don't tell them
 */
public record ObjectHistory(String name, List<Held> values) {

  /**
   * A value.
   *
   * @param from the index of the event with which it begins; -1 for the first
   * @param by the operation that made it; null for the first
   * @param again true if that operation had taken effect before
   */
  public record Held(String value, int from, @Nullable ClientOperation by, boolean again) {}

  /** That of the object which the run is about. */
  public static ObjectHistory of(Timeline timeline) {
    return timeline.cached(ObjectHistory.class, () -> compute(timeline));
  }

  private static ObjectHistory compute(Timeline timeline) {
    SerialReplay replay = new SerialReplay(timeline);
    String key = AccusedObjects.of(timeline).main();
    Optional<Held> repetition = repetition(timeline);
    // Where a repetition explains all results, the object really held what the clients were told.
    Predicate<ClientOperation> wrong = one -> repetition.isEmpty() && one.isWrong(timeline);
    List<Held> effects = new ArrayList<>(repetition.stream().toList());
    // Instances may be learned in any order. Those of another lab's groups can't be compared.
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
      String got = wrong.test(one) ? replay.rightAnswer(one) : answer(timeline, one);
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
    boolean told = fromLog || writes.stream().allMatch(one -> returnsState(timeline, one));
    // A write without a reply may have taken effect, and replies may leave in another order.
    boolean complete =
        fromLog
            || repetition.isPresent()
            || writes.stream().filter(wrong.negate()).allMatch(replay::confirms);
    boolean proves =
        complete
            && Findings.isOfAnswers(timeline.trace())
            && timeline.trace().findings().stream().allMatch(finding -> agrees(finding, timeline));
    return new ObjectHistory(key, told && proves ? values : List.of());
  }

  /** False if an operation's result can't be the object's value: it is missing, or yes or no. */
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
                AccusedObjects.accused(finding, timeline)
                    .filter(twice -> !twice.equals(wrong))
                    .flatMap(twice -> new SerialReplay(timeline).repetition(twice, wrong)));
  }

  /** The value with which an operation took effect a second time; empty if there is none. */
  public Optional<Held> repeated() {
    return values.stream().filter(Held::again).findFirst();
  }

  /** False if a finding says that the right answer would be another one. */
  private static boolean agrees(Finding finding, Timeline timeline) {
    List<String> expected = finding.facts().expected();
    return Operations.of(timeline).all().stream()
        .filter(one -> !expected.isEmpty() && one.result() == timeline.indexOf(finding))
        .map(new SerialReplay(timeline)::rightAnswer)
        .allMatch(right -> right.isEmpty() || expected.contains(right));
  }

  /** The value that a client was told, in words; "–" for none. */
  public static String answer(Timeline timeline, ClientOperation operation) {
    return SerialReplay.result(timeline, operation);
  }

  /** The operations that made the value which another one was told, and that ended it. */
  public List<ClientOperation> around(Timeline timeline, ClientOperation told) {
    int place = source(timeline, told);
    List<Held> both =
        place < 0 ? List.of() : values.subList(place, Math.min(place + 2, values.size()));
    return both.stream().map(Held::by).filter(Objects::nonNull).toList();
  }

  /** False if the log lacks a write when its client is told that it is done. */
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

  /** The place of the last value before an operation began that is what it was told; or -1. */
  public int source(Timeline timeline, ClientOperation operation) {
    Stream<Held> before = values.stream().takeWhile(held -> held.from() < operation.call());
    return before.map(Held::value).toList().lastIndexOf(answer(timeline, operation));
  }
}
