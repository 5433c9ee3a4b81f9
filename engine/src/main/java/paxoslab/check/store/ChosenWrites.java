package paxoslab.check.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import paxoslab.history.ClientOperation;
import paxoslab.trace.TraceEvent.StatusIs;

/**
 * The writes to a get's key that precede the get in the Paxos log. They give the value that the get
 * should return, and suggest which write a server skipped or repeated to return something else.
 *
 * @param writes in the order of the log, including repeats
 * @param getInstance the first instance that chose the get
 */
public record ChosenWrites(List<Write> writes, int getInstance) {
  /** The most writes that are tested as the only reason for a wrong value; each costs a pass. */
  private static final int MAX_SUSPECTS = 200;

  /**
   * An operation that an instance has chosen.
   *
   * @param decision the first event at which a peer reported the instance as chosen
   * @param isRepeated true if an earlier instance also chose it, so that it has no effect
   */
  public record Write(StatusIs decision, ClientOperation operation, boolean isRepeated) {
    public int seq() {
      return decision.seq();
    }
  }

  /** Empty if the get isn't in the log, or if a decision could be either of two operations. */
  public static Optional<ChosenWrites> before(ClientOperation get, StoreOperationIndex index) {
    List<ClientOperation> operations = index.onSameKey(get);
    if (index.decisionsOf(get).isEmpty() || operations.stream().anyMatch(index::hasDuplicateId)) {
      return Optional.empty();
    }
    List<Write> entries = new ArrayList<>();
    for (ClientOperation operation : operations) {
      List<StatusIs> decisions = index.decisionsOf(operation);
      for (int copy = 0; copy < decisions.size(); copy++) {
        entries.add(new Write(decisions.get(copy), operation, copy > 0));
      }
    }
    entries.sort(
        Comparator.comparingInt(Write::seq)
            .thenComparingInt(entry -> index.positionIn(entry.decision, entry.operation)));
    List<Write> writes =
        entries.stream()
            .takeWhile(entry -> entry.operation != get)
            .filter(entry -> !StoreOperations.isRead(entry.operation))
            .toList();
    return Optional.of(new ChosenWrites(writes, index.decisionsOf(get).getFirst().seq()));
  }

  /** The writes that take effect. */
  public List<Write> effectiveWrites() {
    return writes.stream().filter(write -> !write.isRepeated).toList();
  }

  /** The value that the get should return. */
  public String expectedValue() {
    return valueAfter(getInstance);
  }

  /** The key's correct value after applying all instances up to this one. */
  public String valueAfter(int seq) {
    return apply(write -> write.seq() <= seq && !write.isRepeated);
  }

  private String apply(Predicate<Write> takesEffect) {
    StringBuilder value = new StringBuilder();
    for (Write write : writes) {
      if (takesEffect.test(write)) {
        if (!StoreOperations.isAppend(write.operation)) {
          value.setLength(0);
        }
        value.append(StoreOperations.stringValue(write.operation));
      }
    }
    return value.toString();
  }

  /** The writes that alone explain a wrong value: a repeat if applied, any other if skipped. */
  Stream<Write> soleExplanations(String returned) {
    return writes.subList(Math.max(0, writes.size() - MAX_SUSPECTS), writes.size()).stream()
        .filter(
            suspect -> apply(write -> write.equals(suspect) == write.isRepeated).equals(returned));
  }

  /**
   * Returns the writes that a server may have skipped or applied again, likeliest first: each write
   * that alone explains the returned value, then the first whose text occurs the wrong number of
   * times in it.
   *
   * @param citedEvents events that the report cites; their writes come first
   */
  public List<Write> suspectWrites(String returned, List<Integer> citedEvents) {
    Comparator<Write> citedFirst =
        Comparator.comparing(write -> !citedEvents.contains(write.decision.id()));
    // Writes before the last put no longer have an effect.
    int lastPut =
        IntStream.range(0, writes.size())
            .filter(i ->
                !StoreOperations.isAppend(writes.get(i).operation) && !writes.get(i).isRepeated)
            .max()
            .orElse(0);
    Stream<Write> firstMiscounted =
        writes.stream()
            .skip(lastPut)
            .sorted(citedFirst)
            .filter(write -> extraOccurrences(write, returned) * (write.isRepeated ? 1 : -1) > 0)
            .limit(1);
    return Stream.concat(soleExplanations(returned).sorted(citedFirst), firstMiscounted)
        .distinct()
        .toList();
  }

  /** The writes that were chosen only once, but whose text occurs too often in a value. */
  public List<Write> writesOccurringTooOften(String value) {
    List<ClientOperation> repeated =
        writes.stream().filter(Write::isRepeated).map(Write::operation).distinct().toList();
    return writes.stream()
        .filter(write -> !repeated.contains(write.operation) && extraOccurrences(write, value) > 0)
        .toList();
  }

  /** How much more often a write's text occurs in a value than it should; may be negative. */
  public int extraOccurrences(Write write, String value) {
    String text = StoreOperations.stringValue(write.operation);
    return StringUtils.countMatches(value, text) - StringUtils.countMatches(expectedValue(), text);
  }
}
