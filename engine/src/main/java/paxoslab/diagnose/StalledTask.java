package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.host.TaskSnapshot;
import paxoslab.host.TaskSnapshot.State;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Brief;
import paxoslab.wire.LineNote;
import paxoslab.wire.Location;

/**
 * One entry of the "Tasks" section in the report on a run that stopped making progress. It stands
 * for the tasks (threads of the student's code) of one node that wait at the same place, or that
 * ended there. It says what they wait for and how their latest calls ended. For example:
 *
 * <pre>
 * p0's task waits for a reply at Peer.java:27 (since 4 s).
 * → p1 p2  prepare 3: lost, timed out (5 such calls)
 * </pre>
 *
 * @param task the oldest of these tasks; null if the entry only lists calls whose task or callback
 *     has ended
 * @param count the number of these tasks
 * @param calls for each receiver, at most one series for the awaited work and one for other work. A
 *     series consists of the latest consecutive calls with the same request type and outcome,
 *     followed by those still in flight.
 */
public record StalledTask(
    int node,
    Relevance relevance,
    @Nullable TaskSnapshot task,
    int count,
    List<List<CallOutcome>> calls) {
  private static final int MAX_MESSAGE_LENGTH = 70;

  /** An older call is shown with its time, because the task has stopped making it. */
  private static final long STALE_MICROS = 5_000_000;

  /** How a task relates to the work that the test waits for, from most to least relevant. */
  public enum Relevance {
    /** It handles a client's request. */
    SERVES_CLIENT,
    /** It made calls for the awaited work, or began to wait right after them. */
    DOES_AWAITED_WORK,
    /** Like {@link #DOES_AWAITED_WORK}, but the task has ended. */
    ENDED_AFTER_WORK,
    /** It made no calls, so it may be waiting for its turn. */
    NO_CALLS,
    /** It made only other calls. */
    UNRELATED_WORK
  }

  static boolean isStale(Send call, TaskSnapshot task) {
    return task.since() - call.t() > STALE_MICROS;
  }

  /** The line at which it waits or last waited; null if none is known. */
  public @Nullable Location line() {
    return task == null ? null : task.stack().getFirst();
  }

  /** The length of its sleep or timer in microseconds; 0 if it isn't asleep. */
  public long sleepMicros() {
    return task != null && (task.state() == State.SLEEP || task.state() == State.TIMER)
        ? task.length()
        : 0;
  }

  /** The latest of its calls, which must exist. */
  public Send lastCall() {
    return calls.stream()
        .flatMap(List::stream)
        .map(CallOutcome::request)
        .max(Comparator.comparingInt(Send::id))
        .orElseThrow();
  }

  public boolean hasOnlySucceeded() {
    return calls.stream()
        .allMatch(series -> representativeCall(series).kind() == CallOutcome.Kind.ANSWERED);
  }

  /**
   * The events of the calls that {@link #text} names; without calls, the event at which the task
   * began to wait or ended.
   */
  public List<TraceEvent> evidence(RunIndex run) {
    List<TraceEvent> events = new ArrayList<>();
    for (List<CallOutcome> series : calls) {
      CallOutcome call = representativeCall(series);
      if (call.end() instanceof TraceEvent.Timeout) {
        events.addAll(List.of(call.request(), call.end()));
      } else {
        events.add(call.reply() == null ? call.request() : call.reply());
      }
    }
    if (task != null && calls.isEmpty()) {
      long time = task.state() == State.ENDED ? task.since() : task.firstWait();
      // The node's inputs at that time: timers, and the arrivals and timeouts of messages.
      List<TraceEvent> inputs =
          run.eventsBefore(Integer.MAX_VALUE, TraceEvent.class)
              .filter(event -> event.peer() == node && event.t() == time)
              .filter(event -> event instanceof TraceEvent.Timer || event.send() != TraceEvent.NONE)
              .toList();
      // The time doesn't say which of several inputs woke the task.
      events.addAll(inputs.size() == 1 ? inputs : List.of());
    }
    return events;
  }

  /**
   * Returns the {@link #sentence} and a line for each series of calls. Receivers with the same
   * request and outcome share a line.
   */
  public String text(EventText eventText) {
    record CallText(String request, String outcome) {}
    Map<CallText, List<String>> receivers = new LinkedHashMap<>();
    for (List<CallOutcome> series : calls) {
      Send last = representativeCall(series).request();
      String request = Brief.fitWords(Step.label(last, eventText), MAX_MESSAGE_LENGTH);
      receivers
          .computeIfAbsent(
              new CallText(request, describeOutcome(series, eventText)), _ -> new ArrayList<>())
          .add(eventText.index.name(last.to()));
    }
    String name = eventText.index.name(node);
    StringBuilder text = new StringBuilder();
    text.append(
        task == null
            ? sentence(name) + ", made at " + VirtualTime.format(lastCall().t())
            : new WaitText(name, task).sentenceWithTime());
    text.append(count == 1 ? "." : ". %d tasks wait there.".formatted(count));
    receivers.forEach((call, names) ->
        text.append(
            "\n→ %s  %s: %s".formatted(String.join(" ", names), call.request(), call.outcome())));
    return text.toString();
  }

  /** Says where the task waits, and for what; without a full stop. */
  public String sentence(String nodeName) {
    return task == null
        ? nodeName
            + "'s task or callback ended after its call"
            + (lastCall().at() == null ? "" : " at " + lastCall().at())
        : new WaitText(nodeName, task).sentence();
  }

  /** The line of the {@link #sentence}; empty if it is unknown. */
  public Optional<LineNote> note(String nodeName) {
    return task == null
        ? Optional.ofNullable(lastCall().at())
            .map(line -> new LineNote(line, nodeName + " made its last such call"))
        : Optional.of(new WaitText(nodeName, task).note());
  }

  /**
   * The call that stands for a series: the latest finished one, or the latest of all if none has
   * finished.
   */
  private static CallOutcome representativeCall(List<CallOutcome> series) {
    return series.stream()
        .reduce((earlier, later) -> later.kind() == earlier.kind() ? later : earlier)
        .orElseThrow();
  }

  private String describeOutcome(List<CallOutcome> series, EventText eventText) {
    CallOutcome call = representativeCall(series);
    String text = call.kind().text;
    if (call.reply() != null && call.end() instanceof TraceEvent.DeliverReply) {
      text = Brief.fitWords(Step.label(call.reply(), eventText), MAX_MESSAGE_LENGTH);
    }
    long sameOutcomeCount = series.stream().filter(other -> other.kind() == call.kind()).count();
    if (task != null && isStale(call.request(), task)) {
      text += "; sent at " + VirtualTime.format(call.request().t());
    }
    if (sameOutcomeCount > 1) {
      text += String.format(Locale.ROOT, " (%,d such calls)", sameOutcomeCount);
    }
    return sameOutcomeCount < series.size() ? text + "; the next is pending" : text;
  }
}
