package paxoslab.visualizer.playback.narration;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import paxoslab.diagnose.LineLabel;
import paxoslab.rules.Cause;
import paxoslab.rules.LabRules;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.FindingText;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * Picks the few events that prove a violation, groups them into proof steps, and captions them. The
 * violation's <i>evidence</i> lists all events that prove it, and its <i>key events</i> ({@link
 * Finding#marks}) are those among them that a reader must see. A <i>proof step</i> is a list of
 * event indexes that share a diagram column, because they are one node's reaction to one stimulus.
 *
 * <p>A {@link Finding} was detected at the event {@code at}, and blames the node {@code peer} and
 * the source line {@code where}.
 */
record ProofSteps(Finding finding, Timeline timeline) {
  /**
   * Evidence without key events is shown in full only up to this size, because more would crowd the
   * diagram.
   */
  private static final int MAX_FULL_EVIDENCE = 6;

  /** Maximum number of earlier proof steps that get a caption when the violation supplies none. */
  private static final int MAX_EARLIER_CAPTIONS = 2;

  private static final int MAX_VALUE_LENGTH = 24;

  /** The key of a caption that belongs to no event. */
  private static final int NO_EVENT = -1;

  /** The indexes of the events to show, grouped by diagram column. Each group is one proof step. */
  List<List<Integer>> all() {
    TreeSet<Integer> events = new TreeSet<>();
    shownEventIds().stream().filter(timeline::has).forEach(events::add);
    LectureStops.noteExplaining(finding, timeline)
        .ifPresent(note -> events.addAll(LectureStops.markedEvents(note, timeline)));
    return List.copyOf(
        events.stream()
            .collect(Collectors.groupingBy(timeline::column, TreeMap::new, Collectors.toList()))
            .values());
  }

  /** The captions by event index, or under {@link #NO_EVENT}. */
  TreeMap<Integer, String> captions() {
    FindingText text = new FindingText(finding, timeline);
    TreeMap<Integer, String> captions = new TreeMap<>();
    for (Finding.Step step : finding.steps()) {
      captions.merge(captionKey(placeOf(step)), text.forDiagram(step.text()), "%s. %s"::formatted);
    }
    text.captions().forEach(captions::putIfAbsent);
    TreeMap<Integer, String> all = captions.isEmpty() ? defaultCaptions(text.reason()) : captions;
    new RepeatedRejections(timeline)
        .describe(finding)
        .ifPresent(rejections -> all.merge(NO_EVENT, rejections, "%s. %s"::formatted));
    return all;
  }

  /**
   * The event at which a step is numbered. A candidacy begins at its timeout, so it is numbered
   * there if a message arrives before the candidate has saved its vote and sends its requests.
   */
  int placeOf(Finding.Step step) {
    int index = step.event();
    if (index == finding.at() || step.blamed() || !timeline.has(index)) {
      return index;
    }
    int timer = Origins.trigger(timeline, index);
    boolean isOvertaken =
        timer >= 0
            && timeline.event(index) instanceof TraceEvent.Send
            && ServerTable.of(timeline).beginsElection(timer)
            && timeline
                .last(index, timeline.lane(index), TraceEvent.Deliver.class::isInstance)
                .filter(arrival -> arrival.id() > timer)
                .isPresent();
    return isOvertaken ? timer : index;
  }

  /** The caption of an event that a shortened trace lacks belongs to no event. */
  private int captionKey(int eventId) {
    return timeline.has(eventId) ? eventId : NO_EVENT;
  }

  /**
   * Makes captions for a violation that supplies none: one for each of its last key events, and its
   * message at the event that detects it. A caption under the key {@link #NO_EVENT} belongs to no
   * event.
   */
  private TreeMap<Integer, String> defaultCaptions(String reason) {
    // Don't blame a missing event on the node that happened to act last.
    boolean eventIsMissing =
        isLivenessViolation(finding)
            || finding.isStall()
            || (finding.violates(Rules.LESSON) && finding.evidence().isEmpty());
    int detectedAt = eventIsMissing || isAtOtherNode() ? NO_EVENT : captionKey(finding.at());
    int excludedEvent = isAtOtherNode() ? finding.at() : detectedAt;

    List<Integer> candidates = new ArrayList<>();
    for (List<Integer> step : all()) {
      if (step.contains(excludedEvent)) {
        continue;
      }
      if (eventIsMissing) {
        // Show the calls that are still waiting for it.
        if (step.stream().anyMatch(i -> isAwaitedCall(timeline.event(i)))) {
          candidates.add(step.getFirst());
        }
      } else if (hasKeyEvent(step) || substitutesForKeyEvent(step)) {
        candidates.add(step.getLast());
      }
    }
    TreeMap<Integer, String> captions = new TreeMap<>();
    int skipped = Math.max(0, candidates.size() - MAX_EARLIER_CAPTIONS);
    candidates.stream().skip(skipped).forEach(index -> captions.put(index, caption(index)));
    captions.putAll(lastLogChanges());
    addFinalCaption(captions, detectedAt, reason);
    return captions;
  }

  /** A call of done matters only if it comes too early, or if min() fails to rise. */
  private boolean isAwaitedCall(TraceEvent event) {
    return event instanceof TraceEvent.Done
        ? finding.violates(Rules.MIN_PROGRESS) || finding.hasCause(Cause.SERVER_DONE_EARLY)
        : event instanceof TraceEvent.Call;
  }

  /** A test that rejects a server's reply cites only that. Its log's last changes led there. */
  private Map<Integer, String> lastLogChanges() {
    Map<Integer, String> changes = new TreeMap<>();
    int last = timeline.eventOf(finding);
    if (!finding.violates(Rules.LESSON)
        || finding.evidence().isEmpty()
        || !finding.steps().isEmpty()
        || !timeline.has(last)
        || !(timeline.event(last) instanceof TraceEvent.Reply reply)) {
      return changes;
    }
    LogHistory log = ServerTable.of(timeline).log();
    for (int index = timeline.firstOfStep(last) - 1;
        index >= 0 && changes.size() < MAX_EARLIER_CAPTIONS;
        index--) {
      int server = reply.from();
      int before = log.snapshotLength(index - 1, server);
      int now = log.snapshotLength(index, server);
      if (now != before) {
        String change =
            now < before
                ? "goes back from a snapshot up to " + before + " to one"
                : "has a snapshot";
        changes.put(index, "%s %s up to %d".formatted(timeline.laneName(server), change, now));
      } else if (timeline.lane(index) == server
          && log.updateAt(index, server).action() != LogHistory.Action.NONE) {
        changes.put(index, caption(index));
      }
    }
    return changes;
  }

  /** Adds the violation's reason, at the detecting event if it is already true there. */
  private void addFinalCaption(TreeMap<Integer, String> captions, int detectedAt, String reason) {
    if (detectedAt != NO_EVENT && failsAfterResult(detectedAt)) {
      captions.put(detectedAt, finding.text());
    } else if (detectedAt != NO_EVENT && (reason.isEmpty() || isDetectedAfter(detectedAt))) {
      captions.put(detectedAt, caption(detectedAt));
      captions.put(NO_EVENT, reason);
    } else {
      captions.put(detectedAt, reason);
    }
    captions.remove(NO_EVENT, ""); // An empty reason needs no caption.
  }

  /**
   * True if the run failed later, so that the violation's message might not yet be true at an
   * event.
   */
  private boolean isDetectedAfter(int index) {
    boolean concernsResult =
        finding.kind() == Finding.Kind.WRONG_ANSWER || finding.kind() == Finding.Kind.REPEATED;
    boolean later = timeline.time(timeline.size() - 1) > timeline.time(index);
    return later
        && !concernsResult
        && timeline.trace().failure().filter(finding::equals).isPresent();
  }

  /**
   * True if the violation is a failure in the student's code that is attached to the result of an
   * earlier, unrelated call. This happens because a failing status(), min() or max() records no
   * event.
   */
  private boolean failsAfterResult(int index) {
    return LineLabel.isTaskViolation(finding)
        && timeline.event(index) instanceof TraceEvent.Result result
        && !Operations.isCallOrResult(result);
  }

  /** True if a node's violation is attached to the latest event of a different node. */
  private boolean isAtOtherNode() {
    return timeline.has(finding.at())
        && finding.peer() >= 0
        && timeline.lane(finding.at()) != finding.peer()
        && (!finding.evidence().contains(finding.at()) || finding.evidence().size() == 1);
  }

  /**
   * True if the violation has no key events and this step isn't a request that later evidence
   * replies to.
   */
  private boolean substitutesForKeyEvent(List<Integer> step) {
    int last = step.getLast();
    boolean answered =
        finding.evidence().stream()
            .filter(timeline::has)
            .anyMatch(i -> i > last && timeline.matter().requestIndex(i) == last);
    return finding.marks().isEmpty() && !answered;
  }

  private String caption(int index) {
    return Operations.of(timeline)
        .at(index)
        .flatMap(operation -> caption(index, operation))
        .orElseGet(
            () -> new FindingText(finding, timeline).forDiagram(new Captions(timeline).at(index)));
  }

  /** A proof has several operations, so the call, acknowledgement or end of one names it whole. */
  private Optional<String> caption(int index, TimelineOperation operation) {
    String client = timeline.laneName(operation.client());
    String text = operation.text(MAX_VALUE_LENGTH);
    if (index == operation.call()) {
      return Optional.of(client + " calls " + text);
    } else if (operation.isPending()
        || !(timeline.event(operation.result()) instanceof TraceEvent.Return result)
        || result.value() != null) {
      return Optional.empty();
    } else if (index == operation.result()) {
      return Optional.of("%s's %s completes".formatted(client, text));
    } else if (timeline.event(index) instanceof TraceEvent.Reply reply
        && reply.to() == operation.client()
        && Replies.isOk(reply.msg())
        && Operations.of(timeline).sentAt(timeline.matter().requestIndex(index)).isPresent()) {
      return Optional.of(
          "%s acknowledges %s's %s".formatted(timeline.laneName(reply.from()), client, text));
    }
    return Optional.empty();
  }

  /** True if a step contains a key event, unless the step begins with the arrival of a reply. */
  private boolean hasKeyEvent(List<Integer> step) {
    return !(timeline.event(step.getFirst()) instanceof TraceEvent.DeliverReply)
        && step.stream().anyMatch(finding.marks()::contains);
  }

  /**
   * The ids of the events to show: the violation's key events (or all its evidence, if that is
   * short and has none), its steps, the event that detects it unless it concerns liveness, the last
   * evidence event at the reported source line, and each reply's request.
   */
  private Set<Integer> shownEventIds() {
    boolean showsAllEvidence =
        finding.marks().isEmpty() && finding.evidence().size() <= MAX_FULL_EVIDENCE;
    Set<Integer> ids = new HashSet<>(showsAllEvidence ? finding.evidence() : finding.marks());
    if (!isLivenessViolation(finding)) {
      ids.add(finding.at());
    }
    finding.steps().forEach(step -> ids.remove(step.event()));
    finding.steps().forEach(step -> ids.add(placeOf(step)));
    ids.addAll(lastLogChanges().keySet());
    List<TraceEvent> proof =
        finding.evidence().stream().flatMap(id -> timeline.run().event(id).stream()).toList();
    proof.stream()
        .filter(event -> event.at() != null && event.at().equals(finding.where()))
        .reduce((_, later) -> later)
        .ifPresent(blamed -> ids.add(blamed.id()));
    if (finding.violates(LabRules.ONCE) && finding.evidence().size() <= 2 * MAX_FULL_EVIDENCE) {
      // For an operation that was executed twice, the replies show each execution.
      RunIndex.eventsOfType(proof, TraceEvent.Reply.class).forEach(reply -> ids.add(reply.id()));
    }
    for (int id : List.copyOf(ids)) {
      if (timeline.run().event(id).orElse(null) instanceof TraceEvent.Reply reply) {
        ids.add(reply.cause());
      }
    }
    return ids;
  }

  /**
   * True for a liveness violation, which is shown by the stalled operation, not by the last event.
   */
  private static boolean isLivenessViolation(Finding finding) {
    return finding.kind() == Finding.Kind.PROGRESS && !finding.evidence().isEmpty();
  }
}
