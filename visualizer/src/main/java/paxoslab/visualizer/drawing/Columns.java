package paxoslab.visualizer.drawing;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Milestone;
import paxoslab.visualizer.playback.Silence;
import paxoslab.visualizer.playback.Timeline;

/**
 * The places of events where somebody chooses, as in a textbook: the steps that different peers
 * take at once stand above each other, so messages that leave together arrive together.
 *
 * @param kept the indexes of the events that are drawn
 * @param marked those of them that have a number
 */
public record Columns(Timeline run, BitSet kept, Set<Integer> marked) {
  /** A message that takes more columns has waited, and arrives in a column of its own. */
  static final double PROMPT = 2;

  /** Two steps of one peer are so far apart. */
  private static final double NEXT = 0.6;

  /** The replies to one request arrive closer together, and so cross little that leaves there. */
  private static final double SECOND_REPLY = 0.28;

  /** A step with a number needs so much room for its words. */
  private static final double NUMBERED = 1.5;

  /** By hand, the messages of the last ballot that are still under way lie before a proposal. */
  private static final double NEW_BALLOT = 1.8;

  /** The sign of a pause stands in the middle of so many columns. */
  static final double PAUSE = 1.8;

  /** In virtual microseconds: of two runs, a shorter wait gets no sign. */
  private static final long WAIT = 50_000;

  /**
   * Of a run by hand, where a peer's messages to itself take no room.
   *
   * @param most so many columns are in sight, unless some steps have numbers
   */
  public Axis byHand(int most) {
    Axis axis = axis(true, 0);
    return axis.leading(marked.isEmpty() ? -Math.max(0, Math.ceil(axis.length() - most)) : 0);
  }

  /** Of a recorded run or its branch; an index says where another run parts from it, if any. */
  public Axis parting(int index) {
    Axis axis = axis(false, index);
    return axis.until(axis.length() + (Silence.of(run).isEmpty() ? 0 : NUMBERED));
  }

  private Axis axis(boolean byHand, int parting) {
    double[] middles = new double[run.columnCount()];
    // The waits that two runs share tell no difference, nor do short ones.
    Predicate<Pause> tells =
        one -> parting == 0 || (one.after() >= parting && one.micros(run) >= WAIT);
    Axis axis =
        new Axis(run, middles, 0, Pause.among(kept, run, true).stream().filter(tells).toList());
    double end = 0;
    double floor = 0;
    int before = -1;
    for (int step : kept.stream().filter(this::beginsStep).toArray()) {
      Arrow ends = run.arrows().ending(step).findFirst().orElse(null);
      boolean waits = axis.pauses().stream().anyMatch(pause -> pause.after() == step);
      double ahead = waits ? PAUSE : ahead(step, ends, before, byHand);
      if (ahead > 0 && !byHand) {
        // Events that aren't drawn may still begin a term, or heal a cut.
        Arrays.fill(
            middles,
            before < 0 ? 0 : run.column(before) + 1,
            middles.length,
            before < 0 ? 0 : end + ahead / 2);
      }
      // Two runs are in sight as a whole, so there a step may stand left of an earlier one.
      floor = ahead > 0 ? end + ahead : parting > 0 ? floor : end;
      double place = floor;
      if (ends == null) {
        place =
            Math.max(
                next(axis, run.lane(step), before, NEXT), pastNumbers(axis, step, run.lane(step)));
      } else if (byHand ? !ends.loopback() : !ends.isLost()) {
        place = Math.max(arrival(axis, ends, before, floor), pastNumbers(axis, step, ends.to()));
      } else if (!byHand) {
        place = axis.at(ends.start());
      }
      place = Math.max(place, floor);
      Arrays.fill(middles, run.column(step), middles.length, place);
      end = Math.max(end, place);
      before = step;
    }
    return axis.until(end);
  }

  /** The columns by which a step lies right of all before it; 0 if it may stand among them. */
  private double ahead(int step, @Nullable Arrow ends, int before, boolean byHand) {
    boolean calls = run.event(step) instanceof TraceEvent.Call;
    if (before < 0) {
      return calls ? 1 : NEXT;
    } else if (byHand && calls && marked.isEmpty()) {
      return NEW_BALLOT;
    }
    boolean later = run.time(step) - run.time(before) >= Milestone.AT_ONCE;
    boolean stops = run.event(step) instanceof TraceEvent.Kill || run.lane(step) < 0;
    return later || calls || stops || (byHand && ends == null) ? 1 : 0;
  }

  private boolean beginsStep(int index) {
    return kept.previousSetBit(index - 1) < run.firstOfStep(index);
  }

  /**
   * The place at which a message ends if it does so right after an event, and not before a place.
   */
  double arrival(Axis axis, Arrow message, int after, double floor) {
    double sent = axis.at(message.start());
    double apart = message.kind() == Arrow.Kind.REPLY ? SECOND_REPLY : NEXT;
    double soonest = Math.max(Math.max(sent + 1, floor), next(axis, message.to(), after, apart));
    return soonest - sent > PROMPT ? Math.max(soonest, axis.at(after) + 1) : soonest;
  }

  /** The place that lies so far from a peer's last step up to an event. */
  private double next(Axis axis, int lane, int after, double apart) {
    IntStream own =
        kept.stream().filter(i -> after >= 0 && i <= run.lastOfStep(after) && run.lane(i) == lane);
    return own.mapToDouble(i -> axis.at(i) + apart).reduce(0, Math::max);
  }

  /** The first place for a step that leaves room for its own number's words, and for others'. */
  private double pastNumbers(Axis axis, int step, int lane) {
    IntPredicate numbered = i -> marked.stream().anyMatch(one -> run.column(one) == run.column(i));
    boolean own = numbered.test(step);
    IntPredicate near =
        i -> run.lane(i) == lane ? own || numbered.test(i) : own && numbered.test(i);
    return kept.get(0, step).stream()
        .filter(near)
        .mapToDouble(i -> axis.at(i) + (own && numbered.test(i) ? NUMBERED : 1))
        .reduce(0, Math::max);
  }
}
