package paxoslab.trace;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Location;

/**
 * Structured data about a violation ({@link Finding}), so that the code that groups and draws
 * violations doesn't have to parse their text.
 *
 * @param key violations with the same key are reported as one bug, even if their source lines
 *     differ. If it is empty, violations are grouped by rule, line and cause.
 * @param nodes the nodes that the violation names, in ascending order. The nodes at which its
 *     events happened may be missing.
 * @param values the strings and log entries that the violation names, beginning with the one that
 *     it is about
 * @param expected results that a correct service could have returned, as reports print them
 * @param fields the names of the message fields that a reader must see to understand the violation
 * @param logIndex the index of the log entry that the violation is about; 0 if there is none
 * @param waited for a missed deadline, how many microseconds the test waited; otherwise 0
 * @param countsVotes true if the violation depends on how many servers did something, such as
 *     voting
 * @param duplicate true if the violated invariant is about a repeated operation or a reused id
 * @param anomaly the kind of wrong result that a client received
 * @param tasks for a run that made no progress, one description for each waiting task. Its first
 *     line says what the task waits for, and any further lines list its calls.
 * @param budget for an exceeded budget, what it was spent on
 * @param recovery what the blamed node read after a restart; null if no replay has shown that
 * @param seen the values that the failing code saw; null if they weren't recorded
 */
public record Facts(
    String key,
    List<Integer> nodes,
    List<String> values,
    List<String> expected,
    List<String> fields,
    int logIndex,
    long waited,
    boolean countsVotes,
    boolean duplicate,
    Anomaly anomaly,
    List<String> tasks,
    Budget budget,
    @Nullable Recovery recovery,
    @Nullable SeenValues seen) {
  public static final Facts NONE =
      new Facts("", List.of(), List.of(), List.of(), List.of(), 0, 0, false, false);

  public Facts {
    nodes = List.copyOf(nodes);
    values = List.copyOf(values);
    expected = List.copyOf(expected);
    fields = List.copyOf(fields);
    tasks = List.copyOf(tasks);
  }

  /** Creates facts without an anomaly and without waiting tasks. */
  public Facts(
      String key,
      List<Integer> nodes,
      List<String> values,
      List<String> expected,
      List<String> fields,
      int logIndex,
      long waited,
      boolean countsVotes,
      boolean duplicate) {
    this(
        key,
        nodes,
        values,
        expected,
        fields,
        logIndex,
        waited,
        countsVotes,
        duplicate,
        Anomaly.NONE,
        List.of(),
        Budget.NONE,
        /* recovery= */ null,
        /* seen= */ null);
  }

  public Facts withKey(String newKey) {
    return edit(draft -> draft.key = newKey);
  }

  public Facts withValues(List<String> newValues, List<String> newExpected) {
    return edit(draft -> {
      draft.values = newValues;
      draft.expected = newExpected;
    });
  }

  public Facts withWaited(long micros) {
    return edit(draft -> draft.waited = micros);
  }

  public Facts withAnomaly(Anomaly newAnomaly) {
    return edit(draft -> draft.anomaly = newAnomaly);
  }

  public Facts withTasks(List<String> newTasks) {
    return edit(draft -> draft.tasks = newTasks);
  }

  public Facts withBudget(Budget newBudget) {
    return edit(draft -> draft.budget = newBudget);
  }

  public Facts withRecovery(Recovery newRecovery) {
    return edit(draft -> draft.recovery = newRecovery);
  }

  public Facts withSeen(@Nullable SeenValues newValues) {
    return edit(draft -> draft.seen = newValues);
  }

  private Facts edit(Consumer<Draft> change) {
    Draft draft = new Draft();
    change.accept(draft);
    return new Facts(
        draft.key,
        nodes,
        draft.values,
        draft.expected,
        fields,
        logIndex,
        draft.waited,
        countsVotes,
        duplicate,
        draft.anomaly,
        draft.tasks,
        draft.budget,
        draft.recovery,
        draft.seen);
  }

  /** The components that a copy may change. */
  private final class Draft {
    String key = key();
    List<String> values = values();
    List<String> expected = expected();
    long waited = waited();
    Anomaly anomaly = anomaly();
    List<String> tasks = tasks();
    Budget budget = budget();
    @Nullable Recovery recovery = recovery();
    @Nullable SeenValues seen = seen();
  }

  /**
   * The records that a node read from its disk between a restart and the violation.
   *
   * @param restart the id of the restart's event
   * @param reads their names, in the order of the reads, including records that didn't exist
   */
  public record Recovery(int restart, List<String> reads) {
    public Recovery {
      reads = List.copyOf(reads);
    }
  }

  /**
   * What a run spent of a limited resource, and on what.
   *
   * @param resource what is counted, in the plural, such as {@code calls}
   * @param unit {@code instance} or {@code operation}
   * @param units how many of those the run had while it was counted; may be 0
   * @param limitUnits how many of those the limit is meant for
   * @param rows they add up to the amount that was compared with the limit
   */
  public record Budget(
      String resource, String unit, int units, long limit, int limitUnits, List<Row> rows) {
    public static final Budget NONE = new Budget("", "", 0, 0, 0, List.of());

    /**
     * The share of one type of message or sync at one line.
     *
     * @param amount negative for an allowance that the test subtracts
     * @param repeats the requests that their sender had already sent to the same receiver
     */
    public record Row(String type, @Nullable Location line, long amount, long repeats) {}

    public Budget {
      rows = List.copyOf(rows);
    }

    public long total() {
      return rows.stream().mapToLong(Row::amount).sum();
    }

    Budget withoutLines() {
      List<Row> hidden =
          rows.stream().map(row -> new Row(row.type, null, row.amount, row.repeats)).toList();
      return new Budget(resource, unit, units, limit, limitUnits, hidden);
    }
  }
}
