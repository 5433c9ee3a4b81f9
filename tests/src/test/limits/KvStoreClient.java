package paxoslab.student;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import paxoslab.api.AppendArgs;
import paxoslab.api.AppendReply;
import paxoslab.api.Env;
import paxoslab.api.GetArgs;
import paxoslab.api.GetReply;
import paxoslab.api.KvClient;
import paxoslab.api.KvResult;
import paxoslab.api.PutArgs;
import paxoslab.api.PutReply;
import paxoslab.api.Request;

/** A client that pauses before it tries the next server. */
public final class KvStoreClient implements KvClient {
  /** 13.1: an operation may take 10 s, in which the client may have to try five servers. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final List<String> servers;
  private final String clientId;
  private final Env env;
  private long opId;
  private int server;

  public KvStoreClient(List<String> servers, String clientId, Env env) {
    this.servers = servers;
    this.clientId = clientId;
    this.env = env;
  }

  private <R> R call(Request<R> request, Function<R, KvResult> result) {
    while (true) {
      Optional<R> reply = env.call(servers.get(server), request).await();
      if (reply.isPresent() && result.apply(reply.get()) == KvResult.DONE) {
        return reply.get();
      }
      server = (server + 1) % servers.size();
      env.sleep(PAUSE);
    }
  }

  @Override
  public String get(String key) {
    return call(new GetArgs(key, clientId, ++opId), GetReply::result).value();
  }

  @Override
  public void put(String key, String value) {
    call(new PutArgs(key, value, clientId, ++opId), PutReply::result);
  }

  @Override
  public void append(String key, String value) {
    call(new AppendArgs(key, value, clientId, ++opId), AppendReply::result);
  }
}
