package paxoslab.student.design;

import design.api.Store;
import java.time.Duration;
import java.util.*;
import paxoslab.api.Env;

public class StoreClient implements Store {
  private final List<String> servers;
  private final int me;
  private final Env env;
  private int opId, at;

  public StoreClient(List<String> servers, int me, Env env) {
    this.servers = servers;
    this.me = me;
    this.env = env;
    at = me % servers.size();
  }

  private String run(String kind, String key, String value) {
    StoreServer.Op op = new StoreServer.Op(me, ++opId, kind, key, value);
    while (true) {
      Optional<StoreServer.Done> r = env.call(servers.get(at), op).await();
      if (r.isPresent() && r.get().ok()) return r.get().value();
      at = (at + 1) % servers.size();
      env.sleep(Duration.ofMillis(50));
    }
  }

  @Override
  public String get(String key) {
    return run("get", key, "");
  }

  @Override
  public void put(String key, String value) {
    run("put", key, value);
  }

  @Override
  public String append(String key, String value) {
    return run("append", key, value);
  }
}
