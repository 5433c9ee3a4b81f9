package paxoslab.child;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.host.ClassCopy;
import paxoslab.host.Host;
import paxoslab.host.HostFactory;
import paxoslab.host.NodeList;
import paxoslab.host.SoloDifference;
import paxoslab.host.Stage;

/**
 * Wraps a host factory with a defence against cheating. Some peers are replayed after their run,
 * each alone in a fresh child. A peer that gets information outside its stimuli (from other peers,
 * a clock or random numbers) behaves differently there.
 *
 * <p>The peers get exactly the stimuli of {@code ./lab test}, because any substitute for a value
 * could hide a bug, or cause one.
 */
public final class GradedHosts implements HostFactory {
  /** The size limit of a peer's recording. Of a longer run, only the beginning is replayed. */
  static final int MAX_RECORDING_BYTES = 16 << 20;

  private static final int NO_PEER = -1;

  private final HostFactory delegate;

  private final SoloPlan plan;
  private final HostFactory soloHosts;
  private String testId = "";
  private long seed;

  /** The latest run's peer that is still to be replayed alone, if any. */
  private @Nullable RecordedPeer recordedPeer;

  private int replayCount;

  private record RecordedPeer(
      SoloRecording recording, Stage stage, NodeList nodes, List<Long> seeds) {}

  /**
   * Wraps a factory.
   *
   * @param soloHosts creates the hosts for replays, in a process where no other peer has run
   */
  public GradedHosts(HostFactory delegate, SoloPlan plan, HostFactory soloHosts) {
    this.delegate = delegate;

    this.plan = plan;
    this.soloHosts = soloHosts;
  }

  @Override
  public boolean keepsPeersApart() {
    return delegate.keepsPeersApart();
  }

  @Override
  public void newRun(String testId, long seed) {
    this.testId = testId;
    this.seed = seed;
    delegate.newRun(testId, seed);
  }

  @Override
  public List<Host> hosts(Stage stage, NodeList nodes, List<Long> seeds, ClassCopy copy) {

    int peerToRecord = plan.peer(testId, seed).orElse(NO_PEER);
    recordedPeer = null;
    List<Host> hosts = new ArrayList<>();
    for (Host peer : delegate.hosts(stage, nodes, seeds, copy)) {
      int index = hosts.size();
      SoloRecording recording =
          index == peerToRecord ? new SoloRecording(index, MAX_RECORDING_BYTES) : null;

      if (recording != null) {
        recordedPeer = new RecordedPeer(recording, stage, nodes, seeds);
      }
      hosts.add(new GradedHost(peer, recording));
    }
    return hosts;
  }

  @Override
  public Optional<SoloDifference> replayAlone() {
    RecordedPeer recorded = recordedPeer;
    if (recorded == null) {
      return Optional.empty();
    }
    recordedPeer = null;
    replayCount++;
    int peer = recorded.recording.peer;
    // The replayed peer must not learn the other peers' seeds.
    List<Long> seeds = new ArrayList<>(Collections.nCopies(recorded.nodes.size(), 0L));
    seeds.set(peer, recorded.seeds.get(peer));
    Host host = soloHosts.hosts(recorded.stage, recorded.nodes, seeds, ClassCopy.ANY).get(peer);
    try {
      return recorded.recording.replayTo(host);
    } finally {
      host.release();
    }
  }

  public int replayCount() {
    return replayCount;
  }
}
