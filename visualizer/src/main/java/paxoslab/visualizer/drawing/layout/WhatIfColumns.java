package paxoslab.visualizer.drawing.layout;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
 * Lays out the time axis of a <i>what-if</i>, a run in which the user chooses what happens to a
 * message. As in a textbook, simultaneous steps of different nodes share a position, so messages
 * that leave together arrive together.
 *
 * <p>A <i>step</i> is a stimulus at a node with the node's immediate reaction, and is identified
 * here by the index of its first drawn event, or by its {@link #stepId}. The constructor visits the
 * steps in order and puts each as far left as possible: after its node's previous step, after the
 * send of its message, and with room for labels. Positions and distances are in columns, and a
 * message usually takes one column. A <i>pause</i> is a long time without drawn events, which is
 * marked by a symbol.
 */
public final class WhatIfColumns {
  /** A message that takes more columns than this has waited, and arrives in its own column. */
  public static final double MAX_DIRECT_FLIGHT = 2.2;

  /** The distance between two steps of one peer. */
  private static final double STEP_GAP = 0.6;

  /**
   * The distance between replies to one request. It is smaller, so that they cross few outgoing
   * arrows.
   */
  private static final double REPLY_GAP = 0.28;

  /** The width that a numbered step needs for its label. */
  private static final double NUMBERED_WIDTH = 1.5;

  /**
   * The room before a leader's first step. Without it, the leader's label would seem to name that
   * step.
   */
  private static final double LEADER_LABEL_WIDTH = 2.4;

  /** The width of a pause, whose symbol is centred in it. */
  public static final double PAUSE_WIDTH = 1.4;

  /** In an outcome, a shorter pause gets no symbol. */
  private static final long MIN_OUTCOME_PAUSE_MICROS = 50_000;

  private final Timeline run;
  private final BitSet drawn;
  private final WhatIfLayout.@Nullable Choice choice;

  /** True if the diagram shows the outcome of a finished choice. It is then visible as a whole. */
  private final boolean outcome;

  /** True if the lanes show terms or views, whose labels need room. */
  private final boolean hasTerms;

  /** The ids of the steps that have a number and a label. */
  private final Set<Integer> numberedStepIds;

  /** The ids of the {@linkplain #origin origins} of those steps. */
  private final Set<Integer> numberedOriginIds = new HashSet<>();

  private final List<Pause> pauses;

  /** The result of the layout. */
  private final double[] positionByStepId;

  /** For each lane, the position of its latest step. */
  private final Map<Integer, Double> lastPositions = new HashMap<>();

  /** For each lane, the position of its latest step with a label. */
  private final Map<Integer, Double> lastLabelPositions = new HashMap<>();

  /** The largest position so far. */
  private double rightmost;

  /** The smallest position that the next step may have. */
  private double minPosition;

  /** The minimum length of the lanes. */
  private double minLength;

  /**
   * Lays out the steps of the drawn events.
   *
   * @param marked the indexes of the numbered events
   * @param choice the what-if choice that the user has yet to make; null if its outcome is shown
   */
  public WhatIfColumns(
      Timeline run, BitSet drawn, Set<Integer> marked, WhatIfLayout.@Nullable Choice choice) {
    this.run = run;
    this.drawn = drawn;
    this.choice = choice;

    this.outcome = choice == null;
    this.hasTerms = !Roles.of(run).epochName().isEmpty();
    List<Integer> numberedEvents = marked.stream().filter(i -> i < run.size()).toList();
    this.numberedStepIds = numberedEvents.stream().map(this::stepId).collect(Collectors.toSet());
    numberedEvents.forEach(i -> numberedOriginIds.add(stepId(origin(run.firstOfStep(i)))));
    this.pauses =
        Pause.find(drawn, run, Pause.Detail.MANY).stream()
            .filter(pause -> !outcome || pause.micros(run) >= MIN_OUTCOME_PAUSE_MICROS)
            .toList();
    this.positionByStepId = new double[run.columnCount()];
    placeAllSteps();
  }

  private void placeAllSteps() {
    int previous = -1;
    for (int step = drawn.nextSetBit(0);
        step >= 0;
        step = drawn.nextSetBit(run.lastOfStep(step) + 1)) {
      Arrow incoming = run.arrows().ending(step).findFirst().orElse(null);
      double gap = gapBefore(step, previous);
      // Skipped events need positions too, because they may start a term or heal a partition.
      if (previous >= 0) {
        double between = gap > 0 ? rightmost + gap / 2 : position(previous);
        Arrays.fill(positionByStepId, stepId(previous) + 1, stepId(step), between);
      }
      // Only in an outcome may a step be placed left of an earlier one.
      if (gap > 0 || !outcome) {
        minPosition = rightmost + gap;
      }
      place(step, incoming);
      previous = step;
    }
    Arrays.fill(
        positionByStepId,
        previous < 0 ? 0 : stepId(previous) + 1,
        positionByStepId.length,
        rightmost);
    minPosition = rightmost;
  }

  public Axis axis() {
    // Leave room for the label of a missed deadline.
    double end = rightmost + (MissedDeadline.finalWait(run).isEmpty() ? 0 : NUMBERED_WIDTH);
    return new Axis(run, positionByStepId, Math.max(end, minLength), pauses);
  }

  /** Returns how far right of the last step a message would arrive if it were delivered next. */
  public double distanceToArrival(Arrow message) {
    return arrivalPosition(message) - rightmost;
  }

  /**
   * Returns how far a step must lie right of all earlier ones; 0 if it may share their position.
   *
   * @param previous the previous drawn step; -1 for none
   */
  private double gapBefore(int step, int previous) {
    boolean isCall = run.event(step) instanceof TraceEvent.Call;
    if (previous < 0) {
      if (outcome && Roles.of(run).at(step, Math.max(0, run.lane(step))).leads()) {
        return LEADER_LABEL_WIDTH;
      }
      return isCall || hasTerms ? 1 : STEP_GAP;
    } else if (pauses.stream().anyMatch(pause -> pause.after() == step)) {
      return PAUSE_WIDTH;
    }
    boolean isLater = run.time(step) - run.time(previous) >= Milestone.SIMULTANEOUS_MICROS;
    boolean isCrashOrNetworkEvent =
        run.event(step) instanceof TraceEvent.Kill || run.lane(step) < 0;
    return isLater || isCall || isCrashOrNetworkEvent ? 1 : 0;
  }

  /** Positions a step. {@code incoming} is the message that arrives or is lost there, if any. */
  private void place(int step, @Nullable Arrow incoming) {
    double position = minPosition;
    if (canShareWithOrigin(step, origin(step))) {
      position = position(origin(step));
    } else if (incoming == null || !incoming.isLost()) {
      position = claimPositionOnLane(step, incoming);
    }
    positionByStepId[stepId(step)] = position;
    rightmost = Math.max(rightmost, position);
    if (outcome && incoming != null && incoming.isLost()) {
      double crossPosition = position(incoming.start()) + 1;
      rightmost = Math.max(rightmost, crossPosition);
    }
    if (outcome && isNumbered(step) && (hasTerms || run.isClient(run.lane(step)))) {
      minLength = Math.max(minLength, position + NUMBERED_WIDTH);
    }
  }

  /** Returns the leftmost position that a step can have on its lane, and records it as taken. */
  private double claimPositionOnLane(int step, @Nullable Arrow incoming) {
    int lane = incoming == null ? run.lane(step) : incoming.to();
    boolean rejects = outcome && incoming != null && incoming.refusal(run).isPresent();
    boolean hasLabel = rejects || isNumbered(step) || numberedOriginIds.contains(stepId(step));
    double afterCause =
        incoming == null ? afterLast(lastPositions, lane, STEP_GAP) : arrivalPosition(incoming);
    double clearOfLabel =
        hasLabel ? afterLast(lastPositions, lane, 1) : afterLast(lastLabelPositions, lane, 0.8);
    double position = Math.max(Math.max(minPosition, afterCause), clearOfLabel);

    boolean isDuplicate = outcome && incoming != null && incoming.copy();
    if (isDuplicate) {
      position += 2 * STEP_GAP; // Keep its arrow clear of the other arrows of the broadcast.
    }
    if (hasLabel) {
      for (double earlierLabel : lastLabelPositions.values()) {
        position = Math.max(position, earlierLabel + NUMBERED_WIDTH);
      }
      lastLabelPositions.put(lane, position);
    }
    // A duplicate doesn't push the lane's later steps to its right, or it would seem to cause them.
    lastPositions.put(lane, isDuplicate ? afterLast(lastPositions, lane, 0) : position);
    return position;
  }

  /**
   * Returns the earlier event that a step merely continues, because the server waited for its disk
   * or sent a message to itself. Any other step is its own origin.
   */
  private int origin(int step) {
    Arrow incoming = run.arrows().ending(step).findFirst().orElse(null);
    int cause = -1;
    if (incoming == null) {
      cause = Origins.trigger(run, step);
    } else if (incoming.loopback()) {
      cause = incoming.start();
    }
    boolean isSameServer =
        cause >= 0 && run.lane(cause) == run.lane(step) && !run.isClient(run.lane(step));
    return isSameServer && run.time(step) - run.time(cause) < Milestone.SIMULTANEOUS_MICROS
        ? cause
        : step;
  }

  /**
   * True if a step can share its origin's column: no other step lies between, and no two numbers
   * collide.
   */
  private boolean canShareWithOrigin(int step, int origin) {
    boolean originIsDuplicate = run.arrows().ending(origin).anyMatch(Arrow::copy);
    boolean originIsDrawn = drawn.nextSetBit(run.firstOfStep(origin)) <= run.lastOfStep(origin);
    boolean originIsLatest =
        originIsDuplicate || position(origin) == lastPositions.getOrDefault(run.lane(step), -1.0);
    boolean followsOrigin = origin < step && (originIsDrawn || !hasTerms) && originIsLatest;
    boolean numbersCollide =
        isNumbered(step)
            && IntStream.range(origin, run.firstOfStep(step))
                .anyMatch(i -> isNumbered(i) && run.lane(i) == run.lane(step));
    return followsOrigin && !numbersCollide && (!outcome || position(origin) >= minPosition);
  }

  private boolean isNumbered(int index) {
    return numberedStepIds.contains(stepId(index));
  }

  private double arrivalPosition(Arrow message) {
    double sent = position(message.start());
    double gap = message.kind() == Arrow.Kind.REPLY ? REPLY_GAP : STEP_GAP;
    // A leader's retries after two rejections would cross if they left from two columns.
    double receiverFree =
        afterLast(lastPositions, message.to(), message.rejected() && hasTerms ? 0 : gap);
    boolean delayedByUser =
        choice != null && choice.late().contains(message.start()) && message.end() >= 0;
    double earliest =
        Math.max(
            sent + (delayedByUser ? MAX_DIRECT_FLIGHT + STEP_GAP : 1),
            Math.max(minPosition, receiverFree));
    if (earliest - sent > MAX_DIRECT_FLIGHT) {
      return Math.max(earliest, rightmost + 1);
    }
    return earliest;
  }

  /**
   * Returns the position that lies {@code gap} after the lane's entry in the map, or 0 without one.
   */
  private static double afterLast(Map<Integer, Double> positions, int lane, double gap) {
    return positions.getOrDefault(lane, -gap) + gap;
  }

  /** The sequence number of an event's step among all steps of the run, drawn or not. */
  private int stepId(int index) {
    return run.column(index);
  }

  private double position(int index) {
    return positionByStepId[stepId(index)];
  }
}
