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
 * Wraps a host factory with the defences against cheating that grading needs.
 *
 * <p>The strings that tests give to peers are replaced by unguessable tokens; the simulator and the
 * trace keep the original strings. Some peers are replayed after their run, each alone in a fresh
 * child. A peer that gets information outside its stimuli (from other peers, a clock or random
 * numbers) behaves differently there.
 */
public final class GradedHosts implements HostFactory {
  /** The most bytes recorded of a run. Only the longest tests exceed it, and keep their start. */
  static final int MOST_BYTES = 16 << 20;

  private static final int NOBODY = -1;

  private final HostFactory peers;
  private final Hmac values;
  private final SoloPlan plan;
  private final HostFactory elsewhere;
  private String lesson = "";
  private long seed;
  private @Nullable Solo solo;
  private int replayed;

  private record Solo(
      Recording recording, TokenHost host, Stage stage, NodeList cast, List<Long> seeds) {}

  /** Replays the peers that the plan chooses in {@code elsewhere}, where no other peer has run. */
  public GradedHosts(HostFactory peers, Hmac values, SoloPlan plan, HostFactory elsewhere) {
    this.peers = peers;
    this.values = values;
    this.plan = plan;
    this.elsewhere = elsewhere;
  }

  @Override
  public boolean keepsPeersApart() {
    return peers.keepsPeersApart();
  }

  @Override
  public void newRun(String lesson, long seed) {
    this.lesson = lesson;
    this.seed = seed;
    peers.newRun(lesson, seed);
  }

  @Override
  public List<Host> hosts(Stage stage, NodeList cast, List<Long> seeds, ClassCopy copy) {
    Tokens tokens = new Tokens(new Hmac(values.of("values/" + lesson + "/" + seed)));
    int chosen = plan.peer(lesson, seed).orElse(NOBODY);
    solo = null;
    List<Host> hosts = new ArrayList<>();
    for (Host peer : peers.hosts(stage, cast, seeds, copy)) {
      int index = hosts.size();
      Recording recording = index == chosen ? new Recording(index, MOST_BYTES) : null;
      TokenHost host = new TokenHost(peer, tokens, recording);
      if (recording != null) {
        solo = new Solo(recording, host, stage, cast, seeds);
      }
      hosts.add(host);
    }
    return hosts;
  }

  @Override
  public Optional<SoloDifference> playAlone() {
    Solo chosen = solo;
    if (chosen == null) {
      return Optional.empty();
    }
    solo = null;
    replayed++;
    int peer = chosen.recording.peer;
    // It must not learn the seeds of the others.
    List<Long> seeds = new ArrayList<>(Collections.nCopies(chosen.cast.size(), 0L));
    seeds.set(peer, chosen.seeds.get(peer));
    Host host = elsewhere.hosts(chosen.stage, chosen.cast, seeds, ClassCopy.ANY).get(peer);
    try {
      return chosen.recording.replayTo(host, chosen.host::detokenized);
    } finally {
      host.release();
    }
  }

  public int replayed() {
    return replayed;
  }
}
