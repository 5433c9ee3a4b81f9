package paxoslab.student.design;

import design.api.Store;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import paxoslab.api.Env;
import paxoslab.student.design.Protocol.Command;
import paxoslab.student.design.Protocol.Kind;
import paxoslab.student.design.Protocol.Result;

/** Tries the servers in turn, starting with the last known leader. */
public class StoreClient implements Store {
  private static final Duration RETRY_PAUSE = Duration.ofMillis(10);

  private final List<String> servers;
  private final int me;
  private final Env env;
  private long lastOpId;
  private int target;

  public StoreClient(List<String> servers, int me, Env env) {
    this.servers = servers;
    this.me = me;
    this.env = env;
  }

  @Override
  public String get(String key) {
    return run(Kind.GET, key, "");
  }

  @Override
  public void put(String key, String value) {
    run(Kind.PUT, key, value);
  }

  @Override
  public String append(String key, String value) {
    return run(Kind.APPEND, key, value);
  }

  private String run(Kind kind, String key, String value) {
    lastOpId++;
    Command command = new Command(me, lastOpId, kind, key, value);
    while (true) {
      Optional<Result> result = env.call(servers.get(target), command).await().filter(Result::ok);
      if (result.isPresent()) {
        target = result.get().leader();
        return result.get().value();
      }
      target = (target + 1) % servers.size();
      env.sleep(RETRY_PAUSE);
    }
  }
}
