package paxoslab.localize;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.host.Host;
import paxoslab.host.WaitingTask;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Summary;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/**
 * Explains a run in which too many tasks wait. All nodes share that limit, so the node that reaches
 * it need not be the one that used it up.
 */
final class TaskLimit {
  private static final String FULL = "too many tasks wait at the same time for the simulator; ";

  private TaskLimit() {}

  /** Blames the node that floods others with requests, or else the one with the most tasks. */
  static Finding explain(Finding full, RunState run) {
    List<List<WaitingTask>> tasks = run.hosts().stream().map(Host::waiting).toList();
    int all = tasks.stream().mapToInt(List::size).sum();
    long handlers = tasks.stream().flatMap(List::stream).filter(WaitingTask::handler).count();
    return flood(run.events(), run.world().now())
        // A scripted node has no task for a request, and the latest handler may not have begun.
        .filter(sent -> 2 * sent.size() > all && sent.size() <= handlers + 1)
        .map(sent -> flooded(full, sent, run))
        .orElseGet(() -> all == 0 ? full : crowded(full, tasks, run));
  }

  /**
   * The largest group of requests of one sender and type whose handlers haven't returned. Old
   * requests don't count: their handlers make them pile up, however slowly they are sent.
   */
  private static Optional<List<Send>> flood(List<TraceEvent> events, long now) {
    Map<Integer, Deliver> open = new TreeMap<>();
    for (TraceEvent event : events) {
      if (event instanceof Deliver arrival && now - arrival.t() < Header.RPC_TIMEOUT_MICROS) {
        open.put(arrival.id(), arrival);
      } else if (event instanceof TraceEvent.Reply) {
        open.remove(event.cause());
      } else if (event instanceof TraceEvent.Kill) {
        open.values().removeIf(arrival -> arrival.to() == event.peer());
      }
    }
    RunIndex index = new RunIndex(events);
    return open.values().stream()
        .flatMap(arrival -> index.request(arrival).stream())
        .filter(send -> !TraceEvent.PLAYED.equals(send.at()))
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

  private static Finding flooded(Finding full, List<Send> sent, RunState run) {
    String line = RunIndex.mostCommonLine(sent);
    Send last =
        sent.stream()
            .filter(send -> line == null || line.equals(send.at()))
            .max(Comparator.comparingInt(Send::id))
            .orElseThrow();
    // Including its arrival makes a diagram draw this request among thousands.
    List<Integer> proof =
        Stream.concat(
                Stream.of(last), new RunIndex(run.events()).about(last, Deliver.class).limit(1))
            .map(TraceEvent::id)
            .toList();
    String name = run.name(last.from());
    String text = "%,d %s requests of %s arrived in the last %d ms and are still being handled";
    long millis = Header.RPC_TIMEOUT_MICROS / 1_000;
    return full.saying(
            FULL
                + String.format(
                    Locale.ROOT, text, sent.size(), Messages.name(last.msg()), name, millis))
        .at(full.at(), last.from())
        .shownBy(proof, last.at())
        .with(Summary.NONE)
        .headed(name + "'s requests pile up");
  }

  private static Finding crowded(Finding full, List<List<WaitingTask>> tasks, RunState run) {
    int node =
        IntStream.range(0, tasks.size())
            .boxed()
            .max(Comparator.comparingInt(its -> tasks.get(its).size()))
            .orElseThrow();
    Optional<Map.Entry<String, Long>> most =
        tasks.get(node).stream()
            .map(WaitingTask::at)
            .filter(Objects::nonNull)
            .collect(groupingBy(line -> line, TreeMap::new, counting()))
            .entrySet()
            .stream()
            .max(Map.Entry.comparingByValue());
    String has = String.format(Locale.ROOT, "%s has %,d", run.name(node), tasks.get(node).size());
    String at =
        most.map(
                line ->
                    String.format(
                        Locale.ROOT, ", of which %,d wait at %s", line.getValue(), line.getKey()))
            .orElse("");
    return full.saying(FULL + has + at)
        .with(Summary.NONE)
        .at(full.at(), node)
        .shownBy(List.of(), most.map(Map.Entry::getKey).orElse(null));
  }
}
