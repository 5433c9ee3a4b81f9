package paxoslab.junit;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import paxoslab.junit.swarm.EdgeValues;
import paxoslab.junit.swarm.EdgeValues.Rivals;
import paxoslab.junit.swarm.SwarmRandom;
import paxoslab.junit.swarm.SwarmWorkload;
import paxoslab.scenario.ScriptPlayer.Part;

/** The proposals in a {@link Swarm} of Paxos peers: each seed draws who proposes how much. */
final class SwarmProposals implements SwarmWorkload {
  private static final int MAX_INSTANCES_PER_BURST = 3;

  /** Few enough that a peer with one task for all instances decides them within the limit. */
  private static final int INSTANCES_PER_BATCH = 20;

  private static final int HIGHEST_INSTANCE = Integer.MAX_VALUE - 1;

  private final Cluster cluster;
  private final List<Integer> peers;
  private final List<Integer> proposers;
  private final int instancesPerBurst;

  /** Instances from here up to {@link #end}, exclusive, belong to the current cycle. */
  private int first;

  private int end;
  private int values;

  /** The instance at which the latest {@link #fill} began. */
  private int filledFrom;

  private int edgeValuesFrom;

  /** True only in older traces, because a peer may recover with a loop up to its max(). */
  private boolean usesHighestInstance = true;

  SwarmProposals(Cluster cluster, SwarmRandom random) {
    this.cluster = cluster;
    this.peers = IntStream.range(0, cluster.size()).boxed().toList();
    this.proposers = random.allOrSubset(peers);
    this.instancesPerBurst = random.from(1, MAX_INSTANCES_PER_BURST);
  }

  @Override
  public List<Integer> clients() {
    return List.of();
  }

  /** Instances are independent, so one that is decided before the faults would show nothing. */
  @Override
  public void warmUp(SwarmRandom random) {}

  @Override
  public void burst(SwarmRandom random) {
    // A proposer may come late to an instance that others began under an earlier fault.
    if (first == end || random.onceIn(2)) {
      end += instancesPerBurst;
    }
    for (int seq = first; seq < end; seq++) {
      for (int peer : random.subset(proposers)) {
        mayStart(peer, seq);
      }
    }
  }

  @Override
  public void compete(SwarmRandom random) {
    int seq = end++;
    for (int peer : random.some(peers, random.from(Math.min(2, peers.size()), peers.size()))) {
      mayStart(peer, seq);
    }
  }

  @Override
  public boolean isIdle() {
    return first == end || cluster.world.knowledge().chosenCount(end - 1) == peers.size();
  }

  @Override
  public boolean isIdle(int client) {
    return isIdle();
  }

  @Override
  public void write(int client, SwarmRandom random) {
    request(client, random);
  }

  @Override
  public void read(int client, SwarmRandom random) {
    request(client, random);
  }

  /** The set of peers never changes. */
  @Override
  public void reconfigure(int client, SwarmRandom random) {}

  @Override
  public void fill(int count, List<Integer> healed, List<Integer> clients, SwarmRandom random) {
    int proposer = random.one(healed);
    filledFrom = end;
    while (end < filledFrom + count) {
      end = Math.min(end + INSTANCES_PER_BATCH, filledFrom + count);
      decideOpenInstances(List.of(proposer));
    }
  }

  @Override
  public void revisit(List<Integer> healed, SwarmRandom random) {
    for (int seq : List.of(0, Math.max(0, filledFrom - 1), random.from(filledFrom, end - 1))) {
      healed.forEach(peer -> start(peer, seq));
      awaitDecided(seq, healed);
    }
  }

  @Override
  public void writeEdgeValues(List<Integer> healed, SwarmRandom random) {
    cluster.added("lower-instances", () -> usesHighestInstance = false);
    edgeValuesFrom = end;
    end += EdgeValues.PROPOSALS.size();
    first = end;
    decideEdgeValues(random.one(healed), Rivals::first);
  }

  @Override
  public void readEdgeValues(List<Integer> healed, SwarmRandom random) {
    healed.forEach(peer -> decideEdgeValues(peer, Rivals::second));
  }

  private void decideEdgeValues(int peer, Function<Rivals, Object> value) {
    Map<Integer, Object> proposals = new LinkedHashMap<>();
    for (Rivals rivals : EdgeValues.PROPOSALS) {
      proposals.put(edgeValuesFrom + proposals.size(), value.apply(rivals));
    }
    cluster
        .peer(peer)
        .inOneStep(
            calls ->
                proposals.forEach(
                    (seq, its) ->
                        cluster.player.part(Part.INSTANCE, seq, () -> calls.start(seq, its))));
    proposals.keySet().forEach(seq -> awaitDecided(seq, List.of(peer)));
    if (usesHighestInstance) {
      start(peer, HIGHEST_INSTANCE);
      awaitDecided(HIGHEST_INSTANCE, List.of(peer));
    }
  }

  @Override
  public void request(int node, SwarmRandom random) {
    mayStart(node, end++);
  }

  @Override
  public void demandProgress(List<Integer> healed, List<Integer> clients, SwarmRandom random) {
    demandOneEach(healed, clients, random);
  }

  /** A peer that missed a decision need not learn it until it starts the instance itself. */
  @Override
  public void demandOneEach(List<Integer> healed, List<Integer> clients, SwarmRandom random) {
    end++;
    decideOpenInstances(healed);
  }

  private void decideOpenInstances(List<Integer> healed) {
    for (int seq = first; seq < end; seq++) {
      for (int peer : healed) {
        start(peer, seq);
      }
    }
    for (; first < end; first++) {
      awaitDecided(first, healed);
    }
  }

  private void awaitDecided(int seq, List<Integer> healed) {
    cluster.player.part(
        Part.INSTANCE,
        seq,
        () -> cluster.awaitDecided(seq, healed.size() + othersWhoKnow(seq, healed)));
  }

  /** The number of peers outside the healed group that have learned the decision. */
  private int othersWhoKnow(int seq, List<Integer> healed) {
    cluster.catchUp();
    return (int)
        peers.stream()
            .filter(peer -> !healed.contains(peer))
            .filter(peer -> cluster.world.knowledge().value(peer, seq).isPresent())
            .count();
  }

  /** Makes a proposal that the test never waits for, so the shrinker may skip it by itself. */
  private void mayStart(int peer, int seq) {
    cluster.player.part(Part.OPERATION, () -> start(peer, seq));
  }

  private void start(int peer, int seq) {
    String value = "v" + values++;
    // An application is paused with its peer.
    if (!cluster.world.isPaused(peer)) {
      cluster.player.part(Part.INSTANCE, seq, () -> cluster.peer(peer).start(seq, value));
    }
  }
}
