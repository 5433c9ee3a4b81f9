package paxoslab.visualizer.view.whatif;

import static paxoslab.visualizer.view.widgets.MoveDirection.BACKWARDS;
import static paxoslab.visualizer.view.widgets.MoveDirection.FORWARDS;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.InFlightMessage;
import paxoslab.visualizer.branch.NamedMessage;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.source.EventLines;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.view.widgets.MoveDirection;

/**
 * The heuristics that decide which message a what-if asks the user about. Many messages are
 * acknowledgements whose loss changes nothing, so this class looks for one whose fate (delivery,
 * loss or delay) is instructive.
 *
 * <p>A <i>choice point</i> is the index of an event that ends a node's step and leaves messages in
 * flight. {@link #choicePointNear} and {@link #adjacentChoicePoint} pick such a point, and {@link
 * #bestMessage} picks one of its messages. Messages that the lecturer's notes suggest take
 * precedence. In a prerecorded what-if, which works without the run's code, they are the only
 * candidates.
 */
final class QuestionPicker {
  /**
   * In a lecture, a message this much older than the nearest choice point is no longer relevant to
   * the slide.
   */
  private static final long MAX_MESSAGE_AGE_MICROS = 100_000;

  /** Limits each search, because listing a step's messages is slow in a long run. */
  private static final int MAX_SEARCHED_STEPS = 60;

  private final WhatIfSession session;
  private final Branch branch;
  private final Timeline run;

  /** The Paxos instance in which the run stalls, or -1. */
  private final int stalledInstance;

  QuestionPicker(WhatIfSession session) {
    this.session = session;
    this.branch = session.shownBranch();
    this.run = branch.timeline();
    this.stalledInstance = Acceptors.stalledInstance(run);
  }

  // ---- picking a message ----

  /**
   * Returns the message that a note suggests, else the one that the session's prepared schedule
   * handles next, else the most instructive one.
   */
  InFlightMessage bestMessage(List<InFlightMessage> inFlight) {
    for (NamedMessage suggestion : session.suggestedMessages()) {
      if (inFlight.contains(suggestion.message())) {
        return suggestion.message();
      }
    }
    Optional<InFlightMessage> prepared =
        session
            .nextPreparedStep()
            .flatMap(
                step -> inFlight.stream().filter(message -> message.hasFate(step)).findFirst());
    return prepared.orElseGet(() ->
        Collections.max(
            inFlight, branch.isManual() ? manualRunPreference() : recordedRunPreference()));
  }

  /**
   * Orders the messages of a Paxos run in which the user delivers each one. The greatest is
   * preferred.
   */
  private Comparator<InFlightMessage> manualRunPreference() {
    int afterLastCall = run.where(TraceEvent.Call.class::isInstance).length();
    // The send of the message whose fate the user chose last, or -1.
    int lastHandled = branch.change() == null ? -1 : branch.change().messageId();
    return Comparator.comparing(InFlightMessage::isUrgent)
        // Stay with the ballot of the user's last choice, or else with the latest proposal.
        .thenComparing(
            message -> lastHandled >= 0 && message.ballot() == run.matter().ballot(lastHandled))
        .thenComparing(message -> message.sendId() >= afterLastCall)
        // Finish the oldest round first: its requests, and then promises that report a value.
        .thenComparing(message -> -stepOfRequest(message))
        .thenComparing(message -> run.event(message.sendId()) instanceof TraceEvent.Send)
        .thenComparing(message -> run.bringsValue(message.sendId()))
        // Prefer neighbouring peers, so that the arrows of replies don't cross in the diagram.
        .thenComparing(message -> -Math.abs(message.from() - message.to()));
  }

  /**
   * Prefers a message of a stalled instance, then one that matters, then the next to arrive, then
   * one that the run's outcome depends on, and then the newest.
   */
  private Comparator<InFlightMessage> recordedRunPreference() {
    return Comparator.comparing(this::isOfStalledInstance)
        .thenComparing(this::matters)
        .thenComparing(InFlightMessage::comesNext)
        .thenComparing(branch::outcomeDependsOn)
        .thenComparingInt(message -> run.column(message.sendId()));
  }

  private boolean isOfStalledInstance(InFlightMessage message) {
    return stalledInstance >= 0 && Acceptors.of(run).instance(message.sendId()) == stalledInstance;
  }

  /** Says so if a choice point asks about another instance, although the stalled one had begun. */
  Optional<String> stallNotice(int choicePoint, int playhead) {
    List<InFlightMessage> offered = branch.optionsAt(choicePoint).waiting();
    boolean hadBegun =
        IntStream.rangeClosed(0, Math.min(playhead, run.size() - 1))
            .anyMatch(index -> Acceptors.of(run).instance(index) == stalledInstance);
    return stalledInstance < 0 || !hadBegun || offered.stream().anyMatch(this::isOfStalledInstance)
        ? Optional.empty()
        : Optional.of(
            "Instance %d is stuck, but has no recent message whose fate can be changed."
                .formatted(stalledInstance));
  }

  /** The number of the step that sent this request, or the request that this reply answers. */
  private int stepOfRequest(InFlightMessage message) {
    return run.column(run.matter().requestIndex(message.sendId()));
  }

  /**
   * True for a delivered message that is more than an acknowledgement. Outside Paxos, it must also
   * have an effect.
   */
  private boolean matters(InFlightMessage message) {
    int sendId = message.sendId();
    return !message.isIrrelevantReply()
        && run.arrows()
            .leaving(sendId)
            .filter(Arrow::isHeard)
            .anyMatch(delivery -> hasEffect(delivery, sendId) || run.isPaxos());
  }

  private boolean hasEffect(Arrow delivery, int sendId) {
    boolean changesReceiver =
        delivery.kind() == Arrow.Kind.REQUEST
            && (isDrawn(delivery.end())
                || !ServerTable.of(run).actionLabel(delivery.end()).isEmpty());
    return changesReceiver || (!delivery.rejected() && isDrawn(sendId));
  }

  /**
   * True if the diagram of the whole run, which omits events without an effect, includes the event.
   */
  private boolean isDrawn(int index) {
    return EventSelection.of(run).forWholeRun().get(index);
  }

  /**
   * True for a message between servers that keep logs, which teaches more than a reply to a client.
   */
  private boolean isBetweenLogServers(InFlightMessage message) {
    return !ServerTable.of(run).log().isEmpty()
        && !run.isClient(message.from())
        && !run.isClient(message.to());
  }

  /**
   * Picks one of the messages of a step of a replay, preferably a lost one, as of its send. Empty
   * if it is too late to prevent the violation.
   */
  Optional<InFlightMessage> messageOfStep(List<Integer> events, int index) {
    if (branch.isPrerecorded() || index >= pointOfNoReturn(/* atLectureStop= */ false)) {
      return Optional.empty();
    }
    return events.stream()
        .filter(event -> event < run.size())
        .flatMap(event -> run.arrows().at(event).stream())
        .distinct()
        .limit(MAX_SEARCHED_STEPS)
        .flatMap(arrow ->
            branch.optionsAt(arrow.start()).waiting().stream()
                .filter(message -> message.sendId() == arrow.start()))
        .max(Comparator.comparing(this::isLost).thenComparing(recordedRunPreference()));
  }

  private boolean isLost(InFlightMessage message) {
    return run.arrows().leaving(message.sendId()).anyMatch(Arrow::isLost);
  }

  // ---- picking a choice point ----

  /**
   * Searches backwards from an event for the choice point at which to start a what-if. If there is
   * none, takes the next one, or else {@code index}.
   *
   * @param atLectureStop true if a lecture's slide is shown at that event
   */
  int choicePointNear(int index, boolean atLectureStop) {
    boolean noteSuggestsMessage =
        atLectureStop
            && session.suggestedMessages().stream()
                .anyMatch(suggestion -> suggestion.note() == index);
    if (branch.isPrerecorded() || noteSuggestsMessage) {
      return NamedMessage.offeredAt(index, session.suggestedMessages()).decisionIndex();
    }
    int tooLateIndex = pointOfNoReturn(atLectureStop);
    // If a request has just arrived, go back to where it was still in flight.
    int wantedIndex = isArrivalFromOtherNode(index) ? index - 1 : index;
    int start = Math.max(0, Math.min(wantedIndex, tooLateIndex - 1));
    Optional<Integer> ofStall =
        stalledInstance < 0
            ? Optional.empty()
            : findChoicePoint(start, BACKWARDS, this::isOfStalledInstance);
    if (ofStall.isPresent()) {
      return ofStall.get();
    }
    // Try a message between servers (on a slide only), then one that matters, preferably in the
    // instance on the screen, and then any at all.
    int nearest =
        findChoicePoint(start, BACKWARDS, message -> atLectureStop && isBetweenLogServers(message))
            .or(() -> findChoicePoint(start, BACKWARDS, message -> isInInstanceOf(index, message)))
            .or(() -> findChoicePoint(start, BACKWARDS, _ -> true))
            .or(() -> choicePoints(start, BACKWARDS).findFirst())
            .or(() -> nextSend(start, FORWARDS, _ -> true))
            .orElse(index);

    // At a violation or on a slide, the user hasn't navigated to any particular message. So prefer
    // one that the run's outcome depends on, even if it isn't the nearest.
    boolean atViolation = index >= tooLateIndex;
    long oldestMicros = run.time(Math.min(nearest, start)) - MAX_MESSAGE_AGE_MICROS;
    Predicate<InFlightMessage> isEligible =
        message -> atViolation || (atLectureStop && run.time(message.sendId()) > oldestMicros);
    return findChoicePoint(start, BACKWARDS, isEligible.and(branch::outcomeDependsOn))
        .orElse(nearest);
  }

  private boolean isInInstanceOf(int index, InFlightMessage message) {
    Acceptors acceptors = Acceptors.of(run);
    return run.isPaxosAlone()
        && acceptors.manyInstances()
        && acceptors.instance(message.sendId()) == acceptors.instance(index);
  }

  private boolean isArrivalFromOtherNode(int index) {
    return index < run.size()
        && run.event(index) instanceof TraceEvent.Deliver arrival
        && arrival.from() != arrival.to();
  }

  /**
   * Returns the index from which no choice can prevent the run's violation, or the run's size if it
   * has none. Outside Paxos and lectures, if the bug is blamed on the handling of a request, that
   * is the request's arrival.
   */
  private int pointOfNoReturn(boolean atLectureStop) {
    int decisiveIndex = run.trace().failure().map(run::eventOf).orElse(run.size());
    if (Milestone.choosesTwice(run)) {
      // The harm is done when a second value is chosen, although the peers report it only later.
      decisiveIndex = Milestone.decisions(run, /* defaultInstance= */ 0).get(1).index();
    }
    int causeIndex = run.trace().failure().map(new EventLines(run)::blamedEvent).orElse(-1);
    boolean isCausedByRequest =
        causeIndex >= 0 && run.event(causeIndex) instanceof TraceEvent.Deliver;
    if (isCausedByRequest && !atLectureStop && !run.isPaxos()) {
      decisiveIndex = causeIndex;
    }
    return decisiveIndex < run.size() ? run.firstOfStep(decisiveIndex) : decisiveIndex;
  }

  /**
   * Returns the next or previous choice point that asks about a message other than the current one.
   */
  Optional<Integer> adjacentChoicePoint(int start, MoveDirection direction, int currentMessageId) {
    if (branch.isPrerecorded()) {
      Stream<Integer> points =
          session.suggestedMessages().stream().map(NamedMessage::decisionIndex);
      return direction.isForwards()
          ? points.filter(point -> point > start).min(Comparator.naturalOrder())
          : points.filter(point -> point < start).max(Comparator.naturalOrder());
    }
    Predicate<InFlightMessage> isAnother = message -> message.sendId() != currentMessageId;
    return findChoicePoint(start, direction, isAnother.and(this::isBetweenLogServers))
        .or(() -> findChoicePoint(start, direction, isAnother))
        .or(() -> nextSend(start, direction, isAnother));
  }

  /** The nearest other step, however far away, that sends a message and has a suitable question. */
  private Optional<Integer> nextSend(
      int start, MoveDirection direction, Predicate<InFlightMessage> condition) {
    return Stream.iterate(start, i -> i >= 0 && i < run.size(), i -> i + direction.sign())
        .filter(i -> run.column(i) != run.column(start))
        .filter(i -> run.arrows().leaving(i).anyMatch(arrow -> !arrow.loopback()))
        .map(run::lastOfStep)
        .filter(point -> {
          List<InFlightMessage> waiting = branch.optionsAt(point).waiting();
          return !waiting.isEmpty() && condition.test(bestMessage(waiting));
        })
        .findFirst();
  }

  /** Returns the nearest choice point whose best message meets the condition and matters. */
  private Optional<Integer> findChoicePoint(
      int start, MoveDirection direction, Predicate<InFlightMessage> condition) {
    Predicate<InFlightMessage> isSuitable = condition.and(this::matters);
    return choicePoints(start, direction)
        .filter(point -> isSuitable.test(bestMessage(branch.optionsAt(point).waiting())))
        .findFirst();
  }

  private Stream<Integer> choicePoints(int start, MoveDirection direction) {
    return Stream.iterate(start, i -> i >= 0 && i < run.size(), i -> i + direction.sign())
        .map(run::lastOfStep)
        .distinct()
        .limit(MAX_SEARCHED_STEPS)
        .filter(i -> !branch.optionsAt(i).waiting().isEmpty());
  }
}
