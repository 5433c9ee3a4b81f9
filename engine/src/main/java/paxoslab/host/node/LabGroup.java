package paxoslab.host.node;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Env;
import paxoslab.api.Group;
import paxoslab.api.Replicated;
import paxoslab.api.StateMachine;
import paxoslab.solution.Solution.LoadedPeer;

/**
 * Replicates a state machine with the student's solution of a consensus lab, such as Raft, whose
 * clients send a string and receive a string.
 *
 * <p>Each command is encoded as a string, and the student's own client submits it. A consensus
 * server that accepts any state machine gets this one ({@link MachineReplication}). A server that
 * only replicates an append-only string works too ({@link LogReplication}).
 */
final class LabGroup implements Group {
  /** One way to keep this server's state machine in step with its group. */
  sealed interface Replication permits MachineReplication, LogReplication {
    /** Returns a command's encoded result, once this server's state machine has applied it. */
    String submit(String command);

    /** Waits until the state machine has applied all commands that were complete at the call. */
    void catchUp();

    /** Sees each request for the consensus server before that handles it. */
    void onRequest(Object request);
  }

  private record Running(LabObject server, Replication replication) {}

  private final LoadedPeer loaded;
  private final List<String> servers;
  private final int me;
  private final NodeEnv env;
  private final boolean hasOtherGroups;

  private @Nullable StringStateMachine machine;
  private @Nullable Running running;

  LabGroup(LoadedPeer loaded, List<String> servers, int me, NodeEnv env, boolean hasOtherGroups) {
    this.hasOtherGroups = hasOtherGroups;
    this.loaded = loaded;
    this.servers = servers;
    this.me = me;
    this.env = env;
  }

  @Override
  @SuppressWarnings({"unchecked", "NullAway"}) // apply may return null
  public <C, A, S> Replicated<C, A> replicate(StateMachine<C, A, S> studentMachine) {
    StringStateMachine stringMachine =
        new StringStateMachine(
            CheckedStateMachines.wrap(machine, studentMachine, env),
            loaded.loader(),
            loaded.kit().apiPackage(),
            env);
    machine = stringMachine;
    running = start(stringMachine);
    Replication replication = running.replication();
    return new Replicated<>() {
      @Override
      public A submit(C command) {
        return (A) stringMachine.decode(replication.submit(stringMachine.encode(command)));
      }

      @Override
      public void catchUp() {
        replication.catchUp();
      }
    };
  }

  /** Constructs the student's consensus server, with the state machine if it takes one. */
  private Running start(StringStateMachine stringMachine) {
    Class<?> type = loaded.peerClass();
    Class<?> api = loaded.named(loaded.kit().below().getFirst().type().replace('/', '.'));
    Class<?>[] withMachine = {List.class, int.class, StateMachine.class, Env.class};
    Class<?>[] withoutMachine = {List.class, int.class, Env.class};
    Env peerEnv = env.withFolder("peer");
    LogClients clients = new LogClients(loaded, servers, me, env);
    if (NodeFactory.hasConstructor(type, withMachine)) {
      Object student =
          NodeFactory.construct(type, withMachine, servers, me, stringMachine, peerEnv);
      return new Running(
          new LabObject(student, api),
          new MachineReplication(stringMachine, clients, env, hasOtherGroups));
    }
    Object student = NodeFactory.construct(type, withoutMachine, servers, me, peerEnv);
    LogReplication log = new LogReplication(stringMachine, clients, me, env);
    log.start();
    return new Running(new LabObject(student, api), log);
  }

  /** True if the request is for the consensus lab's server. */
  boolean handles(Object request) {
    return running != null && running.server().handles(request);
  }

  /** That server's reply, or null if it returned null. */
  @Nullable Record handle(Object request) {
    Running started = Objects.requireNonNull(running, "replicate comes first");
    started.replication().onRequest(request);
    return started.server().handle(request);
  }
}
