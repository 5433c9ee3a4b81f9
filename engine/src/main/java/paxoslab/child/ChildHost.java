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
  private final EffectValidator validator;
  private final DiskPatches disk = new DiskPatches();

  /** The effects of the latest stimulus, which {@link #begin} fetches and {@link #end} returns. */
  private List<Effect> effects = List.of();

  /** A peer's tasks: how many are alive (running, ready or waiting), and which are waiting. */
  private record Tasks(int alive, List<WaitingTask> waiting) {}

  ChildHost(ChildProcess child, int peer, NodeList nodes, WorkMeter work) {
    this.work = work;
    this.child = child;
    this.peer = peer;
    this.validator = new EffectValidator(nodes, peer);
  }

  @Override
  public void begin(long nowMicros, Stimulus stimulus) {
    validator.onStimulus(stimulus);
    Consumer<FrameWriter> body =
        out -> HostCodecs.STIMULUS.write(out.i32(peer).i64(nowMicros), stimulus);
    try {
      effects =
          child.request(Frame.STIMULUS, body, Frame.EFFECTS, in -> readEffects(in, nowMicros));
    } catch (LostChildException e) {
      String reason = String.valueOf(e.getMessage());
      effects = List.of(new Effect.Fault(ChildHosts.RULE, reason, null, List.of()));
    }
  }

  private List<Effect> readEffects(FrameReader reply, long nowMicros) throws BrokenFrameException {
    List<Effect> received = disk.unpack(HostCodecs.EFFECTS.read(reply));
    validator.check(received, nowMicros);
    return received;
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
    return false; // The peer's tasks unwind in the child, when the run is closed.
  }

  @Override
  public List<WaitingTask> waiting() {
    return fetchTasks().waiting;
  }

  @Override
  public int tasksAlive() {
    return fetchTasks().alive;
  }

  @Override
  public List<TaskSnapshot> snapshots() {
    return ask(Frame.ASK_SNAPSHOTS, HostCodecs.SNAPSHOTS::read);
  }

  private Tasks fetchTasks() {
    return ask(Frame.ASK_TASKS, ChildHost::readTasks);
  }

  private <T> T ask(int requestKind, Codec.FrameDecoder<T> decoder) {
    try {
      return child.request(requestKind, out -> out.i32(peer), Frame.TASKS, decoder);
    } catch (LostChildException e) {
      throw new LostHostException(peer, String.valueOf(e.getMessage()));
    }
  }

  private static Tasks readTasks(FrameReader reply) throws BrokenFrameException {
    Tasks tasks = new Tasks(reply.i32(), HostCodecs.TASKS.read(reply));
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
