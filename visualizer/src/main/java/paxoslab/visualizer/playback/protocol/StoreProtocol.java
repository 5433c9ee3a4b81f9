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
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.ServerStores;
import paxoslab.visualizer.playback.state.StateTable;

/**
 * Supplies the visualizer with state and labels for a key-value store on Paxos. The client
 * operations usually explain the run, so the servers' Paxos messages are hidden, unless one of them
 * proves the violation or the user asks for them ({@link Timeline#unfolded}).
 */
final class StoreProtocol extends PaxosProtocol {
  /** The characters shown of a value: enough for an append that was applied twice. */
  private static final int MAX_VALUE_LENGTH = 10;

  private final boolean canHidePaxos;
  private final boolean hidesPaxos;

  StoreProtocol(Timeline run) {
    super(run);
    this.canHidePaxos =
        !run.where(event -> event instanceof TraceEvent.Call call && call.isStores()).isEmpty()
            && Findings.mainViolation(run.trace()).filter(this::isProvedByPeers).isEmpty();
    this.hidesPaxos = canHidePaxos && !run.isUnfolded();
  }

  /** True if messages between peers prove the violation. */
  private boolean isProvedByPeers(Finding finding) {
    List<Integer> proof = finding.marks().isEmpty() ? finding.evidence() : finding.marks();
    Stream<Integer> ids = Stream.concat(proof.stream(), Stream.of(finding.at()));
    Stream<Integer> indexes = ids.map(run::indexOf).filter(index -> index >= 0);
    return indexes.map(run::phase).anyMatch(phase -> phase != null && phase != Phase.OTHER);
  }

  @Override
  public Relevance relevance() {
    return new StoreRelevance(run, hidesPaxos);
  }

  @Override
  public StateTable stateTable(int instance, int index) {
    if (!hidesPaxos) {
      return new StateTable.Votes(run, instance);
    }
    boolean showsKey = Findings.concernsResults(run.trace());
    return new StateTable.Keys(run, showsKey ? List.of(ObjectHistory.of(run).name()) : List.of());
  }

  @Override
  public Map<String, String> summary(int index, int lane, int instance) {
    Map<String, String> summary = new LinkedHashMap<>();
    ServerStores stores = ServerStores.of(run);
    stores
        .at(index, lane)
        .forEach((key, value) -> summary.put(key + " =", stores.quoted(value, MAX_VALUE_LENGTH)));
    return summary;
  }

  @Override
  public Optional<String> hiddenMessagesName() {
    return canHidePaxos ? Optional.of("Paxos") : Optional.empty();
  }

  @Override
  public String objectLabel(String name) {
    return Wording.key(name);
  }
}
