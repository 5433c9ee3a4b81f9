package counter.reference;

import counter.api.AddArgs;
import counter.api.AddReply;
import counter.api.Adder;
import java.util.List;
import java.util.Optional;
import paxoslab.api.Env;

/** The reference client. It retries the same request until it gets a reply. */
public class CounterClient implements Adder {
  private final List<String> servers;
  private final int me;
  private final Env env;
  private int operations;

  public CounterClient(List<String> servers, int me, Env env) {
    this.servers = servers;
    this.me = me;
    this.env = env;
  }

  @Override
  public int add(int by) {
    AddArgs request = new AddArgs(me, ++operations, by);
    while (true) {
      Optional<AddReply> reply = env.call(servers.get(0), request).await();
      if (reply.isPresent()) {
        return reply.get().sum();
      }
    }
  }
}
