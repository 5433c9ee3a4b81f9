package paxoslab.host.node;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import paxoslab.api.Env;
import paxoslab.solution.Solution.LoadedPeer;
import paxoslab.solution.SolutionRole;

/** The instances of the student's consensus client through which one server submits entries. */
final class LogClients {
  /**
   * Bounds the operations in flight. While a group is stuck, each retry of the service's clients
   * would add one.
   */
  static final int MAX_CLIENTS = 3;

  private final LoadedPeer loaded;
  private final List<String> servers;
  private final int me;
  private final NodeEnv env;

  /** The idle clients; each client runs one operation at a time. */
  private final Deque<LogClient> idle = new ArrayDeque<>();

  private int clientCount;

  LogClients(LoadedPeer loaded, List<String> servers, int me, NodeEnv env) {
    this.loaded = loaded;
    this.servers = servers;
    this.me = me;
    this.env = env;
  }

  /** Submits one operation through an idle or new client, and waits for its reply. */
  String submit(String operation) {
    LogClient client = idle.isEmpty() ? newClient() : idle.pop();
    String reply = client.submit(operation);
    idle.push(client);
    return reply;
  }

  /** Creates a client with a unique number, also across this server's restarts. */
  private LogClient newClient() {
    SolutionRole role = loaded.kit().below().getLast();
    Class<?> type = loaded.named(role.classNameBeside(loaded.peerClass().getName()));
    Class<?>[] parameters = {List.class, int.class, Env.class};
    int number =
        Math.toIntExact(env.now().toMillis() % 1_000_000) * 1_000 + ++clientCount * 10 + me;
    Class<?> api = loaded.named(role.type().replace('/', '.'));
    return new LogClient(
        env.withFolder("client"),
        clientEnv ->
            new LabObject(
                NodeFactory.construct(type, parameters, servers, number, clientEnv), api));
  }
}
