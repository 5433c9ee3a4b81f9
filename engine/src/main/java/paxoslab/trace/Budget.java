package paxoslab.trace;

import java.util.List;
import org.jspecify.annotations.Nullable;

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
  public record Row(String type, @Nullable String line, long amount, long repeats) {}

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
