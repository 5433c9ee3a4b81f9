package paxoslab.visualizer.playback.protocol;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.ServerStores;
import paxoslab.visualizer.playback.state.StateTable;

/**
 * A store on Paxos, as in part B. The client operations usually explain the run, so the servers'
 * Paxos messages are hidden (folded) unless one of them proves the violation.
 */
final class StoreProtocol extends PaxosProtocol {
  /** The characters shown of a value: enough for an append that was applied twice. */
  private static final int SUMMARY_VALUE = 10;

  private final boolean foldable;
  private final boolean folded;

  StoreProtocol(Timeline run) {
    super(run);
    this.foldable =
        !run.where(e -> e instanceof TraceEvent.Call call && call.isStores()).isEmpty()
            && Findings.main(run.trace()).filter(this::isProvedByPeers).isEmpty();
    this.folded = foldable && !run.isUnfolded();
  }

  /** True if messages between peers prove the violation. */
  private boolean isProvedByPeers(Finding finding) {
    List<Integer> proof = finding.marks().isEmpty() ? finding.evidence() : finding.marks();
    Stream<Integer> ids = Stream.concat(proof.stream(), Stream.of(finding.at()));
    Stream<Integer> indexes = ids.map(run::indexOf).filter(index -> index >= 0);
    return indexes.map(run::phase).anyMatch(phase -> phase != null && phase != Phase.STORE);
  }

  @Override
  public Relevance relevance() {
    return new StoreRelevance(run, folded);
  }

  @Override
  public StateTable holdings(int instance, int present) {
    if (!folded) {
      return new StateTable.Votes(run, instance);
    }
    boolean proves = Findings.concernsResults(run.trace());
    return new StateTable.Keys(run, proves ? List.of(ObjectHistory.of(run).name()) : List.of());
  }

  @Override
  public Map<String, String> summary(int index, int lane, int instance) {
    Map<String, String> held = new LinkedHashMap<>();
    ServerStores stores = ServerStores.of(run);
    stores
        .at(index, lane)
        .forEach((key, value) -> held.put(key + " =", stores.quoted(value, SUMMARY_VALUE)));
    return held;
  }

  @Override
  public Optional<String> hiddenMessages() {
    return foldable ? Optional.of("Paxos") : Optional.empty();
  }

  @Override
  public boolean crowdsPartition(int index) {
    return run.event(index) instanceof TraceEvent.Drop;
  }
}
