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
 * <p>For the store on Paxos, the values are computed from the chosen operations. In other labs,
 * they are the results that the writes returned, checked against a {@link SerialReplay}, which
 * executes the operations one at a time.
 *
 * @param name the object's name; "" if the service has only one
 * @param values the values in order; empty if the results don't reveal them
 */
public record ObjectHistory(String name, List<Version> values) {

  /**
   * One value of the object.
   *
   * @param from the index of the event at which it begins; -1 for the initial value
   * @param writer the operation that wrote it; null for the initial value
   * @param isRepeat true if that operation had already taken effect once
   */
  public record Version(
      String value, int from, @Nullable TimelineOperation writer, boolean isRepeat) {}

  /** The history of the object that the run's violation concerns. */
  public static ObjectHistory of(Timeline timeline) {
    return timeline.cached(ObjectHistory.class, () -> compute(timeline));
  }

  private static ObjectHistory compute(Timeline timeline) {
    SerialReplay replay = new SerialReplay(timeline);
    String key = ViolationObjects.of(timeline).main();
    Optional<Version> repetition = findRepetition(timeline);
    // If a repeated operation explains all results, the object really held those values.
    Predicate<TimelineOperation> hasWrongResult =
        operation -> repetition.isEmpty() && operation.isWrong(timeline);
    List<Version> effects = new ArrayList<>(repetition.stream().toList());
    // Only the store on Paxos has a single log that orders all writes.
    boolean fromLog = timeline.isPaxos();
    // Maps each operation as its client requested it to the operation as it was logged.
    Map<TimelineOperation, TimelineOperation> logged =
        fromLog ? ServerStores.of(timeline).operationsInLogOrder() : Map.of();
    List<TimelineOperation> writes = writesInOrder(key, logged.keySet(), timeline);
    String written = "";
    int from = -1;
    for (TimelineOperation operation : writes) {
      String result =
          hasWrongResult.test(operation)
              ? replay.expectedResult(operation)
              : resultText(timeline, operation);
      if (!result.isEmpty()) {
        written = logged.getOrDefault(operation, operation).applyTo(written);
        from = Math.max(from, replay.effectIndex(operation));
        String value = fromLog ? Wording.quoted(written, Integer.MAX_VALUE) : result;
        effects.add(new Version(value, from, operation, /* isRepeat= */ false));
      }
    }
    List<Version> values = distinctInOrder(fromLog ? "\"\"" : "", effects);

    // Return the values only if they are reliable, and consistent with the run's violations.
    boolean resultsShowState =
        fromLog || writes.stream().allMatch(operation -> returnsState(timeline, operation));
    // A write without a reply may have taken effect, and replies may leave in another order.
    boolean complete =
        fromLog
            || repetition.isPresent()
            || writes.stream().filter(hasWrongResult.negate()).allMatch(replay::confirms);
    boolean supportsViolation =
        complete
            && Findings.concernsResults(timeline.trace())
            && timeline.trace().findings().stream()
                .allMatch(finding -> agreesWithReplay(finding, timeline));
    return new ObjectHistory(key, resultsShowState && supportsViolation ? values : List.of());
  }

  /** The writes to an object that took effect, by their order in the log and then by time. */
  private static List<TimelineOperation> writesInOrder(
      String key, Iterable<TimelineOperation> log, Timeline timeline) {
    SerialReplay replay = new SerialReplay(timeline);
    Map<TimelineOperation, Integer> logPositions = new HashMap<>();
    log.forEach(operation -> logPositions.put(operation, logPositions.size()));
    Comparator<TimelineOperation> byLog =
        Comparator.comparing(operation -> logPositions.getOrDefault(operation, -1));
    return Operations.of(timeline).onKey(key).stream()
        .filter(operation -> !operation.isRead() && replay.effectIndex(operation) >= 0)
        .sorted(byLog.thenComparing(replay.order()))
        .toList();
  }

  /** The initial value, followed in time order by the effects that change the value. */
  private static List<Version> distinctInOrder(String initialValue, List<Version> effects) {
    effects.sort(Comparator.comparingInt(Version::from));
    List<Version> values = new ArrayList<>();
    values.add(
        new Version(initialValue, /* from= */ -1, /* writer= */ null, /* isRepeat= */ false));
    for (Version effect : effects) {
      if (!effect.value().equals(values.getLast().value())) {
        values.add(effect);
      }
    }
    return values;
  }

  /**
   * False if an operation's result can't be the object's value, because it is missing or boolean.
   */
  private static boolean returnsState(Timeline timeline, TimelineOperation operation) {
    return !operation.isPending()
        && timeline.event(operation.result()) instanceof TraceEvent.Return result
        && result.value() != null
        && !(result.value() instanceof Value.Scalar(Boolean _));
  }

  /**
   * If the violation is that an operation was executed twice, the value after the second execution.
   */
  private static Optional<Version> findRepetition(Timeline timeline) {
    Finding finding = Findings.mainViolation(timeline.trace()).orElse(null);
    if (finding == null || finding.kind() != Finding.Kind.REPEATED || timeline.isPaxos()) {
      return Optional.empty();
    }
    return Operations.of(timeline)
        .at(finding.at())
        .filter(wrong -> !wrong.isPending())
        .flatMap(wrong ->
            ViolationObjects.blamedOperation(finding, timeline)
                .filter(repeated -> !repeated.equals(wrong))
                .flatMap(repeated -> new SerialReplay(timeline).findRepetition(repeated, wrong)));
  }

  /** The value with which an operation took effect a second time; empty if there is none. */
  public Optional<Version> repeatedWrite() {
    return values.stream().filter(Version::isRepeat).findFirst();
  }

  /** False if the violation expects a different result than the serial replay gives. */
  private static boolean agreesWithReplay(Finding finding, Timeline timeline) {
    List<String> expected = finding.facts().expected();
    return Operations.of(timeline).all().stream()
        .filter(operation -> !expected.isEmpty() && operation.result() == timeline.eventOf(finding))
        .map(new SerialReplay(timeline)::expectedResult)
        .allMatch(replayed -> replayed.isEmpty() || expected.contains(replayed));
  }

  /** A client's result as text; "–" for none. */
  public static String resultText(Timeline timeline, TimelineOperation operation) {
    TraceEvent end = operation.isPending() ? null : timeline.event(operation.result());
    return Wording.value(
        end instanceof TraceEvent.Return result ? result.value() : null, Integer.MAX_VALUE);
  }

  /** The operations that wrote and overwrote the value which the given operation returned. */
  public List<TimelineOperation> writesAround(Timeline timeline, TimelineOperation operation) {
    int position = positionOfResult(timeline, operation);
    List<Version> both =
        position < 0 ? List.of() : values.subList(position, Math.min(position + 2, values.size()));
    return both.stream().map(Version::writer).filter(Objects::nonNull).toList();
  }

  /** False if a write completes at its client before it is in the log. */
  public boolean hasAllWrites(Timeline timeline) {
    SerialReplay replay = new SerialReplay(timeline);
    return Operations.of(timeline).onKey(name).stream()
        .filter(operation -> !operation.isRead() && !operation.isPending())
        .allMatch(operation ->
            replay.effectIndex(operation) >= 0
                && replay.effectIndex(operation) <= operation.result());
  }

  /** True if no two operations on the object overlap, so that it can have no other values. */
  public boolean isSequential(Timeline timeline) {
    List<TimelineOperation> all = Operations.of(timeline).onKey(name);
    return IntStream.range(1, all.size())
        .allMatch(i -> !all.get(i - 1).isPending() && all.get(i - 1).result() < all.get(i).call());
  }

  /** The value when an operation begins. */
  public String valueBefore(TimelineOperation operation) {
    Stream<Version> earlier =
        values.stream().takeWhile(version -> version.from() < operation.call());
    return earlier.map(Version::value).reduce("", (_, later) -> later);
  }

  /** The position of the last value, before an operation began, that equals its result; or -1. */
  public int positionOfResult(Timeline timeline, TimelineOperation operation) {
    Stream<Version> before =
        values.stream().takeWhile(version -> version.from() < operation.call());
    return before.map(Version::value).toList().lastIndexOf(resultText(timeline, operation));
  }
}
