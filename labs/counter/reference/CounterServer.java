package counter.reference;

import counter.api.AddArgs;
import counter.api.AddReply;
import counter.api.Counter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.api.Env;

/**
 * The reference server. A client runs one operation at a time, so the server needs to remember only
 * each client's latest operation.
 */
public class CounterServer implements Counter {
  private record Done(int opId, AddReply reply) {}

  private final Map<Integer, Done> latest = new HashMap<>();
  private int sum;

  public CounterServer(List<String> servers, int me, Env env) {}

  @Override
  public AddReply add(AddArgs args) {
    Done done = latest.get(args.clientId());
    if (done == null || args.opId() > done.opId()) {
      sum += args.by();
      done = new Done(args.opId(), new AddReply(sum));
      latest.put(args.clientId(), done);
    }
    // For an older operation this reply is wrong, but the client no longer waits for it.
    return done.reply();
  }
}
