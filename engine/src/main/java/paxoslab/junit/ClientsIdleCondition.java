package paxoslab.junit;

import java.util.Comparator;
import java.util.List;
import paxoslab.scenario.WaitCondition;

/**
 * A wait condition that holds once the given clients are idle. Each operation gets the full time
 * limit, however long its client's earlier operations took.
 */
final class ClientsIdleCondition implements WaitCondition {
  private final List<? extends ServiceClient<?>> clients;

  ClientsIdleCondition(List<? extends ServiceClient<?>> clients) {
    this.clients = List.copyOf(clients);
  }

  @Override
  public boolean getAsBoolean() {
    for (ServiceClient<?> client : clients) {
      if (!client.isFree()) {
        return false;
      }
    }
    return true;
  }

  @Override
  public String missing() {
    ServiceClient<?> slowest = slowestClient();
    return "%s's %s is still not complete".formatted(slowest, slowest.describeCurrentOperation());
  }

  @Override
  public long since() {
    return getAsBoolean() ? 0 : slowestClient().calledMicros();
  }

  @Override
  public int node() {
    return slowestClient().node;
  }

  /** The client whose operation has taken longest. */
  private ServiceClient<?> slowestClient() {
    return clients.stream()
        .filter(client -> !client.isFree())
        .min(Comparator.comparingLong(ServiceClient::calledMicros))
        .orElseThrow();
  }
}
