package paxoslab.child;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.host.LostHostException;
import paxoslab.host.NodeList;
import paxoslab.host.Stimulus;
import paxoslab.host.Task;
import paxoslab.host.TaskSnapshot;
import paxoslab.host.WaitingTask;
import paxoslab.host.WakeUpPlan;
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

  /** The effects of the turns that the child has taken already; shared by all hosts of a run. */
  private final Queue<List<Effect>> turnsAhead;

  /** The plan that begins with the next turn, if there is one. */
  private @Nullable WakeUpPlan plan;

  /** A peer's tasks: how many are alive (running, ready or waiting), and which are waiting. */
  private record Tasks(int alive, List<WaitingTask> waiting) {}

  ChildHost(
      ChildProcess child,
      int peer,
      NodeList nodes,
      WorkMeter work,
      Queue<List<Effect>> turnsAhead) {
    this.turnsAhead = turnsAhead;
    this.work = work;
    this.child = child;
    this.peer = peer;
    this.validator = new EffectValidator(nodes, peer);
  }

  @Override
  public void begin(long nowMicros, Stimulus stimulus) {
    validator.onStimulus(stimulus);
    try {
      if (turnsAhead.isEmpty()) {
        fetchTurns(nowMicros, stimulus);
      } else if (!(stimulus instanceof Stimulus.TimerFired)) {
        throw child.abandonForProtocolError("more wake-ups than were due");
      }
      effects = validate(turnsAhead.remove(), nowMicros);
    } catch (LostChildException e) {
      String reason = String.valueOf(e.getMessage());
      effects = List.of(new Effect.Fault(ChildHosts.RULE, reason, null, List.of()));
    }
  }

  private void fetchTurns(long nowMicros, Stimulus stimulus) throws LostChildException {
    WakeUpPlan offered = plan;
    plan = null;
    if (offered == null) {
      Consumer<FrameWriter> body =
          out -> HostCodecs.STIMULUS.write(out.i32(peer).i64(nowMicros), stimulus);
      turnsAhead.add(child.request(Frame.STIMULUS, body, Frame.EFFECTS, HostCodecs.EFFECTS::read));
    } else {
      Consumer<FrameWriter> body = out -> HostCodecs.WAKE_UP_PLAN.write(out, offered);
      turnsAhead.addAll(child.request(Frame.WAKE_UPS, body, Frame.EFFECTS, ChildHost::readTurns));
    }
  }

  private static List<List<Effect>> readTurns(FrameReader reply) throws BrokenFrameException {
    List<List<Effect>> turns = new ArrayList<>();
    for (Effect sleep : HostCodecs.EFFECTS.read(reply)) {
      List<Effect> turn = List.of(sleep);
      if (!WakeUpPlan.onlySleeps(turn)) {
        throw new BrokenFrameException("a wake-up after a turn that didn't only sleep");
      }
      turns.add(turn);
    }
    turns.add(HostCodecs.EFFECTS.read(reply));
    return turns;
  }

  private List<Effect> validate(List<Effect> packed, long nowMicros) throws LostChildException {
    try {
      List<Effect> received = disk.unpack(packed);
      validator.check(received, nowMicros);
      return received;
    } catch (BrokenFrameException e) {
      throw child.abandonForProtocolError(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public boolean takesPlans() {
    return true;
  }

  @Override
  public void offer(Supplier<WakeUpPlan> offered) {
    if (turnsAhead.isEmpty()) {
      plan = offered.get();
    }
  }

  @Override
  public @Nullable InThisJvm inThisJvm() {
    return null;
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
