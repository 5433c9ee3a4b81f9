package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import paxoslab.sim.Latency;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;

/**
 * Plans the animation of a run in the cluster view: which messages move and which nodes wait at
 * each moment, and how long that takes on the screen.
 *
 * <p>There are two clocks, the run's virtual microseconds and the viewer's screen seconds. Each
 * moving message (a {@link Flight}) and each disk sync limits the speed of playback, so that it
 * lasts long enough to be seen. {@link PlaybackPace} combines these limits, and passes quickly over
 * the idle time between them. <em>Routine</em> messages, such as heartbeats, get less screen time.
 */
public final class RunAnimation {
  /** Screen seconds for a message to cross the ring. */
  private static final double FLIGHT_SECONDS = 1.4;

  private static final double ROUTINE_FLIGHT_SECONDS = 0.4;

  /** Screen seconds for a disk sync. */
  private static final double SYNC_SECONDS = 0.4;

  /**
   * In a still frame, a new message has covered this fraction of its path, so that it is past any
   * message that comes the other way.
   */
  private static final double PROGRESS_AFTER_SENDING = 0.75;

  /** In a still frame, an arriving message has this fraction of its path left. */
  private static final double REMAINDER_BEFORE_ARRIVAL = 0.1;

  private final Timeline run;

  /** All messages between different nodes, in send order. */
  private final List<Flight> flights = new ArrayList<>();

  /**
   * All waits, each with the index of the event that starts it, or -1 if only its time is known.
   */
  private final Map<Wait, Integer> firstEventByWait = new LinkedHashMap<>();

  /** The indexes of the timers and timeouts that end a wait. */
  private final BitSet expiries = new BitSet();

  private final NavigableSet<Double> stops = new TreeSet<>();
  private final PlaybackPace pace;

  /**
   * A period, in virtual microseconds, in which the node with the index {@code lane} waits for its
   * disk or for a timer.
   */
  record Wait(int lane, long start, long end, boolean disk) {}

  public static RunAnimation of(Timeline run) {
    return run.cached(RunAnimation.class, () -> new RunAnimation(run));
  }

  private RunAnimation(Timeline run) {
    this.run = run;
    double usualLatency = medianLatency();
    RoutineMessages routineMessages = new RoutineMessages(run);
    BitSet routineSends = new BitSet();
    List<PlaybackPace.Limit> speedLimits = new ArrayList<>();
    for (Arrow arrow : run.arrows()) {
      if (!arrow.loopback()) {
        Flight flight = Flight.of(arrow, run, usualLatency, routineMessages.classifyNext(arrow));
        flights.add(flight);
        addSpeedLimits(flight, speedLimits);
        if (!flight.routine()) {
          stops.add(flight.halfwayAt());
        } else {
          routineSends.set(arrow.start());
        }
      }
    }
    findWaits(routineSends);
    for (Wait wait : firstEventByWait.keySet()) {
      if (wait.disk() && wait.end() > wait.start()) {
        speedLimits.add(
            new PlaybackPace.Limit(
                wait.start(), wait.end(), (wait.end() - wait.start()) / SYNC_SECONDS));
      }
    }
    pace = new PlaybackPace(speedLimits);
  }

  private double medianLatency() {
    long[] latencies =
        run.arrows().stream()
            .filter(arrow -> arrow.isHeard() && !arrow.loopback())
            .mapToLong(arrow -> run.time(arrow.end()) - run.time(arrow.start()))
            .sorted()
            .toArray();
    return latencies.length == 0
        ? Latency.DEFAULT_MICROS
        : Math.max(1, latencies[(latencies.length - 1) / 2]);
  }

  private static void addSpeedLimits(Flight flight, List<PlaybackPace.Limit> speedLimits) {
    double speed =
        flight.crossingMicros() / (flight.routine() ? ROUTINE_FLIGHT_SECONDS : FLIGHT_SECONDS);
    if (!flight.pausesHalfway()) {
      speedLimits.add(new PlaybackPace.Limit(flight.start(), flight.disappearsAt(), speed));
      return;
    }
    // A delayed message pauses halfway, so only its departure and its arrival slow the playback.
    speedLimits.add(new PlaybackPace.Limit(flight.start(), flight.halfwayAt(), speed));
    if (Double.isFinite(flight.end())) {
      speedLimits.add(
          new PlaybackPace.Limit(
              flight.end() - flight.crossingMicros() / 2, flight.disappearsAt(), speed));
    }
  }

  /**
   * Finds the disk syncs, and the idle periods that end when a timer makes a node send a request
   * that isn't routine.
   */
  private void findWaits(BitSet routineSends) {
    Map<Integer, Integer> pendingSyncByLane = new HashMap<>();
    // The time of each node's last send, crash or restart.
    long[] idleSince = new long[run.laneNames().size()];
    for (int i = 0; i < run.size(); i++) {
      TraceEvent event = run.event(i);
      int lane = run.lane(i);
      if (lane < 0 || lane >= idleSince.length) {
        continue;
      }
      if (isDiskOp(event, TraceEvent.DiskOp.SYNC)) {
        pendingSyncByLane.put(lane, i);
      } else if (isDiskOp(event, TraceEvent.DiskOp.SYNCED) && run.cause(i) >= 0) {
        int syncStart = run.cause(i);
        addDiskWait(lane, syncStart, event.t());
        pendingSyncByLane.remove(lane, syncStart);
      } else if (event instanceof TraceEvent.Kill && pendingSyncByLane.containsKey(lane)) {
        // The sync never completes. Any end after the crash will do, because a crashed node shows
        // no wait.
        addDiskWait(lane, pendingSyncByLane.remove(lane), event.t() + Latency.DEFAULT_MICROS);
      } else if (event instanceof TraceEvent.Send && !routineSends.get(i)) {
        addTimerWaitBefore(i, idleSince[lane]);
      }
      boolean sendsMessage = run.carries(i) != null;
      if (sendsMessage || Origins.isCrashOrRestart(event)) {
        idleSince[lane] = event.t();
      }
    }
  }

  private static boolean isDiskOp(TraceEvent event, TraceEvent.DiskOp op) {
    return event instanceof TraceEvent.Disk disk && disk.op() == op;
  }

  private void addDiskWait(int lane, int syncIndex, long end) {
    Wait wait = new Wait(lane, run.time(syncIndex), end, /* disk= */ true);
    firstEventByWait.putIfAbsent(wait, syncIndex);
  }

  /** Adds a wait if a timer or timeout has triggered the send. */
  private void addTimerWaitBefore(int sendIndex, long idleSince) {
    int trigger = Origins.timerTrigger(run, sendIndex);
    if (trigger >= 0 && idleSince < run.time(trigger)) {
      expiries.set(trigger);
      firstEventByWait.putIfAbsent(
          new Wait(run.lane(sendIndex), idleSince, run.time(trigger), /* disk= */ false), -1);
    }
  }

  /** The messages on the screen, in the order in which they left. */
  public List<Flight> flights(PlaybackMoment now) {
    List<Flight> visible = new ArrayList<>();
    for (Flight flight : flights) {
      if (flight.arrow().start() > now.index()) {
        break;
      } else if (now.micros() < flight.disappearsAt() || flight.isInFlight(now)) {
        visible.add(flight);
      }
    }
    return visible;
  }

  /** True if the moment's event is a node's immediate reaction to the end of its timer. */
  boolean hasJustTimedOut(int lane, PlaybackMoment now) {
    int expiry = expiries.previousSetBit(now.index());
    return expiry >= 0 && run.lane(expiry) == lane && run.time(expiry) == run.time(now.index());
  }

  /** The waits that are in progress. */
  List<Wait> waits(PlaybackMoment now) {
    return firstEventByWait.keySet().stream()
        .filter(wait ->
            wait.start <= now.micros()
                && now.micros() < wait.end
                && firstEventByWait.getOrDefault(wait, -1) <= now.index())
        .toList();
  }

  /**
   * The virtual times at which stepping pauses, because a message that isn't routine is halfway.
   */
  public NavigableSet<Double> stops() {
    return stops;
  }

  /** The screen seconds from the start of the run to an event. */
  public double secondsAt(int index) {
    return secondsAt(atEvent(index));
  }

  public double secondsAt(PlaybackMoment moment) {
    return pace.seconds(moment.micros());
  }

  /** The moment at a given number of screen seconds. */
  public PlaybackMoment atSecond(double seconds) {
    return atTime(pace.micros(seconds));
  }

  /** The moment right after an event. The index -1 stands for the moment before the first event. */
  public PlaybackMoment atEvent(int index) {
    int event = Math.min(index, run.size() - 1);
    return event < 0 ? new PlaybackMoment(0, -1) : new PlaybackMoment(run.time(event), event);
  }

  /** The moment after all events up to a virtual time. */
  public PlaybackMoment atTime(double micros) {
    // Binary search for the last event at or before that time.
    int low = -1;
    int high = run.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) / 2;
      if (run.time(middle) <= micros) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return new PlaybackMoment(micros, low);
  }

  /**
   * The moment for a still frame of an event, such as a slide. The nodes have their state right
   * after the event, but the time is shifted so that messages are visible. It is a little later if
   * messages have just been sent, and otherwise a little earlier if one has just arrived.
   */
  public PlaybackMoment stillFrameAt(int event) {
    PlaybackMoment exact = atEvent(event);
    double micros = exact.micros();
    for (Flight flight : flights(exact)) {
      if (flight.start() == exact.micros()) {
        micros =
            Math.max(micros, flight.start() + flight.crossingMicros() * PROGRESS_AFTER_SENDING);
      }
    }
    if (micros == exact.micros()) {
      for (Flight flight : flights(new PlaybackMoment(micros - 1, exact.index()))) {
        boolean arrives =
            flight.arrow().isHeard()
                && flight.arrow().end() >= run.firstOfStep(event)
                && flight.arrow().end() <= event;
        if (arrives) {
          micros = flight.end() - flight.crossingMicros() * REMAINDER_BEFORE_ARRIVAL;
        }
      }
    }
    return new PlaybackMoment(micros, exact.index());
  }
}
