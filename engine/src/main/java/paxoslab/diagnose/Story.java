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
 * A whole run as one would tell it at the blackboard: a line for each request that was handled,
 * with its answer, each call of the application, each decision, each fault and each timeout of a
 * client. A reply has a line of its own where its receiver did something else between answer and
 * arrival, and a request where its receiver sent something before it replied.
 */
final class Story {
  private final Finding finding;
  private final EventText words;
  private final Set<Integer> evidence;
  private final int last;
  private final List<Step> steps = new ArrayList<>();

  /** By reply: the index of its line. */
  private final Map<Integer, Integer> lineOf = new HashMap<>();

  /** The arrivals of requests whose receivers sent something before they replied. */
  private final Set<Integer> busy = new HashSet<>();

  /** The last line at each peer. */
  private final Map<Integer, Integer> lastAt = new HashMap<>();

  /** The deaf nodes, and NONE for a partition. */
  private final Set<Integer> faults = new HashSet<>();

  private Story(Finding finding, EventText words, int last, List<Integer> evidence) {
    this.finding = finding;
    this.words = words;
    this.evidence = new HashSet<>(evidence);
    this.last = last;
  }

  /** The story up to the event at which the finding shows. */
  static List<Step> of(Finding finding, Trace trace, EventText words) {
    return upTo(end(finding), finding, trace, words);
  }

  /** A line for each of some events. A message has its fate, as in the whole story. */
  static List<Step> ofKeyEvents(Finding finding, List<TraceEvent> events, EventText words) {
    // A missed deadline is also about what came after the last evidence.
    int last = finding.facts().waited() > 0 ? Integer.MAX_VALUE : end(finding);
    Story story = new Story(finding, words, last, events.stream().map(TraceEvent::id).toList());
    for (TraceEvent event : events) {
      if (event instanceof TraceEvent.Reply reply) {
        story.lineOf.put(reply.id(), story.steps.size());
        story.steps.add(story.told(reply));
      } else if (!story.isToldWithItsReply(event)) {
        story.steps.add(story.withLoss(event));
      }
    }
    story.lineOf.values().forEach(line -> story.markOvertaken(line, events));
    return story.steps;
  }

  /** The row of a reply suggests that its receiver had it in all later rows. */
  private void markOvertaken(int line, List<TraceEvent> rows) {
    int id = steps.get(line).id();
    words
        .index
        .event(id)
        .flatMap(words.index::reply)
        .flatMap(reply -> became(reply, DeliverReply.class))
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

  private static int end(Finding finding) {
    return finding.evidence().stream().reduce(finding.at(), Math::max);
  }

  /** The story of the whole run. */
  static List<Step> toTheEnd(Finding finding, Trace trace, EventText words) {
    return upTo(Integer.MAX_VALUE, finding, trace, words);
  }

  private static List<Step> upTo(int last, Finding finding, Trace trace, EventText words) {
    Story story = new Story(finding, words, last, finding.evidence());
    Predicate<TraceEvent> replicates = withinGroups(words.index);
    // The protocol below a lab's servers would fill the page, so it is told only if it matters.
    boolean matters =
        finding.at() == TraceEvent.NONE
            || finding.evidence().stream()
                .flatMap(id -> words.index.event(id).stream())
                .anyMatch(replicates);
    List<TraceEvent> told =
        trace.events().stream()
            .filter(event -> story.isTold(event) && (matters || !replicates.test(event)))
            .toList();
    story.findBusyHandlers(told);
    told.forEach(story::tell);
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

  private void tell(TraceEvent event) {
    boolean proves = evidence.contains(event.id());
    boolean changes = changesTheWorld(event);
    if (event instanceof TraceEvent.Reply reply) {
      add(told(reply), event);
      lineOf.put(reply.id(), steps.size() - 1);
    } else if (event instanceof DeliverReply arrival) {
      arrives(arrival, proves);
    } else if (proves && isToldWithItsReply(event)) {
      int line = requireNonNull(lineOf.get(event.send()));
      steps.set(line, steps.get(line).proving());
    } else if (proves
        || busy.contains(event.id())
        || (event instanceof TraceEvent.Call call && !isIdle(call))
        || (event instanceof TraceEvent.Result r && (r.value() != null || r.isStores()))
        || (event instanceof Timeout && event.peer() >= words.index.header.peers())
        || changes) {
      add(withLoss(event), event);
    }
  }

  /** The line of an event; it says that its request was lost, unless the loss has a line itself. */
  private Step withLoss(TraceEvent event) {
    Step step = Step.of(event, words);
    if (!(event instanceof Send || event instanceof Timeout)
        || words.index.request(event).filter(this::isLostWithoutLine).isEmpty()) {
      return step;
    }
    return step.saying(step.outcome() + (event instanceof Send ? " (lost)" : " (request lost)"));
  }

  private boolean isLostWithoutLine(Send request) {
    List<Drop> drops =
        words
            .index
            .about(request, Drop.class)
            .filter(drop -> drop.send() == request.id() && isKnown(drop))
            .toList();
    return drops.size() > words.index.about(request, TraceEvent.Duplicate.class).count()
        && drops.stream().noneMatch(drop -> evidence.contains(drop.id()));
  }

  /** True for the loss of a reply whose line already says so, unless the report cites the loss. */
  private boolean isToldWithItsReply(TraceEvent event) {
    return event instanceof Drop drop
        && lineOf.containsKey(drop.send())
        && drop.send() != finding.at()
        && !isCited(drop);
  }

  /** A reply, with its fate unless it arrived. */
  private Step told(TraceEvent.Reply reply) {
    Step step = Step.of(reply, words);
    if (reply.id() == finding.at() || became(reply, DeliverReply.class).isPresent()) {
      return step;
    }
    String fate =
        became(reply, Drop.class)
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

  private <E extends TraceEvent> Optional<E> became(TraceEvent.Reply reply, Class<E> end) {
    return words.index.request(reply).stream()
        .flatMap(send -> words.index.about(send, end))
        .filter(event -> event.send() == reply.id() && isKnown(event))
        .findFirst();
  }

  /** A message that is dropped as it leaves was never in flight, even in the last row. */
  private boolean isKnown(TraceEvent fate) {
    return isTold(fate) || (fate instanceof Drop && fate.id() == fate.send() + 1);
  }

  /** True until the finding is proved: what comes later had no part in it. */
  private boolean isTold(TraceEvent event) {
    return finding.at() == TraceEvent.NONE || event.id() <= last;
  }

  /**
   * A reply arrives: that goes without saying, unless its receiver did something meanwhile, or the
   * report cites the arrival.
   */
  private void arrives(DeliverReply event, boolean proves) {
    Integer line = lineOf.get(event.send());
    if (line == null) {
      add(Step.of(event, words), event);
    } else if (lastAt.getOrDefault(event.to(), -1) > line
        || (isCited(event) && (line < steps.size() - 1 || LineLabel.isOfTask(finding)))) {
      markInFlight(line, event);
      add(Step.of(event, words), event);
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

  /** A server that starts calls done(-1), which says nothing. */
  private static boolean isIdle(TraceEvent.Call call) {
    return !call.isStores() && call.seq() < 0;
  }

  /** Tracks the network's faults, because a shortened run may end one that never began. */
  private boolean changesTheWorld(TraceEvent event) {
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
