package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.HostRules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Curtain;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.drawing.layout.Viewport;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.MissedDeadline;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.FindingText;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.StateTable;

/**
 * The things that all parts of one drawing share.
 *
 * @param present the index of the present event
 * @param lit the indexes of the events that aren't dimmed; null for all
 * @param shown the indexes of the events that are drawn; null for all
 * @param manyInstances true if these are about more than one, so that words have to name it
 * @param focus the finding to speak of; none while a class guesses. While somebody shows a run
 *     event by event, that is the last one that has shown so far
 * @param proof of that finding
 * @param worded true if its invariant has worded the steps of that proof
 * @param told by the index of an event, the words of the findings so far about it alone
 * @param routes collects the messages as they are drawn
 * @param boxes collects the votes as they are drawn
 * @param legend collects the entries for what is drawn
 * @param reveal the step up to which a violation's diagram is visible; null for all of it
 */
record Plan(
    Sketch sketch,
    Viewport view,
    Labels labels,
    Timeline timeline,
    int present,
    Content content,
    @Nullable BitSet lit,
    @Nullable BitSet shown,
    boolean manyInstances,
    Optional<Finding> focus,
    Evidence proof,
    boolean worded,
    Map<Integer, String> told,
    List<Route> routes,
    Map<Vote, Box> boxes,
    Legend legend,
    Content.@Nullable Reveal reveal) {

  /** Finds at once what takes long to find, and what each event asks for. */
  static Plan of(
      Sketch sketch,
      Viewport view,
      Labels labels,
      int now,
      Content content,
      @Nullable BitSet lit,
      @Nullable BitSet shown) {
    Timeline run = view.timeline();
    boolean many = Acceptors.of(run).manyInstances(shown);
    Optional<Finding> found =
        hidesFuture(content)
            ? Evidence.latestViolation(run, now)
            : Evidence.violationToShow(run, now);
    Optional<Finding> focus =
        found.filter(any -> !content.asks() && !(content instanceof Content.Replay));
    Evidence proof = focus.map(one -> Evidence.of(one, run)).orElse(Evidence.NONE);
    Optional<Integer> until = focus.map(one -> Math.max(now, run.eventOf(one)));
    Map<Integer, String> told =
        until.isEmpty() ? Map.of() : FindingText.captionsUpTo(run, until.get());
    return new Plan(
        sketch,
        view,
        labels,
        run,
        now,
        content,
        lit,
        shown,
        many,
        focus,
        proof,
        focus.filter(one -> Findings.suppliesProofSteps(one, run)).isPresent(),
        told,
        new ArrayList<>(),
        new LinkedHashMap<>(),
        new Legend(),
        null);
  }

  /** The same plan for what stands upright on a page whose time runs down. */
  Plan upright() {
    return copy(sketch.upright(), view, present, reveal);
  }

  /** The same diagram, visible up to a step. */
  Plan revealing(Content.Reveal step) {
    // A phone may have room only for the end of a long diagram, and then follows the steps.
    double x = view.x(Math.max(0, step.last()));
    double pan = x < view.area().x() ? x - view.area().x() - view.area().width() / 2 : 0;
    return copy(sketch, view.panned(pan), present, step);
  }

  /**
   * The plan for the nodes' state and the time, which are those of the step and not the verdict.
   */
  Plan atStep() {
    return reveal == null ? this : copy(sketch, view, Math.max(0, reveal.last()), reveal);
  }

  private Plan copy(Sketch target, Viewport viewport, int now, Content.@Nullable Reveal step) {
    return new Plan(
        target,
        viewport,
        labels,
        timeline,
        now,
        content,
        lit,
        shown,
        manyInstances,
        focus,
        proof,
        worded,
        told,
        routes,
        boxes,
        legend,
        step);
  }

  /** True where the lanes are ordered by the sides of the partitions, with walls between them. */
  boolean hasWalls() {
    return content instanceof Content.Lecture || isWhatIf();
  }

  /** False on a verdict, unless it is about progress, which depends on who reaches whom. */
  boolean showsPartitions() {
    return !isVerdict() || focus.filter(found -> found.kind() == Finding.Kind.PROGRESS).isPresent();
  }

  /** True on the slide that states a violation. */
  boolean isVerdict() {
    return content.isVerdict() || (content == Content.Run.PROOF && isProof() && reveal == null);
  }

  /** True on a violation's slide, and on the steps that lead to it. */
  boolean isProof() {
    return focus.isPresent()
        && (content instanceof Content.Excerpt
            || (content == Content.Run.PROOF && view.hasGroupBoxes()));
  }

  /** True on a verdict that the clients' results prove, without any message. */
  boolean isOfResults() {
    return content.isOfResults();
  }

  Curtain curtain() {
    return new Curtain(sketch, labels, legend().symbols(), reveal);
  }

  /** The place up to which a step has revealed the lanes: just before the next event. */
  double curtainEdge() {
    if (reveal == null) {
      return view.area().right();
    } else if (reveal.last() < 0) {
      return view.area().x();
    }
    int next = nextKept(timeline.lastOfStep(reveal.last()) + 1);
    if (next >= timeline.size()) {
      return view.area().right();
    }
    return view.clamp(
        Math.max(view.x(reveal.last()), view.x(next) - sketch.px(DiagramSizes.DISC_RADIUS)));
  }

  /** True unless the event is to be dimmed, because somebody looks at others. */
  boolean isLit(int index) {
    return lit == null || lit.get(index);
  }

  boolean isKept(int index) {
    return shown == null || shown.get(index);
  }

  /** The first drawn event from an index on; the number of events if there is none. */
  int nextKept(int index) {
    int next = shown == null ? index : shown.nextSetBit(index);
    return next < 0 ? timeline.size() : next;
  }

  /** The drawn events that are in sight. */
  IntStream inSight() {
    int end = view.end();
    return IntStream.iterate(nextKept(view.first()), i -> i < end, i -> nextKept(i + 1));
  }

  /** True if any event of an event's step is drawn. */
  boolean isInKeptStep(int index) {
    return IntStream.rangeClosed(timeline.firstOfStep(index), timeline.lastOfStep(index))
        .anyMatch(this::isKept);
  }

  /** True for the message whose end somebody chooses, or has chosen; and for its copy. */
  boolean isChosen(Arrow arrow) {
    return chosenMessage() == arrow.start();
  }

  /** That message, or its copy, if it ends at an event. */
  Optional<Arrow> ending(int index) {
    return timeline.arrows().ending(index).filter(this::isChosen).findFirst();
  }

  /** The lane of an event's number: a message that nobody awaits has it at its receiver, too. */
  int lane(int index) {
    Optional<Arrow> chosen = isOutcome() ? ending(index) : Optional.empty();
    return chosen.map(Arrow::to).orElse(timeline.lane(index));
  }

  /** True if two events are of one step; false if the first is none. */
  boolean isWith(int index, int other) {
    return index >= 0 && timeline.column(index) == timeline.column(other);
  }

  /**
   * True for a message that has both its ends here, that is sent now, or at a later step of a
   * proof.
   */
  boolean isDrawn(Arrow arrow) {
    boolean now = hasPresent() && isWith(arrow.start(), present);
    // A numbered message has its arrow even if it is still in flight.
    boolean later =
        (arrow.start() > present || (content instanceof Content.Excerpt && arrow.end() > present))
            && !hidesFuture()
            && proof.numbers().containsKey(arrow.start());
    boolean matters = now || later || isCitedWhenSent(arrow);
    return isKept(arrow.start()) && (matters || arrow.end() < 0 || isKept(arrow.end()));
  }

  /**
   * The present event, or if it isn't drawn, the last one of its step that is; -1 if there is none.
   * A class sees where the lecture is in any case.
   */
  int playhead() {
    IntStream back =
        IntStream.iterate(present, i -> timeline.size() > 0 && isWith(i, present), i -> i - 1);
    return back.filter(this::isKept).findFirst().orElse(isSlide() ? present : -1);
  }

  /** The place of what begins at an event and lasts: what began before the picture starts there. */
  double left(int index) {
    if (isReplay() && shown != null && !isInKeptStep(index)) {
      // At the event before, it would seem to be that event's effect.
      int before = shown.previousSetBit(index);
      int after = shown.nextSetBit(index);
      if (before >= 0 && after >= 0 && timeline.time(before) < timeline.time(index)) {
        return view.clamp((view.x(before) + view.x(after)) / 2);
      }
    }
    boolean begun = isReplay() || index >= (shown == null ? 0 : Math.max(0, shown.nextSetBit(0)));
    // In a proof, what begins unseen during a pause begins at its sign.
    var pause = view.axis().pauses().stream().filter(p -> p.before() < index && index < p.after());
    var sign = pause.mapToDouble(view::x).findFirst();
    boolean unseen = sign.isPresent() && content instanceof Content.Excerpt && !isInKeptStep(index);
    return begun
        ? view.clamp(unseen ? Math.max(sign.getAsDouble(), view.x(index)) : view.x(index))
        : view.area().x();
  }

  /** The right end of what lasts: a class doesn't see that it goes on after the present event. */
  double until(double right) {
    boolean ends = hidesFuture() && !isWhatIf();
    double end = ends ? view.x(present) + view.columnWidth() / 2 : right;
    // No ribbon shall claim an old term for a late arrival after all that is drawn.
    Roles roles = Roles.of(timeline);
    Predicate<Arrow> moved =
        a -> roles.at(a.end(), a.to()).epoch() > roles.at(present, a.to()).epoch();
    boolean last = whatIfSteps().fate() == WhatIfLayout.Fate.ARRIVES_LAST;
    boolean open = last && timeline.arrows().leaving(chosenMessage()).anyMatch(moved);
    return Math.min(right, open ? view.area().right() - view.columnWidth() : end);
  }

  /** True where clients' operations are bars; elsewhere their begins and ends are signs. */
  boolean hasBars() {
    boolean hidesClients = timeline.hasClients() && Protocol.of(timeline).drawsVoteBoxes();
    return !sketch.isDown() && !view.dense() && !hidesClients;
  }

  /** The steps of a run leave the values to its verdict, which has them if it is about a result. */
  static boolean hasObject(Timeline run, Content content) {
    boolean wantsValues =
        switch (content) {
          case Content.Stepwise _, Content.WhatIf _, Content.Ring _ -> false;
          case Content.Excerpt excerpt -> excerpt.isOfResults();
          case Content.Run _, Content.Lecture _ -> true;
        };
    return wantsValues
        && !Protocol.of(run).drawsVoteBoxes()
        && ShardHistory.of(run).isEmpty()
        && ObjectHistory.of(run).values().size() > 1;
  }

  /** True where the picture shows the values of an object below the lanes. */
  boolean hasObject() {
    return shown != null && reveal == null && hasBars() && hasObject(timeline, content);
  }

  /** True if a lecture stops at the step of an event. */
  boolean isStop(int index) {
    return cited().stream().anyMatch(stop -> isWith(index, stop));
  }

  /** True if a lecture stops at, or points to, the sending of a message between two servers. */
  boolean isCitedWhenSent(Arrow arrow) {
    return !arrow.copy() && isCitedAt(arrow.start(), arrow);
  }

  /** The same for either end of the message. */
  boolean isCited(Arrow arrow) {
    return isCitedWhenSent(arrow) || isCitedAt(arrow.end(), arrow);
  }

  private boolean isCitedAt(int index, Arrow arrow) {
    return cited().contains(index) && !arrow.loopback() && !arrow.isOfClient(timeline);
  }

  /** True for what goes from or to the bar of a client's operation, or its label on a phone. */
  boolean isOfBar(Arrow arrow) {
    boolean ofClient = (hasBars() || isSlide()) && arrow.isOfClient(timeline);
    return ofClient && Operations.of(timeline).at(arrow.start()).isPresent();
  }

  /** True for what an operation's bar says: its request, and the answer with which it ends. */
  boolean isInBar(Arrow arrow) {
    boolean special =
        arrow.copy()
            || arrow.rejected()
            || arrow.isLost()
            || MessageLabel.of(arrow, timeline).kind() == MessageLabel.Kind.RETRY;
    return !special && isOfBar(arrow) && number(arrow).isEmpty();
  }

  /** The number of a client's request, where the run is about one that is repeated; else "". */
  String number(Arrow arrow) {
    boolean repeats =
        timeline.trace().findings().stream()
                .anyMatch(found -> found.kind() == Finding.Kind.REPEATED)
            || cited().stream()
                .anyMatch(i -> Operations.of(timeline).alreadyChosenLabel(i).isPresent());
    return repeats && isOfBar(arrow)
        ? Operations.of(timeline).opIdLabel(arrow.start()).orElse("")
        : "";
  }

  /** True where there is room for a row of times below the lanes. */
  boolean hasRuler() {
    double needed = DiagramSizes.RULER_HEIGHT + (hasObject() ? DiagramSizes.VALUE_ROW_HEIGHT : 0);
    double room = sketch.frame().height() - view.area().bottom();
    return !isWhatIf() && room >= sketch.px(needed) - 1;
  }

  /**
   * An ink, or for what is still to come in a lecture none: it has its place, and isn't drawn yet.
   */
  int inkAt(int index, int ink) {
    return isHidden(index) ? Labels.LATER : ink;
  }

  /** An event's effect in two words, if its sign says so; empty for all others. */
  String inShort(int index) {
    return StepLabel.at(index, this).text();
  }

  /** The events that the picture is about now: they are bright, also while a class guesses. */
  Set<Integer> topic() {
    List<Integer> marks = content.marks();
    return marks == null
        ? proof.events()
        : marks.stream().filter(index -> !isHidden(index)).collect(Collectors.toSet());
  }

  /** True for what isn't drawn, as it comes after the present event. */
  boolean isHidden(int index) {
    return hidesFuture() && index > present;
  }

  /** True unless a later step or note reveals the event. */
  boolean isVisible(int index) {
    return !isHidden(index) && curtain().reveals(index);
  }

  /**
   * True for a what-if's message and the losses in its broadcast, and in a manual run for each
   * message that hasn't simply arrived.
   */
  boolean hasWhatIfArrow(Arrow arrow) {
    if (content instanceof Content.WhatIf whatIf
        && whatIf.layout().choice() != null
        && isManual()) {
      return isChosen(arrow)
          || arrow.end() < 0
          || arrow.isLost()
          || arrow.copy()
          || whatIf.layout().choice().late().contains(arrow.start());
    }
    return isChosen(arrow)
        || (isOutcome() && arrow.isLost() && isWith(chosenMessage(), arrow.start()));
  }

  /** False for a page of steps, and where somebody chooses how a run goes on. */
  boolean hasPresent() {
    return !isWhatIf() && !isReplay();
  }

  /** A message's label: with its instance, where a run has several. */
  String label(Arrow arrow) {
    return instance(arrow) + MessageLabel.of(arrow, timeline).text();
  }

  /** The number of a message's instance as the beginning of a label; "" if there is only one. */
  String instance(Arrow arrow) {
    int instance = Acceptors.of(timeline).instance(arrow.start());
    return instance >= 0 && manyInstances ? "#" + instance + " " : "";
  }

  /** The instance that the present event or the last one before it speaks of; -1 for none. */
  int lastInstance() {
    if (content instanceof Content.Replay step && step.instance() >= 0) {
      return step.instance();
    } else if (reveal != null && reveal.instance() >= 0) {
      return reveal.instance();
    }
    int broken = focus.map(Finding::at).filter(timeline::has).orElse(-1);
    boolean isAtStall = chosenMessage() < 0 && MissedDeadline.endsAt(present, timeline);
    if (isAtStall && Acceptors.stalledInstance(timeline) >= 0) {
      return Acceptors.stalledInstance(timeline);
    }
    int about = isAtStall ? broken : chosenMessage();
    if (about >= 0 && Acceptors.of(timeline).instance(about) >= 0) {
      return Acceptors.of(timeline).instance(about);
    }
    int recent = timeline.size() == 0 ? -1 : Acceptors.of(timeline).lastInstance(present);
    if (isWhatIf()) {
      return Math.max(recent, Protocol.of(timeline).firstInstance());
    }
    if (content instanceof Content.Excerpt
        && broken >= 0
        && Acceptors.of(timeline).instance(broken) < 0) {
      // The run's latest instance may have nothing to do with the violation.
      return evidence().stream()
          .sorted()
          .mapToInt(Acceptors.of(timeline)::instance)
          .filter(instance -> instance >= 0)
          .reduce(recent, (earlier, later) -> later);
    }
    return recent;
  }

  /** The table beside the lanes. */
  StateTable holdings() {
    // A step of an instance shows its ballots, even once the peers have begun to forget others.
    boolean ballots = content instanceof Content.Replay step && step.instance() >= 0;
    return Protocol.of(timeline).stateTable(lastInstance(), ballots ? -1 : present);
  }

  /** The colour of a value that is chosen: once that breaks a rule, it is red. */
  int chosenInk(int instance) {
    Optional<Finding> unsafe =
        focus.filter(finding -> finding.kind() != Finding.Kind.PROGRESS && !finding.isStall());
    TraceEvent broken = unsafe.map(f -> timeline.event(timeline.nearestEvent(f.at()))).orElse(null);
    boolean wrong = broken instanceof TraceEvent.StatusIs r && r.isChosen() && r.seq() == instance;
    return wrong && !isOutcome() && curtain().isOpen()
        ? sketch.theme().violation()
        : sketch.theme().decided();
  }

  /** The findings that are shown: none while a class guesses. */
  List<Finding> findings() {
    List<Finding> all = content.asks() ? List.of() : timeline.trace().findings();
    return all.stream().filter(finding -> !isHidden(timeline.eventOf(finding))).toList();
  }

  /** The events that prove the finding in focus. */
  Set<Integer> evidence() {
    if (content instanceof Content.Replay step) {
      return step.numbers().keySet();
    }
    List<Integer> marks = content.marks();
    return marks == null || content.asks() ? proof.events() : new LinkedHashSet<>(marks);
  }

  /** The numbers, from 1, of those events of the {@link #evidence} that have one. */
  Map<Integer, Integer> numbers() {
    if (content instanceof Content.Replay step) {
      return step.numbers();
    }

    List<Integer> marks = content.marks();
    if (marks == null || content.asks()) {
      return proof.numbers();
    } else if (content instanceof Content.Lecture lecture && !lecture.numbered()) {
      return Map.of();
    }
    Map<Integer, Integer> numbers = new LinkedHashMap<>();
    marks.forEach(index -> numbers.put(index, numbers.size() + 1));
    return numbers;
  }

  /** True if a caption says what matters, so that caveats and other emphasis are left out. */
  boolean isSlide() {
    return content instanceof Content.Lecture || isReplay();
  }

  boolean isReplay() {
    return content instanceof Content.Replay;
  }

  /** True for an event whose symbol the caption of a replayed step describes. */
  boolean isCurrent(int index) {
    return content instanceof Content.Replay step && step.current().points().contains(index);
  }

  /** True for a recorded run whose reader may be looking for a bug. */
  boolean isDiagnosis() {
    return content instanceof Content.Run || content instanceof Content.Excerpt;
  }

  /**
   * True if an invariant has worded each step, so that all else could be mistaken for the cause.
   */
  boolean isWordedProof() {
    return worded && content instanceof Content.Excerpt;
  }

  /** True for a what-if, where any message may matter, and margins have no room. */
  boolean isWhatIf() {
    return content instanceof Content.WhatIf;
  }

  boolean isManual() {
    return content instanceof Content.WhatIf whatIf && whatIf.layout().isManual();
  }

  boolean isOutcome() {
    return content instanceof Content.WhatIf whatIf && whatIf.layout().isOutcome();
  }

  boolean hidesFuture() {
    return hidesFuture(content);
  }

  private static boolean hidesFuture(Content content) {
    return content instanceof Content.Lecture
        || content instanceof Content.Replay
        || content instanceof Content.WhatIf;
  }

  /** The events that a lecture's notes point to. */
  Set<Integer> cited() {
    return content instanceof Content.Lecture lecture ? lecture.cited() : Set.of();
  }

  /** The send index of the message whose fate is or was chosen; -1 for none. */
  int chosenMessage() {
    return content instanceof Content.WhatIf whatIf ? whatIf.layout().chosenSend() : -1;
  }

  WhatIfLayout.Steps whatIfSteps() {
    return content instanceof Content.WhatIf whatIf
        ? whatIf.layout().steps()
        : WhatIfLayout.Steps.NONE;
  }

  /** True for a send or write that succeeded, and is merely the last event before an exception. */
  boolean isBeforeThrow(int index) {
    return focus
        .filter(found -> found.violates(HostRules.EXCEPTION_ESCAPED))
        .filter(found -> found.at() == index && index >= 0)
        .filter(found -> found.peer() == timeline.lane(index))
        .map(found -> timeline.event(index))
        .filter(event ->
            event instanceof TraceEvent.Send
                || (event instanceof TraceEvent.Disk disk && disk.name() != null))
        .isPresent();
  }

  /** True if the step of an event has a disc with a number. */
  boolean hasDisc(int index) {
    return numbers().keySet().stream().anyMatch(numbered -> isWith(index, numbered));
  }

  /** True if the step of an event is evidence. */
  boolean isNumbered(int index) {
    return evidence().stream().anyMatch(numbered -> isWith(index, numbered));
  }

  /** The labels at the number of an event's step. */
  Stream<StepLabel> labelsAtNumber(int index) {
    return topic().stream().filter(i -> isWith(index, i)).map(i -> StepLabel.at(i, this));
  }
}
