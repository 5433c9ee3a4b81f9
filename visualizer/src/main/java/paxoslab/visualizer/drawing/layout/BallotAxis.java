package paxoslab.visualizer.drawing.layout;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * Builds the time axis of every diagram of Paxos peers. It places the events in order, each as far
 * left as the earlier symbols on its lane allow, so the votes for one request line up. Lengths are
 * pixels at scale 1, which become columns only in the result.
 */
public final class BallotAxis {
  /** The width of a column at which boxes have their full size. */
  public static final double COLUMN = 34;

  /** In columns, how far the mark of a pause or an omission lies before the next event. */
  public static final double BREAK_LEAD = 0.8;

  private static final double MIN_LENGTH = 8 * COLUMN;
  private static final double SPACING = 3;
  private static final double REQUEST_FLIGHT = 24;
  private static final double REPLY_FLIGHT = 12;
  private static final double FAULT_WIDTH = 16;
  private static final double MAX_START_LABEL = 60;
  private static final double DEADLINE_WIDTH = 2.2 * COLUMN;

  private final Timeline run;
  private final BitSet events;

  /** The events that may get a number. */
  private final Set<Integer> marked;

  private final boolean namesInstances;
  private final Density density;
  private final Set<Integer> shortVotes = new HashSet<>();
  private final Map<List<Integer>, Vote> firstAcceptanceByBallot = new HashMap<>();
  private final Map<Integer, RepeatedValue> repeatedValueByLane = new HashMap<>();
  private final List<Pause> pauses;
  private final NavigableMap<Integer, Double> positionByColumn = new TreeMap<>();
  private final Map<Integer, Double> freeFromByLane = new HashMap<>();
  private double position = SPACING;

  /** The right edge of all symbols so far. */
  private double edge;

  private enum Density {
    ROOMY,
    /** A ballot's later acceptances repeat its value only where there is room. */
    FEWER_VALUES,
    /** Arrows are also steeper, and only the ruler and the captions show pauses. */
    TIGHT
  }

  /** The room that the symbols of one column need on their lane, before and after its position. */
  private record Extent(double before, double after) {}

  /** An acceptance whose value may be left out, and where its whole box would end. */
  private record RepeatedValue(int index, double right) {}

  /** Lays out a diagram that isn't divided into pages. */
  public static Axis of(BitSet events, Set<Integer> marked, List<Gap> gaps, Timeline run) {
    return within(slideWidth(ReconstructedDisks.of(run).areUsed()), events, marked, gaps, run)
        .whole();
  }

  /** Lays out a diagram that scrolls. */
  public static Axis unlimited(BitSet events, Set<Integer> marked, Timeline run) {
    BallotAxis layout = new BallotAxis(events, marked, List.of(), run, Density.ROOMY);
    layout.placeSkippedTimes();
    return layout.whole().withLength(Math.max(1, layout.width() / COLUMN - 1));
  }

  /** The roomiest layout that fits a width, or else the tightest. */
  public static BallotAxis within(
      double width, BitSet events, Set<Integer> marked, List<Gap> gaps, Timeline run) {
    for (Density density : List.of(Density.ROOMY, Density.FEWER_VALUES)) {
      BallotAxis layout = new BallotAxis(events, marked, gaps, run, density);
      if (layout.width() <= width) {
        return layout;
      }
    }
    return new BallotAxis(events, marked, gaps, run, Density.TIGHT);
  }

  /** True if no label fits between two lanes of boxes on a slide. */
  public static boolean hasLowLanes(Timeline run) {
    return run.peerLanes().size() > 6;
  }

  /** The width of the lanes on a slide. */
  public static double slideWidth(boolean hasTable) {
    return hasTable ? 525 : 745;
  }

  private BallotAxis(
      BitSet events, Set<Integer> marked, List<Gap> gaps, Timeline run, Density density) {
    this.density = density;
    this.run = run;
    this.events = events;
    this.marked = marked;
    this.namesInstances = Acceptors.of(run).manyInstances(events);
    this.pauses =
        Pause.find(events, run, Pause.Detail.FEW).stream()
            .filter(pause -> density != Density.TIGHT || pause.after() == run.size())
            .toList();
    Set<Integer> breaks = new HashSet<>();
    pauses.forEach(pause -> breaks.add(pause.after()));
    gaps.forEach(gap -> breaks.add(gap.after()));
    int previous = -1;
    for (int index = events.nextSetBit(0);
        index >= 0;
        index = events.nextSetBit(run.lastOfStep(index) + 1)) {
      if (breaks.contains(index)) {
        run.peerLanes().forEach(lane -> endRepeatedValue(lane, edge));
        position = edge + BREAK_LEAD * COLUMN + FAULT_WIDTH / 2 + SPACING;
      } else if (run.lane(index) < 0 || (previous >= 0 && run.lane(previous) < 0)) {
        position += FAULT_WIDTH;
      } else if (previous >= 0 && run.time(index) > run.time(previous)) {
        position++; // Each place on the ruler has one time.
      }
      place(index);
      previous = index;
    }
    run.peerLanes().forEach(lane -> endRepeatedValue(lane, edge));
    if (breaks.contains(run.size())) {
      edge += DEADLINE_WIDTH;
    }
  }

  /** The user can select any event, so one at a later time must lie after the last drawn one. */
  private void placeSkippedTimes() {
    for (int drawn : events.stream().toArray()) {
      int next = events.nextSetBit(drawn + 1);
      for (int index = drawn + 1; index < next && run.column(index) < run.column(next); index++) {
        if (run.time(index) > run.time(drawn)) {
          positionByColumn.put(run.column(index), (positionOf(drawn) + positionOf(next)) / 2);
          break;
        }
      }
    }
  }

  private double positionOf(int index) {
    return positionByColumn.getOrDefault(run.column(index), 0.0);
  }

  private void place(int first) {
    TraceEvent event = run.event(first);
    int sent = run.sent(first);
    if (sent >= 0 && run.arrows().leaving(sent).noneMatch(Arrow::loopback)) {
      double flight = run.event(sent) instanceof TraceEvent.Send ? REQUEST_FLIGHT : REPLY_FLIGHT;
      flight *= density == Density.TIGHT ? 0.6 : 1;
      position = Math.max(position, positionOf(sent) + flight);
    } else if (event instanceof TraceEvent.Reply reply
        && reply.from() != reply.to()
        && run.cause(first) >= 0) {
      // The handler has waited, usually for its disk.
      position = Math.max(position, positionOf(run.cause(first)) + REQUEST_FLIGHT);
    } else if (event instanceof TraceEvent.Call call
        && call.value() != null
        && (density != Density.TIGHT || hasLowLanes(run))) {
      String label = ValueLabel.format(call.value(), Wording.LABEL_VALUE, run);
      position =
          Math.max(
              position,
              Math.min(MAX_START_LABEL, VoteBox.textWidth(label) + SPACING)
                  + (hasLowLanes(run) ? FAULT_WIDTH : 0));
    }
    double before = 0;
    double after = 0;
    Vote vote = null;
    for (int index = first; index <= run.lastOfStep(first); index++) {
      if (events.get(index)) {
        vote = vote == null ? Votes.of(run).shownBy(index) : vote;
        Extent extent = extent(index);
        before = Math.max(before, extent.before);
        after = Math.max(after, extent.after);
      }
    }
    if (before > 0) {
      position = Math.max(position, freeFromByLane.getOrDefault(run.lane(first), 0.0) + before);
      freeFromByLane.put(run.lane(first), position + after + SPACING);
      endRepeatedValue(run.lane(first), position - before - SPACING);
    }
    if (vote != null && mayOmitValue(vote)) {
      VoteBox box = VoteBox.of(vote, namesInstances, run);
      repeatedValueByLane.put(
          vote.acceptor(),
          new RepeatedValue(
              vote.index(), position + after + box.width() - box.withoutValue().width()));
    }
    positionByColumn.put(run.column(first), position);
    // A message in flight needs room for its arrow.
    edge = Math.max(edge, position + Math.max(after, COLUMN / 2));
  }

  private void endRepeatedValue(int lane, double limit) {
    RepeatedValue value = repeatedValueByLane.remove(lane);
    if (value != null && value.right > limit) {
      shortVotes.add(value.index);
    }
  }

  /** True if an earlier box shows the value, and no bug gives the ballot a second one. */
  private boolean mayOmitValue(Vote vote) {
    return density != Density.ROOMY
        && run.hasBallots()
        && vote.isAcceptance()
        && !vote.inferred()
        && !vote.equals(
            firstAcceptanceByBallot.computeIfAbsent(
                List.of(vote.instance(), vote.ballot()), any -> vote))
        && Votes.of(run).inPhase(vote.instance(), vote.ballot(), Phase.ACCEPT).stream()
            .allMatch(other -> Objects.equals(other.value(), vote.value()));
  }

  private Extent extent(int index) {
    Vote vote = Votes.of(run).shownBy(index);
    double radius =
        Math.max(symbolRadius(run.event(index)), marked.contains(index) ? VoteBox.HEIGHT / 2 : 0);
    if (vote == null) {
      return new Extent(radius, radius);
    }
    VoteBox box = VoteBox.of(vote, namesInstances, run);
    box = mayOmitValue(vote) ? box.withoutValue() : box;
    double frame = Votes.of(run).hasChosen(vote, run.size()) ? SPACING : 0;
    return new Extent(box.lead() + frame, Math.max(radius, box.width() - box.lead() + frame));
  }

  private static double symbolRadius(TraceEvent event) {
    if (Origins.isCrashOrRestart(event)) {
      return 14;
    } else if (event instanceof TraceEvent.Result) {
      return 10;
    } else if (event instanceof TraceEvent.Call
        || event instanceof TraceEvent.Timeout
        || event instanceof TraceEvent.Deaf) {
      return 7;
    } else if (event instanceof TraceEvent.DeliverReply reply) {
      return reply.from() == reply.to() ? 0 : 1;
    }
    return Timeline.isOnTheWay(event) ? 0 : 2;
  }

  /** True if a page needs the table of state, for the disks or for the votes of earlier pages. */
  public static boolean pageHasTable(Timeline run, int instance, int firstEvent) {
    return ReconstructedDisks.of(run).areUsed()
        || Votes.of(run).inInstance(instance).lowerKey(firstEvent) != null;
  }

  /** The width that the lanes need, in pixels at scale 1. */
  public double width() {
    return edge + SPACING;
  }

  private Axis whole() {
    return axis(0, position / COLUMN, pauses);
  }

  /** The axis of a replay's page, with the rest of the run out of sight. */
  public Axis page() {
    return axis(
        -2, length() + 2, pauses.stream().filter(pause -> pause.after() < run.size()).toList());
  }

  /** A viewport adds one column. */
  private double length() {
    return Math.max(MIN_LENGTH, width()) / COLUMN - 1;
  }

  private Axis axis(double before, double after, List<Pause> shownPauses) {
    double[] middles = new double[run.columnCount()];
    int filled = 0;
    double latest = before;
    for (Map.Entry<Integer, Double> column : positionByColumn.entrySet()) {
      Arrays.fill(middles, filled, column.getKey(), latest);
      latest = column.getValue() / COLUMN;
      middles[column.getKey()] = latest;
      filled = column.getKey() + 1;
    }
    Arrays.fill(middles, filled, middles.length, after);
    return new Axis(run, middles, length(), shownPauses, shortVotes);
  }
}
