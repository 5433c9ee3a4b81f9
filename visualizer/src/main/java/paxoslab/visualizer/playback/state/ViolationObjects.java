package paxoslab.visualizer.playback.state;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.LabRules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Value;

/**
 * The objects, such as keys, that a run's violation concerns.
 *
 * @param main the object of the violation's operation, or else of the first operation
 * @param all the main object and those that an operation touches together with it
 * @param operations the operations that violations blame
 */
public record ViolationObjects(String main, List<String> all, Set<TimelineOperation> operations) {
  /** Maximum number of objects that fit into a diagram. */
  private static final int MAX_OBJECTS = 2;

  /** False if the violation is in the Paxos layer below the lab's servers. */
  static boolean areKnown(Timeline timeline) {

    return Findings.mainViolation(timeline.trace()).stream()
        .allMatch(finding -> finding.isDeclared() || finding.violatesAny(LabRules.commonRules()));
  }

  /**
   * True if a client passes the object's name as an argument, unlike a name that the lab invents.
   */
  public static boolean isKey(String object, Timeline timeline) {
    return Operations.of(timeline).onKey(object).stream()
        .map(operation -> (TraceEvent.Invoke) timeline.event(operation.call()))
        .anyMatch(call -> call.arguments().contains(new Value.Text(object)));
  }

  static ViolationObjects of(Timeline timeline) {
    Operations operations = Operations.of(timeline);
    Set<TimelineOperation> blamed = new HashSet<>();
    for (Finding finding : timeline.trace().findings()) {
      blamedOperation(finding, timeline).ifPresent(blamed::add);
    }
    String main =
        Findings.mainViolation(timeline.trace())
            .flatMap(finding -> blamedOperation(finding, timeline))
            .or(() ->
                operations.all().stream()
                    .filter(operation -> isKey(operation.key(), timeline))
                    .findFirst())
            .or(() -> operations.all().stream().findFirst())
            .map(TimelineOperation::key)
            .orElse("");
    Set<String> all = new LinkedHashSet<>(List.of(main));
    Stream<List<String>> touched = operations.all().stream().map(TimelineOperation::objects);
    touched.filter(objects -> objects.contains(main)).forEach(all::addAll);
    return new ViolationObjects(main, all.stream().limit(MAX_OBJECTS).sorted().toList(), blamed);
  }

  /** True if a violation says that an operation took effect more than once. */
  static boolean isRepeated(TimelineOperation operation, Timeline timeline) {
    return timeline.trace().findings().stream()
        .filter(finding -> finding.kind() == Finding.Kind.REPEATED)
        .anyMatch(finding -> blamedOperation(finding, timeline).equals(Optional.of(operation)));
  }

  /** The operation with a wrong result or, for other violations, the first one in the evidence. */
  static Optional<TimelineOperation> blamedOperation(Finding finding, Timeline timeline) {
    List<Integer> cause =
        finding.kind() == Finding.Kind.WRONG_ANSWER ? List.of() : finding.evidence();
    return Stream.concat(cause.stream(), Stream.of(finding.at()))
        .flatMap(id -> Operations.of(timeline).at(id).stream())
        .findFirst();
  }

  /**
   * The object values found in a shard handover message. An object missing from its shard's list
   * counts as empty.
   */
  Map<String, String> valuesIn(@Nullable Value payload, ToIntFunction<String> shardOf) {
    Map<String, String> found = new HashMap<>();
    for (Value.Struct record : Records.findNested(payload, Value.Struct.class).toList()) {
      List<String> texts = Records.stringFields(record);
      // Two strings are a key and its value. A record with more, such as a lock, is something else.
      if (texts.size() == 2 && all.contains(texts.get(0))) {
        found.put(texts.get(0), texts.get(1));
      }
      List<Value> fields = record.fields().stream().map(Value.Field::value).toList();
      // A nested record with a list and a shard's number holds that shard's contents.
      if (record != payload && fields.stream().anyMatch(Value.Sequence.class::isInstance)) {
        all.stream()
            .filter(object -> fields.contains(new Value.Scalar(shardOf.applyAsInt(object))))
            .forEach(object -> found.putIfAbsent(object, ""));
      }
    }
    return found;
  }
}
