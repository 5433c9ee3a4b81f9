package paxoslab.visualizer.drawing.layout;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.visualizer.playback.state.ValueLabel;
import paxoslab.wire.Value;

/**
 * Builds the time axis of every diagram of Paxos peers. It places the events in order, each as far
 * left as the earlier symbols on its lane allow, so the votes for one request line up. Lengths are
 * pixels at scale 1, which become columns only in the result.
 */
public final class BallotAxis {
  /** The width of the lanes on a replay's slide, which has a cell of the log beside them. */
  public static final double PAGE_WIDTH = 620;

  /** The width of a column at which boxes have their full size. */
  public static final double COLUMN = 34;

  /** In columns, how far the mark of a pause or an omission lies before the next event. */
  public static final double BREAK_LEAD = 0.8;

  /** The distance between the votes of earlier pages and the line after them. */
  public static final double CARRIED_MARGIN = 5;

  private static final double MIN_LENGTH = 8 * COLUMN;
  private static final double MIN_SLIDE_WIDTH = 525;
  private static final double SLIDE_WIDTH = 745;
  private static final double SPACING = 3;
  private static final double REQUEST_FLIGHT = 24;
  public static final double DIAMOND_RADIUS = 10;
  public static final double DIAMOND_ROOM = 2 * DIAMOND_RADIUS + SPACING;
  private static final double MIN_TAIL = 9;
  private static final double FAULT_WIDTH = 16;

  /** After so many changes of the network with nothing in between, the rest get little room. */
  private static final int MAX_WIDE_FAULTS = 6;

  private static final double CALL_LABEL_MARGIN = 19;

  /** A longer label would take too much of a page, and goes above its lane. */
  private static final double MAX_CALL_LABEL = 94;

  private static final double DEADLINE_WIDTH = 2.2 * COLUMN;

  private final Timeline run;
  private final BitSet events;

  /** The events that may get a number. */
  private final Set<Integer> marked;

  private final boolean namesInstances;
  private final Density density;

  /** The least factor by which the axis will be stretched. */
  private final double stretch;

  private final Map<Integer, Set<Vote>> votesByColumn = new HashMap<>();
  private final Map<Vote, VoteBox> boxes = new LinkedHashMap<>();
  private final Map<Ballot, Vote> firstAcceptanceByBallot = new HashMap<>();
  private final Map<Integer, RepeatedValue> repeatedValueByLane = new HashMap<>();
  private final List<Pause> pauses;
  private final NavigableMap<Integer, Double> positionByColumn = new TreeMap<>();
  private final Map<Integer, Double> freeFromByLane = new HashMap<>();
  private double position = SPACING;

  /** The right edge of all symbols so far. */
  private double edge;

  /** A proposer's own vote lies after its request's beginning, and later events lie after that. */
  private double lastOwnVote;

  private enum Density {
    /** Arrows can pass between the symbols of a lane. */
    OPEN(/* gap= */ 15, /* flight= */ 40, /* tick= */ 11),
    ROOMY(SPACING, REQUEST_FLIGHT, /* tick= */ 1),
    /** A ballot's later acceptances repeat its value only where there is room. */
    FEWER_VALUES(SPACING, REQUEST_FLIGHT, /* tick= */ 1),
    /** Arrows are also steeper, and only the ruler and the captions show pauses. */
    TIGHT(SPACING, REQUEST_FLIGHT / 2, SPACING);

    /** The least distance between two symbols of a lane. */
    final double gap;

    /** The least width of a request's arrow, which is twice that of a reply's. */
    final double flight;

    /** The least distance between events at different times. */
    final double tick;

    Density(double gap, double flight, double tick) {
      this.gap = gap;
      this.flight = flight;
      this.tick = tick;
    }
  }

  /**
   * What an axis has to place.
   *
   * @param marked the events that may get a number
   * @param firstEvent the votes before this event have no box
   * @param carried the votes among those that are repeated at the left edge
   */
  private record Contents(
      BitSet events, Set<Integer> marked, List<Gap> gaps, int firstEvent, List<Vote> carried) {
    static Contents ofDiagram(BitSet events, Set<Integer> marked, List<Gap> gaps) {
      return new Contents(events, marked, gaps, /* firstEvent= */ 0, /* carried= */ List.of());
    }

    static Contents ofPage(BitSet events, List<Gap> gaps, int firstEvent, List<Vote> carried) {
      return new Contents(events, /* marked= */ Set.of(), gaps, firstEvent, carried);
    }
  }

  private record Ballot(int instance, int number) {}

  /** An acceptance whose value may be left out, and where its whole box would end. */
  private record RepeatedValue(Vote vote, VoteBox box, double right) {}

  /** Lays out a diagram that isn't divided into pages. */
  public static Axis of(BitSet events, Set<Integer> marked, List<Gap> gaps, Timeline run) {
    Contents contents = Contents.ofDiagram(events, marked, gaps);
    BallotAxis layout = roomiestWithin(slideWidth(run), contents, run);
    // A short diagram is stretched to the width of the lanes, but its labels aren't.
    double stretch = MIN_SLIDE_WIDTH / Math.max(MIN_LENGTH, layout.width());
    return layout.density == Density.ROOMY && stretch > 1
        ? new BallotAxis(contents, run, Density.ROOMY, stretch).whole()
        : layout.whole();
  }

  /** Lays out a diagram that scrolls. */
  public static Axis unlimited(BitSet events, Set<Integer> marked, Timeline run) {
    BallotAxis layout =
        new BallotAxis(
            Contents.ofDiagram(events, marked, /* gaps= */ List.of()), run, Density.ROOMY);
    layout.placeSkippedTimes();
    return layout.whole().withLength(Math.max(1, layout.width() / COLUMN - 1));
  }

  /**
   * The layout with which a replay's page is filled.
   *
   * @param firstEvent the votes before this event have no box
   * @param carried the votes among those that are repeated at the left edge
   */
  public static BallotAxis open(
      BitSet events, List<Gap> gaps, int firstEvent, List<Vote> carried, Timeline run) {
    return new BallotAxis(Contents.ofPage(events, gaps, firstEvent, carried), run, Density.OPEN);
  }

  /** The layout of a page for which {@link #open} is too wide. It takes the same arguments. */
  public static BallotAxis squeezed(
      BitSet events, List<Gap> gaps, int firstEvent, List<Vote> carried, Timeline run) {
    return roomiestWithin(PAGE_WIDTH, Contents.ofPage(events, gaps, firstEvent, carried), run);
  }

  /** The roomiest layout that fits a width, or else the tightest. */
  private static BallotAxis roomiestWithin(double width, Contents contents, Timeline run) {
    for (Density density : List.of(Density.ROOMY, Density.FEWER_VALUES)) {
      BallotAxis layout = new BallotAxis(contents, run, density);
      if (layout.width() <= width) {
        return layout;
      }
    }
    return new BallotAxis(contents, run, Density.TIGHT);
  }

  /** The label of a call, for which the axis leaves room on the lane before its symbol. */
  public static String callLabel(TraceEvent.PeerCall call, boolean namesInstance, Timeline run) {
    return switch (call) {
      case TraceEvent.Start start -> startLabel(start, namesInstance, run);
      case TraceEvent.Done done -> "done " + done.seq();
    };
  }

  private static String startLabel(TraceEvent.Start call, boolean namesInstance, Timeline run) {
    // A bare number would look like a ballot, and a bare value beside a diamond like a decision.
    int end = run.lastOfStep(call.id());
    boolean hasLearned = Acceptors.of(run).at(end, call.seq(), call.peer()).chosen() != null;
    return (namesInstance ? "#" + call.seq() + " " : "")
        + (call.value() instanceof Value.Text && !hasLearned ? "" : "start ")
        + ValueLabel.of(call.value(), run);
  }

  /** The width of a proof's lanes on a slide. The contents of disks need a table beside them. */
  private static double slideWidth(Timeline run) {
    return ReconstructedDisks.of(run).areUsed() ? MIN_SLIDE_WIDTH : SLIDE_WIDTH;
  }

  private BallotAxis(Contents contents, Timeline run, Density density) {
    this(contents, run, density, /* stretch= */ 1);
  }

  private BallotAxis(Contents contents, Timeline run, Density density, double stretch) {
    this.density = density;
    this.stretch = stretch;
    this.run = run;
    this.events = (BitSet) contents.events.clone();
    this.marked = contents.marked;
    this.namesInstances = Acceptors.of(run).manyInstances(contents.events);
    contents.events.stream().forEach(index -> collectVotes(index, contents.firstEvent));
    carry(contents.carried, contents.firstEvent);
    this.pauses =
        density == Density.OPEN
            ? Pause.onPage(events, run)
            : Pause.find(events, run, Pause.Detail.FEW).stream()
                .filter(pause -> density != Density.TIGHT || pause.after() == run.size())
                .toList();
    placeSteps(contents.gaps);
  }

  /** Places the first drawn event of each step, from left to right. */
  private void placeSteps(List<Gap> gaps) {
    Set<Integer> breaks = new HashSet<>();
    pauses.forEach(pause -> breaks.add(pause.after()));
    gaps.forEach(gap -> breaks.add(gap.after()));
    int previous = -1;
    int faultsInRow = 0;
    for (int index = events.nextSetBit(0);
        index >= 0;
        index = events.nextSetBit(run.lastOfStep(index) + 1)) {
      faultsInRow = run.lane(index) < 0 ? faultsInRow + 1 : 0;
      if (breaks.contains(index)) {
        run.peerLanes().forEach(lane -> endRepeatedValue(lane, edge));
        position = edge + BREAK_LEAD * COLUMN + FAULT_WIDTH / 2 + SPACING;
      } else if (faultsInRow > MAX_WIDE_FAULTS) {
        position += SPACING;
      } else if (run.lane(index) < 0 || (previous >= 0 && run.lane(previous) < 0)) {
        position += FAULT_WIDTH;
      } else if (previous >= 0) {
        leaveRoomForTime(previous, index);
      }
      if (previous >= 0
          && (run.time(index) > run.time(previous) || Origins.isCrashOrRestart(run.event(index)))) {
        position = Math.max(position, lastOwnVote);
      }
      place(index);
      previous = index;
    }
    run.peerLanes().forEach(lane -> endRepeatedValue(lane, edge));
    if (breaks.contains(run.size())) {
      edge += DEADLINE_WIDTH;
    }
  }

  private void leaveRoomForTime(int previous, int next) {
    long elapsedMicros = run.time(next) - run.time(previous);
    if (elapsedMicros >= Pause.LONG_MICROS) {
      position = Math.max(position + REQUEST_FLIGHT, edge);
    } else if (elapsedMicros > 0) {
      // Each place on the ruler has one time, and so has the width of a crash's symbol.
      boolean isApart =
          elapsedMicros >= Pause.MIN_MICROS
              || IntStream.of(previous, next)
                  .mapToObj(run::event)
                  .anyMatch(Origins::isCrashOrRestart);
      position += isApart ? FAULT_WIDTH : density.tick;
    }
  }

  private void collectVotes(int index, int firstEvent) {
    for (Vote vote : Votes.of(run).boxesOf(index)) {
      if (vote.place() >= firstEvent && !Votes.of(run).repeatsMethodCall(vote)) {
        events.set(vote.place());
        votesByColumn
            .computeIfAbsent(run.column(vote.place()), _ -> new LinkedHashSet<>())
            .add(vote);
      }
    }
  }

  /** Repeats the boxes of earlier pages at the left edge. */
  private void carry(List<Vote> votes, int firstEvent) {
    Map<Integer, Double> rightByLane = new HashMap<>();
    Set<Integer> learners = new HashSet<>();
    for (Vote vote : votes) {
      VoteBox box = VoteBox.of(vote, namesInstances, run);
      double left = rightByLane.getOrDefault(vote.acceptor(), 0.0) + SPACING + frame(vote);
      left += followsLearning(vote, run) && learners.add(vote.acceptor()) ? DIAMOND_ROOM : 0;
      boxes.put(vote, box.beginningAt(left));
      rightByLane.put(vote.acceptor(), left + box.width() + frame(vote));
      edge = Math.max(edge, left + box.width() + frame(vote) + 2 * CARRIED_MARGIN);
    }
    if (!votes.isEmpty()
        && !Acceptors.of(run).learners(firstEvent - 1, votes.getFirst().instance()).isEmpty()) {
      edge += DIAMOND_ROOM;
    }
    position += edge;
    run.peerLanes().forEach(lane -> freeFromByLane.put(lane, edge));
  }

  /** True if an acceptor already knows the instance's value when it votes. */
  public static boolean followsLearning(Vote vote, Timeline run) {
    return Acceptors.of(run).at(vote.place() - 1, vote.instance(), vote.acceptor()).chosen()
        != null;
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
      double flight = density.flight / (run.event(sent) instanceof TraceEvent.Send ? 1 : 2);
      position = Math.max(position, positionOf(sent) + flight);
    } else if (event instanceof TraceEvent.PeerCall call) {
      leaveRoomForLabels(call);
    }
    double radius = 0;
    for (int index = first; index <= run.lastOfStep(first); index++) {
      if (events.get(index)) {
        radius =
            Math.max(
                radius,
                Acceptors.of(run).learns(index) ? DIAMOND_RADIUS : symbolRadius(run.event(index)));
        radius = Math.max(radius, marked.contains(index) ? VoteBox.HEIGHT / 2 : 0);
        leaveRoomForTail(Votes.of(run).at(index));
      }
    }
    double after = placeBoxes(first, radius);
    Vote vote = Votes.of(run).shownBy(first);
    if (vote != null
        && vote.place() == first
        && IntStream.rangeClosed(first, run.lastOfStep(first))
            .anyMatch(Acceptors.of(run)::learns)) {
      // The peer learns from this request, and its diamond follows the box.
      repeatedValueByLane.remove(run.lane(first));
      after += DIAMOND_ROOM;
      freeFromByLane.put(run.lane(first), position + after + density.gap);
    }
    positionByColumn.put(run.column(first), position);
    // A message in flight needs room for its arrow.
    edge = Math.max(edge, position + Math.max(after, COLUMN / 2));
  }

  /** The calls of one instant line up, so the first leaves room for the labels of all. */
  private void leaveRoomForLabels(TraceEvent.PeerCall call) {
    for (int index = call.id();
        index >= 0 && run.time(index) == call.t();
        index = events.nextSetBit(index + 1)) {
      if (run.event(index) instanceof TraceEvent.PeerCall other) {
        position =
            Math.max(position, freeFromByLane.getOrDefault(other.peer(), 0.0) + labelWidth(other));
      }
    }
    endRepeatedValue(call.peer(), position - labelWidth(call));
  }

  private double labelWidth(TraceEvent.PeerCall call) {
    double width = VoteBox.textWidth(callLabel(call, namesInstances, run)) + CALL_LABEL_MARGIN;
    return (width > MAX_CALL_LABEL ? MAX_CALL_LABEL / 2 : width) / stretch;
  }

  private void leaveRoomForTail(@Nullable Vote vote) {
    VoteBox box = boxes.get(vote);
    if (vote != null && box != null && run.time(vote.index()) > run.time(vote.place())) {
      double left = box.offset() - box.lead() + positionOf(vote.place());
      position = Math.max(position, left + box.width() + MIN_TAIL);
    }
  }

  /**
   * Places the boxes of a column side by side, around that of the request which arrives there, or
   * else after the column's symbol. Returns the room that they need after the column's position.
   */
  private double placeBoxes(int first, double radius) {
    int lane = run.lane(first);
    List<Vote> votes = new ArrayList<>(votesByColumn.getOrDefault(run.column(first), Set.of()));
    votes.sort(Vote.BY_PLACE);
    List<VoteBox> row = new ArrayList<>();
    double right = 0;
    double origin = -radius - density.gap;
    for (Vote vote : votes) {
      VoteBox box = VoteBox.of(vote, namesInstances, run).beginningAt(right + frame(vote));
      row.add(box);
      origin = vote.arrival() == vote.place() ? box.offset() : origin;
      boolean isShort = votes.size() == 1 && mayOmitValue(vote);
      right += (isShort ? box.withoutValue() : box).width() + 2 * frame(vote) + SPACING;
    }
    double before = Math.max(radius, origin);
    double after = votes.isEmpty() ? radius : Math.max(radius, right - SPACING - origin);
    if (before > 0) {
      position = Math.max(position, freeFromByLane.getOrDefault(lane, 0.0) + before);
      endRepeatedValue(lane, position - before - density.gap);
    }
    if (before > 0 || !votes.isEmpty()) {
      freeFromByLane.put(lane, position + after + density.gap);
    }
    for (int i = 0; i < votes.size(); i++) {
      VoteBox box = row.get(i).beginningAt(row.get(i).offset() - row.get(i).lead() - origin);
      boxes.put(votes.get(i), box);
      if (density == Density.OPEN && votes.get(i).arrival() < 0) {
        lastOwnVote = Math.max(lastOwnVote, position + box.offset() + density.tick);
      }
      if (votes.size() == 1 && mayOmitValue(votes.get(i))) {
        double valueWidth = box.width() - box.withoutValue().width();
        boxes.put(votes.get(i), box.withoutValue());
        repeatedValueByLane.put(
            lane, new RepeatedValue(votes.get(i), box, position + after + valueWidth));
      }
    }
    return after;
  }

  /** The room for the frame around a vote that helps to choose a value. */
  private double frame(Vote vote) {
    return Votes.of(run).hasChosen(vote, run.size()) && !vote.isCopy() ? SPACING : 0;
  }

  /** Shows the value in a lane's last box after all, if it ends before {@code limit}. */
  private void endRepeatedValue(int lane, double limit) {
    RepeatedValue value = repeatedValueByLane.remove(lane);
    if (value != null && value.right <= limit) {
      boxes.put(value.vote, value.box);
    }
  }

  /** True if an earlier box shows the value, and no bug gives the ballot a second one. */
  private boolean mayOmitValue(Vote vote) {
    return density.compareTo(Density.ROOMY) > 0
        && run.hasBallots()
        && vote.isAcceptance()
        && vote.kind() == Vote.Kind.REPLIED
        && !vote.equals(
            firstAcceptanceByBallot.computeIfAbsent(
                new Ballot(vote.instance(), vote.ballot()), _ -> vote))
        && Votes.of(run).inPhase(vote.instance(), vote.ballot(), Phase.ACCEPT).stream()
            .allMatch(other -> Objects.equals(other.value(), vote.value()));
  }

  private static double symbolRadius(TraceEvent event) {
    return switch (event) {
      case TraceEvent.Kill _, TraceEvent.Restart _ -> 14;
      case TraceEvent.Result _ -> DIAMOND_RADIUS;
      case TraceEvent.Call _, TraceEvent.Timeout _, TraceEvent.Deaf _ -> 7;
      case TraceEvent.DeliverReply reply -> reply.from() == reply.to() ? 0 : 1;
      case TraceEvent.Drop _, TraceEvent.Duplicate _ -> 0;
      case TraceEvent.Send _,
          TraceEvent.Reply _,
          TraceEvent.Deliver _,
          TraceEvent.Timer _,
          TraceEvent.Partition _,
          TraceEvent.Heal _,
          TraceEvent.Disk _,
          TraceEvent.Log _,
          TraceEvent.Note _ ->
          2;
    };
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
    return new Axis(run, middles, length(), shownPauses, boxes);
  }
}
