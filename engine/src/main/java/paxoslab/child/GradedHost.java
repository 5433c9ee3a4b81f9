package paxoslab.child;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.host.Stimulus;
import paxoslab.host.Task;
import paxoslab.host.TaskSnapshot;
import paxoslab.host.WaitingTask;
import paxoslab.host.WakeUpPlan;

/** Wraps a host for grading. It drops the peer's claims, and can record its turns. */
final class GradedHost implements Host {
  private final Host delegate;
  private final @Nullable SoloRecording recording;
  private long now;
  private Stimulus currentStimulus = new Stimulus.Created();
  private boolean stopping;

  GradedHost(Host delegate, @Nullable SoloRecording recording) {
    this.delegate = delegate;
    this.recording = recording;
  }

  @Override
  public void begin(long nowMicros, Stimulus stimulus) {
    now = nowMicros;
    currentStimulus = stimulus;
    delegate.begin(nowMicros, stimulus);
  }

  @Override
  public boolean beginStop() {
    stopping = true;
    return delegate.beginStop();
  }

  @Override
  public List<Effect> end() {
    List<Effect> effects = delegate.end();
    if (recording != null && !stopping) {
      recording.add(now, currentStimulus, effects);
    }
    return effects.stream().filter(effect -> !isClaim(effect)).toList();
  }

  /**
   * True for a claim, which is a student's own consistency check, sent as a named log line. Grading
   * drops claims, so that they cost neither points nor time.
   */
  private static boolean isClaim(Effect effect) {
    return effect instanceof Effect.LogLine line && line.name() != null;
  }

  // ---- delegated ----

  @Override
  public boolean takesPlans() {
    return delegate.takesPlans();
  }

  @Override
  public void offer(Supplier<WakeUpPlan> plan) {
    delegate.offer(plan);
  }

  @Override
  public @Nullable InThisJvm inThisJvm() {
    return delegate.inThisJvm();
  }

  @Override
  public @Nullable Task nextTask() {
    return delegate.nextTask();
  }

  @Override
  public List<TaskSnapshot> snapshots() {
    return delegate.snapshots();
  }

  @Override
  public List<WaitingTask> waiting() {
    return delegate.waiting();
  }

  @Override
  public int tasksAlive() {
    return delegate.tasksAlive();
  }

  @Override
  public void release() {
    delegate.release();
  }
}
