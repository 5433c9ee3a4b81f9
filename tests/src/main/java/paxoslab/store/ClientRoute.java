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
  private final int serverCount;

  /** The receivers of the current request since it last went to the right server. */
  private final List<Integer> misses = new ArrayList<>();

  private @Nullable Request<?> currentRequest;

  ClientRoute(int client, int server, int serverCount) {
    this.client = client;
    this.server = server;
    this.serverCount = serverCount;
  }

  @Override
  public Verdict judge(Message message, Choices choices) {
    if (message.reply() || message.from() != client || !Messages.isOfStore(message.request())) {
      return Verdict.PASS;
    }
    if (message.to() == server || !message.request().equals(currentRequest)) {
      misses.clear();
      currentRequest = message.request();
    }
    if (message.to() == server) {
      return Verdict.PASS;
    }
    misses.add(message.to());
    boolean missedWholeRound = misses.size() >= serverCount && Set.copyOf(misses).size() > 1;
    // Recorded as a choice of the run, so that a replay makes the same decision.
    return choices.happensIf("detour", message, missedWholeRound) ? Verdict.PASS : Verdict.DROP;
  }
}
