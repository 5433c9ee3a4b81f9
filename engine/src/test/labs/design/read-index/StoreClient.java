package paxoslab.student.design;

import design.api.Store;
import java.time.Duration;
import java.util.List;
import paxoslab.api.Env;
import paxoslab.student.design.Messages.Kind;
import paxoslab.student.design.Messages.Outcome;
import paxoslab.student.design.Messages.Submit;

/** Follows the servers' hints to the leader, but not twice in a row, since a hint may be stale. */
public class StoreClient implements Store {
  private final List<String> servers;
  private final int me;
  private final Env env;
  private int operations;
  private int leader;
  private int inTurn;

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
    Submit request = new Submit(me, ++operations, kind, key, value);
    boolean hinted = false;
    while (true) {
      Outcome outcome = env.call(servers.get(leader), request).await().orElse(null);
      if (outcome != null && outcome.ok()) {
        return outcome.value();
      }
      hinted = !hinted && outcome != null && outcome.leader() >= 0;
      leader = hinted ? outcome.leader() : ++inTurn % servers.size();
      env.sleep(Duration.ofMillis(hinted ? 0 : 50));
    }
  }
}
