package paxoslab.host.node;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AppendArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.Env;
import paxoslab.api.GetArgs;
import paxoslab.api.Group;
import paxoslab.api.KvClient;
import paxoslab.api.KvService;
import paxoslab.api.Paxos;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PutArgs;
import paxoslab.api.Request;
import paxoslab.api.SeqArgs;
import paxoslab.guard.Unwind;
import paxoslab.host.NodeList;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionRole;
import paxoslab.wire.Messages;

/**
 * The student's objects that live in a host: a peer, a server with its peer, or a client.
 *
 * @param paxos null for a client
 * @param server null except for a server of a store
 * @param client null except for a client of a store
 * @param other null except in a lab other than Paxos, which has this object, and maybe a peer
 * @param below the group that holds this server's peer of another lab; null if it has none
 */
public record StudentObjects(
    @Nullable Paxos paxos,
    @Nullable KvService server,
    @Nullable KvClient client,
    @Nullable LabObject other,
    @Nullable LabGroup below) {

  public StudentObjects(
      @Nullable Paxos paxos,
      @Nullable KvService server,
      @Nullable KvClient client,
      @Nullable LabObject other) {
    this(paxos, server, client, other, null);
  }

  /**
   * Calls the constructors of this node's objects; their exceptions pass through.
   *
   * @param watch wraps the peer for the server that calls it
   * @param batches whether the waiting commands of a group on Paxos share an instance
   */
  public static StudentObjects of(
      Solution.LoadedPeer loaded,
      NodeList cast,
      int me,
      NodeEnv env,
      UnaryOperator<Paxos> watch,
      boolean batches) {
    List<String> names = cast.names();
    if (!loaded.kit().isPaxos()) {
      return ofLab(loaded, names, me, env, watch, batches);
    } else if (cast.isClient(me)) {
      Class<?>[] parameters = {List.class, String.class, Env.class};
      String id = cast.name(me);
      Object client = construct(loaded.clientClass(), parameters, names, id, env);
      return new StudentObjects(null, null, (KvClient) client, null);
    }
    Class<?>[] parameters = {List.class, int.class, Env.class};
    Paxos paxos = (Paxos) construct(loaded.peerClass(), parameters, names, me, env);
    if (!cast.isStore()) {
      return new StudentObjects(paxos, null, null, null);
    }
    Class<?>[] withPeer = {List.class, int.class, Paxos.class, Env.class};
    Object server = construct(loaded.serverClass(), withPeer, names, me, watch.apply(paxos), env);
    return new StudentObjects(paxos, (KvService) server, null, null);
  }

  private static StudentObjects ofLab(
      Solution.LoadedPeer loaded,
      List<String> servers,
      int me,
      NodeEnv env,
      UnaryOperator<Paxos> watch,
      boolean batches) {
    SolutionRole role = loaded.kit().role(me, servers.size());
    Class<?> type = loaded.named(role.type().replace('/', '.'));
    int index = me < servers.size() ? me : me - servers.size();
    Class<?>[] parameters = {List.class, int.class, Env.class};
    if (!role.hasPeers()) {
      Object student = construct(loaded.classOf(role), parameters, servers, index, env);
      return new StudentObjects(null, null, null, new LabObject(student, type));
    }
    return replicated(loaded, role, servers, me, env, watch, batches);
  }

  /** A server that has replicas: they agree by Paxos, or by the servers of another lab. */
  private static StudentObjects replicated(
      Solution.LoadedPeer loaded,
      SolutionRole role,
      List<String> servers,
      int me,
      NodeEnv env,
      UnaryOperator<Paxos> watch,
      boolean batches) {
    List<Integer> nodes =
        loaded.kit().groups(servers.size()).stream()
            .filter(group -> group.contains(me))
            .findFirst()
            .orElseThrow();
    List<String> replicas = nodes.stream().map(servers::get).toList();
    int place = nodes.indexOf(me);
    boolean wantsGroup = has(loaded.classOf(role), List.class, int.class, Group.class, Env.class);
    Paxos paxos = null;
    LabGroup base = null;
    Object log;
    if (loaded.kit().below().isEmpty()) {
      Class<?>[] parameters = {List.class, int.class, Env.class};
      Env ofPeer = env.withFolder("peer");
      paxos = (Paxos) construct(loaded.peerClass(), parameters, replicas, place, ofPeer);
      Paxos watched = watch.apply(paxos);
      log =
          wantsGroup
              ? new PaxosGroup(watched, servers.get(me), env.withFolder("group"), batches)
              : watched;
    } else {
      boolean hasOtherGroups = loaded.kit().groups(servers.size()).size() > 1;
      base = new LabGroup(loaded, replicas, place, env, hasOtherGroups);
      log = wantsGroup ? base : new GroupLog(base, replicas.size(), place, env);
    }
    Class<?> third = wantsGroup ? Group.class : Paxos.class;
    Class<?>[] parameters = {List.class, int.class, third, Env.class};
    Env own = env.withFolder("server");
    Object student = construct(loaded.classOf(role), parameters, servers, me, log, own);
    Class<?> type = loaded.named(role.type().replace('/', '.'));
    return new StudentObjects(paxos, null, null, new LabObject(student, type), base);
  }

  /** The check of a server's state machine; empty if its role or its constructor has no group. */
  public static Optional<Twins> twins(
      Solution.LoadedPeer loaded, NodeList cast, int me, NodeEnv env) {
    if (!loaded.kit().needsPeers() || loaded.kit().isPaxos()) {
      return Optional.empty();
    }
    Class<?> server = loaded.classOf(loaded.kit().role(me, cast.names().size()));
    return has(server, List.class, int.class, Group.class, Env.class)
        ? Optional.of(
            new Twins(
                () -> SpareServer.machineOf(server, cast.names(), me, env), loaded.loader(), env))
        : Optional.empty();
  }

  /** True if a class has a constructor with these parameters. */
  static boolean has(Class<?> type, Class<?>... parameters) {
    return Stream.of(type.getDeclaredConstructors())
        .anyMatch(one -> Arrays.equals(one.getParameterTypes(), parameters));
  }

  static Object construct(Class<?> type, Class<?>[] parameters, Object... arguments) {
    try {
      Constructor<?> constructor = type.getDeclaredConstructor(parameters);
      constructor.setAccessible(true);
      return constructor.newInstance(arguments);
    } catch (InvocationTargetException e) {
      throw Unwind.passOn(Objects.requireNonNull(e.getCause(), "what the constructor threw"));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type.getSimpleName() + " can't be constructed", e);
    }
  }

  /** The roots from which everything in a server's fields is reachable. */
  public List<Object> roots() {
    Object student = other == null ? server : other.student();
    return Stream.<@Nullable Object>of(student, paxos, below).filter(Objects::nonNull).toList();
  }

  public Paxos peer() {
    return Objects.requireNonNull(paxos, "a client has no peer");
  }

  /** The handler's reply, or null if it returned null. */
  public @Nullable Record handle(Object request) {
    if (below != null && below.handles(request)) {
      return below.handle(request);
    } else if (other != null && (paxos == null || Messages.isOfStore((Request<?>) request))) {
      return other.handle(request);
    } else if (request instanceof PrepareArgs p) {
      return peer().prepare(p);
    } else if (request instanceof AcceptArgs a) {
      return peer().accept(a);
    } else if (request instanceof ChooseArgs c) {
      return peer().choose(c);
    } else if (request instanceof SeqArgs s) {
      return peer().updateDoneSeqs(s);
    }
    KvService service = Objects.requireNonNull(server, "only a server is asked for keys");
    if (request instanceof GetArgs g) {
      return service.get(g);
    } else if (request instanceof PutArgs p) {
      return service.put(p);
    }
    return service.append((AppendArgs) request);
  }

  /** Runs a client's operation and returns its result; null if it has none. */
  public @Nullable Object operate(String op, String key, List<@Nullable Object> others) {
    if (other != null) {
      List<@Nullable Object> arguments = new ArrayList<>(key.isEmpty() ? List.of() : List.of(key));
      arguments.addAll(others);
      return other.operate(op, arguments);
    }
    KvClient asked = Objects.requireNonNull(client, "only a client is asked to do something");
    switch (op) {
      case "get" -> {
        return String.valueOf(asked.get(key));
      }
      case "put" -> asked.put(key, (String) others.get(0));
      default -> asked.append(key, (String) others.get(0));
    }
    return null;
  }

  public void kill() {
    if (server != null) {
      server.kill();
    }
    if (paxos != null) {
      paxos.kill();
    }
  }
}
