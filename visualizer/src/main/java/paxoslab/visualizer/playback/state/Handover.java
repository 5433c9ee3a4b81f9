package paxoslab.visualizer.playback.state;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import paxoslab.lab.Parts;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;
import paxoslab.wire.RecordLabels;
import paxoslab.wire.Value;

/**
 * A shard move, as parsed from a request.
 *
 * @param shards the numbers of the shards
 * @param to the number of the receiving group
 * @param numbers all numeric fields of the request, such as the configuration number; they
 *     distinguish a late duplicate from a later move of the same shards
 */
record Handover(List<Integer> shards, int to, List<Value> numbers) {
  /** Separates the shards from their next owner in a template of {@link Parts#moves}. */
  private static final String TO = " to ";

  /** Empty for a request that moves nothing. */
  static Optional<Handover> of(
      LabRequest request, Parts declared, ToIntFunction<String> groupByName) {
    return declared.moves().entrySet().stream()
        .filter(move -> move.getKey().getSimpleName().equals(Messages.name(request)))
        .map(Map.Entry::getValue)
        .filter(template -> template.contains(TO))
        .map(template -> parse(template, request.body(), groupByName))
        .findFirst();
  }

  private static Handover parse(
      String template, Value.Struct request, ToIntFunction<String> groupByName) {
    int separator = template.lastIndexOf(TO);
    List<Integer> moved =
        RecordLabels.values(template.substring(0, separator), request).stream()
            .map(value -> value instanceof Value.Scalar scalar ? scalar.boxed() : value)
            .filter(Number.class::isInstance)
            .map(number -> ((Number) number).intValue())
            .toList();
    List<Value> numbers =
        request.fields().stream()
            .map(Value.Field::value)
            .filter(Value.Scalar.class::isInstance)
            .toList();
    String nextOwner = RecordLabels.fill(template.substring(separator + TO.length()), request);
    return new Handover(moved, groupByName.applyAsInt(nextOwner), numbers);
  }
}
