package paxoslab.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Request;
import paxoslab.sim.Choices;
import paxoslab.sim.Message;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;
import paxoslab.wire.Messages;

/**
 * Drops a client's requests to all servers but one. A client that tries servers in turn finds that
 * one within a round. One that picks them at random may miss it for any length of time, so after a
 * round of misses its request reaches any server.
 */
final class ClientRoute implements Rule {
  private final int client;
  private final int server;
  private final int servers;

  /** The receivers of the current request since it last went to the right server. */
  private final List<Integer> misses = new ArrayList<>();

  private @Nullable Request<?> current;

  ClientRoute(int client, int server, int servers) {
    this.client = client;
    this.server = server;
    this.servers = servers;
  }

  @Override
  public Verdict judge(Message m, Choices choices) {
    if (m.reply() || m.from() != client || !Messages.isOfStore(m.request())) {
      return Verdict.PASS;
    }
    if (m.to() == server || !m.request().equals(current)) {
      misses.clear();
      current = m.request();
    }
    if (m.to() == server) {
      return Verdict.PASS;
    }
    misses.add(m.to());
    boolean unlucky = misses.size() >= servers && Set.copyOf(misses).size() > 1;
    return choices.happensIf("detour", m, unlucky) ? Verdict.PASS : Verdict.DROP;
  }
}
