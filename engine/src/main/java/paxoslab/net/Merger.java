package paxoslab.net;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.rules.Severity;
import paxoslab.sim.Journal;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Header.Node;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DiskOp;

/**
 * Merges the {@linkplain paxoslab.host.Host turns} of all processes into one trace. Turns are
 * ordered by the machine's clock, but none precedes its cause.
 */
final class Merger {
  private final List<Source> sources = new ArrayList<>();
  private final Deque<Moment> moments;
  private final Map<CallId, Sent> calls = new HashMap<>();
  private final List<Node> nodes = new ArrayList<>();
  private final List<TraceEvent> events = new ArrayList<>();
  private final Journal journal = new Journal(events::add);
  private final List<Finding> findings = new ArrayList<>();

  /** An event that no server causes. */
  record Moment(long t, Journal.Making<?> event) {}

  /** An RPC's events in the trace. */
  private static final class Sent {
    private final TraceEvent.Send event;
    private int reply = TraceEvent.NONE;

    Sent(TraceEvent.Send event) {
      this.event = event;
    }
  }

  /** A delivered request, and the event of its delivery. */
  private record Delivery(CallId call, int at) {}

  /** A host's node in the trace, and its pending timers, syncs and requests. */
  private static final class Actor {
    private final int node;
    private final Map<Integer, Integer> timers = new HashMap<>();

    /** Maps a timer to the disk sync that it completes. */
    private final Map<Integer, Integer> syncs = new HashMap<>();

    private final Map<Integer, Delivery> deliveries = new HashMap<>();
    private Stimulus.@Nullable Invoke operation;

    Actor(int node) {
      this.node = node;
    }
  }

  /** The remaining turns of one incarnation; {@code head} is the next one to merge. */
  private static final class Source {
    private final TurnFile.Reader in;
    private final Map<Integer, Actor> actors = new HashMap<>();
    private TurnFile.@Nullable Entry head;

    Source(TurnFile.Reader in) throws IOException {
      this.in = in;
      next();
    }

    void next() throws IOException {
      head = in.entry().orElse(null);
    }
  }

  private Merger(List<Moment> moments) {
    this.moments = new ArrayDeque<>(moments);
  }

  /** Merges the turns of a run and its injected faults, in time order. */
  static Trace merge(Path folder, List<Moment> moments, Function<List<Node>, Header> header)
      throws IOException {
    Merger merger = new Merger(moments);
    for (Path file : RunFolder.turns(folder)) {
      merger.sources.add(new Source(new TurnFile.Reader(file)));
    }
    merger.all();
    return new Trace(header.apply(merger.nodes), List.of(), merger.events, merger.findings);
  }

  private void all() throws IOException {
    Incarnation any = sources.get(0).in.life;
    for (String name : any.knownNodes(Incarnation.SERVER).names()) {
      nodes.add(new Node(name, any.store() ? Node.SERVER : Node.PEER));
    }
    for (Source next = earliest(); next != null || !moments.isEmpty(); next = earliest()) {
      TurnFile.Entry entry = next == null ? null : next.head;
      Moment moment = moments.peek();
      if (moment != null && (entry == null || moment.t <= entry.t())) {
        journal.now(Math.max(journal.now(), moment.t));
        journal.write(moments.remove().event);
        continue;
      }
      Source source = Objects.requireNonNull(next);
      journal.now(Math.max(journal.now(), Objects.requireNonNull(entry).t()));
      if (entry instanceof TurnFile.Turn turn) {
        turn(source, turn);
      } else {
        dropped((TurnFile.Dropped) entry);
      }
      source.next();
    }
  }

  /** The source with the earliest entry of those whose causes are in the trace. */
  private @Nullable Source earliest() {
    Source earliest = null;
    for (Source source : sources) {
      TurnFile.Entry head = source.head;
      if (head != null
          && isCaused(head)
          && (earliest == null || head.t() < Objects.requireNonNull(earliest.head).t())) {
        earliest = source;
      }
    }
    return earliest;
  }

  private boolean isCaused(TurnFile.Entry entry) {
    if (entry instanceof TurnFile.Dropped dropped) {
      return isKnown(dropped.call(), dropped.reply());
    }
    TurnFile.Turn turn = (TurnFile.Turn) entry;
    return turn.call() == null
        || isKnown(turn.call(), turn.stimulus() instanceof Stimulus.ReplyArrived);
  }

  private boolean isKnown(CallId call, boolean reply) {
    Sent sent = calls.get(call);
    return sent != null && (!reply || sent.reply != TraceEvent.NONE);
  }

  private void dropped(TurnFile.Dropped dropped) {
    Sent sent = sent(dropped.call());
    int message = dropped.reply() ? sent.reply : sent.event.id();
    journal.write((id, t) -> new TraceEvent.Drop(id, t, message, dropped.why()));
  }

  private Sent sent(CallId call) {
    return Objects.requireNonNull(calls.get(call), "a call is sent before it arrives");
  }

  // ---- turns ----

  private void turn(Source source, TurnFile.Turn turn) {
    Stimulus stimulus = turn.stimulus();
    Incarnation life = source.in.life;
    Actor actor = source.actors.computeIfAbsent(turn.host(), host -> actor(life, host));
    TraceEvent event = event(actor, stimulus, turn.call());
    int cause = event == null ? TraceEvent.NONE : event.id();
    if (stimulus instanceof Stimulus.Deliver d) {
      actor.deliveries.put(d.delivery(), new Delivery(Objects.requireNonNull(turn.call()), cause));
    } else if (stimulus instanceof Stimulus.Invoke operation) {
      actor.operation = operation;
    }
    for (Effect effect : turn.effects()) {
      effect(new CallId(life.node(), life.number(), turn.host(), 0), actor, effect, cause);
    }
  }

  private Actor actor(Incarnation life, int host) {
    if (host == Incarnation.SERVER) {
      return new Actor(life.node());
    }
    nodes.add(new Node(life.client(host), Node.CLIENT));
    return new Actor(nodes.size() - 1);
  }

  private @Nullable TraceEvent event(Actor actor, Stimulus stimulus, @Nullable CallId call) {
    int node = actor.node;
    if (call != null) {
      Sent sent = sent(call);
      TraceEvent.Send s = sent.event;
      if (stimulus instanceof Stimulus.Deliver) {
        return journal.write(
            (id, t) -> new TraceEvent.Deliver(id, t, s.rpc(), s.from(), s.to(), s.id()));
      } else if (stimulus instanceof Stimulus.ReplyArrived) {
        return journal.write(
            (id, t) -> new TraceEvent.DeliverReply(id, t, s.rpc(), s.to(), s.from(), sent.reply));
      }
      return journal.write((id, t) -> new TraceEvent.Timeout(id, t, s.rpc(), s.from(), s.id()));
    } else if (stimulus instanceof Stimulus.TimerFired f && actor.syncs.containsKey(f.timer())) {
      int sync = Objects.requireNonNull(actor.syncs.remove(f.timer()));
      return journal.write(
          (id, t) -> new TraceEvent.Disk(id, t, node, DiskOp.SYNCED, null, null, sync, null));
    } else if (stimulus instanceof Stimulus.TimerFired f) {
      int setBy = Objects.requireNonNull(actor.timers.remove(f.timer()));
      return journal.write((id, t) -> new TraceEvent.Timer(id, t, node, setBy));
    } else if (stimulus instanceof Stimulus.Start s) {
      return journal.write(
          (id, t) -> new TraceEvent.Call(id, t, node, "start", s.seq(), s.value()));
    } else if (stimulus instanceof Stimulus.Invoke i) {
      return journal.write(
          (id, t) ->
              new TraceEvent.Call(
                  id, t, node, i.op(), i.call(), i.value(), i.key(), TraceEvent.NONE));
    }
    return null;
  }

  private void effect(CallId from, Actor actor, Effect effect, int cause) {
    int node = actor.node;
    if (effect instanceof Effect.SendRequest s) {
      int rpc = calls.size();
      TraceEvent.Send send =
          journal.write(
              (id, t) -> new TraceEvent.Send(id, t, rpc, node, s.to(), s.request(), cause, s.at()));
      calls.put(new CallId(from.node(), from.life(), from.host(), s.call()), new Sent(send));
    } else if (effect instanceof Effect.SendReply r) {
      Delivery delivery = Objects.requireNonNull(actor.deliveries.remove(r.delivery()));
      Sent sent = sent(delivery.call);
      TraceEvent.Send request = sent.event;
      sent.reply = journal.next();
      journal.write(
          (id, t) ->
              new TraceEvent.Reply(
                  id, t, request.rpc(), node, request.from(), r.reply(), delivery.at, r.at()));
    } else if (effect instanceof Effect.SetTimer t) {
      actor.timers.put(t.timer(), cause);
    } else if (effect instanceof Effect.Completed c) {
      Stimulus.Invoke what = Objects.requireNonNull(actor.operation);
      journal.write(
          (id, t) ->
              TraceEvent.Result.ofStore(id, t, node, what.op(), what.call(), c.value(), cause));
    } else if (effect instanceof Effect.Fault f) {
      findings.add(
          new Finding(
                  f.rule(), Severity.HARD, journal.next() - 1, node, f.text(), List.of(), f.where())
              .because(f.cause()));
    } else {
      if (effect instanceof Effect.DiskSync s) {
        actor.syncs.put(s.timer(), journal.next());
      }
      journal.write(node, effect, cause);
    }
  }
}
