package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Memo;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * The steps of a run without lecture notes, which are derived from its events. They are numbered as
 * follows:
 *
 * <ul>
 *   <li>Step 0 is the overview, or the state from which a violation's diagram begins. There is no
 *       such step if that state is unremarkable.
 *   <li>The next steps each show one {@link ActionGroup}.
 *   <li>If the run has a violation, the closing steps state it and show the source lines
 *       responsible.
 * </ul>
 *
 * <p>With a {@link FailureStory}, the steps gradually reveal the violation's diagram. Otherwise,
 * they are drawn on {@link Pages}. A {@code number} identifies a step, and an {@code index} an
 * event.
 */
final class ReplaySteps implements Steps {
  /** The number of captions that are measured to size the header. */
  private static final int MAX_MEASURED_CAPTIONS = 20;

  /** Stands for the captions that aren't measured, which take up to two lines on a slide. */
  private static final Slide LONG_CAPTION = Slide.of("word ".repeat(26).strip());

  private final Timeline run;
  private final List<ActionGroup> groups = new ArrayList<>();

  /** The parts, by the number of their first step. */
  private final NavigableMap<Integer, ReplayPart> parts = new TreeMap<>();

  private final Memo<Integer, Pages> pages = new Memo<>();

  /** The violation's diagram that the steps reveal; null if they are drawn on pages. */
  private final @Nullable FailureStory story;

  /** The event whose state step 0 shows; -1 for the state before the first event. */
  private final int startIndex;

  /** The number of the first group's step: 1, or 0 if there is no opening step. */
  private final int firstGroup;

  private final List<Step> closingSteps;

  /** Maps each step at which the replay turns to another Paxos instance to that instance. */
  private final NavigableMap<Integer, Integer> instances = new TreeMap<>();

  private final Map<Integer, Integer> firstStepByInstance = new HashMap<>();
  private final NavigableMap<Integer, Integer> firstStepByEvent = new TreeMap<>();

  ReplaySteps(Timeline run, RunSources code) {
    this(run, run.cached(ReplayPart.class, () -> ReplayPart.allOf(run)), /* story= */ null, code);
  }

  ReplaySteps(Timeline run, FailureStory story, RunSources code) {
    this(run, List.of(ReplayPart.ofSteps(story.steps())), story, code);
  }

  private ReplaySteps(
      Timeline run, List<ReplayPart> allParts, @Nullable FailureStory story, RunSources code) {
    this.story = story;
    this.run = run;
    this.startIndex = story == null ? 0 : story.startIndex();
    this.firstGroup =
        story == null || new OpeningCaption(run).after(startIndex).isPresent() ? 1 : 0;
    for (ReplayPart part : allParts) {
      parts.put(endOfGroups(), part);
      if (part.instance() >= 0) {
        instances.put(endOfGroups(), part.instance());
        firstStepByInstance.put(part.instance(), endOfGroups());
      }
      groups.addAll(part.steps());
    }
    closingSteps = ViolationSteps.closing(run, code);
    for (int number = 0; number < size(); number++) {
      firstStepByEvent.putIfAbsent(index(number), number);
    }
  }

  @Override
  public int size() {
    return endOfGroups() + closingSteps.size();
  }

  /** The number of the first closing step. */
  int endOfGroups() {
    return firstGroup + groups.size();
  }

  @Override
  public int index(int number) {
    if (number < firstGroup) {
      return Math.max(0, startIndex);
    }
    return number < endOfGroups()
        ? groups.get(number - firstGroup).index()
        : closingSteps.getFirst().index();
  }

  @Override
  public Step get(int number) {
    if (number < firstGroup) {
      return openingStep();
    } else if (number >= endOfGroups()) {
      return closingSteps.get(number - endOfGroups());
    }
    int position = number - firstGroup;
    ActionGroup group = groups.get(position);
    if (story == null) {
      Content.Replay page = page(number, group.index(), group.layer(), group.subjectInstance(run));
      int previous = index(Math.max(0, number - 1));
      previous = parts.containsKey(number) && previous <= group.index() ? -1 : previous;
      boolean isLast = number == size() - 1;
      String ending = isLast ? ". No violation." : "";
      String caption =
          new StepCaptions(run).caption(group, previous, page, CaptionRoom.LINE.without(ending));
      return step(
          group.index(),
          Slide.of(
              isLast
                  ? CaptionRoom.LINE.firstFitting(
                      caption + ". The run has no violation.", caption + ending)
                  : caption),
          page,
          group.claims());
    }
    Content.Reveal diagram = story.diagram(story.lastRevealed(position), group.layer());
    String caption =
        new StepCaptions(run).caption(group, index(number - 1), diagram, CaptionRoom.LINE);
    // The verdict lists the whole proof. Here, that would leave the lanes half of the slide.
    List<ProofPoint> evidence = group.evidence().stream().map(this::withoutHindsight).toList();
    Slide text =
        evidence.size() == 1 && hasOnlyItsNumber(group)
            ? Slide.of(evidence.getFirst().caption())
            : new Slide(
                caption,
                Slide.Kind.STATEMENT,
                /* violation= */ null,
                evidence,
                /* correctChoice= */ 0);
    return step(group.index(), text, diagram, group.claims());
  }

  /**
   * True for a step that only a proof point adds, so that the proof's words tell it best. A send
   * keeps its caption, which says that it has no arrow.
   */
  private boolean hasOnlyItsNumber(ActionGroup group) {
    return ShardHistory.of(run).isEmpty()
        && group.actions().stream()
            .allMatch(action ->
                action.kind() == Action.Kind.EVENT
                    && !(run.event(action.index()) instanceof TraceEvent.Send));
  }

  /** At a client's call, a proof sums up the whole operation, which the verdict may tell. */
  private ProofPoint withoutHindsight(ProofPoint.Numbered point) {
    return Operations.of(run)
        .at(point.index())
        .filter(operation -> operation.call() == point.index())
        .map(operation ->
            run.laneName(operation.client()) + " calls " + operation.text(Wording.LABEL_VALUE))
        .map(call -> new ProofPoint.Numbered(point.number(), point.index(), call))
        .orElse(point);
  }

  private Step openingStep() {
    if (story == null) {
      return OverviewStep.of(run);
    }
    Slide text = Slide.of(new OpeningCaption(run).after(startIndex).orElseThrow());
    return step(index(0), text, story.diagram(startIndex, Layer.EMPTY), List.of());
  }

  private Step step(int index, Slide text, Content.Stepwise diagram, List<Claim> claims) {
    List<Integer> events =
        diagram
            .current()
            .eventsFrom(diagram instanceof Content.Replay page ? page.firstEvent() : 0)
            .stream()
            .filter(event -> event <= index)
            .boxed()
            .toList();
    int shown = diagram instanceof Content.Reveal reveal ? Math.max(index, reveal.last()) : index;
    if (run.isPaxosAlone()
        && diagram instanceof Content.Replay
        && run.event(index) instanceof TraceEvent.Call) {
      // Of several peers that start together, the last would otherwise lack its own promise.
      while (shown < run.lastOfStep(index) && run.carries(shown + 1) != null) {
        shown++;
      }
    }
    return new Step(index, shown, events, text, diagram, /* code= */ null, claims);
  }

  @Override
  public Step atEvent(int index) {
    return Evidence.violationToShow(run, index)
        .filter(violation -> run.eventOf(violation) == index)
        .map(violation -> ViolationSteps.proof(violation, run))
        .orElseGet(() -> singleEventStep(index));
  }

  /** Shows one event on the diagram of the steps around it. */
  private Step singleEventStep(int index) {
    if (run.size() == 0) {
      return openingStep();
    }
    if (story == null && GroupLanes.areUsed(run) && GroupLanes.isInternal(index, run)) {
      return run.cached(GroupReplay.class, () -> new ReplaySteps(run.unfolded(), RunSources.NONE))
          .singleEventStep(index);
    }
    Action event = Action.ofEvent(index, run);
    if (story != null && run.isPaxosAlone() && !story.shows(event)) {
      // A page of only the violation's votes would disagree with the log beside it.
      return run.cached(ReplaySteps.class, () -> new ReplaySteps(run, RunSources.NONE))
          .singleEventStep(index);
    }
    Content.Stepwise diagram =
        story != null && story.shows(event)
            ? story.diagram(index, event.layer())
            : page(
                stepWithPageOf(index, event.instance(run)),
                index,
                event.layer(),
                event.instance(run));
    return step(index, Slide.of(new Captions(run).at(index)), diagram, List.of());
  }

  /** The step on whose page an event lies, within the part of its instance if there is one. */
  private int stepWithPageOf(int index, int instance) {
    int number = firstStepFrom(index);
    Integer first = firstStepByInstance.get(instance);
    if (first != null && instance(number) != instance) {
      number = Objects.requireNonNullElse(parts.higherKey(first), size()) - 1;
    }
    return Math.max(firstGroup, Math.min(number, endOfGroups() - 1));
  }

  private synchronized Content.Replay page(int number, int index, Layer current, int instance) {
    Map.Entry<Integer, ReplayPart> part = parts.floorEntry(number);
    return pages
        .get(part.getKey(), () -> Pages.of(run, part.getValue()))
        .diagram(
            number - part.getKey(),
            index,
            current,
            instance < 0 ? part.getValue().instance() : instance);
  }

  @Override
  public int firstStepFrom(int index) {
    // Steps that are ordered by instance aren't in time order. Prefer the next step of the event's
    // own instance, and fall back on the step that comes soonest after the event.
    int instance = instances.isEmpty() ? -1 : Acceptors.of(run).instance(index);
    Integer first = firstStepByInstance.get(instance);
    if (instances.isEmpty() || first != null) {
      for (int number = first == null ? 0 : first;
          number < size() && instance(number) == instance;
          number++) {
        if (index(number) >= index) {
          return number;
        }
      }
    }
    Map.Entry<Integer, Integer> soonest = firstStepByEvent.ceilingEntry(index);
    return soonest == null ? size() : soonest.getValue();
  }

  @Override
  public OptionalInt stepForJumpTo(int index) {
    if (!closingSteps.isEmpty() && index == closingSteps.getFirst().index()) {
      return OptionalInt.of(endOfGroups());
    }
    return index == 0 && startIndex <= 0 ? OptionalInt.of(0) : OptionalInt.empty();
  }

  @Override
  public NavigableMap<Integer, Integer> instances() {
    return instances;
  }

  @Override
  public List<Slide> tallestTexts() {
    int count = story == null ? Math.min(endOfGroups(), MAX_MEASURED_CAPTIONS) : endOfGroups();
    Stream<Slide> measured = IntStream.range(0, count).mapToObj(number -> get(number).text());
    return Stream.concat(measured, Stream.of(LONG_CAPTION).filter(_ -> count < endOfGroups()))
        .toList();
  }
}
