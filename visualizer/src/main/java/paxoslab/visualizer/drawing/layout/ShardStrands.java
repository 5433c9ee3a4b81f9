package paxoslab.visualizer.drawing.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.ShardHistory.Effect;
import paxoslab.visualizer.playback.state.ShardHistory.Move;
import paxoslab.visualizer.playback.state.WrongValue;

/**
 * The horizontal layout of a shard diagram, in which each shard is a strand that runs through the
 * group that owns it. It computes where a strand bends from one group to the next, and where a key
 * on it changes its value.
 *
 * @param eventCount the number of events in the run
 * @param present the index of the current event
 * @param area the bounds of the lanes
 * @param eventX maps an event's index to its x coordinate, which may lie outside the area
 * @param hiddenEvents tests whether an event lies in a future that the diagram must not reveal
 */
public record ShardStrands(
    ShardHistory history,
    int eventCount,
    int present,
    Box area,
    IntToDoubleFunction eventX,
    IntPredicate hiddenEvents) {

  /** A shard's move, with the x coordinates between which its strand bends. */
  public record Bend(Move move, double left, double right) {}

  /**
   * A period during which a key is believed to have one value at one group.
   *
   * @param from the index of its first event; -1 for the initial value
   * @param until the index after its last event
   * @param left the x coordinate at which it begins
   * @param right the x coordinate at which it ends
   * @param wrong true if the value results from a bug
   */
  public record ValuePeriod(
      String value, int from, int until, int group, double left, double right, boolean wrong) {
    public double width() {
      return right - left;
    }

    /** The part before a wrong value, which counts as correct. */
    private ValuePeriod endingAt(int index, double x) {
      return new ValuePeriod(value, from, index, group, left, x, /* wrong= */ false);
    }
  }

  /** True if the receiver has the moved shards before the run ends. */
  public boolean everArrives(Move move) {
    return move.arrives() < eventCount;
  }

  /** True if a move isn't drawn yet. A lecture shows a shard at its old owner until it arrives. */
  public boolean isHidden(Move move) {
    return hiddenEvents.test(everArrives(move) ? move.arrives() : move.leaves());
  }

  /** Returns the bends of a shard's strand, from left to right. */
  public List<Bend> bends(int shard) {
    List<Bend> bends = new ArrayList<>();
    for (Move move : history.moves(shard)) {
      if (!isHidden(move)) {
        double left = clampedX(move.leaves(), area.x(), area.right());
        double right =
            everArrives(move) ? clampedX(move.arrives(), area.x(), area.right()) : area.right();
        bends.add(new Bend(move, left, right));
      }
    }
    return bends;
  }

  /**
   * Divides a key's strand into periods. A period ends when the shard moves, or when a write
   * changes the value or is executed a second time.
   *
   * @param wrongValue the wrong value that the violation has revealed, for any key; null for none
   */
  public List<ValuePeriod> valuePeriods(String key, @Nullable WrongValue wrongValue) {
    List<ValuePeriod> periods = new ArrayList<>();
    List<Bend> bends = bends(history.shardOf(key));

    // These variables describe the period that is still open.
    int group = history.initialOwner();
    double left = area.x();
    String value = "";
    int from = -1;
    boolean wrong = false;

    // Each iteration handles one stay of the shard at a group. The last stay has no departure.
    for (int stay = 0; stay <= bends.size(); stay++) {
      Bend departure = stay < bends.size() ? bends.get(stay) : null;
      double endX = departure == null ? area.right() : departure.left();
      int endIndex = departure == null ? eventCount : departure.move().leaves();
      for (Effect write : history.effects()) {
        int index = write.index();
        boolean isDuringStay = write.group() == group && index > from && index < endIndex;
        boolean changesKey =
            write.object().equals(key) && (write.isRepeat() || !write.value().equals(value));
        if (isDuringStay && changesKey && !hiddenEvents.test(index)) {
          double x = clampedX(index, left, endX);
          periods.add(new ValuePeriod(value, from, index, group, left, x, wrong));
          left = x;
          value = write.value();
          from = index;
          wrong = write.isRepeat() && index <= present;
        }
      }
      periods.add(new ValuePeriod(value, from, endIndex + 1, group, left, endX, wrong));
      if (departure != null) {
        Move move = departure.move();
        group = move.to();
        left = departure.right();
        from = move.arrives();
        value = move.values().getOrDefault(key, value);
      }
    }
    if (wrongValue != null && wrongValue.object().equals(key)) {
      insertWrongValue(periods, wrongValue);
    }
    return periods;
  }

  /**
   * Splits the period in which a group reveals a wrong value into an expected part and a wrong
   * part.
   */
  private void insertWrongValue(List<ValuePeriod> periods, WrongValue actual) {
    int group = actual.group();
    for (int i = periods.size() - 1; i >= 0; i--) {
      ValuePeriod expected = periods.get(i);
      if (expected.group() == group && expected.from() <= actual.index()) {
        boolean reachedClient = actual.client() >= 0;
        if (reachedClient || !expected.value().equals(actual.value())) {
          double x = clampedX(actual.since(), expected.left(), expected.right());
          int split = Math.max(expected.from(), Math.min(actual.since(), expected.until()));
          periods.set(i, expected.endingAt(split, x));
          periods.add(
              i + 1,
              new ValuePeriod(
                  actual.value(),
                  split,
                  expected.until(),
                  group,
                  x,
                  expected.right(),
                  /* wrong= */ true));
        }
        return;
      }
    }
  }

  private double clampedX(int index, double min, double max) {
    return Math.max(min, Math.min(eventX.applyAsDouble(index), max));
  }
}
