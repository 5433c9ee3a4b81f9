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

/** Computes the moving messages and waits at each moment of a run, and their duration on screen. */
public final class Motion {
  /** Screen seconds for a message to cross the ring. */
  private static final double FLIGHT = 1.4;

  private static final double ROUTINE_FLIGHT = 0.4;

  /** Screen seconds for a disk sync. */
  private static final double SYNC = 0.4;

  /** The fraction of its path that a new message covers, past any that comes the other way. */
  private static final double AFTER_SENDING = 0.75;

  /** Messages that are about to arrive stop short by this fraction of their path. */
  private static final double BEFORE_ARRIVAL = 0.1;

  private final Timeline run;
  private final List<Flight> flights = new ArrayList<>();

  /** Each with the index of an event before which it can't have begun. */
  private final Map<Wait, Integer> waits = new LinkedHashMap<>();

  private final NavigableSet<Double> stops = new TreeSet<>();
  private final Pace pace;

  /** A node waits for its disk, or for a timer after which it sends something new. */
  record Wait(int lane, long start, long end, boolean disk) {}

  public static Motion of(Timeline run) {
    return run.cached(Motion.class, () -> new Motion(run));
  }

  private Motion(Timeline run) {
    this.run = run;
    double usual = usualLatency();
    RoutineMessages routine = new RoutineMessages(run);
    BitSet routineSends = new BitSet();
    List<Pace.Limit> limits = new ArrayList<>();
    for (Arrow arrow : run.arrows()) {
      if (!arrow.loopback()) {
        Flight flight = Flight.of(arrow, run, usual, routine.next(arrow));
        flights.add(flight);
        addLimits(flight, limits);
        if (!flight.routine()) {
          stops.add(flight.middle());
        } else {
          routineSends.set(arrow.start());
        }
      }
    }
    findWaits(routineSends);
    for (Wait wait : waits.keySet()) {
      if (wait.disk() && wait.end() > wait.start()) {
        limits.add(new Pace.Limit(wait.start(), wait.end(), (wait.end() - wait.start()) / SYNC));
      }
    }
    pace = new Pace(limits);
  }

  private double usualLatency() {
    long[] times =
        run.arrows().stream()
            .filter(arrow -> arrow.isHeard() && !arrow.loopback())
            .mapToLong(arrow -> run.time(arrow.end()) - run.time(arrow.start()))
            .sorted()
            .toArray();
    return times.length == 0 ? Latency.DEFAULT_MICROS : Math.max(1, times[(times.length - 1) / 2]);
  }

  private static void addLimits(Flight flight, List<Pace.Limit> limits) {
    double speed = flight.crossing() / (flight.routine() ? ROUTINE_FLIGHT : FLIGHT);
    if (!flight.waits()) {
      limits.add(new Pace.Limit(flight.start(), flight.gone(), speed));
      return;
    }
    limits.add(new Pace.Limit(flight.start(), flight.middle(), speed));
    if (Double.isFinite(flight.end())) {
      limits.add(new Pace.Limit(flight.end() - flight.crossing() / 2, flight.gone(), speed));
    }
  }

  private void findWaits(BitSet routineSends) {
    Map<Integer, Integer> syncing = new HashMap<>();
    long[] lastActive = new long[run.laneNames().size()];
    for (int i = 0; i < run.size(); i++) {
      TraceEvent event = run.event(i);
      int lane = run.lane(i);
      if (lane < 0 || lane >= lastActive.length) {
        continue;
      }
      int trigger = event instanceof TraceEvent.Send ? Origins.trigger(run, i) : -1;
      if (event instanceof TraceEvent.Disk disk
          && disk.op() == TraceEvent.DiskOp.SYNCED
          && run.cause(i) >= 0) {
        waits.putIfAbsent(new Wait(lane, run.time(run.cause(i)), event.t(), true), run.cause(i));
        syncing.remove(lane, run.cause(i));
      } else if (event instanceof TraceEvent.Disk disk && disk.op() == TraceEvent.DiskOp.SYNC) {
        syncing.put(lane, i);
      } else if (event instanceof TraceEvent.Kill && syncing.containsKey(lane)) {
        int sync = syncing.remove(lane);
        // Its end is unknown, but lies after the crash, which hides the rest.
        long end = event.t() + Latency.DEFAULT_MICROS;
        waits.putIfAbsent(new Wait(lane, run.time(sync), end, true), sync);
      } else if (trigger >= 0
          && !routineSends.get(i)
          && Origins.endsWait(run.event(trigger))
          && lastActive[lane] < run.time(trigger)) {
        waits.putIfAbsent(new Wait(lane, lastActive[lane], run.time(trigger), false), -1);
      }
      if (run.carries(i) != null || Origins.isCrash(event)) {
        lastActive[lane] = event.t();
      }
    }
  }

  /** The messages on the screen, in the order in which they left. */
  public List<Flight> flights(Moment now) {
    List<Flight> visible = new ArrayList<>();
    for (Flight flight : flights) {
      if (flight.arrow().start() > now.index()) {
        break;
      } else if (now.micros() < flight.gone() || flight.isInFlight(now)) {
        visible.add(flight);
      }
    }
    return visible;
  }

  List<Wait> waits(Moment now) {
    return waits.keySet().stream()
        .filter(
            it ->
                it.start <= now.micros()
                    && now.micros() < it.end
                    && waits.getOrDefault(it, -1) <= now.index())
        .toList();
  }

  /** The virtual times at which a message that isn't routine is halfway. */
  public NavigableSet<Double> stops() {
    return stops;
  }

  /** The screen seconds from the start of the run to an event. */
  public double secondsAt(int index) {
    return secondsAt(atEvent(index));
  }

  public double secondsAt(Moment moment) {
    return pace.seconds(moment.micros());
  }

  /** The moment at a given number of screen seconds. */
  public Moment atSecond(double seconds) {
    return atTime(pace.micros(seconds));
  }

  /** The moment right after an event. */
  public Moment atEvent(int index) {
    int event = Math.min(index, run.size() - 1);
    return event < 0 ? new Moment(0, -1) : new Moment(run.time(event), event);
  }

  /** The moment after all events up to a virtual time. */
  public Moment atTime(double micros) {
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
    return new Moment(micros, low);
  }

  /**
   * The moment at which a slide rests: the state right after an event, with the messages of that
   * step past the middle, where their labels and their losses can be seen. If it sends none, the
   * message that it receives is just arriving.
   */
  public Moment restAt(int event) {

    Moment exact = atEvent(event);
    double micros = exact.micros();
    for (Flight flight : flights(exact)) {
      if (flight.start() == exact.micros()) {
        micros = Math.max(micros, flight.start() + flight.crossing() * AFTER_SENDING);
      }
    }
    if (micros == exact.micros()) {
      for (Flight flight : flights(new Moment(micros - 1, exact.index()))) {
        boolean arrives =
            flight.arrow().isHeard()
                && flight.arrow().end() >= run.firstOfStep(event)
                && flight.arrow().end() <= event;
        if (arrives) {
          micros = flight.end() - flight.crossing() * BEFORE_ARRIVAL;
        }
      }
    }
    return new Moment(micros, exact.index());
  }
}
