package paxoslab.child;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.host.CarrierPool;
import paxoslab.host.ClassCopy;
import paxoslab.host.Conductor;
import paxoslab.host.Cue;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.host.HostFactory;
import paxoslab.host.NodeList;
import paxoslab.host.Stage;
import paxoslab.host.Stimulus;
import paxoslab.host.StuckTaskException;
import paxoslab.host.WakeUpPlan;

/**
 * Serves one run of a test in the child JVM. It passes each stimulus from the parent to a host, and
 * sends the host's effects back. Whichever thread is active reads the next frame itself, which
 * avoids a thread switch for each stimulus.
 */
final class ChildRun implements Conductor {
  private final ChildChannel channel;
  private final Stage stage;
  private final List<Host> hosts;
  private final Map<Host, DiskPatches> disks = new IdentityHashMap<>();

  /** The token of the latest request, which the reply must repeat. */
  private volatile long token;

  /** The batch of the current turn; null if the parent asked for a single turn. */
  private volatile @Nullable WakeUpBatch batch;

  ChildRun(
      ChildChannel channel,
      CarrierPool pool,
      HostFactory factory,
      NodeList nodes,
      List<Long> seeds,
      ClassCopy copy) {
    this.channel = channel;
    this.stage = new Stage(pool);
    this.hosts = factory.hosts(stage, nodes, seeds, copy);
  }

  /** Acknowledges the request that opened the run, and serves until the parent closes the run. */
  void serve(long openToken) throws IOException {
    long workBefore = stage.work().total();
    channel.sendDone(openToken);
    try {
      stage.run(this);
      stage.stop(hosts);
    } catch (StuckTaskException e) {
      channel.sendStuck(token, batch, e.why());
      // The active thread is stuck, so this process can't continue.
      Runtime.getRuntime().halt(0);
    }
    hosts.forEach(Host::release);
    channel.sendRunEnded(token, stage.work().total() - workBefore);
  }

  @Override
  public @Nullable Cue next() {
    try {
      while (true) {
        WakeUpBatch running = batch;
        if (running != null) {
          WakeUpPlan.WakeUp due = running.current();
          return new Cue(hosts.get(due.node()), due.micros(), new Stimulus.TimerFired(due.timer()));
        }
        FrameReader frame = channel.read();
        token = frame.token;
        if (frame.kind == Frame.CLOSE) {
          return null;
        } else if (frame.kind == Frame.WAKE_UPS) {
          batch = new WakeUpBatch(HostCodecs.WAKE_UP_PLAN.read(frame));
          continue;
        }
        Host host = hosts.get(frame.i32());
        if (frame.kind == Frame.STIMULUS) {
          return new Cue(host, frame.i64(), HostCodecs.STIMULUS.read(frame));
        } else if (frame.kind == Frame.ASK_TASKS) {
          channel.sendTasks(token, host);
        } else if (frame.kind == Frame.ASK_SNAPSHOTS) {
          channel.sendSnapshots(token, host);
        } else {
          throw new BrokenFrameException("a frame of unexpected kind " + frame.kind);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void ended(Host host, List<Effect> effects) {
    WakeUpBatch running = batch;
    if (running != null && running.advance(effects)) {
      return;
    }
    batch = null;
    try {
      channel.sendEffects(
          token, running, disks.computeIfAbsent(host, _ -> new DiskPatches()).pack(effects));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
