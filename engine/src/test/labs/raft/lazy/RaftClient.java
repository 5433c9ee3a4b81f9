package paxoslab.student.raft;

import java.time.Duration;
import java.util.*;
import paxoslab.api.Env;
import raft.api.*;

public class RaftClient implements Writer {
  private final List<String> servers;
  private final int me;
  private final Env env;
  private int opId, at;

  public RaftClient(List<String> servers, int me, Env env) {
    this.servers = servers;
    this.me = me;
    this.env = env;
  }

  @Override
  public String write(String text) {
    WriteArgs args = new WriteArgs(me, ++opId, text);
    while (true) {
      Optional<WriteReply> r = env.call(servers.get(at), args).await();
      if (r.isPresent() && r.get().ok()) return r.get().text();
      at = (at + 1) % servers.size();
      env.sleep(Duration.ofMillis(100));
    }
  }
}
