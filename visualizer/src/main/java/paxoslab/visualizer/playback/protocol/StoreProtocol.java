package paxoslab.visualizer.playback.protocol;

import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.StateTable;

/**
 * Supplies the visualizer with state and labels for a key-value store on Paxos. The client
 * operations usually explain the run, so each server's log stands for its Paxos messages.
 */
final class StoreProtocol extends PaxosProtocol {

  StoreProtocol(Timeline run) {
    super(run);
  }

  @Override
  public Relevance relevance() {
    return new StoreRelevance(run);
  }

  @Override
  public StateTable stateTable(int instance, int index) {
    return new StateTable.Promises(run, TraceEvent.NONE);
  }

  @Override
  public String objectLabel(String name) {
    return Wording.key(name);
  }

  @Override
  public boolean omitsIdleServers() {
    return true;
  }
}
