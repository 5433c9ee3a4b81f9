package paxoslab.visualizer.drawing.layout;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.MissedDeadline;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.state.Roles;

/**
 * Lays out the events of a what-if as a textbook does. Simultaneous steps of different peers share
 * a column, so messages that leave together arrive together.
 */
public final class Columns {
  /** A message that takes more columns than this has waited, and arrives in its own column. */
  public static final double PROMPT = 2.2;

  /** The distance between two steps of one peer. */
  private static final double NEXT = 0.6;

  /**
   * The distance between replies to one request. It is smaller, so that they cross few outgoing
   * arrows.
   */
  private static final double SECOND_REPLY = 0.28;

  /** The width that a numbered step needs for its label. */
  private static final double NUMBERED = 1.5;

  /**
   * In a manual run, the gap before a proposal, which holds the last ballot's in-flight messages.
   */
  private static final double NEW_BALLOT = 2.7;

  /** The width of a pause, whose symbol is centred in it. */
  public static final double PAUSE = 1.4;

  /** In virtual microseconds. In an outcome, a shorter wait gets no symbol. */
  private static final long WAIT = 50_000;

  private final Timeline run;
  private final BitSet kept;
  private final WhatIfLayout.@Nullable Choice choice;
  private final boolean manual;
  private final boolean outcome;

  /** True if lanes have bands for terms, whose labels need room. */
  private final boolean hasBands;

  private final Set<Integer> numbered;
  private final Set<Integer> origins = new HashSet<>();
  private final List<Pause> pauses;
  private final double[] middles;

  /** By lane, the place of its last step, and of its last one with a number. */
  private final Map<Integer, Double> last = new HashMap<>();

  private final Map<Integer, Double> lastNumber = new HashMap<>();

  /** The rightmost place so far, and the leftmost one that the next step may have. */
  private double end;

  private double floor;

  /** The minimum length of the lanes. */
  private double length;

  /**
   * Lays out the steps of the kept events.
   *
   * @param marked the indexes of the numbered events
   * @param choice the what-if choice that the user has yet to make; null if its outcome is shown
   */
  public Columns(
      Timeline run, BitSet kept, Set<Integer> marked, WhatIfLayout.@Nullable Choice choice) {
    this.run = run;
    this.kept = kept;
    this.choice = choice;
    this.manual = choice != null && choice.manual();
    this.outcome = choice == null;
    this.hasBands = !Roles.of(run).time().isEmpty();
    List<Integer> signs = marked.stream().filter(i -> i < run.size()).toList();
    this.numbered = signs.stream().map(run::column).collect(Collectors.toSet());
    signs.forEach(i -> origins.add(run.column(origin(run.firstOfStep(i)))));
    Predicate<Pause> isMarkedPause = one -> !outcome || one.micros(run) >= WAIT;
    this.pauses = Pause.among(kept, run, true).stream().filter(isMarkedPause).toList();
    this.middles = new double[run.columnCount()];
    int before = -1;
    for (int step = kept.nextSetBit(0);
        step >= 0;
        step = kept.nextSetBit(run.lastOfStep(step) + 1)) {
      Arrow ends = run.arrows().ending(step).findFirst().orElse(null);
      double ahead = ahead(step, ends, before);
      // Events that aren't drawn may still start a term, or heal a partition.
      if (before < 0) {
        Arrays.fill(middles, 0, run.column(step), 0);
      } else {
        double between = ahead > 0 && !manual ? end + ahead / 2 : at(before);
        Arrays.fill(middles, run.column(before) + 1, run.column(step), between);
      }
      // An outcome is visible as a whole, so a step may be placed left of an earlier one.
      if (ahead > 0 || !outcome) {
        floor = end + ahead;
      }
      place(step, ends);
      before = step;
    }
    Arrays.fill(middles, before < 0 ? 0 : run.column(before) + 1, middles.length, end);
    floor = end;
  }

  public Axis axis() {
    double last = end + (MissedDeadline.of(run).isEmpty() ? 0 : NUMBERED);
    return new Axis(run, middles, Math.max(last, length), pauses);
  }

  /** The axis with only the last columns visible, unless some steps are numbered. */
  public Axis last(int columns) {
    return axis().leading(numbered.isEmpty() ? -Math.max(0, Math.ceil(end - columns)) : 0);
  }

  /** The number of columns right of all steps at which a message would arrive if it came next. */
  public double ahead(Arrow message) {
    return arrival(message) - end;
  }

  /**
   * The number of columns by which a step must lie right of all earlier ones; 0 if it may share
   * theirs.
   */
  private double ahead(int step, @Nullable Arrow ends, int before) {
    boolean calls = run.event(step) instanceof TraceEvent.Call;
    if (before < 0) {
      // A leader's label needs room before its first step, or it would seem to name that step.
      boolean leads = outcome && Roles.of(run).at(step, Math.max(0, run.lane(step))).leads();
      if (leads) {
        return 2.4;
      }
      return calls || hasBands ? 1 : NEXT;
    } else if (pauses.stream().anyMatch(pause -> pause.after() == step)) {
      return PAUSE;
    } else if (manual && calls && numbered.isEmpty()) {
      return NEW_BALLOT;
    }
    boolean later = run.time(step) - run.time(before) >= Milestone.SIMULTANEOUS_MICROS;
    boolean stops = run.event(step) instanceof TraceEvent.Kill || run.lane(step) < 0;
    return later || calls || stops || (manual && ends == null) ? 1 : 0;
  }

  private void place(int step, @Nullable Arrow ends) {
    double place = floor;
    if (joins(step, origin(step))) {
      place = at(origin(step));
    } else if (ends == null || (manual ? !ends.loopback() : !ends.isLost())) {
      // Except in a manual run, a loss gets no column, because it is drawn at the send.
      int lane = ends == null ? run.lane(step) : ends.to();
      // A rejection's label needs as much room as a numbered step's.
      boolean rejected = outcome && ends != null && ends.refusal(run).isPresent();
      boolean number = rejected || isNumbered(step) || origins.contains(run.column(step));
      place = Math.max(place, ends == null ? past(last, lane, NEXT) : arrival(ends));
      place = Math.max(place, number ? past(last, lane, 1) : past(lastNumber, lane, 0.8));
      boolean copy = outcome && ends != null && ends.copy();
      if (copy) {
        place += 2 * NEXT; // Else it would run through the same message at the next lane.
      }
      if (number) {
        double apart = NUMBERED + (manual ? NEXT : 0);
        place = lastNumber.values().stream().map(at -> at + apart).reduce(place, Math::max);
        lastNumber.put(lane, place);
      }
      // A harmless duplicate must not seem to cause what the original does after it.
      last.put(lane, copy ? past(last, lane, 0) : place);
    }
    middles[run.column(step)] = place;
    // A cross needs room, and so does a numbered step's label.
    double cross = outcome && ends != null && ends.isLost() ? at(ends.start()) + 1 : 0;
    boolean captioned = outcome && isNumbered(step) && (hasBands || run.isClient(run.lane(step)));
    length = Math.max(length, captioned ? place + NUMBERED : 0);
    end = Math.max(end, Math.max(cross, place));
  }

  /**
   * The index of the event that a step only completes, after a wait for the disk or as a peer's
   * message to itself; else its own.
   */
  private int origin(int step) {
    Arrow ends = run.arrows().ending(step).findFirst().orElse(null);
    int cause = -1;
    if (ends == null) {
      cause = Origins.trigger(run, step);
    } else if (ends.loopback()) {
      cause = ends.start();
    }
    boolean own = cause >= 0 && run.lane(cause) == run.lane(step) && !run.isClient(run.lane(step));
    return own && !manual && run.time(step) - run.time(cause) < Milestone.SIMULTANEOUS_MICROS
        ? cause
        : step;
  }

  /**
   * True if a step can share its origin's column: no other step lies between, and no two numbers
   * collide.
   */
  private boolean joins(int step, int origin) {
    boolean copy = run.arrows().ending(origin).anyMatch(Arrow::copy);
    boolean drawn = kept.nextSetBit(run.firstOfStep(origin)) <= run.lastOfStep(origin);
    boolean follows = copy || at(origin) == last.getOrDefault(run.lane(step), -1.0);
    boolean next = origin < step && (drawn || !hasBands) && follows;
    boolean hides =
        isNumbered(step)
            && IntStream.range(origin, run.firstOfStep(step))
                .anyMatch(i -> isNumbered(i) && run.lane(i) == run.lane(step));
    return next && !hides && (!outcome || at(origin) >= floor);
  }

  private boolean isNumbered(int index) {
    return numbered.contains(run.column(index));
  }

  private double arrival(Arrow message) {
    double sent = at(message.start());
    double apart = message.kind() == Arrow.Kind.REPLY ? SECOND_REPLY : NEXT;
    // A leader's retries after two rejections would cross if they left from two columns.
    double free = past(last, message.to(), message.rejected() && hasBands ? 0 : apart);
    boolean late = choice != null && choice.late().contains(message.start()) && message.end() >= 0;
    double soonest = Math.max(sent + (late ? PROMPT + NEXT : 1), Math.max(floor, free));
    if (soonest - sent > PROMPT) {
      return Math.max(soonest, end + (manual ? NUMBERED : 1));
    }
    return soonest;
  }

  private static double past(Map<Integer, Double> places, int lane, double apart) {
    return places.getOrDefault(lane, -apart) + apart;
  }

  private double at(int index) {
    return middles[run.column(index)];
  }
}
