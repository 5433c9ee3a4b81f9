package paxoslab.student;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import paxoslab.api.*;

public class KvStoreClient implements KvClient {
  private final List<String> servers;
  private final String clientId;
  private final Env env;
  private long opId = 0;
  private int server = 0;

  public KvStoreClient(List<String> servers, String clientId, Env env) {
    this.servers = servers;
    this.clientId = clientId;
    this.env = env;
  }

  @Override
  public String get(String key) {
    return send(new GetArgs(key, clientId, ++opId), r -> r.result() == KvResult.DONE).value();
  }

  @Override
  public void put(String key, String value) {
    send(new PutArgs(key, value, clientId, ++opId), r -> r.result() == KvResult.DONE);
  }

  @Override
  public void append(String key, String value) {
    send(new AppendArgs(key, value, clientId, ++opId), r -> r.result() == KvResult.DONE);
  }

  private <R> R send(Request<R> request, Predicate<R> done) {
    while (true) {
      Optional<R> reply = env.call(servers.get(server), request).await();
      if (reply.isPresent() && done.test(reply.get())) {
        return reply.get();
      }
      server = (server + 1) % servers.size();
      env.sleep(Duration.ofMillis(20));
    }
  }
}
