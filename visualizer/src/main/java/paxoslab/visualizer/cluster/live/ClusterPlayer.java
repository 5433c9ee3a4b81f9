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
import paxoslab.visualizer.cluster.ClusterDrawing;
import paxoslab.visualizer.cluster.ClusterHeadlines;
import paxoslab.visualizer.cluster.PlaybackMoment;
import paxoslab.visualizer.cluster.RunAnimation;
import paxoslab.visualizer.cluster.ViolationText;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.StepCursor;

/**
 * Plays, pauses and seeks a run in the cluster view. The <em>playhead</em> is the moment on the
 * screen. Times are virtual microseconds, unless they are called seconds. Call all methods on the
 * UI thread.
 *
 * <p>A <em>recorded</em> run is fixed. After {@link #follow}, it moves from one prepared step to
 * the next.
 *
 * <p>A <em>live</em> run accepts commands, such as crashing a server. It is really a trace that is
 * simulated a few seconds ahead, and extended when the playhead nears its end. Each command creates
 * a new {@link LiveSession}, which is simulated from the start in the background. Until that
 * finishes, the player is <em>behind</em>: it keeps showing the old trace, but not its next event.
 */
public final class ClusterPlayer {
  /** A live run is simulated this far past the latest time that the user has watched. */
  private static final long LOOKAHEAD_MICROS = 3_000_000;

  /** While the player is behind, playback slows down exponentially with this time constant. */
  private static final double SLOWDOWN_SECONDS = 0.7;

  /** A step of a live run advances this far if nothing notable lies ahead. */
  private static final long QUIET_STEP_MICROS = 100_000;

  private final Host host;
  private final BackgroundSimulator simulator;
  private final Deque<UndoPoint> undoStack = new ArrayDeque<>();

  private PreparedRun run;
  private PlaybackMoment now;
  private double watchedUntil;
  private boolean playing;

  /** The time at which playback pauses by itself. */
  private double pauseAt = Double.POSITIVE_INFINITY;

  /** While the player is behind, the time up to which the old trace can still be shown. */
  private double validUntil;

  /** Moves a recorded run from step to step. Null for a live run, whose future is unknown. */
  private @Nullable StepPlayback stepPlayback;

  /** The UI that owns a player. */
  public interface Host {
    Executor background();

    /** Runs work on the UI thread. */
    Executor foreground();

    /** The playhead, the run or the state of the player has changed. */
    void changed();

    /** Shows a problem in the status line. An empty string clears it. */
    void say(String problem);
  }

  /** The session before a command, the time of that command, and how far the user had watched. */
  private record UndoPoint(LiveSession session, double micros, double watchedUntil) {}

  /**
   * A paused player at the start of a run.
   *
   * @param session the session that made the run; null if the user can only watch it
   */
  public ClusterPlayer(PreparedRun run, @Nullable LiveSession session, Path root, Host host) {
    this.run = run;
    this.simulator = new BackgroundSimulator(session, root, this);
    this.host = host;
    this.now = run.motion().atTime(0);
    this.watchedUntil = run.end();
  }

  public PreparedRun run() {
    return run;
  }

  public PlaybackMoment now() {
    return now;
  }

  /** The playhead's virtual time, at which a new command takes effect. */
  public long micros() {
    return (long) now.micros();
  }

  /** The virtual time up to which the user has watched; the end of a recorded run. */
  public double watchedUntil() {
    return watchedUntil;
  }

  /** The session with the latest command; empty for a recorded run. */
  public Optional<LiveSession> session() {
    return simulator.session();
  }

  private boolean isLive() {
    return session().isPresent();
  }

  public boolean isPlaying() {
    return playing;
  }

  /** True while the screen doesn't show the effect of the last command yet. */
  public boolean isBehind() {
    return simulator.isBehind();
  }

  /** True unless a new run is about to replace this one. */
  boolean isSettled() {
    return !simulator.isComputing();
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
    return isLive()
        && ClusterDrawing.violationAt(run.timeline(), now)
            .filter(ViolationText::isNotImplemented)
            .isPresent();
  }

  /** True if the user can give a command now. */
  public boolean takesCommands() {
    return isLive() && !isAtViolation();
  }

  public boolean canUndo() {
    return !undoStack.isEmpty();
  }

  // ---- moving ----

  /** Makes a recorded run follow a cursor's steps from now on. */
  public void follow(StepCursor cursor) {
    stepPlayback = new StepPlayback(cursor, run.motion());
    show(stepPlayback.skipToStillFrame());
  }

  /** The step or single event that the ring shows; empty in a live run, and between events. */
  public Optional<Step> currentStep() {
    return cursor()
        .filter(cursor -> cursor.isOnStep() || now.equals(run.motion().atEvent(now.index())))
        .map(StepCursor::current);
  }

  /** The position among a recorded run's steps; empty in a live run. */
  public Optional<StepCursor> cursor() {
    return Optional.ofNullable(stepPlayback).map(StepPlayback::cursor);
  }

  /** Moves a recorded run to a step. */
  public void goToStep(int number) {
    Objects.requireNonNull(stepPlayback).cursor().goTo(number);
    show(stepPlayback.skipToStillFrame());
  }

  private void rewind() {
    if (stepPlayback == null) {
      goTo(0);
    } else {
      goToStep(0);
    }
  }

  /** Starts playing. A recorded run that is at its end or at its violation starts over. */
  public void play() {
    boolean showsViolation = currentStep().map(step -> step.text().violation()).isPresent();
    if ((isAtEnd() || showsViolation) && !isLive()) {
      rewind();
    }
    playing = !isAtEnd();
    pauseAt = Double.POSITIVE_INFINITY;
    host.changed();
  }

  public void pause() {
    playing = false;
    host.changed();
  }

  /** Advances the playhead by the given seconds of screen time, unless playback is paused. */
  public void tick(double seconds) {
    if (!playing) {
      return;
    } else if (stepPlayback != null) {
      show(stepPlayback.play(seconds));
      return;
    }
    RunAnimation motion = run.motion();
    double next = motion.atSecond(motion.secondsAt(now) + seconds).micros();
    if (isBehind()) {
      // Approach the limit smoothly, so that the messages don't visibly freeze.
      double remaining = validUntil - now.micros();
      next = Math.min(next, validUntil - remaining * Math.exp(-seconds / SLOWDOWN_SECONDS));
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

  private void jump(PlaybackMoment moment) {
    if (stepPlayback != null) {
      stepPlayback.cursor().goToEvent(moment.index());
    }
    show(moment);
  }

  /** Sets the playhead, and extends a live run if half of its lookahead is used up. */
  private void show(PlaybackMoment moment) {
    now = moment;
    watchedUntil = Math.max(watchedUntil, now.micros());
    playing &= !isAtEnd();
    if (!isFullyComputed() && run.end() - now.micros() < LOOKAHEAD_MICROS / 2.0) {
      simulator.compute();
    }
    host.changed();
  }

  /** True if the run can't get longer, because it is recorded or ends in a violation. */
  private boolean isFullyComputed() {
    return !isBehind() && (!isLive() || run.timeline().trace().failure().isPresent());
  }

  private boolean isAtEnd() {
    if (stepPlayback != null) {
      return stepPlayback.cursor().isAtEnd() && !stepPlayback.isMoving();
    }
    return isFullyComputed() && now.micros() >= run.end();
  }

  /**
   * Pauses at the next or previous step. In a live run, the steps are the headlines (notable
   * events) and the messages other than heartbeats and the like.
   */
  public void step(boolean forwards) {
    if (stepPlayback != null) {
      playing = false;
      show(stepPlayback.move(forwards));
      return;
    }
    whenComputed(() -> {
      NavigableSet<Double> stops = headlineTimes();
      stops.addAll(run.motion().stops());
      playing = false;
      Double stop = forwards ? stops.higher(now.micros()) : stops.lower(now.micros());
      double fallback = forwards ? now.micros() + QUIET_STEP_MICROS : 0;
      goTo(stop == null ? fallback : stop);
    });
  }

  /**
   * Handles the two keys of a presenter's remote. A recorded run moves by one step. A live run
   * plays up to the next headline, or jumps back to the previous one.
   */
  public void turnPage(boolean forwards) {
    if (stepPlayback != null) {
      step(forwards);
    } else {
      whenComputed(forwards ? this::playToNextHeadline : this::jumpToPreviousHeadline);
    }
  }

  private void playToNextHeadline() {
    Double next = headlineTimes().higher(now.micros());
    if (playing && next != null && next == pauseAt) {
      // A second key press skips the rest of the animation.
      playing = false;
      goTo(next);
    } else if (!isAtEnd()) {
      play();
      pauseAt = next == null ? Double.POSITIVE_INFINITY : next;
    }
  }

  private void jumpToPreviousHeadline() {
    Double previous = headlineTimes().lower(now.micros());
    playing = false;
    goTo(previous == null ? 0 : previous);
  }

  private NavigableSet<Double> headlineTimes() {
    Timeline timeline = run.timeline();
    NavigableSet<Double> times = new TreeSet<>();
    ClusterHeadlines.findAll(timeline)
        .forEach(item -> times.add((double) timeline.time(item.index())));
    return times;
  }

  // ---- commands ----

  /**
   * Runs an action once the last command is computed, so that no key press is lost or acts on old
   * state.
   */
  public void whenComputed(Runnable action) {
    simulator.whenComputed(action);
  }

  /** Continues from the playhead with another session. Nothing moves until it is simulated. */
  void branchAndFreeze(LiveSession next) {
    branch(next, micros());
  }

  /**
   * Continues from the playhead with another session. Until it is simulated, messages keep moving
   * for at most half a latency, and stop short of the next event.
   */
  void branchWhileMoving(LiveSession next) {
    if (!playing) {
      branchAndFreeze(next);
      return;
    }
    Timeline timeline = run.timeline();
    int nextIndex = now.index() + 1;
    double nextEventTime = nextIndex < timeline.size() ? timeline.time(nextIndex) : run.end();
    double limit = Math.min(nextEventTime - 1, now.micros() + Latency.DEFAULT_MICROS / 2.0);
    branch(next, Math.max((double) micros(), limit));
  }

  private void branch(LiveSession next, double oldTraceValidUntil) {
    undoStack.push(new UndoPoint(session().orElseThrow(), micros(), watchedUntil));
    validUntil = oldTraceValidUntil;
    watchedUntil = micros();
    switchTo(next, micros());
  }

  /**
   * Undoes the last command. If it was given after a rewind, this restores the later commands that
   * it discarded.
   */
  public void undo() {
    whenComputed(() -> {
      if (!undoStack.isEmpty()) {
        UndoPoint last = undoStack.pop();
        playing = false;
        validUntil = last.micros();
        watchedUntil = last.watchedUntil();
        switchTo(last.session(), last.micros());
      }
    });
  }

  private void switchTo(LiveSession next, double micros) {
    pauseAt = Double.POSITIVE_INFINITY;
    now = run.motion().atTime(micros);
    simulator.switchTo(next);
    host.changed();
  }

  /** The virtual time up to which the next simulation should run. */
  long horizonMicros() {
    return (long) watchedUntil + LOOKAHEAD_MICROS;
  }

  /** Receives a new run. {@code isExtension} is true if it only continues the previous one. */
  void onComputed(PreparedRun newRun, boolean isExtension) {
    // Seeking by time would move a playhead that is between two events of the same microsecond.
    boolean keepsPlayhead = isExtension && now.index() < run.motion().atTime(now.micros()).index();
    run = newRun;
    watchedUntil = Math.min(watchedUntil, run.end());
    if (keepsPlayhead) {
      show(now);
    } else {
      goTo(now.micros());
    }
  }

  void onFailed(String problem) {
    playing = false;
    host.say(problem);
    host.changed();
  }
}
