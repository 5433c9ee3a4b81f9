package kv.reference;

import java.util.List;
import java.util.Optional;
import kv.api.Answer;
import kv.api.Operation;
import kv.api.Operation.Kind;
import kv.api.Store;
import paxoslab.api.Env;

/** The reference client. It tries the servers in turn. */
public class StoreClient implements Store {
  private final List<String> servers;
  private final int me;
  private final Env env;
  private int operations;
  private int server;

  public StoreClient(List<String> servers, int me, Env env) {
    this.servers = servers;
    this.me = me;
    this.env = env;
  }

  @Override
  public String get(String key) {
    return perform(Kind.GET, key, "");
  }

  @Override
  public void put(String key, String value) {
    perform(Kind.PUT, key, value);
  }

  @Override
  public String append(String key, String value) {
    return perform(Kind.APPEND, key, value);
  }

  private String perform(Kind kind, String key, String value) {
    Operation operation = new Operation(me, ++operations, kind, key, value);
    while (true) {
      Optional<Answer> answer = env.call(servers.get(server), operation).await();
      if (answer.isPresent() && answer.get().ok()) {
        return answer.get().value();
      }
      server = (server + 1) % servers.size();
    }
  }
}
