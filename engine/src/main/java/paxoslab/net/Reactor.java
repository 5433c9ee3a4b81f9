package paxoslab.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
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
 * The event loop of one server's process, without its sockets. It runs the server and the clients
 * that execute operations requested here. Their hosts get stimuli from outside and from the clock,
 * one at a time, and each turn (a stimulus with its effects) is on disk before its effects go out.
 *
 * <p>Only one thread may call {@link #run}; any thread may call the methods for outside input.
 */
final class Reactor implements Conductor {
  /** The most concurrent operations in this process; each client executes one. */
  static final int MOST_CLIENTS = 16;

  /**
   * The same sync time as in the tests, so that a peer can be killed while it waits for its disk.
   */
  private static final long SYNC_MICROS = 2_000;

  /** Carries messages to the servers' processes. It may lose or delay them. */
  interface Transport {
    /** Sends a message to a server, without blocking. */
    void send(int to, Envelope envelope);
  }

  private final Stage stage = new Stage(showingOutput());
  private final Solution solution;
  private final Incarnation life;
  private final TurnFile.Sink file;
  private final LongSupplier clock;
  private final Transport transport;

  private final BlockingQueue<Step> inbox = new LinkedBlockingQueue<>();
  private final PriorityQueue<Due> agenda =
      new PriorityQueue<>(Comparator.comparingLong(Due::time).thenComparingLong(Due::order));
  private long order;

  private final Map<Integer, HostState> hostStates = new HashMap<>();
  private final HostState server;
  private int nextClient = Incarnation.SERVER + 1;
  private final ArrayDeque<HostState> idle = new ArrayDeque<>();
  private final AtomicInteger busy = new AtomicInteger();
  private final Map<Integer, Effect.StatusIs> statuses = new HashMap<>();

  private long now;
  private @Nullable Input current;
  private Effect.@Nullable Fault fault;

  /** A queued action, which yields a stimulus for a host, or null. */
  private interface Step {
    @Nullable Input happen() throws IOException;
  }

  private record Due(long time, long order, Step step) {}

  private record Input(HostState to, Stimulus stimulus, @Nullable CallId call) {}

  /** A host in this process, with its pending calls, timers and requests. */
  private static final class HostState {
    private final int number;
    private final Host host;
    private final Set<Integer> open = new HashSet<>();
    private final Set<Integer> timers = new HashSet<>();
    private final Map<Integer, CallId> deliveries = new HashMap<>();
    private int nextDelivery;
    private int operations;
    private @Nullable CompletableFuture<String> answer;

    HostState(int number, Host host) {
      this.number = number;
      this.host = host;
    }
  }

  /**
   * Creates the event loop; the server starts in {@link #run}.
   *
   * @param file receives its turns
   * @param clock microseconds since the run began; the same for all processes of the run
   * @param transport carries messages to other processes
   */
  Reactor(
      Solution solution,
      Incarnation life,
      TurnFile.Sink file,
      LongSupplier clock,
      Transport transport) {
    this.solution = solution;
    this.life = life;
    this.file = file;
    this.clock = clock;
    this.transport = transport;
    this.server = createHost(Incarnation.SERVER);
  }

  /** Restores the server's state by replaying the turns of an earlier process. */
  Replay.Outcome restore(TurnFile.Reader before) throws IOException {
    Replay replay = new Replay(this, before);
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
    if (current == null) {
      // This runs before everything that is already in the inbox.
      after(0, () -> server(life.first()));
    }
    return drive(this).orElseThrow();
  }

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
    inbox.add(() -> arrive(envelope));
  }

  /** Records that a message was dropped. */
  void lost(Envelope envelope, Why why) {
    try {
      file.write(new TurnFile.Dropped(clock.getAsLong(), envelope.call(), envelope.isReply(), why));
    } catch (IOException e) {
      inbox.add(
          () -> {
            throw e;
          });
    }
  }

  /**
   * Queues an operation for a client.
   *
   * @param value the value to put or append; null for a get
   * @return the future result: the value read, or "" for a write; empty if {@link #MOST_CLIENTS}
   *     are busy
   */
  Optional<CompletableFuture<String>> operate(Stimulus.Op op, String key, @Nullable String value) {
    if (busy.incrementAndGet() > MOST_CLIENTS) {
      busy.decrementAndGet();
      return Optional.empty();
    }
    CompletableFuture<String> answer = new CompletableFuture<>();
    inbox.add(() -> operate(op, key, value, answer));
    return Optional.of(answer);
  }

  /** Starts an instance at this process's peer. */
  void start(int seq, String value) {
    inbox.add(() -> server(new Stimulus.Watch(seq)));
    inbox.add(() -> server(new Stimulus.Start(seq, new Value.Text(value))));
  }

  /** Asks this process's peer for the status of an instance. */
  CompletableFuture<Effect.StatusIs> status(int seq) {
    CompletableFuture<Effect.StatusIs> answer = new CompletableFuture<>();
    inbox.add(() -> server(new Stimulus.Watch(seq)));
    inbox.add(
        () -> {
          answer.complete(Objects.requireNonNull(statuses.get(seq), "a watched instance"));
          return null;
        });
    return answer;
  }

  // ---- the event loop ----

  @Override
  public @Nullable Cue next() {
    try {
      Input next = null;
      while (next == null && fault == null) {
        next = await().happen();
      }
      return next == null || fault != null ? null : cue(next);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Prepares a recorded turn of the server for replay. */
  Cue cue(TurnFile.Turn past) {
    now = past.t();
    return cue(new Input(server, past.stimulus(), past.call()));
  }

  /** Prepares a stimulus for a host, and updates the host's pending calls, timers and requests. */
  private Cue cue(Input next) {
    current = next;
    HostState to = next.to;
    if (next.stimulus instanceof Stimulus.Deliver d) {
      to.deliveries.put(d.delivery(), Objects.requireNonNull(next.call));
      to.nextDelivery = d.delivery() + 1;
    } else if (next.stimulus instanceof Stimulus.TimerFired t) {
      to.timers.remove(t.timer());
    } else if (next.call != null) {
      to.open.remove(next.call.number());
    }
    return new Cue(to.host, now, next.stimulus);
  }

  private Step await() {
    while (true) {
      Due due = agenda.peek();
      long wait = due == null ? Long.MAX_VALUE : due.time() - clock.getAsLong();
      Step step = null;
      if (due != null && wait <= 0) {
        step = agenda.remove().step();
      } else {
        try {
          step = inbox.poll(wait, TimeUnit.MICROSECONDS);
        } catch (InterruptedException e) {
          // An interrupted task may have left the flag set; nothing interrupts this wait itself.
          continue;
        }
      }
      if (step != null) {
        now = Math.max(now, clock.getAsLong());
        return step;
      }
    }
  }

  private void after(long micros, Step step) {
    agenda.add(new Due(now + micros, order++, step));
  }

  private Input server(Stimulus stimulus) {
    return new Input(server, stimulus, null);
  }

  private HostState createHost(int number) {
    Host host =
        new LocalHost(
            stage, solution, life.knownNodes(number), life.place(number), life.seed() + number);
    HostState state = new HostState(number, host);
    hostStates.put(number, state);
    return state;
  }

  /** Reserves the number of an earlier process's client, so that its id isn't reused. */
  void reserveClient(int client) {
    nextClient = Math.max(nextClient, client + 1);
  }

  private Input operate(
      Stimulus.Op op, String key, @Nullable String value, CompletableFuture<String> answer) {
    HostState client = idle.poll();
    if (client == null) {
      HostState fresh = createHost(nextClient++);
      idle.add(fresh);
      after(0, () -> operate(op, key, value, answer));
      return new Input(fresh, new Stimulus.Created(), null);
    }
    client.answer = answer;
    return new Input(client, Stimulus.Invoke.of(client.operations++, op, key, value), null);
  }

  private @Nullable Input arrive(Envelope envelope) {
    CallId call = envelope.call();
    if (envelope.stimulus() instanceof Stimulus.Deliver d) {
      return new Input(server, new Stimulus.Deliver(server.nextDelivery, d.request()), call);
    }
    HostState caller = call.life() == life.number() ? hostStates.get(call.host()) : null;
    if (caller == null || !caller.open.contains(call.number())) {
      lost(envelope, caller == null ? Why.DEAD : Why.LATE);
      return null;
    }
    return new Input(caller, envelope.stimulus(), call);
  }

  // ---- a turn's effects ----

  @Override
  public void ended(Host host, List<Effect> effects) {
    Input turn = Objects.requireNonNull(current, "a turn has a stimulus");
    try {
      file.write(new TurnFile.Turn(now, turn.to.number, turn.call, turn.stimulus, effects));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    happen(effects, this::send);
  }

  boolean isHere(int server) {
    return server == life.node();
  }

  private void send(int to, Envelope envelope) {
    if (isHere(to)) {
      // Use the inbox, so that a chain of messages to itself can't starve other input.
      receive(envelope);
    } else {
      transport.send(to, envelope);
    }
  }

  private static CarrierPool showingOutput() {
    CarrierPool pool = new CarrierPool();
    pool.quiet(false);
    return pool;
  }

  /** Executes the effects of the latest turn, sending its messages through the given transport. */
  void happen(List<Effect> effects, Transport by) {
    HostState from = Objects.requireNonNull(current, "a turn has a stimulus").to;
    for (Effect effect : effects) {
      happen(from, effect, by);
    }
  }

  private void happen(HostState from, Effect effect, Transport by) {
    if (effect instanceof Effect.SendRequest s) {
      CallId call = new CallId(life.node(), life.number(), from.number, s.call());
      from.open.add(s.call());
      Input noReply = new Input(from, new Stimulus.NoReply(s.call()), call);
      after(Header.RPC_TIMEOUT_MICROS, () -> from.open.contains(s.call()) ? noReply : null);
      by.send(s.to(), new Envelope(call, new Stimulus.Deliver(0, s.request())));
    } else if (effect instanceof Effect.SendReply r) {
      CallId call = Objects.requireNonNull(from.deliveries.remove(r.delivery()));
      by.send(call.node(), new Envelope(call, new Stimulus.ReplyArrived(call.number(), r.reply())));
    } else if (effect instanceof Effect.SetTimer t) {
      wake(from, t.timer(), t.micros());
    } else if (effect instanceof Effect.DiskSync s) {
      // The turn's record holds what was written.
      wake(from, s.timer(), SYNC_MICROS);
    } else if (effect instanceof Effect.StatusIs s) {
      statuses.put(s.seq(), s);
    } else if (effect instanceof Effect.Completed c) {
      Objects.requireNonNull(from.answer, "one operation at a time")
          .complete(c.value() instanceof Value.Text text ? text.text() : "");
      idle.add(from);
      busy.decrementAndGet();
    } else if (effect instanceof Effect.Fault f) {
      fault = f;
    }
  }

  private void wake(HostState sleeper, int timer, long micros) {
    sleeper.timers.add(timer);
    Input fired = new Input(sleeper, new Stimulus.TimerFired(timer), null);
    after(micros, () -> sleeper.timers.contains(timer) ? fired : null);
  }
}
