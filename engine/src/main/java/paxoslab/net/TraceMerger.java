package paxoslab.net;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.sim.Journal;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Header.Node;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.wire.Value;

/**
 * Merges the logs of a run of real processes into one trace, like the trace of a simulated run.
 *
 * <p>Each log is a {@link TurnFile}. Its entries are dropped messages and <i>turns</i>. A turn is
 * one stimulus, such as a request or a timer, that a <i>host</i> (the process's server or one of
 * its clients) handled, with the effects that it caused.
 *
 * <p>The merge repeatedly takes the earliest of the logs' next entries and the next injected fault,
 * and translates it into trace events. An entry about a message is held back until the sending of
 * that message is in the trace, so no event precedes its cause.
 */
final class TraceMerger {
  private final List<LogCursor> logs = new ArrayList<>();

  /** The injected faults that are not yet in the trace, in time order. */
  private final Deque<TimedFault> faults;

  private final Map<CallId, RpcEvents> calls = new HashMap<>();
  private final List<Node> nodes = new ArrayList<>();
  private final List<TraceEvent> events = new ArrayList<>();

  /**
   * Appends to {@link #events}. Its {@code write} takes a function that builds an event from its id
   * and its time {@code t}; {@code next()} is the id that the next event will get.
   */
  private final Journal journal = new Journal(events::add);

  private final List<Finding> violations = new ArrayList<>();

  /** A fault that the launcher injected or observed, with its time in microseconds. */
  record TimedFault(long micros, Journal.Making<?> event) {}

  /** An RPC's events in the trace. */
  private static final class RpcEvents {
    private final TraceEvent.Send request;

    /** The id of the event that sent the reply; NONE until that is merged. */
    private int replyEvent = TraceEvent.NONE;

    RpcEvents(TraceEvent.Send request) {
      this.request = request;
    }
  }

  /** A delivered request, and the id of the event that delivered it. */
  private record Delivery(CallId call, int event) {}

  /** A host's node in the trace, and its pending timers, syncs and requests. */
  private static final class HostState {
    private final int node;

    /** Maps a timer to the id of the event that the host was handling when it set the timer. */
    private final Map<Integer, Integer> timerCauses = new HashMap<>();

    /** Maps a timer that signals the end of a disk sync to the id of the sync's event. */
    private final Map<Integer, Integer> syncEvents = new HashMap<>();

    /** The requests that await the host's reply, by delivery number. */
    private final Map<Integer, Delivery> deliveries = new HashMap<>();

    /** A client's latest operation. */
    private Stimulus.@Nullable Invoke operation;

    HostState(int node) {
      this.node = node;
    }
  }

  /** A position in one log. {@code head} is the next entry to merge, or null at the end. */
  private static final class LogCursor {
    private final TurnFile.Reader reader;
    private final Map<Integer, HostState> hosts = new HashMap<>();
    private TurnFile.@Nullable Entry head;

    LogCursor(TurnFile.Reader reader) throws IOException {
      this.reader = reader;
      advance();
    }

    void advance() throws IOException {
      head = reader.nextEntry().orElse(null);
    }
  }

  private TraceMerger(List<TimedFault> faults) {
    this.faults = new ArrayDeque<>(faults);
  }

  /** Merges the turns of a run and its injected faults, in time order. */
  static Trace merge(Path folder, List<TimedFault> faults, Function<List<Node>, Header> header)
      throws IOException {
    TraceMerger merger = new TraceMerger(faults);
    for (Path file : RunFolder.turnFiles(folder)) {
      merger.logs.add(new LogCursor(new TurnFile.Reader(file)));
    }
    merger.addServerNodes();
    merger.mergeAll();
    return new Trace(
        header.apply(merger.nodes), /* choices= */ List.of(), merger.events, merger.violations);
  }

  private void addServerNodes() {
    Incarnation first = logs.getFirst().reader.incarnation;
    for (String name : first.knownNodes(Incarnation.SERVER_HOST).names()) {
      nodes.add(new Node(name, first.store() ? Node.SERVER : Node.PEER));
    }
  }

  private void mergeAll() throws IOException {
    for (LogCursor log = earliestReadyLog(); log != null; log = earliestReadyLog()) {
      TurnFile.Entry entry = requireNonNull(log.head);
      mergeFaultsUpTo(entry.t());
      advanceClockTo(entry.t());
      switch (entry) {
        case TurnFile.Turn turn -> mergeTurn(log, turn);
        case TurnFile.Dropped dropped -> mergeDrop(dropped);
      }
      log.advance();
    }
    mergeFaultsUpTo(Long.MAX_VALUE);
  }

  private void mergeFaultsUpTo(long micros) {
    while (!faults.isEmpty() && faults.element().micros <= micros) {
      TimedFault fault = faults.remove();
      advanceClockTo(fault.micros);
      journal.write(fault.event);
    }
  }

  /** Sets the time of the next events. It never goes back, even for an entry that was held back. */
  private void advanceClockTo(long micros) {
    journal.now(Math.max(journal.now(), micros));
  }

  /** Among the logs whose next entry is ready, the one whose entry is earliest; null if none is. */
  private @Nullable LogCursor earliestReadyLog() {
    LogCursor earliest = null;
    for (LogCursor log : logs) {
      TurnFile.Entry head = log.head;
      if (head != null
          && isReady(head)
          && (earliest == null || head.t() < requireNonNull(earliest.head).t())) {
        earliest = log;
      }
    }
    return earliest;
  }

  /** False if the entry refers to a message whose sending is not yet in the trace. */
  private boolean isReady(TurnFile.Entry entry) {
    return switch (entry) {
      case TurnFile.Dropped dropped -> wasSent(dropped.call(), dropped.isReply());
      case TurnFile.Turn turn ->
          turn.call() == null
              || wasSent(turn.call(), turn.stimulus() instanceof Stimulus.ReplyArrived);
    };
  }

  private boolean wasSent(CallId call, boolean isReply) {
    RpcEvents rpcEvents = calls.get(call);
    return rpcEvents != null && (!isReply || rpcEvents.replyEvent != TraceEvent.NONE);
  }

  private void mergeDrop(TurnFile.Dropped dropped) {
    RpcEvents rpcEvents = eventsOf(dropped.call());
    int message = dropped.isReply() ? rpcEvents.replyEvent : rpcEvents.request.id();
    journal.write((id, t) -> new TraceEvent.Drop(id, t, message, dropped.why()));
  }

  private RpcEvents eventsOf(CallId call) {
    return requireNonNull(calls.get(call), "a call is sent before it arrives");
  }

  // ---- turns ----

  private void mergeTurn(LogCursor log, TurnFile.Turn turn) {
    Incarnation incarnation = log.reader.incarnation;
    HostState host = log.hosts.computeIfAbsent(turn.host(), number -> addHost(incarnation, number));
    // Only an input has an event of its own; the launcher records restarts.
    int cause =
        turn.stimulus() instanceof Stimulus.Input input
            ? mergeInput(host, input, turn.call()).id()
            : TraceEvent.NONE;
    for (Effect effect : turn.effects()) {
      if (effect instanceof Effect.SendRequest send) {
        CallId newCall =
            new CallId(incarnation.node(), incarnation.number(), turn.host(), send.call());
        writeRequest(host, newCall, send, cause);
      } else if (effect instanceof Effect.SendReply send) {
        writeReply(host, send);
      } else {
        mergeLocalEffect(host, effect, cause);
      }
    }
  }

  /** Creates a host's state at its first turn. A client also becomes a new node of the trace. */
  private HostState addHost(Incarnation incarnation, int hostNumber) {
    if (hostNumber == Incarnation.SERVER_HOST) {
      return new HostState(incarnation.node());
    }
    nodes.add(new Node(incarnation.clientId(hostNumber), Node.CLIENT));
    return new HostState(nodes.size() - 1);
  }

  /**
   * Writes the event of an input.
   *
   * @param call the RPC of a request, reply or timeout
   */
  private TraceEvent mergeInput(HostState host, Stimulus.Input input, @Nullable CallId call) {
    int node = host.node;
    return switch (input) {
      case Stimulus.Deliver(int delivery, _) -> writeDelivery(host, delivery, requireNonNull(call));
      case Stimulus.ReplyArrived _ -> writeReplyArrival(eventsOf(requireNonNull(call)));
      case Stimulus.NoReply _ -> writeTimeout(eventsOf(requireNonNull(call)).request);
      case Stimulus.TimerFired(int timer) -> writeTimerOrSync(host, timer);
      case Stimulus.Start(int seq, Value value) ->
          journal.write((id, t) -> new TraceEvent.Start(id, t, node, seq, value));
      case Stimulus.Done(int seq) ->
          journal.write((id, t) -> new TraceEvent.Done(id, t, node, seq));
      case Stimulus.Invoke operation -> {
        host.operation = operation;
        yield journal.writeCall(node, operation);
      }
    };
  }

  private TraceEvent writeDelivery(HostState host, int delivery, CallId call) {
    TraceEvent.Send send = eventsOf(call).request;
    TraceEvent event =
        journal.write((id, t) ->
            new TraceEvent.Deliver(id, t, send.rpc(), send.from(), send.to(), send.id()));
    host.deliveries.put(delivery, new Delivery(call, event.id()));
    return event;
  }

  private TraceEvent writeReplyArrival(RpcEvents rpcEvents) {
    TraceEvent.Send send = rpcEvents.request;
    return journal.write((id, t) ->
        new TraceEvent.DeliverReply(
            id, t, send.rpc(), send.to(), send.from(), rpcEvents.replyEvent));
  }

  private TraceEvent writeTimeout(TraceEvent.Send send) {
    return journal.write(
        (id, t) -> new TraceEvent.Timeout(id, t, send.rpc(), send.from(), send.id()));
  }

  private TraceEvent writeTimerOrSync(HostState host, int timer) {
    Integer syncEvent = host.syncEvents.remove(timer);
    if (syncEvent != null) {
      return journal.write((id, t) ->
          new TraceEvent.Disk(
              id,
              t,
              host.node,
              DiskOp.SYNCED,
              /* name= */ null,
              /* value= */ null,
              syncEvent,
              /* at= */ null));
    }
    int setBy = requireNonNull(host.timerCauses.remove(timer));
    return journal.write((id, t) -> new TraceEvent.Timer(id, t, host.node, setBy));
  }

  private void writeRequest(HostState host, CallId call, Effect.SendRequest send, int cause) {
    int rpc = calls.size();
    TraceEvent.Send event =
        journal.write((id, t) ->
            new TraceEvent.Send(
                id, t, rpc, host.node, send.to(), send.request(), cause, send.at()));
    calls.put(call, new RpcEvents(event));
  }

  private void writeReply(HostState host, Effect.SendReply send) {
    Delivery delivery = requireNonNull(host.deliveries.remove(send.delivery()));
    RpcEvents rpcEvents = eventsOf(delivery.call);
    TraceEvent.Send request = rpcEvents.request;
    rpcEvents.replyEvent = journal.next();
    journal.write((id, t) ->
        new TraceEvent.Reply(
            id,
            t,
            request.rpc(),
            host.node,
            request.from(),
            send.reply(),
            delivery.event,
            send.at()));
  }

  /** Merges an effect that sends no message; {@code cause} is the event of the turn's stimulus. */
  private void mergeLocalEffect(HostState host, Effect effect, int cause) {
    int node = host.node;
    if (effect instanceof Effect.SetTimer setTimer) {
      host.timerCauses.put(setTimer.timer(), cause);
    } else if (effect instanceof Effect.Completed completed) {
      journal.writeResult(node, requireNonNull(host.operation), completed, cause);
    } else if (effect instanceof Effect.Fault failure) {
      // This is a failure of the student's code, and not an injected fault.
      int lastEvent = journal.next() - 1;
      violations.add(
          new Finding(
                  new ViolatedRule.BuiltIn(failure.rule()),
                  Severity.HARD,
                  lastEvent,
                  node,
                  failure.text(),
                  /* evidence= */ List.of(),
                  failure.where())
              .because(failure.cause()));
    } else {
      if (effect instanceof Effect.DiskSync sync) {
        host.syncEvents.put(sync.timer(), journal.next());
      }
      // The journal translates the remaining effects itself, and ignores those without an event.
      journal.write(node, effect, cause);
    }
  }
}
