package paxoslab.junit;

import java.util.ArrayList;
import java.util.List;
import paxoslab.scenario.ScriptPlayer;
import paxoslab.sim.World;
import paxoslab.wire.Encoder;

/** The calls that an application makes {@linkplain Cluster.Peer#inOneStep in one step}. */
public final class PeerCalls {
  private final World world;
  private final ScriptPlayer player;
  private final int peer;
  private final List<Runnable> calls = new ArrayList<>();

  PeerCalls(World world, ScriptPlayer player, int peer) {
    this.world = world;
    this.player = player;
    this.peer = peer;
  }

  /** Adds a call of {@code start}. */
  public PeerCalls start(int seq, Object value) {
    if (world.isPlayed(peer) || player.takeStep("start/" + peer + '/' + seq)) {
      calls.add(
          () -> player.runUnconditionally(() -> world.start(peer, seq, Encoder.proposal(value))));
    }
    return this;
  }

  /** Adds a call of {@code done}. */
  public PeerCalls done(int seq) {
    if (player.takeStep("done/" + peer + '/' + seq)) {
      calls.add(() -> player.runUnconditionally(() -> world.done(peer, seq)));
    }
    return this;
  }

  void execute() {
    player.runUnconditionally(() -> world.inOneStep(peer, calls));
  }
}
