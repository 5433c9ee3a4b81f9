package paxoslab.diagnose;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Timeout;

/**
 * Turns a run into the rows of a report: one for each handled request with its reply, each
 * application call, decision, fault and client timeout.
 *
 * <p>A reply's arrival gets a separate row if its receiver did something else while it was in
 * flight. So does a request's arrival if its receiver sent something before replying.
 */
final class Story {
  private final Finding finding;
  private final EventText eventText;
  private final Set<Integer> evidence;
  private final int last;
  private final List<Step> steps = new ArrayList<>();

  /** Maps a reply's id to the index of its row. */
  private final Map<Integer, Integer> lineOf = new HashMap<>();

  /** The arrivals of requests whose receivers sent something before they replied. */
  private final Set<Integer> busy = new HashSet<>();

  /** The index of each peer's last row. */
  private final Map<Integer, Integer> lastAt = new HashMap<>();

  /** The active network faults: the deaf nodes, and NONE for a partition. */
  private final Set<Integer> faults = new HashSet<>();

  private Story(Finding finding, EventText eventText, int last, List<Integer> evidence) {
    this.finding = finding;
    this.eventText = eventText;
    this.evidence = new HashSet<>(evidence);
    this.last = last;
  }

  /** Returns the rows up to the violating event. */
  static List<Step> of(Finding finding, Trace trace, EventText eventText) {
    return upTo(end(finding), finding, trace, eventText);
  }

  /**
   * Returns a row for each given event. As in the full story, a row says if its message was lost.
   */
  static List<Step> ofKeyEvents(Finding finding, List<TraceEvent> events, EventText eventText) {
    // A missed deadline also concerns the events after the last evidence.
    int last = finding.facts().waited() > 0 ? Integer.MAX_VALUE : end(finding);
    Story story = new Story(finding, eventText, last, events.stream().map(TraceEvent::id).toList());
    for (TraceEvent event : events) {
      if (event instanceof TraceEvent.Reply reply) {
        story.lineOf.put(reply.id(), story.steps.size());
        story.steps.add(story.replyRow(reply));
      } else if (!story.isShownWithItsReply(event)) {
        story.steps.add(story.withLoss(event));
      }
    }
    story.lineOf.values().forEach(line -> story.markOvertaken(line, events));
    return story.steps;
  }

  /**
   * Marks a reply as in flight if later rows precede its arrival. Otherwise a reader would assume
   * that the receiver already had it.
   */
  private void markOvertaken(int line, List<TraceEvent> rows) {
    int id = steps.get(line).id();
    eventText
        .index
        .event(id)
        .flatMap(eventText.index::reply)
        .flatMap(reply -> fateOf(reply, DeliverReply.class))
        .filter(
            arrival ->
                rows.stream()
                    .anyMatch(
                        row ->
                            row.id() > id
                                && row.id() < arrival.id()
                                && (row.peer() == arrival.to() || rows.contains(arrival))))
        .ifPresent(arrival -> markInFlight(line, arrival));
  }

  private void markInFlight(int line, DeliverReply arrival) {
    Step reply = steps.get(line);
    steps.set(
        line,
        reply.saying("%s (in flight until event %d)".formatted(reply.outcome(), arrival.id())));
  }

  static int end(Finding finding) {
    return finding.evidence().stream().reduce(finding.at(), Math::max);
  }

  /** Returns the rows of the whole run. */
  static List<Step> toTheEnd(Finding finding, Trace trace, EventText eventText) {
    return upTo(Integer.MAX_VALUE, finding, trace, eventText);
  }

  private static List<Step> upTo(int last, Finding finding, Trace trace, EventText eventText) {
    Story story = new Story(finding, eventText, last, finding.evidence());
    Predicate<TraceEvent> replicates = withinGroups(eventText.index);
    // Replication traffic would fill the page, so it is shown only if the evidence includes it.
    boolean matters =
        finding.at() == TraceEvent.NONE
            || finding.evidence().stream()
                .flatMap(id -> eventText.index.event(id).stream())
                .anyMatch(replicates);
    List<TraceEvent> shown =
        trace.events().stream()
            .filter(event -> story.isIncluded(event) && (matters || !replicates.test(event)))
            .toList();
    story.findBusyHandlers(shown);
    shown.forEach(story::addEvent);
    return story.steps;
  }

  /** Selects the events of messages between the servers of one replica group. */
  private static Predicate<TraceEvent> withinGroups(TraceIndex index) {
    List<List<Integer>> groups = index.header.groups().stream().map(Header.Group::nodes).toList();
    return event ->
        !groups.isEmpty()
            && index
                .request(event)
                .filter(
                    send ->
                        groups.stream()
                            .anyMatch(its -> its.contains(send.from()) && its.contains(send.to())))
                .isPresent();
  }

  private void findBusyHandlers(List<TraceEvent> events) {
    Map<Integer, Set<Integer>> unanswered = new HashMap<>();
    for (TraceEvent event : events) {
      Set<Integer> open = unanswered.computeIfAbsent(event.peer(), node -> new HashSet<>());
      if (event instanceof TraceEvent.Deliver) {
        open.add(event.id());
      } else if (event instanceof TraceEvent.Reply) {
        open.remove(event.cause());
      } else if (event instanceof Send
          || event instanceof TraceEvent.Call
          || (event instanceof TraceEvent.Disk && evidence.contains(event.id()))) {
        busy.addAll(open);
        open.clear();
      } else if (event instanceof TraceEvent.Kill) {
        open.clear();
      }
    }
  }

  private void addEvent(TraceEvent event) {
    boolean proves = evidence.contains(event.id());
    boolean changes = changesFaults(event);
    if (event instanceof TraceEvent.Reply reply) {
      add(replyRow(reply), event);
      lineOf.put(reply.id(), steps.size() - 1);
    } else if (event instanceof DeliverReply arrival) {
      arrives(arrival, proves);
    } else if (proves && isShownWithItsReply(event)) {
      int line = requireNonNull(lineOf.get(event.send()));
      steps.set(line, steps.get(line).proving());
    } else if (proves
        || busy.contains(event.id())
        || (event instanceof TraceEvent.Call call && !isIdle(call))
        || (event instanceof TraceEvent.Result r && (r.value() != null || r.isStores()))
        || (event instanceof Timeout && event.peer() >= eventText.index.header.peers())
        || changes) {
      add(withLoss(event), event);
    }
  }

  /** Returns an event's row, which notes a lost request unless the loss has its own row. */
  private Step withLoss(TraceEvent event) {
    Step step = Step.of(event, eventText);
    if (!(event instanceof Send || event instanceof Timeout)
        || eventText.index.request(event).filter(this::isLostWithoutLine).isEmpty()) {
      return step;
    }
    return step.saying(step.outcome() + (event instanceof Send ? " (lost)" : " (request lost)"));
  }

  private boolean isLostWithoutLine(Send request) {
    List<Drop> drops =
        eventText
            .index
            .about(request, Drop.class)
            .filter(drop -> drop.send() == request.id() && isKnown(drop))
            .toList();
    return drops.size() > eventText.index.about(request, TraceEvent.Duplicate.class).count()
        && drops.stream().noneMatch(drop -> evidence.contains(drop.id()));
  }

  /** True for the loss of a reply whose line already says so, unless the report cites the loss. */
  private boolean isShownWithItsReply(TraceEvent event) {
    return event instanceof Drop drop
        && lineOf.containsKey(drop.send())
        && drop.send() != finding.at()
        && !isCited(drop);
  }

  /** Returns a reply's row, which says what happened to the reply if it didn't arrive. */
  private Step replyRow(TraceEvent.Reply reply) {
    Step step = Step.of(reply, eventText);
    if (reply.id() == finding.at() || fateOf(reply, DeliverReply.class).isPresent()) {
      return step;
    }
    String fate =
        fateOf(reply, Drop.class)
            .map(
                drop ->
                    switch (drop.why()) {
                      case LATE -> "call had ended";
                      case DEAD -> "caller crashed";
                      case LOSS, PARTITION -> "reply lost";
                    })
            .orElse("reply in flight");
    return step.saying("%s (%s)".formatted(step.outcome(), fate));
  }

  private <E extends TraceEvent> Optional<E> fateOf(TraceEvent.Reply reply, Class<E> end) {
    return eventText.index.request(reply).stream()
        .flatMap(send -> eventText.index.about(send, end))
        .filter(event -> event.send() == reply.id() && isKnown(event))
        .findFirst();
  }

  /** A message that is dropped when it is sent was never in flight, even in the last row. */
  private boolean isKnown(TraceEvent fate) {
    return isIncluded(fate) || (fate instanceof Drop && fate.id() == fate.send() + 1);
  }

  /** True for events up to the end of the evidence; later ones had no part in the violation. */
  private boolean isIncluded(TraceEvent event) {
    return finding.at() == TraceEvent.NONE || event.id() <= last;
  }

  /**
   * Handles a reply's arrival, which gets a row only if the receiver did something while the reply
   * was in flight, or if the report cites the arrival.
   */
  private void arrives(DeliverReply event, boolean proves) {
    Integer line = lineOf.get(event.send());
    if (line == null) {
      add(Step.of(event, eventText), event);
    } else if (lastAt.getOrDefault(event.to(), -1) > line
        || (isCited(event) && (line < steps.size() - 1 || LineLabel.isOfTask(finding)))) {
      markInFlight(line, event);
      add(Step.of(event, eventText), event);
    } else {
      lastAt.put(event.to(), line);
      if (proves) {
        steps.set(line, steps.get(line).proving());
      }
    }
  }

  private boolean isCited(TraceEvent event) {
    return event.id() == finding.at()
        || finding.blamed().filter(step -> step.event() == event.id()).isPresent();
  }

  private void add(Step step, TraceEvent event) {
    steps.add(evidence.contains(event.id()) ? step.proving() : step);
    lastAt.put(event.peer(), steps.size() - 1);
  }

  /** True for a call such as the done(-1) of a starting server, which has no effect. */
  private static boolean isIdle(TraceEvent.Call call) {
    return !call.isStores() && call.seq() < 0;
  }

  /**
   * True if the event starts or ends a fault. Tracks the active network faults, because a shrunk
   * run may end one that never began.
   */
  private boolean changesFaults(TraceEvent event) {
    if (event instanceof TraceEvent.Partition) {
      faults.add(TraceEvent.NONE);
      return true;
    } else if (event instanceof TraceEvent.Heal) {
      return faults.removeIf(any -> true);
    } else if (event instanceof TraceEvent.Deaf deaf) {
      return deaf.deaf() ? faults.add(deaf.peer()) : faults.remove(deaf.peer());
    } else if (event instanceof TraceEvent.Note) {
      return event.peer() != TraceEvent.NONE; // A pause or a slow sync.
    }
    return event instanceof TraceEvent.Kill || event instanceof TraceEvent.Restart;
  }
}
