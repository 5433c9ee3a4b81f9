package paxoslab.diagnose.resources;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.api.SeqArgs;
import paxoslab.diagnose.TraceIndex;
import paxoslab.host.WaitingTask;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.PeerCall;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.Timeout;
import paxoslab.trace.TraceEvent.Timer;
import paxoslab.wire.Messages;

/**
 * Finds the events that a node's host refers to by number. The numbers may come from a sandboxed
 * process, so they are checked.
 */
final class NodeHistory {
  final String name;
  final TraceIndex index;
  private final int node;
  private final List<TraceEvent> events;

  // Both since the node last started.
  private final List<TraceEvent> inputs = new ArrayList<>();
  private final List<Send> calls = new ArrayList<>();
  private @Nullable TraceEvent restart;

  NodeHistory(Header header, List<TraceEvent> events, int node) {
    this.node = node;
    this.events = events;
    this.index = new TraceIndex(new Trace(header, List.of(), events, List.of()));
    this.name = index.name(node);
    boolean testCallsPeer = header.nodes().get(node).role().equals(Header.Node.PEER);
    for (TraceEvent event : events) {
      if (event.peer() != node) {
        continue;
      }
      if (event instanceof Restart restarted && !restarted.memory()) {
        restart = event;
        inputs.clear();
        calls.clear();
      } else if (event instanceof Send send) {
        calls.add(send);
      } else if (isInput(event, testCallsPeer)) {
        inputs.add(event);
      }
    }
  }

  private static boolean isInput(TraceEvent event, boolean testCallsPeer) {
    return event instanceof Deliver
        || event instanceof DeliverReply
        || event instanceof Timeout
        || event instanceof Timer
        || (event instanceof Disk disk && disk.op() == DiskOp.SYNCED)
        || event instanceof Invoke
        || (event instanceof PeerCall && testCallsPeer);
  }

  /** The event of an {@linkplain paxoslab.host.Stimulus.Input input}. */
  Optional<TraceEvent> input(int number) {
    return number == 0 ? Optional.ofNullable(restart) : element(inputs, number - 1);
  }

  Optional<Send> lastCall(WaitingTask task) {
    return element(calls, task.life().lastCall());
  }

  private static <T> Optional<T> element(List<T> list, int position) {
    return position >= 0 && position < list.size()
        ? Optional.of(list.get(position))
        : Optional.empty();
  }

  /** The Paxos instance of a task's latest call, or else of the event that started it; or NONE. */
  int instanceOf(WaitingTask task) {
    TraceEvent event = subjectOf(task).orElse(null);
    if (event instanceof Start call) {
      return call.seq();
    }
    return event instanceof Send send ? instanceOf(send) : TraceEvent.NONE;
  }

  static int instanceOf(Send send) {
    boolean hasInstance = !Messages.isOfStore(send.msg()) && !(send.msg() instanceof SeqArgs);
    return hasInstance ? Messages.seq(send.msg()) : TraceEvent.NONE;
  }

  /** A task's latest call, or else the request or other event that started it. */
  private Optional<TraceEvent> subjectOf(WaitingTask task) {
    Optional<TraceEvent> start = input(task.life().startInput());
    return lastCall(task)
        .or(() -> start.flatMap(index::request))
        .map(TraceEvent.class::cast)
        .or(() -> start);
  }

  /** The node's first event of a type that matches. */
  <T extends TraceEvent> Optional<T> first(Class<T> type, Predicate<T> matches) {
    return RunIndex.eventsOfType(events, type)
        .filter(event -> event.peer() == node)
        .filter(matches)
        .findFirst();
  }

  /** The event at which the node's {@code min()} rose above an instance. */
  Optional<MinIs> forgetting(int seq) {
    return first(MinIs.class, min -> min.number() > seq);
  }

  /** The result of the operation that a client was executing at one of its events. */
  Optional<Return> completion(TraceEvent ofClient) {
    return RunIndex.eventsOfType(events, Return.class)
        .filter(result -> result.peer() == ofClient.peer())
        .filter(result -> result.id() > ofClient.id())
        .findFirst();
  }

  /** Names an input, such as {@code p1's accept} or {@code start(3)}. */
  String describe(TraceEvent input) {
    Send request = index.request(input).orElse(null);
    if (request != null) {
      String type = Account.typeOf(request);
      if (input instanceof Deliver) {
        return index.name(request.from()) + "'s " + type;
      }
      return input instanceof Timeout
          ? "the timeout of " + type
          : index.name(request.to()) + "'s reply to " + type;
    } else if (input instanceof Call call) {
      return switch (call) {
        case Invoke invoke -> "the call of " + invoke.op();
        case Start start -> "start(" + start.seq() + ")";
        case Done done -> "done(" + done.seq() + ")";
      };
    } else if (input instanceof Restart) {
      return "the restart";
    }
    return input instanceof Disk ? "the end of a sync" : "a timer";
  }
}
