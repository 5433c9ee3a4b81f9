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
 * Turns the events of a run into the table rows of a failure report, called its <i>story</i>. Each
 * {@link Step} is one row: a handled request with its reply, a call by the application, a decision,
 * a fault, or a client's timeout. The violation's <i>evidence</i>, the events that prove it, is
 * always represented.
 *
 * <p>To keep the table short, a request and its reply normally share one row, at the position where
 * the reply was sent. Extra rows appear where that would hide the order of events. A reply's
 * arrival gets a row if its receiver did something else while it was in flight. A request's arrival
 * gets a row if its receiver sent something before replying.
 *
 * <p>Events refer to each other by ids, which rise with time. The {@code send()} of an arrival or
 * drop is the id of its request or reply, and {@code finding.at()} is the id of the violating
 * event.
 */
final class StoryBuilder {
  /** Which of the requests that the network lost get a row. */
  enum LostRequests {
    ALL,
    ONLY_EVIDENCE
  }

  private final Finding finding;
  private final EventText eventText;
  private final MessageRemarks remarks;

  /** The ids of the events that must be represented in the table. */
  private final Set<Integer> evidence;

  /** The id of the last event that the table covers. */
  private final int lastEventId;

  private final LostRequests lostRequests;

  private final List<Step> rows = new ArrayList<>();

  /** Maps a reply's id to the index of its row. */
  private final Map<Integer, Integer> rowByReply = new HashMap<>();

  /**
   * The ids of request arrivals that need their own row, because the receiver did something visible
   * before it replied.
   */
  private final Set<Integer> busyArrivals = new HashSet<>();

  /** The index of each peer's last row. */
  private final Map<Integer, Integer> lastRowByNode = new HashMap<>();

  private StoryBuilder(
      Finding finding,
      EventText eventText,
      int lastEventId,
      List<Integer> evidence,
      LostRequests lostRequests) {
    this.lostRequests = lostRequests;
    this.finding = finding;
    this.eventText = eventText;
    this.remarks = new MessageRemarks(finding, eventText.index);
    this.evidence = new HashSet<>(evidence);
    this.lastEventId = lastEventId;
  }

  /**
   * Returns rows for the given events only, for a run that is too long to show in full. A row says
   * if its message was lost or overtaken.
   */
  static List<Step> rowsForKeyEvents(
      Finding finding, List<TraceEvent> events, EventText eventText) {
    // A missed deadline also concerns the events after the last evidence.
    boolean missedDeadline = finding.facts().waited() > 0;
    int lastEventId = missedDeadline ? Integer.MAX_VALUE : lastRelevantEvent(finding);
    StoryBuilder story =
        new StoryBuilder(
            finding,
            eventText,
            lastEventId,
            events.stream().map(TraceEvent::id).toList(),
            LostRequests.ONLY_EVIDENCE);
    for (TraceEvent event : events) {
      if (event instanceof TraceEvent.Reply reply) {
        story.rowByReply.put(reply.id(), story.rows.size());
        story.rows.add(story.replyRow(reply));
      } else if (!story.isShownWithItsReply(event)) {
        story.rows.add(story.rowNotingLoss(event));
      }
    }
    story.rowByReply.values().forEach(rowIndex -> story.markIfOvertaken(rowIndex, events));
    return story.rows;
  }

  /**
   * Marks a reply as in flight if another row precedes its arrival, and either that row is at the
   * receiver or the arrival is shown too. Otherwise a reader would assume that the receiver already
   * had the reply.
   */
  private void markIfOvertaken(int rowIndex, List<TraceEvent> shownEvents) {
    int replyId = rows.get(rowIndex).id();
    TraceIndex index = eventText.index;
    DeliverReply arrival =
        index
            .event(replyId)
            .flatMap(index::reply)
            .flatMap(reply -> findOutcome(reply, DeliverReply.class))
            .orElse(null);
    if (arrival == null) {
      return;
    }
    for (TraceEvent event : shownEvents) {
      boolean whileInFlight = event.id() > replyId && event.id() < arrival.id();
      if (whileInFlight && (event.peer() == arrival.to() || shownEvents.contains(arrival))) {
        markInFlight(rowIndex, arrival);
        return;
      }
    }
  }

  private void markInFlight(int rowIndex, DeliverReply arrival) {
    rows.set(
        rowIndex,
        withRemarks(rows.get(rowIndex), List.of("in flight until event " + arrival.id())));
  }

  /** Appends remarks in parentheses to the row's outcome. */
  private static Step withRemarks(Step row, List<String> texts) {
    return texts.isEmpty()
        ? row
        : row.saying(row.outcome() + " (" + String.join(", ", texts) + ")");
  }

  /** The id of the violating event or of the last evidence, whichever is later. */
  static int lastRelevantEvent(Finding finding) {
    return finding.evidence().stream().reduce(finding.at(), Math::max);
  }

  /** Returns the rows from the start of the run to an event. */
  static List<Step> rowsUpTo(
      int lastEventId,
      Finding finding,
      Trace trace,
      EventText eventText,
      LostRequests lostRequests) {
    StoryBuilder story =
        new StoryBuilder(finding, eventText, lastEventId, finding.evidence(), lostRequests);
    Predicate<TraceEvent> isReplication = replicationFilter(eventText.index);
    // Replication traffic would fill the page, so it is shown only if the evidence includes it.
    boolean showsReplication =
        finding.at() == TraceEvent.NONE
            || finding.evidence().stream()
                .flatMap(id -> eventText.index.event(id).stream())
                .anyMatch(isReplication);
    List<TraceEvent> shown =
        trace.events().stream()
            .filter(event ->
                story.isIncluded(event) && (showsReplication || !isReplication.test(event)))
            .toList();
    story.collectBusyArrivals(shown);
    shown.forEach(story::addEvent);
    return story.rows;
  }

  /** Selects the events of messages between the servers of one replica group. */
  private static Predicate<TraceEvent> replicationFilter(TraceIndex index) {
    List<List<Integer>> groups = index.header.groups().stream().map(Header.Group::nodes).toList();
    Predicate<Send> staysInGroup =
        send ->
            groups.stream()
                .anyMatch(group -> group.contains(send.from()) && group.contains(send.to()));
    return event -> !groups.isEmpty() && index.request(event).filter(staysInGroup).isPresent();
  }

  private void collectBusyArrivals(List<TraceEvent> events) {
    // For each node, the ids of the request arrivals to which it has not replied yet.
    Map<Integer, Set<Integer>> unanswered = new HashMap<>();
    for (TraceEvent event : events) {
      Set<Integer> unansweredHere = unanswered.computeIfAbsent(event.peer(), _ -> new HashSet<>());
      if (event instanceof TraceEvent.Deliver) {
        unansweredHere.add(event.id());
      } else if (event instanceof TraceEvent.Reply) {
        unansweredHere.remove(event.cause());
      } else if (event instanceof Send
          || event instanceof TraceEvent.Call
          || (event instanceof TraceEvent.Disk && evidence.contains(event.id()))) {
        busyArrivals.addAll(unansweredHere);
        unansweredHere.clear();
      } else if (event instanceof TraceEvent.Kill) {
        unansweredHere.clear();
      }
    }
  }

  private void addEvent(TraceEvent event) {
    boolean isEvidence = evidence.contains(event.id());
    if (event instanceof TraceEvent.Reply reply) {
      addRow(replyRow(reply), event);
      rowByReply.put(reply.id(), rows.size() - 1);
    } else if (event instanceof DeliverReply arrival) {
      addReplyArrival(arrival);
    } else if (isEvidence && isShownWithItsReply(event)) {
      markAsEvidence(requireNonNull(rowByReply.get(event.send())));
    } else if (isEvidence
        || changesFaults(event)
        || busyArrivals.contains(event.id())
        || isApplicationEvent(event)
        || (lostRequests == LostRequests.ALL && isLostBetweenServers(event))) {
      addRow(rowNotingLoss(event), event);
    }
  }

  /** The row of a timeout, which a client always has, already shows that its request was lost. */
  private boolean isLostBetweenServers(TraceEvent event) {
    return event instanceof Send send
        && send.from() < eventText.index.header.peers()
        && isLostWithoutOwnRow(send)
        && eventText
            .index
            .eventsOfRequest(send, Timeout.class)
            .noneMatch(timeout -> evidence.contains(timeout.id()))
        && eventText
            .index
            .eventsOfRequest(send, Drop.class)
            .anyMatch(drop -> drop.why() == TraceEvent.Why.LOSS);
  }

  /** True for a call by the application, a decision, or a client's result or timeout. */
  private boolean isApplicationEvent(TraceEvent event) {
    if (event instanceof TraceEvent.PeerCall call) {
      return !hasNoEffect(call);
    } else if (event instanceof TraceEvent.StatusIs status) {
      return status.value() != null;
    } else if (event instanceof TraceEvent.Invoke || event instanceof TraceEvent.Return) {
      return true;
    }
    boolean atClient = event.peer() >= eventText.index.header.peers();
    return event instanceof Timeout && atClient;
  }

  private void markAsEvidence(int rowIndex) {
    rows.set(rowIndex, rows.get(rowIndex).proving());
  }

  /** Returns an event's row, which notes a lost request unless the loss has its own row. */
  private Step rowNotingLoss(TraceEvent event) {
    Step row = Step.of(event, eventText);
    List<String> texts = remarks.of(event, row);
    if ((event instanceof Send || event instanceof Timeout)
        && eventText.index.request(event).filter(this::isLostWithoutOwnRow).isPresent()) {
      texts.add(event instanceof Send ? "lost" : "request lost");
    } else if (event instanceof Timeout && hasLostReplyWithoutRow(event)) {
      texts.add("reply lost");
    }
    return withRemarks(row, texts);
  }

  private boolean hasLostReplyWithoutRow(TraceEvent timeout) {
    return eventText.index.request(timeout).stream()
        .flatMap(request -> eventText.index.eventsOfRequest(request, Drop.class))
        .filter(drop -> drop.id() < timeout.id() && drop.send() != timeout.send())
        .anyMatch(drop -> !rowByReply.containsKey(drop.send()));
  }

  /**
   * True if the request and all its duplicates were dropped, and no row shows one of those drops.
   */
  private boolean isLostWithoutOwnRow(Send request) {
    List<Drop> drops =
        eventText
            .index
            .eventsOfRequest(request, Drop.class)
            .filter(drop -> drop.send() == request.id() && coversOutcome(drop))
            .toList();
    return drops.size()
            > eventText.index.eventsOfRequest(request, TraceEvent.Duplicate.class).count()
        && drops.stream().noneMatch(drop -> evidence.contains(drop.id()));
  }

  /**
   * True for the drop of a reply whose row already mentions it, unless the report refers to the
   * drop itself.
   */
  private boolean isShownWithItsReply(TraceEvent event) {
    return event instanceof Drop drop
        && rowByReply.containsKey(drop.send())
        && drop.send() != finding.at()
        && !isCited(drop);
  }

  /** Returns a reply's row, which says what happened to the reply if it didn't arrive. */
  private Step replyRow(TraceEvent.Reply reply) {
    Step row = Step.of(reply, eventText);
    List<String> texts = remarks.of(reply, row);
    Optional<DeliverReply> arrival = findOutcome(reply, DeliverReply.class);
    if (arrival.isPresent()) {
      texts.addAll(remarks.ofArrival(reply, arrival.get()));
    } else if (reply.id() != finding.at()) {
      texts.add(fateOfUndelivered(reply));
    }
    return withRemarks(row, texts);
  }

  private String fateOfUndelivered(TraceEvent.Reply reply) {
    return findOutcome(reply, Drop.class)
        .map(drop ->
            switch (drop.why()) {
              case LATE -> "call had ended";
              case DEAD -> "caller crashed";
              case LOSS, PARTITION -> "reply lost";
            })
        .orElse("reply in flight");
  }

  /**
   * Finds the delivery or the drop of a reply, within the part of the run that the table covers.
   */
  private <E extends TraceEvent> Optional<E> findOutcome(TraceEvent.Reply reply, Class<E> type) {
    return eventText.index.request(reply).stream()
        .flatMap(send -> eventText.index.eventsOfRequest(send, type))
        .filter(event -> event.send() == reply.id() && coversOutcome(event))
        .findFirst();
  }

  /**
   * True if the table covers this delivery or drop. A drop directly after the send counts even
   * beyond the last row, because that message was never in flight.
   */
  private boolean coversOutcome(TraceEvent outcome) {
    return isIncluded(outcome) || (outcome instanceof Drop && outcome.id() == outcome.send() + 1);
  }

  /** True for events up to the end of the evidence; later ones had no part in the violation. */
  private boolean isIncluded(TraceEvent event) {
    return finding.at() == TraceEvent.NONE || event.id() <= lastEventId;
  }

  /**
   * Handles a reply's arrival, which gets a row only if the receiver did something while the reply
   * was in flight, or if the report cites the arrival. A cited arrival directly after its reply
   * shares that row, unless the violation is about how a task ran, such as an exception.
   */
  private void addReplyArrival(DeliverReply arrival) {
    Integer replyRow = rowByReply.get(arrival.send());
    if (replyRow == null) {
      addRow(rowNotingLoss(arrival), arrival);
      return;
    }
    boolean receiverActedMeanwhile = lastRowByNode.getOrDefault(arrival.to(), -1) > replyRow;
    boolean otherRowsFollow = replyRow < rows.size() - 1;
    if (receiverActedMeanwhile
        || (isCited(arrival) && (otherRowsFollow || LineLabel.isTaskViolation(finding)))) {
      markInFlight(replyRow, arrival);
      addRow(Step.of(arrival, eventText), arrival);
    } else {
      lastRowByNode.put(arrival.to(), replyRow);
      if (evidence.contains(arrival.id())) {
        markAsEvidence(replyRow);
      }
    }
  }

  /** True if the report names this event as the violation, or as the step that caused it. */
  private boolean isCited(TraceEvent event) {
    return event.id() == finding.at()
        || finding.blamed().filter(step -> step.event() == event.id()).isPresent();
  }

  private void addRow(Step row, TraceEvent event) {
    rows.add(row);
    int rowIndex = rows.size() - 1;
    if (evidence.contains(event.id())) {
      markAsEvidence(rowIndex);
    }
    lastRowByNode.put(event.peer(), rowIndex);
  }

  /** True for a call such as the done(-1) of a starting server, which has no effect. */
  private static boolean hasNoEffect(TraceEvent.PeerCall call) {
    return call.seq() < 0;
  }

  /**
   * True if the event starts or ends a fault, or notes something about a node. A run that was
   * shortened for the report may heal a fault that never began, and that gets no row.
   */
  private boolean changesFaults(TraceEvent event) {
    return eventText.index.faults().isChange(event)
        || (event instanceof TraceEvent.Note && event.peer() != TraceEvent.NONE);
  }
}
