package paxoslab.junit.swarm;

import java.util.List;
import paxoslab.api.Fate;
import paxoslab.api.Status;

/** Unusual but legal values, which buggy code tends to confuse, split or mistake for "no value". */
public final class EdgeValues {
  /** Two different values that a careless comparison, such as by text or hash code, finds equal. */
  public record Rivals(Object first, Object second) {}

  /**
   * Pairs of every type that Paxos accepts. No pair depends on a string's characters, because the
   * grader replaces them.
   */
  public static final List<Rivals> PROPOSALS =
      List.of(
          new Rivals(1L, 1),
          new Rivals((short) 0, (byte) 0),
          new Rivals('7', 7),
          new Rivals(-0.0, 0.0),
          new Rivals(Float.NaN, Double.NaN),
          new Rivals(Long.MAX_VALUE, Long.MAX_VALUE - 1),
          new Rivals(false, 0),
          new Rivals("", '\0'),
          new Rivals(List.of(), List.of("")),
          new Rivals(List.of(2, 1, 1), List.of(1, 2)),
          new Rivals(Fate.PENDING, Fate.FORGOTTEN),
          new Rivals(new Status(Fate.PENDING, null), new Status(Fate.PENDING, List.of(List.of()))));

  /** Keys and values of a service. */
  public static final List<String> STRINGS =
      List.of(
          "",
          "null",
          // These two have the same hash code, and the third differs from the first only in case.
          "Aa",
          "BB",
          "aa",
          // Math.abs leaves this hash code negative.
          "polygenelubricants",
          " ,;:|=/#$\t\n\"'\\()[]{} ",
          "é鍵😀");

  private EdgeValues() {}
}
