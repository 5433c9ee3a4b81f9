package paxoslab.child;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.host.LostHostException;
import paxoslab.host.NodeList;
import paxoslab.host.Stimulus;
import paxoslab.host.Task;
import paxoslab.host.TaskSnapshot;
import paxoslab.host.WaitingTask;
import paxoslab.host.WorkMeter;

/** A proxy for a peer in the child JVM: forwards its stimuli, and validates its effects. */
final class ChildHost implements Host {
  private final ChildProcess child;
  private final int peer;
  private final WorkMeter work;
  private final EffectValidator rules;
  private final DiskPatches disk = new DiskPatches();
  private List<Effect> effects = List.of();

  /** The number of tasks that run, are ready or wait, and those that wait. */
  private record Tasks(int alive, List<WaitingTask> waiting) {}

  ChildHost(ChildProcess child, int peer, NodeList cast, WorkMeter work) {
    this.work = work;
    this.child = child;
    this.peer = peer;
    this.rules = new EffectValidator(cast, peer);
  }

  @Override
  public void begin(long nowMicros, Stimulus stimulus) {
    rules.onStimulus(stimulus);
    Consumer<FrameWriter> body =
        out -> HostCodecs.STIMULUS.write(out.i32(peer).i64(nowMicros), stimulus);
    try {
      effects = child.ask(Frame.TELL, body, Frame.EFFECTS, in -> effects(in, nowMicros));
    } catch (LostChildException e) {
      String reason = String.valueOf(e.getMessage());
      effects = List.of(new Effect.Fault(ChildHosts.RULE, reason, null, List.of()));
    }
  }

  private List<Effect> effects(FrameReader answer, long nowMicros) throws BrokenFrameException {
    List<Effect> read = disk.unpack(HostCodecs.EFFECTS.read(answer));
    rules.check(read, nowMicros);
    return read;
  }

  @Override
  public @Nullable Task nextTask() {
    return null;
  }

  @Override
  public List<Effect> end() {
    return effects;
  }

  @Override
  public boolean beginStop() {
    return false; // They unwind in the child, when the run is closed.
  }

  @Override
  public List<WaitingTask> waiting() {
    return tasks().waiting;
  }

  @Override
  public int tasksAlive() {
    return tasks().alive;
  }

  @Override
  public List<TaskSnapshot> snapshots() {
    return ask(Frame.ASK_SNAPSHOTS, HostCodecs.SNAPSHOTS::read);
  }

  private Tasks tasks() {
    return ask(Frame.ASK_TASKS, ChildHost::tasks);
  }

  private <T> T ask(int question, Codec.Reading<T> answer) {
    try {
      return child.ask(question, out -> out.i32(peer), Frame.TASKS, answer);
    } catch (LostChildException e) {
      throw new LostHostException(peer, String.valueOf(e.getMessage()));
    }
  }

  private static Tasks tasks(FrameReader answer) throws BrokenFrameException {
    Tasks tasks = new Tasks(answer.i32(), HostCodecs.TASKS.read(answer));
    if (tasks.alive < tasks.waiting.size()) {
      throw new BrokenFrameException("fewer tasks than wait");
    }
    return tasks;
  }

  @Override
  public void release() {
    work.add(child.endRun());
  }
}
