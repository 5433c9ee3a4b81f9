package paxoslab.visualizer.playback.protocol;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.ServerStores;
import paxoslab.visualizer.playback.state.StateTable;

/**
 * Supplies the visualizer with state and labels for a key-value store on Paxos. The client
 * operations usually explain the run, so each server's log stands for its Paxos messages.
 */
final class StoreProtocol extends PaxosProtocol {
  /** The characters shown of a value: enough for an append that was applied twice. */
  private static final int MAX_VALUE_LENGTH = 10;

  StoreProtocol(Timeline run) {
    super(run);
  }

  @Override
  public Relevance relevance() {
    return new StoreRelevance(run);
  }

  @Override
  public StateTable stateTable(int instance, int index) {
    return new StateTable.Votes(run, TraceEvent.NONE);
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
    return Optional.of("Paxos");
  }

  @Override
  public String objectLabel(String name) {
    return Wording.key(name);
  }
}
