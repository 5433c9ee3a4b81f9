package paxoslab.localize;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import paxoslab.diagnose.resources.TaskLeak;
import paxoslab.host.Host;
import paxoslab.host.WaitingTask;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Summary;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Explains a run in which too many tasks wait. All nodes share that limit, so the node that reaches
 * it need not be the one that used it up.
 */
final class TaskLimitExplainer {
  private static final String LIMIT = "Too many tasks wait at the same time for the simulator";

  private TaskLimitExplainer() {}

  /** Blames the node that floods others with requests, or else shows one of the tasks. */
  static Finding explain(Finding violation, RunState run) {
    List<List<WaitingTask>> tasks = run.hosts().stream().map(Host::waiting).toList();
    int taskCount = tasks.stream().mapToInt(List::size).sum();
    long handlers = tasks.stream().flatMap(List::stream).filter(WaitingTask::handler).count();
    return largestRequestBacklog(run.events(), run.world().now())
        // The requests must account for most tasks, and each must have a waiting handler, except
        // perhaps the latest. Requests to a node that the test scripts have no handler task.
        .filter(sent -> 2 * sent.size() > taskCount && sent.size() <= handlers + 1)
        .map(sent -> blameSender(violation, sent, run))
        .orElseGet(() ->
            new TaskLeak(run.header(), run.events())
                .explain(violation.saying(LIMIT), List.of(), tasks));
  }

  /**
   * The largest group of requests of one sender and type whose handlers haven't returned. Old
   * requests don't count, because then the slow handlers are at fault and not the sender.
   */
  private static Optional<List<Send>> largestRequestBacklog(List<TraceEvent> events, long now) {
    Map<Integer, Deliver> unanswered = new TreeMap<>();
    for (TraceEvent event : events) {
      if (event instanceof Deliver arrival && now - arrival.t() < Header.RPC_TIMEOUT_MICROS) {
        unanswered.put(arrival.id(), arrival);
      } else if (event instanceof TraceEvent.Reply) {
        unanswered.remove(event.cause());
      } else if (event instanceof TraceEvent.Kill) {
        unanswered.values().removeIf(arrival -> arrival.to() == event.peer());
      }
    }
    RunIndex index = new RunIndex(events);
    return unanswered.values().stream()
        .flatMap(arrival -> index.request(arrival).stream())
        .filter(send -> send.at() != Location.Scripted.BY_TEST)
        .distinct()
        .collect(
            groupingBy(
                send -> List.of(send.from(), Messages.name(send.msg())),
                LinkedHashMap::new,
                toList()))
        .values()
        .stream()
        .max(Comparator.comparingInt(List::size));
  }

  private static Finding blameSender(Finding violation, List<Send> sent, RunState run) {
    Location line = RunIndex.mostCommonLine(sent);
    Send last =
        sent.stream()
            .filter(send -> line == null || line.equals(send.at()))
            .max(Comparator.comparingInt(Send::id))
            .orElseThrow();
    // Including its arrival makes a diagram draw this request among thousands.
    List<Integer> evidence =
        Stream.concat(
                Stream.of(last),
                new RunIndex(run.events()).eventsOfRequest(last, Deliver.class).limit(1))
            .map(TraceEvent::id)
            .toList();
    String name = run.name(last.from());
    String text =
        "%,d %s requests of %s arrived in the last %d ms and are still being handled. %s.";
    long millis = Header.RPC_TIMEOUT_MICROS / 1_000;
    return violation
        .saying(
            String.format(
                Locale.ROOT, text, sent.size(), Messages.name(last.msg()), name, millis, LIMIT),
            List.of(
                new Finding.Step(
                    last.id(),
                    name + " sends one more request",
                    "sent one more",
                    false,
                    Finding.Clue.NONE,
                    last.at())))
        .at(violation.at(), last.from())
        .shownBy(evidence, last.at())
        .with(Summary.NONE)
        .headed(name + "'s requests pile up");
  }
}
