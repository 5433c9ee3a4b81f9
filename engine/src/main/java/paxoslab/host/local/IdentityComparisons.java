package paxoslab.host.local;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.wire.Encoder;
import paxoslab.wire.Location;

/**
 * Finds the lines at which a node compares two copies of a value with {@code ==} or {@code !=}, as
 * {@link Stimulus.ReportCopies} or {@link Stimulus.EquateCopies} asks. Only replays that explain a
 * failure use it.
 */
final class IdentityComparisons {
  /** Finding a comparison's line is slow, and an endless loop may make millions. */
  private static final int MAX_PER_TURN = 1_000;

  private record Comparison(Object first, Object second, Location line) {
    boolean isOf(@Nullable Object left, @Nullable Object right) {
      return (left == first && right == second) || (left == second && right == first);
    }
  }

  private final StudentCode code;

  private boolean reports;

  /** Null unless an experiment equates copies. */
  private @Nullable Location equatedLine;

  /** This turn's comparisons of copies that found them different. */
  private final List<Comparison> missed = new ArrayList<>();

  private final Set<Location> reportedLines = new HashSet<>();

  IdentityComparisons(StudentCode code) {
    this.code = code;
  }

  void report() {
    reports = true;
  }

  void equateAt(Location line) {
    equatedLine = line;
  }

  /** Observes a comparison of two distinct objects, and returns whether to equate them. */
  boolean countsAsSame(Object first, Object second) {
    boolean isWatching = reports || equatedLine != null;
    if (!isWatching || missed.size() >= MAX_PER_TURN || !areCopies(first, second)) {
      return false;
    }
    StackTraceElement caller = code.callerOfGuard().orElse(null);
    if (caller == null || isShortcutOfEquals(caller, first)) {
      return false;
    }
    Location line = StudentCode.line(caller);
    if (line.equals(equatedLine)) {
      return true;
    }
    missed.add(new Comparison(first, second, line));
    return false;
  }

  /** Forgets the latest comparison if it was only the shortcut in {@code a == b || a.equals(b)}. */
  void comparesContents(@Nullable Object first, @Nullable Object second) {
    int latest = missed.size() - 1;
    if (latest >= 0 && missed.get(latest).isOf(first, second)) {
      missed.remove(latest);
    }
  }

  /** Reports each line once. */
  void endTurn(TurnEffects effects) {
    if (missed.isEmpty()) {
      return;
    }
    for (Comparison comparison : missed) {
      if (reports && reportedLines.add(comparison.line)) {
        effects.add(new Effect.Located(List.of(comparison.line)));
      }
    }
    missed.clear();
  }

  /** True for the usual {@code this == other} in a record's own {@code equals}. */
  private static boolean isShortcutOfEquals(StackTraceElement caller, Object operand) {
    return caller.getMethodName().equals("equals")
        && caller.getClassName().equals(operand.getClass().getName());
  }

  /** True for equal values of a type that messages may contain. */
  private static boolean areCopies(Object first, Object second) {
    if (first instanceof String || first instanceof Number || first instanceof Character) {
      // The student's own subclass of Number would run their code.
      return first.getClass().getClassLoader() == null && first.equals(second);
    }
    boolean areRecords = first instanceof Record && first.getClass() == second.getClass();
    // The network delivers only immutable lists, and two buffers may well be told apart.
    boolean areLists =
        first instanceof List && second instanceof List && !(isBuffer(first) && isBuffer(second));
    try {
      return (areRecords || areLists) && Encoder.encode(first).equals(Encoder.encode(second));
    } catch (Encoder.UnsendableException _) {
      return false; // They can't have crossed the network.
    }
  }

  private static boolean isBuffer(Object list) {
    return list instanceof ArrayList || list instanceof LinkedList;
  }
}
