package paxoslab.visualizer.cluster.live;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import paxoslab.sim.Latency;
import paxoslab.solution.SolutionException;
import paxoslab.trace.Trace;
import paxoslab.visualizer.cluster.ClusterDrawing;
import paxoslab.visualizer.cluster.ClusterHeadlines;
import paxoslab.visualizer.cluster.Moment;
import paxoslab.visualizer.cluster.Motion;
import paxoslab.visualizer.cluster.ViolationText;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.StepCursor;

/**
 * The playhead of the cluster view, in a recorded or a live run. A live run is a trace that reaches
 * a few seconds past the playhead. After each command it is recomputed in the background, while the
 * old trace stays on the screen. Call all methods on the UI thread.
 */
public final class ClusterPlayer {
  /** A live run is computed this many virtual microseconds past the playhead. */
  private static final long AHEAD = 3_000_000;

  /** While a command is computed, messages slow down with this time constant, in seconds. */
  private static final double COASTING = 0.7;

  /** A step advances this many virtual microseconds if only routine messages are ahead. */
  private static final long QUIET_STEP = 100_000;

  private final Path root;
  private final Host host;
  private final Deque<Branch> undo = new ArrayDeque<>();
  private final Deque<Runnable> waiting = new ArrayDeque<>();

  private PreparedRun run;
  private Moment now;
  private double seen;
  private boolean playing;
  private double pauseAt = Double.POSITIVE_INFINITY;

  /** Null for a recorded run. */
  private @Nullable LiveSession session;

  /** The session of {@link #run}. It differs from {@link #session} while a command is computed. */
  private @Nullable LiveSession computed;

  /** While a command is computed, the time up to which the old trace can still be shown. */
  private double validUntil;

  private boolean computing;

  /** Null for a live run, whose future is unknown. */
  private @Nullable StepPlayback steps;

  /** The UI that owns a player. */
  public interface Host {
    Executor background();

    /** Runs work on the UI thread. */
    Executor foreground();

    /** The playhead, the run or the state of the player has changed. */
    void changed();

    void say(String problem);
  }

  /** The session before a command, the time of that command, and how far the user had watched. */
  private record Branch(LiveSession session, double micros, double seen) {}

  /**
   * A paused player at the start of a run.
   *
   * @param session the session that made the run; null if the user can only watch it
   */
  public ClusterPlayer(PreparedRun run, @Nullable LiveSession session, Path root, Host host) {
    this.run = run;
    this.session = session;
    this.computed = session;
    this.root = root;
    this.host = host;
    this.now = run.motion().atTime(0);
    this.seen = run.end();
  }

  public PreparedRun run() {
    return run;
  }

  public Moment now() {
    return now;
  }

  /** The playhead's virtual time, at which a new command takes effect. */
  public long micros() {
    return (long) now.micros();
  }

  /** The virtual time up to which the user has watched; the end of a recorded run. */
  public double seen() {
    return seen;
  }

  public Optional<LiveSession> session() {
    return Optional.ofNullable(session);
  }

  public boolean isPlaying() {
    return playing;
  }

  /** True while the screen doesn't show the effect of the last command yet. */
  public boolean isBehind() {
    return session != computed;
  }

  /** True unless a new run is about to replace this one. */
  boolean isSettled() {
    return !computing;
  }

  Host host() {
    return host;
  }

  /** True at the violation that ends the run. */
  public boolean isAtViolation() {
    return ClusterDrawing.violationAt(run.timeline(), now).isPresent();
  }

  /** True where a live run has stopped at a method that the student hasn't written yet. */
  public boolean isAtStub() {
    return session != null
        && ClusterDrawing.violationAt(run.timeline(), now)
            .filter(ViolationText::isUnwritten)
            .isPresent();
  }

  /** True if the user can give a command now. */
  public boolean takesCommands() {
    return session != null && !isAtViolation();
  }

  public boolean canUndo() {
    return !undo.isEmpty();
  }

  // ---- moving ----

  /** Moves a recorded run by the steps of a cursor from now on. */
  public void follow(StepCursor cursor) {
    steps = new StepPlayback(cursor, run.motion());
    show(steps.rest());
  }

  /** The step or single event that the ring shows; empty in a live run, and between events. */
  public Optional<Step> currentStep() {
    return cursor()
        .filter(cursor -> cursor.isOnStep() || now.equals(run.motion().atEvent(now.index())))
        .map(StepCursor::current);
  }

  /** The place among a recorded run's steps; empty in a live run. */
  public Optional<StepCursor> cursor() {
    return Optional.ofNullable(steps).map(StepPlayback::cursor);
  }

  /** Moves a recorded run to a step. */
  public void goToStep(int number) {
    Objects.requireNonNull(steps).cursor().goTo(number);
    show(steps.rest());
  }

  private void toStart() {
    if (steps == null) {
      goTo(0);
    } else {
      goToStep(0);
    }
  }

  public void play() {
    boolean atVerdict = currentStep().map(step -> step.text().violation()).isPresent();
    if ((isAtEnd() || atVerdict) && session == null) {
      toStart();
    }
    playing = !isAtEnd();
    pauseAt = Double.POSITIVE_INFINITY;
    host.changed();
  }

  public void pause() {
    playing = false;
    host.changed();
  }

  /** Advances by some seconds of playing at the usual speed. */
  public void tick(double seconds) {
    if (!playing) {
      return;
    } else if (steps != null) {
      show(steps.play(seconds));
      return;
    }
    Motion motion = run.motion();
    double next = motion.atSecond(motion.secondsAt(now) + seconds).micros();
    if (isBehind()) {
      double left = validUntil - now.micros();
      next = Math.min(next, validUntil - left * Math.exp(-seconds / COASTING));
    }
    playing = next < pauseAt;
    goTo(Math.min(next, pauseAt));
  }

  /** Moves to a virtual time, but not past the computed part of the run. */
  public void goTo(double micros) {
    double limit = isBehind() ? validUntil : run.end();
    jump(run.motion().atTime(Math.max(0, Math.min(micros, limit))));
  }

  public void goToEvent(int index) {
    if (index != now.index()) {
      jump(run.motion().atEvent(index));
    }
  }

  private void jump(Moment moment) {
    if (steps != null) {
      steps.cursor().goToEvent(moment.index());
    }
    show(moment);
  }

  private void show(Moment moment) {
    now = moment;
    seen = Math.max(seen, now.micros());
    playing &= !isAtEnd();
    if (!isComplete() && run.end() - now.micros() < AHEAD / 2.0) {
      compute();
    }
    host.changed();
  }

  private boolean isComplete() {
    return !isBehind() && (session == null || run.timeline().trace().failure().isPresent());
  }

  private boolean isAtEnd() {
    if (steps != null) {
      return steps.cursor().isAtEnd() && !steps.isMoving();
    }
    return isComplete() && now.micros() >= run.end();
  }

  /** Pauses at the next or previous step; in a live run, at a headline or a new message. */
  public void step(boolean forwards) {
    if (steps != null) {
      playing = false;
      show(steps.move(forwards));
      return;
    }
    whenComputed(
        () -> {
          NavigableSet<Double> stops = headlines();
          stops.addAll(run.motion().stops());
          playing = false;
          Double stop = forwards ? stops.higher(now.micros()) : stops.lower(now.micros());
          double otherwise = forwards ? now.micros() + QUIET_STEP : 0;
          goTo(stop == null ? otherwise : stop);
        });
  }

  /**
   * Plays up to the next headline, or jumps back to the previous one. A presenter's remote has only
   * these two keys.
   */
  public void turnPage(boolean forwards) {
    if (steps != null) {
      step(forwards);
      return;
    }
    whenComputed(
        () -> {
          Double stop =
              forwards ? headlines().higher(now.micros()) : headlines().lower(now.micros());
          if (!forwards) {
            playing = false;
            goTo(stop == null ? 0 : stop);
          } else if (playing && stop != null && stop == pauseAt) {
            playing = false;
            goTo(stop);
          } else if (!isAtEnd()) {
            play();
            pauseAt = stop == null ? Double.POSITIVE_INFINITY : stop;
          }
        });
  }

  private NavigableSet<Double> headlines() {
    Timeline timeline = run.timeline();
    NavigableSet<Double> times = new TreeSet<>();
    ClusterHeadlines.of(timeline).forEach(item -> times.add((double) timeline.time(item.index())));
    return times;
  }

  // ---- commands ----

  /**
   * Runs an action once the last command is computed, so that no key press is lost or acts on old
   * state.
   */
  public void whenComputed(Runnable action) {
    waiting.add(action);
    runWaiting();
  }

  private void runWaiting() {
    while (!isBehind() && !waiting.isEmpty()) {
      waiting.remove().run();
    }
  }

  /**
   * Continues from the playhead with another session.
   *
   * @param coasts true if the messages on the screen may keep moving until the new run is computed
   */
  void branch(LiveSession next, boolean coasts) {
    undo.push(new Branch(session().orElseThrow(), micros(), seen));
    validUntil = micros();
    if (coasts && playing) {
      Timeline timeline = run.timeline();
      int coming = now.index() + 1;
      double nextEvent = coming < timeline.size() ? timeline.time(coming) : run.end();
      double limit = Math.min(nextEvent - 1, now.micros() + Latency.DEFAULT_MICROS / 2.0);
      validUntil = Math.max(validUntil, limit);
    }
    seen = micros();
    switchTo(next, micros());
  }

  /** Undoes the last command, and restores the commands that it had discarded. */
  public void undo() {
    whenComputed(
        () -> {
          if (!undo.isEmpty()) {
            Branch last = undo.pop();
            playing = false;
            validUntil = last.micros();
            seen = last.seen();
            switchTo(last.session(), last.micros());
          }
        });
  }

  private void switchTo(LiveSession next, double micros) {
    session = next;
    pauseAt = Double.POSITIVE_INFINITY;
    now = run.motion().atTime(micros);
    compute();
    host.changed();
  }

  /** Runs one computation at a time. If a command arrives meanwhile, the result is discarded. */
  private void compute() {
    LiveSession wanted = session;
    if (computing || wanted == null) {
      return;
    }
    computing = true;
    long until = (long) seen + AHEAD;
    host.background().execute(() -> host.foreground().execute(outcome(wanted, until)));
  }

  /** Runs in the background, and returns the follow-up for the UI thread. */
  private Runnable outcome(LiveSession wanted, long until) {
    try {
      Trace trace = wanted.run(until);
      PreparedRun prepared = PreparedRun.of(trace, root);
      return () -> adopt(wanted, prepared);
    } catch (RuntimeException | OutOfMemoryError e) {
      String reason = e instanceof SolutionException ? e.getMessage() : e.toString();
      return () -> fail("The run can't continue: " + reason);
    }
  }

  private void adopt(LiveSession wanted, PreparedRun prepared) {
    computing = false;
    if (wanted != session) {
      compute();
      return;
    }
    // A run that only gets longer keeps a playhead that is between the events of a microsecond.
    boolean stays = !isBehind() && now.index() < run.motion().atTime(now.micros()).index();
    run = prepared;
    computed = wanted;
    seen = Math.min(seen, run.end());
    if (stays) {
      show(now);
    } else {
      goTo(now.micros());
    }
    runWaiting();
  }

  /** Returns to the last session that worked. */
  private void fail(String problem) {
    computing = false;
    playing = false;
    waiting.clear();
    session = computed;
    host.say(problem);
    host.changed();
  }
}
