package paxoslab.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.apache.commons.io.function.Uncheck;
import org.jspecify.annotations.Nullable;
import paxoslab.host.CarrierPool;
import paxoslab.host.Conductor;
import paxoslab.host.Cue;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.host.Stage;
import paxoslab.host.Stimulus;
import paxoslab.host.StuckTaskException;
import paxoslab.host.local.LocalHost;
import paxoslab.solution.Solution;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent.Why;
import paxoslab.wire.Value;

/**
 * The event loop of one server's process in a run of real processes. It takes the place of the
 * simulator, and leaves the sockets to a {@link Transport}.
 *
 * <p>The student's code runs in {@link Host}s: one for the server, and one for each client that
 * executes the operations requested at this process. The {@link Stage} runs one <i>turn</i> at a
 * time, by calling back into this class, which is its {@link Conductor}:
 *
 * <ol>
 *   <li>{@link #next} picks a stimulus (an input, such as a message or a timer), from its {@link
 *       ActionQueue}.
 *   <li>A host handles the stimulus, and returns its effects.
 *   <li>{@link #ended} logs the turn, and only then executes the effects, such as sending messages.
 * </ol>
 *
 * <p>Only one thread may call {@link #run}; any thread may call the methods for outside input.
 */
final class Reactor implements Conductor {
  /** The most concurrent operations in this process; each client executes one. */
  static final int MAX_CLIENTS = 16;

  /** A disk sync takes as long as in the tests, so that a peer can be killed during one. */
  private static final long SYNC_MICROS = 2_000;

  /** The delivery number of a request in transit, which the receiver replaces by its own. */
  private static final int UNNUMBERED = 0;

  /** Carries messages to the servers' processes. It may lose or delay them. */
  interface Transport {
    /** Sends a message to a server, without blocking. */
    void send(int to, Envelope envelope);
  }

  private final Stage stage = new Stage(poolThatShowsOutput());
  private final Solution solution;

  /** Identifies the server and its current life, which lasts until it loses its memory. */
  private final Incarnation incarnation;

  private final TurnFile.Sink log;
  private final LongSupplier clock;
  private final Transport transport;

  /** Timers and RPC timeouts, and input from any thread: messages and users' requests. */
  private final ActionQueue<Action> actions;

  /** The server and the clients, by host number. */
  private final Map<Integer, HostState> hostStates = new HashMap<>();

  private final HostState server;
  private int nextClient = Incarnation.SERVER_HOST + 1;
  private final ArrayDeque<HostState> idleClients = new ArrayDeque<>();
  private final AtomicInteger pendingOperations = new AtomicInteger();

  /** The latest status of each Paxos instance that the server's host was asked to watch. */
  private final Map<Integer, Effect.StatusIs> statuses = new HashMap<>();

  /** The time of the current turn, in microseconds. */
  private long now;

  /** The input of the current or latest turn; null before the first. */
  private @Nullable TurnInput currentInput;

  /** The failure of the student's code, which ends the loop. */
  private Effect.@Nullable Fault fault;

  /** Work for the loop. It returns the input for a turn, or null if no turn is needed. */
  private interface Action {
    @Nullable TurnInput perform() throws IOException;
  }

  /** A stimulus for a host, and the RPC that it belongs to, if any. */
  private record TurnInput(HostState to, Stimulus stimulus, @Nullable CallId call) {
    /** A stimulus that belongs to no RPC. */
    TurnInput(HostState to, Stimulus stimulus) {
      this(to, stimulus, /* call= */ null);
    }
  }

  /** A host in this process, with its pending calls, timers and requests. */
  private static final class HostState {
    private final int number;
    private final Host host;

    // The numbers of the RPCs that await a reply, and of the timers that haven't fired.
    private final Set<Integer> pendingCalls = new HashSet<>();
    private final Set<Integer> pendingTimers = new HashSet<>();

    /** The requests that the host has yet to reply to, by the number of their delivery. */
    private final Map<Integer, CallId> unansweredRequests = new HashMap<>();

    private int nextDelivery;
    private int operationCount;

    /** Receives the result of a client's current operation. */
    private @Nullable CompletableFuture<String> result;

    HostState(int number, Host host) {
      this.number = number;
      this.host = host;
    }
  }

  /**
   * Creates the event loop; the server starts in {@link #run}.
   *
   * @param log receives each turn and each dropped message
   * @param clock microseconds since the run began; the same for all processes of the run
   * @param transport carries messages to other processes
   */
  Reactor(
      Solution solution,
      Incarnation incarnation,
      TurnFile.Sink log,
      LongSupplier clock,
      Transport transport) {
    this.solution = solution;
    this.incarnation = incarnation;
    this.log = log;
    this.clock = clock;
    this.actions = new ActionQueue<>(clock);
    this.transport = transport;
    this.server = createHost(Incarnation.SERVER_HOST);
  }

  /** Restores the server's state by replaying the turns of an earlier process. */
  TurnReplay.Outcome restore(TurnFile.Reader earlierLog) throws IOException {
    TurnReplay replay = new TurnReplay(this, earlierLog);
    drive(replay);
    replay.inFlight().forEach(this::receive);
    return replay.outcome();
  }

  /**
   * Runs until the student's code fails, and returns the failure. The server gets its first
   * stimulus, unless its state was restored by a replay.
   *
   * @throws IOException if the turns can't be written
   */
  Effect.Fault run() throws IOException {
    if (currentInput == null) {
      // This runs before everything that is already posted.
      schedule(0, () -> toServer(incarnation.firstStimulus()));
    }
    return drive(this).orElseThrow();
  }

  /** Runs turns until the conductor has no more, and returns the student's failure, if any. */
  private Optional<Effect.Fault> drive(Conductor conductor) throws IOException {
    try {
      stage.run(conductor);
      return Optional.ofNullable(fault);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } catch (StuckTaskException e) {
      return Optional.of(e.why());
    }
  }

  // ---- outside input ----

  /** Queues a message from another process. */
  void receive(Envelope envelope) {
    actions.post(() -> route(envelope));
  }

  /** Records that a message was dropped. */
  void recordDrop(Envelope envelope, Why why) {
    try {
      log.write(new TurnFile.Dropped(clock.getAsLong(), envelope.call(), envelope.isReply(), why));
    } catch (IOException e) {
      // Rethrow in the event loop, so that the process stops.
      actions.post(() -> {
        throw e;
      });
    }
  }

  /**
   * Queues an operation for a client.
   *
   * @param value the value to put or append; null for a get
   * @return the future result: the value read, or "" for a write; empty if {@link #MAX_CLIENTS} are
   *     busy
   */
  Optional<CompletableFuture<String>> submit(Stimulus.Op op, String key, @Nullable String value) {
    if (pendingOperations.incrementAndGet() > MAX_CLIENTS) {
      pendingOperations.decrementAndGet();
      return Optional.empty();
    }
    CompletableFuture<String> result = new CompletableFuture<>();
    actions.post(() -> assignToClient(op, key, value, result));
    return Optional.of(result);
  }

  /** Starts an instance at this process's peer. */
  void start(int seq, String value) {
    actions.post(() -> toServer(new Stimulus.Watch(seq)));
    actions.post(() -> toServer(new Stimulus.Start(seq, new Value.Text(value))));
  }

  /** Asks this process's peer for the status of an instance. */
  CompletableFuture<Effect.StatusIs> status(int seq) {
    CompletableFuture<Effect.StatusIs> result = new CompletableFuture<>();
    // Watch makes the host report the status, which the second action then reads.
    actions.post(() -> toServer(new Stimulus.Watch(seq)));
    actions.post(() -> {
      result.complete(Objects.requireNonNull(statuses.get(seq), "a watched instance"));
      return null;
    });
    return result;
  }

  // ---- the event loop ----

  @Override
  public @Nullable Cue next() {
    try {
      TurnInput input = null;
      while (input == null && fault == null) {
        input = awaitAction().perform();
      }
      return input == null || fault != null ? null : beginTurn(input);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Prepares a recorded turn of the server for replay. */
  Cue replayTurn(TurnFile.Turn recorded) {
    now = recorded.t();
    return beginTurn(new TurnInput(server, recorded.stimulus(), recorded.call()));
  }

  /** Prepares a stimulus for a host, and updates the host's pending calls, timers and requests. */
  private Cue beginTurn(TurnInput input) {
    currentInput = input;
    HostState to = input.to;
    if (input.stimulus instanceof Stimulus.Deliver deliver) {
      to.unansweredRequests.put(deliver.delivery(), Objects.requireNonNull(input.call));
      to.nextDelivery = deliver.delivery() + 1;
    } else if (input.stimulus instanceof Stimulus.TimerFired fired) {
      to.pendingTimers.remove(fired.timer());
    } else if (input.call != null) {
      // The stimulus is an RPC's reply or timeout.
      to.pendingCalls.remove(input.call.number());
    }
    return new Cue(to.host, now, input.stimulus);
  }

  private Action awaitAction() {
    Action action = actions.take();
    now = Math.max(now, clock.getAsLong());
    return action;
  }

  private void schedule(long delayMicros, Action action) {
    actions.schedule(now + delayMicros, action);
  }

  private TurnInput toServer(Stimulus stimulus) {
    return new TurnInput(server, stimulus);
  }

  private HostState createHost(int number) {
    Host host =
        new LocalHost(
            stage,
            solution,
            incarnation.knownNodes(number),
            incarnation.nodeIndex(number),
            incarnation.seed() + number);
    HostState state = new HostState(number, host);
    hostStates.put(number, state);
    return state;
  }

  /** Reserves the number of an earlier process's client, so that its id isn't reused. */
  void reserveClient(int client) {
    nextClient = Math.max(nextClient, client + 1);
  }

  /** Gives an operation to an idle client. If there is none, creates one and tries again. */
  private TurnInput assignToClient(
      Stimulus.Op op, String key, @Nullable String value, CompletableFuture<String> result) {
    HostState client = idleClients.poll();
    if (client == null) {
      HostState newClient = createHost(nextClient++);
      idleClients.add(newClient);
      schedule(0, () -> assignToClient(op, key, value, result));
      return new TurnInput(newClient, new Stimulus.Created());
    }
    client.result = result;
    return new TurnInput(client, Stimulus.Invoke.of(client.operationCount++, op, key, value));
  }

  /**
   * Addresses a request to the server, and a reply to its caller. Drops a reply, and returns null,
   * if the caller is gone or no longer waits.
   */
  private @Nullable TurnInput route(Envelope envelope) {
    CallId call = envelope.call();
    if (envelope.stimulus() instanceof Stimulus.Deliver deliver) {
      return new TurnInput(
          server, new Stimulus.Deliver(server.nextDelivery, deliver.request()), call);
    }
    HostState caller =
        call.incarnation() == incarnation.number() ? hostStates.get(call.host()) : null;
    if (caller == null || !caller.pendingCalls.contains(call.number())) {
      recordDrop(envelope, caller == null ? Why.DEAD : Why.LATE);
      return null;
    }
    return new TurnInput(caller, envelope.stimulus(), call);
  }

  // ---- a turn's effects ----

  @Override
  public void ended(Host host, List<Effect> effects) {
    TurnInput turn = Objects.requireNonNull(currentInput, "a turn has a stimulus");
    Uncheck.accept(
        log::write, new TurnFile.Turn(now, turn.to.number, turn.call, turn.stimulus, effects));
    executeEffects(effects, this::send);
  }

  boolean isLocal(int server) {
    return server == incarnation.node();
  }

  private void send(int to, Envelope envelope) {
    if (isLocal(to)) {
      // Queue it, so that a chain of messages to itself can't starve other input.
      receive(envelope);
    } else {
      transport.send(to, envelope);
    }
  }

  /** Returns the threads for the student's code, set up not to suppress what it prints. */
  private static CarrierPool poolThatShowsOutput() {
    CarrierPool pool = new CarrierPool();
    pool.quiet(false);
    return pool;
  }

  /** Executes the effects of the latest turn, sending its messages through the given transport. */
  void executeEffects(List<Effect> effects, Transport sender) {
    HostState from = Objects.requireNonNull(currentInput, "a turn has a stimulus").to;
    for (Effect effect : effects) {
      executeEffect(from, effect, sender);
    }
  }

  private void executeEffect(HostState from, Effect effect, Transport sender) {
    switch (effect) {
      case Effect.SendRequest request -> sendRequest(from, request, sender);
      case Effect.SendReply reply -> sendReply(from, reply, sender);
      case Effect.SetTimer(int timer, long micros) -> setTimer(from, timer, micros);
      // The log already holds the written data, so a sync only takes time.
      case Effect.DiskSync(int timer, _) -> setTimer(from, timer, SYNC_MICROS);
      case Effect.StatusIs status -> statuses.put(status.seq(), status);
      case Effect.Completed completed -> completeOperation(from, completed);
      case Effect.Fault failure -> fault = failure;
      case Effect.DiskWrite _,
          Effect.NumberIs _,
          Effect.PeerCalled _,
          Effect.LogLine _,
          Effect.StrayValue _ -> {
        // These are only logged.
      }
      case Effect.DiskRead _,
          Effect.Stopped _,
          Effect.Located _,
          Effect.Passed _,
          Effect.Holds _,
          Effect.MemorySize _ -> {
        // These answer probes and audits, which a real run doesn't make.
      }
    }
  }

  private void sendRequest(HostState from, Effect.SendRequest send, Transport sender) {
    CallId call = new CallId(incarnation.node(), incarnation.number(), from.number, send.call());
    from.pendingCalls.add(send.call());
    TurnInput noReply = new TurnInput(from, new Stimulus.NoReply(send.call()), call);
    schedule(
        Header.RPC_TIMEOUT_MICROS, () -> from.pendingCalls.contains(send.call()) ? noReply : null);
    sender.send(send.to(), new Envelope(call, new Stimulus.Deliver(UNNUMBERED, send.request())));
  }

  private static void sendReply(HostState from, Effect.SendReply send, Transport sender) {
    CallId call = Objects.requireNonNull(from.unansweredRequests.remove(send.delivery()));
    sender.send(
        call.node(), new Envelope(call, new Stimulus.ReplyArrived(call.number(), send.reply())));
  }

  private void completeOperation(HostState client, Effect.Completed completed) {
    Objects.requireNonNull(client.result, "one operation at a time")
        .complete(completed.value() instanceof Value.Text(String text) ? text : "");
    idleClients.add(client);
    pendingOperations.decrementAndGet();
  }

  private void setTimer(HostState owner, int timer, long micros) {
    owner.pendingTimers.add(timer);
    TurnInput fired = new TurnInput(owner, new Stimulus.TimerFired(timer));
    schedule(micros, () -> owner.pendingTimers.contains(timer) ? fired : null);
  }
}
