package paxoslab.diagnose.resources;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.api.SeqArgs;
import paxoslab.host.WaitingTask;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.PeerCall;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.trace.TraceEvent.Timeout;
import paxoslab.util.Phrases;
import paxoslab.wire.Location;

/**
 * Explains a growing number of tasks by one example: the event that started it, the event after
 * which it had no purpose, and what it still does.
 */
public record TaskLeak(Header header, List<TraceEvent> events) {
  /** Tasks are alike if one line spawned them or, without such a line, if they wait at one. */
  private record Kind(boolean handler, @Nullable Location line) {}

  private record Task(int node, WaitingTask waiting) {
    Kind kind() {
      Location spawnLine = waiting.life().spawnLine();
      return new Kind(waiting.handler(), spawnLine != null ? spawnLine : waiting.at());
    }

    List<Integer> start() {
      return List.of(node, waiting.life().startInput());
    }
  }

  /** The event that ended a task's purpose, with a clause in the past tense. */
  private record End(TraceEvent event, String clause, String label) {}

  /**
   * Puts an example of the kind of task that has grown most before the violation's text.
   *
   * @param before each node's tasks at the earlier count; empty if there was none
   * @param now each node's tasks
   */
  public Finding explain(
      Finding violation, List<List<WaitingTask>> before, List<List<WaitingTask>> now) {
    Map<Kind, List<Task>> earlier = byKind(before);
    List<Task> leaked = List.of();
    int largestGrowth = 0;
    for (Map.Entry<Kind, List<Task>> kind : byKind(now).entrySet()) {
      int growth = kind.getValue().size() - earlier.getOrDefault(kind.getKey(), List.of()).size();
      if (growth > largestGrowth) {
        largestGrowth = growth;
        leaked = kind.getValue();
      }
    }
    if (leaked.isEmpty()) {
      return violation;
    }
    Task example = example(leaked, earlier.getOrDefault(leaked.getFirst().kind(), List.of()));
    return describe(violation, example, leaked.size() - 1);
  }

  private static Map<Kind, List<Task>> byKind(List<List<WaitingTask>> tasksByNode) {
    Map<Kind, List<Task>> kinds = new LinkedHashMap<>();
    for (int node = 0; node < tasksByNode.size(); node++) {
      for (WaitingTask waiting : tasksByNode.get(node)) {
        Task task = new Task(node, waiting);
        kinds.computeIfAbsent(task.kind(), _ -> new ArrayList<>()).add(task);
      }
    }
    return kinds;
  }

  /** The first new task at the node and line where most of the new ones wait. */
  private static Task example(List<Task> alike, List<Task> earlier) {
    Set<List<Integer>> oldStarts = earlier.stream().map(Task::start).collect(Collectors.toSet());
    Map<List<Object>, List<Task>> byPlace = new LinkedHashMap<>();
    for (Task task : alike) {
      if (!oldStarts.contains(task.start())) {
        List<Object> place = List.of(task.node, String.valueOf(task.waiting.at()));
        byPlace.computeIfAbsent(place, _ -> new ArrayList<>()).add(task);
      }
    }
    List<Task> commonest =
        byPlace.values().stream().max(Comparator.comparingInt(List::size)).orElse(alike);
    return Collections.min(
        commonest, Comparator.comparingInt(task -> task.waiting.life().startInput()));
  }

  private Finding describe(Finding violation, Task example, int others) {
    NodeHistory node = new NodeHistory(header, events, example.node);
    WaitingTask task = example.waiting;
    String noun = task.handler() ? "handler" : "task";
    TraceEvent start = node.input(task.life().startInput()).orElse(null);
    End end = start == null ? null : findEnd(node, task, start).orElse(null);
    Send send =
        node.lastCall(task)
            .filter(call -> isRecent(call, end == null ? start : end.event))
            .orElse(null);
    String activity = send == null ? describeWait(task) : "still sends " + Account.typeOf(send);
    String headline = "A %s of %s %s".formatted(noun, node.name, activity);

    Account account = new Account();
    account.say("%s%s", headline, end == null ? "" : ", although " + end.clause);
    if (start != null) {
      account.say("It began with %s", node.describe(start));
      String text = "%s starts a %s after %s".formatted(node.name, noun, node.describe(start));
      account.show(start, text, "started the " + noun, task.life().spawnLine());
    }
    if (end != null) {
      account.show(end.event, end.clause, end.label, null);
    }
    String alike =
        "%s like it %s alive"
            .formatted(Phrases.count(others, "other " + noun), others == 1 ? "is" : "are");
    String company = others == 0 ? "" : "; at the end, " + alike;
    if (send != null) {
      account.show(send, "The " + noun + " " + activity + company, activity, send.at());
    } else {
      String text = "The %s begins a wait that lasts to the end of the run".formatted(noun);
      node.input(task.life().waitInput())
          .ifPresent(input -> account.show(input, text + company, activity, task.at()));
    }
    if (others > 0) {
      account.say("%s", alike);
    }
    account.say("%s", violation.text());
    Cause cause =
        send != null || task.life().waits() > 1 ? Cause.TASK_STILL_LOOPS : Cause.TASK_STILL_WAITS;
    return account
        .applyTo(violation, example.node, send == null ? task.at() : send.at())
        .because(Objects.requireNonNullElse(violation.cause(), cause))
        .headed(headline);
  }

  /** True in the second half of the time since an event, which allows for a doubling backoff. */
  private boolean isRecent(Send call, @Nullable TraceEvent since) {
    long elapsed = call.t() - (since == null ? 0 : since.t());
    return elapsed > Header.RPC_TIMEOUT_MICROS && elapsed >= events.getLast().t() - call.t();
  }

  private static String describeWait(WaitingTask task) {
    if (task.life().waits() > 1) {
      return "is still in a loop";
    }
    return task.plain() ? "still waits for a future" : "still waits";
  }

  private Optional<End> findEnd(NodeHistory node, WaitingTask task, TraceEvent start) {
    int seq = node.instanceOf(task);
    if (seq != TraceEvent.NONE) {
      return endOfInstance(node, seq);
    }
    boolean reportsDone =
        node.lastCall(task).filter(call -> call.msg() instanceof SeqArgs).isPresent();
    if (reportsDone || start instanceof PeerCall) {
      return nextDone(node, start);
    }
    Send request = node.index.request(start).orElse(null);
    TraceEvent origin = request == null ? start : request;
    if (origin.peer() >= header.peers()) {
      String client = node.index.name(origin.peer());
      return node.completion(origin)
          .map(result ->
              new End(
                  result,
                  "%s's %s has completed".formatted(client, result.op()),
                  "operation completed"));
    } else if (request == null || !(start instanceof Deliver)) {
      return Optional.empty();
    } else if (task.handler()) {
      return node.index
          .eventsOfRequest(request, Timeout.class)
          .findFirst()
          .map(timeout -> new End(timeout, node.describe(start) + " has timed out", "timed out"));
    }
    return node.index
        .replyToDelivery(start.id())
        .map(reply -> new End(reply, node.name + " has replied to the request", "replied"));
  }

  private static Optional<End> endOfInstance(NodeHistory node, int seq) {
    String forgotten = Account.format("%s has forgotten instance %d", node.name, seq);
    String decided = Account.format("%s knows the decision of instance %d", node.name, seq);
    return node.forgetting(seq)
        .map(min -> new End(min, forgotten, "min() rose to " + min.number()))
        .or(() ->
            node.first(StatusIs.class, status -> status.isChosen() && status.seq() == seq)
                .map(status -> new End(status, decided, "decided")));
  }

  private static Optional<End> nextDone(NodeHistory node, TraceEvent start) {
    return node.first(Done.class, call -> call.id() > start.id() && call.cause() != start.id())
        .map(done ->
            new End(done, node.describe(done) + " has been called since it began", "a later done"));
  }
}
