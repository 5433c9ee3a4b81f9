package paxoslab.junit.swarm;

import java.util.List;
import paxoslab.api.Fate;
import paxoslab.api.Status;

/** Unusual but legal values, which buggy code tends to confuse, split or mistake for "no value". */
public final class EdgeValues {
  /** Two different values that a careless comparison, such as by text or hash code, finds equal. */
  public record SimilarValues(Object first, Object second) {}

  /**
   * Pairs of every type that Paxos accepts. No pair depends on a string's characters, because the
   * grader replaces them.
   */
  public static final List<SimilarValues> PROPOSALS =
      List.of(
          new SimilarValues(1L, 1),
          new SimilarValues((short) 0, (byte) 0),
          new SimilarValues('7', 7),
          new SimilarValues(-0.0, 0.0),
          new SimilarValues(Float.NaN, Double.NaN),
          new SimilarValues(Long.MAX_VALUE, Long.MAX_VALUE - 1),
          new SimilarValues(false, 0),
          new SimilarValues("", '\0'),
          new SimilarValues(List.of(), List.of("")),
          new SimilarValues(List.of(2, 1, 1), List.of(1, 2)),
          new SimilarValues(Fate.PENDING, Fate.FORGOTTEN),
          new SimilarValues(
              new Status(Fate.PENDING, null), new Status(Fate.PENDING, List.of(List.of()))));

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
