package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import paxoslab.trace.TraceEvent;
import paxoslab.util.BinarySearch;
import paxoslab.visualizer.chapters.EventSpan;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.drawing.canvas.Memo;
import paxoslab.visualizer.drawing.layout.Axis;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Gap;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.drawing.layout.PageAxis;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.selection.Attempt;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * Divides the steps of a {@link ReplayPart} into pages that each fit a screen. A page covers the
 * events from the previous page's last step to its own, and draws every message that leaves or ends
 * there. Clients' messages that are still in flight come from the left edge, as do those that an
 * action on the page waited for, except a store's requests. A page is laid out as a whole, so each
 * of its steps only adds to the diagram and nothing moves. No page has steps of two chapters, and
 * all pages of a chapter have its {@link ChapterLayout}.
 */
final class StepPages implements Pages {
  private static final int MAX_STEPS = 6;

  /** Enough for two rounds among five servers. With more, a page's first steps would be tiny. */
  private static final int MAX_ARROWS = 18;

  /** A store's arrows are long, and its log takes much of the width. Its symbols count too. */
  private static final int MAX_STORE_MARKS = 14;

  /** The number of steps after a gap, whose label needs room. */
  private static final int MAX_GAPS = 2;

  /** Parting an action from its cause is as bad as cutting this many messages. */
  private static final int REACTION_COST = 4;

  private final Timeline run;
  private final ReplayPart part;
  private final List<ActionGroup> steps;
  private final AwaitedMessages awaited;

  /** The part's messages, by the indexes of both their ends. */
  private final NavigableMap<Integer, List<Arrow>> arrowsByEvent = new TreeMap<>();

  /** Omitted retries, by the event at which they may raise a promise. */
  private final NavigableMap<Integer, Implied> impliedByEvent = new TreeMap<>();

  /** The events that have a symbol. A proposal's may lie pages before the step that tells it. */
  private final NavigableMap<Integer, Integer> symbols = new TreeMap<>();

  private final Memo<Integer, ChapterPages> chapters = new Memo<>();

  private final Memo<Integer, Layer> pages = new Memo<>();
  private final Memo<List<Object>, Axis> axes = new Memo<>();

  /** The steps from {@code first} to before {@code end}. */
  private record Page(int first, int end, ChapterLayout layout, ChapterLayout.Subjects subjects) {}

  /** The pages of the steps from {@code first} to before {@code end}, which are made on request. */
  private final class ChapterPages {
    private final int first;
    private final int end;
    private final ChapterLayout layout;
    private final NavigableMap<Integer, Page> byFirstStep = new TreeMap<>();

    ChapterPages(int first, int end) {
      this.first = first;
      this.end = end;
      this.layout =
          new ChapterLayout(
              run, steps.subList(first, end), part.indexBefore(first) + 1, page(first, end));
      add(first, ChapterLayout.Subjects.NONE);
    }

    Page pageOf(int step) {
      Page last = byFirstStep.lastEntry().getValue();
      while (last.end <= step && last.end < end) {
        last = add(last.end, last.subjects);
      }
      return byFirstStep.floorEntry(step).getValue();
    }

    private Page add(int start, ChapterLayout.Subjects previous) {
      int next = nextPageStart(start, end, after -> layout.fits(start - first, after - first));
      Page page =
          new Page(start, next, layout, layout.subjects(start - first, next - first, previous));
      byFirstStep.put(start, page);
      return page;
    }
  }

  /** A message that is drawn only if the gap for it lies on an earlier page. */
  private record Implied(int markedAt, Arrow message) {}

  StepPages(Timeline run, ReplayPart part) {
    this.run = run;
    this.part = part;
    this.steps = part.steps();

    List<Arrow> awaitable = new ArrayList<>(part.drawn().arrows());
    for (Arrow arrow : part.drawn().arrows()) {
      for (int index : new int[] {arrow.start(), Math.max(arrow.start(), arrow.end())}) {
        arrowsByEvent.computeIfAbsent(index, _ -> new ArrayList<>(1)).add(arrow);
      }
    }
    part.drawn().points().forEach(point -> symbols.put(point, point));
    steps.forEach(step -> step.layer().points().forEach(point -> symbols.put(point, point)));
    for (Attempt attempt : part.omitted().values()) {
      for (Arrow message : attempt.messages()) {
        if (attempt.kind() == Attempt.Kind.HEARTBEAT) {
          continue;
        }
        if (message.kind() == Arrow.Kind.REPLY) {
          awaitable.add(message); // It may prompt a retry that is drawn.
          impliedByEvent.put(message.start(), new Implied(attempt.start(), message));
        } else if (message.isHeard()) {
          impliedByEvent.put(message.end(), new Implied(attempt.start(), message));
        }
      }
    }

    // A store's old requests would stretch a page over a time whose other events it lacks.
    awaitable.removeIf(message -> run.isPaxos() && message.kind() == Arrow.Kind.REQUEST);
    this.awaited = new AwaitedMessages(run, awaitable);
  }

  private Page pageOf(int step) {
    EventSpan span =
        RunChapters.of(run).spanAround(step < steps.size() ? steps.get(step).index() : 0);
    int first = Math.min(step, firstStepFrom(span.first()));
    return chapters
        .get(first, () -> new ChapterPages(first, firstStepFrom(span.last() + 1)))
        .pageOf(step);
  }

  private int firstStepFrom(int event) {
    return BinarySearch.firstIndex(steps.size(), step -> steps.get(step).index() >= event);
  }

  /**
   * Returns the step that begins the next page: of those that fit, the one that cuts the least.
   *
   * @param end the step after the chapter's last
   * @param hasRows tells whether the page has the rows and columns for the steps before a given one
   */
  private int nextPageStart(int first, int end, IntPredicate hasRows) {
    Set<Arrow> arrows = new HashSet<>();
    double load = 0;
    int gaps = 0;
    int best = first + 1;
    double lowestCost = Double.MAX_VALUE;
    for (int step = first; step < end; step++) {
      if (step > first) {
        // A fuller page is worth a few cut messages.
        double fullness = Math.max(load, (double) (step - first) / MAX_STEPS);
        double cost = costOfTurningAt(step, arrows) - REACTION_COST * fullness;
        if (cost <= lowestCost) {
          best = step;
          lowestCost = cost;
        }
      }
      during(arrowsByEvent, step, step + 1).forEach(arrows::addAll);
      load =
          run.isPaxos()
              ? storeLoad(arrows, during(symbols, first, step + 1))
              : (double) arrows.size() / MAX_ARROWS;
      gaps += during(part.omitted(), step, step + 1).isEmpty() ? 0 : 1;
      if (step > first
          && (load > 1
              || gaps > MAX_GAPS
              || step - first >= MAX_STEPS
              || !hasRows.test(step + 1))) {
        return best;
      }
    }
    return end;
  }

  /** The symbols of one lane need twice the room, because their labels lie between them. */
  private double storeLoad(Set<Arrow> arrows, Collection<Integer> points) {
    Map<Integer, Integer> byLane = new HashMap<>();
    points.forEach(point -> byLane.merge(run.lane(point), 2, Integer::sum));
    return (double) byLane.values().stream().reduce(arrows.size() + points.size(), Math::max)
        / MAX_STORE_MARKS;
  }

  private long costOfTurningAt(int step, Set<Arrow> earlierArrows) {
    int last = part.indexBefore(step);
    Action action = steps.get(step).actions().getFirst();
    TraceEvent event = run.event(action.firstEvent());
    boolean beginsRound =
        switch (action.kind()) {
          case REQUESTS -> awaited.at(action.firstEvent()).isEmpty();
          case CHANGE -> event instanceof TraceEvent.Call;
          case FAULT -> !(event instanceof TraceEvent.Restart);
          case PHASE, INSTANCE, REPLIES, REPLY_SENT, ARRIVAL, EVENT -> false;
        };
    long inFlight = earlierArrows.stream().filter(arrow -> arrow.end() > last).count();
    // What comes from the edge of a page would seem to be older than a step of the same instant.
    boolean partsAnInstant = event.t() == run.time(Math.max(0, last));
    return Math.min(inFlight, REACTION_COST)
        + (partsAnInstant ? 2 * REACTION_COST : beginsRound ? 0 : REACTION_COST);
  }

  /** The values at the events that the steps from {@code first} to before {@code end} cover. */
  private <T> Collection<T> during(NavigableMap<Integer, T> byEvent, int first, int end) {
    int before = part.indexBefore(first);
    return byEvent.subMap(before, false, Math.max(before, part.indexBefore(end)), true).values();
  }

  /** Everything that a page shows at its last step. */
  private Layer page(int first, int end) {
    Set<Arrow> arrows = new LinkedHashSet<>();
    Set<Integer> points = new TreeSet<>(during(symbols, first, end));
    during(arrowsByEvent, first, end).forEach(arrows::addAll);
    for (ActionGroup step : steps.subList(first, end)) {
      arrows.addAll(step.layer().arrows());
    }
    int before = part.indexBefore(first);
    run.arrows().crossing(before, before + 1).stream()
        .filter(arrow -> arrow.isOfClient(run) && arrow.start() <= before && before < arrow.end())
        .filter(arrow -> arrowsByEvent.getOrDefault(arrow.start(), List.of()).contains(arrow))
        .forEach(arrows::add);
    for (Implied implied : during(impliedByEvent, first, end)) {
      if (implied.markedAt <= before) {
        arrows.add(implied.message);
      }
    }

    points.forEach(point -> arrows.addAll(awaited.at(point)));
    for (Arrow arrow : List.copyOf(arrows)) {
      if (arrow.start() > before) {
        arrows.addAll(awaited.at(arrow.start()));
      }
    }

    if (!run.isPaxos() && !GroupLanes.areUsed(run)) {
      // A candidate's term rises at its timeout, before it has saved that and sends its requests.
      for (int index = before + 1; index <= part.indexBefore(end); index++) {
        if (ServerTable.ofReplication(run).beginsElection(index) && !isOmittedElection(index)) {
          points.add(index);
        }
      }
    }
    return new Layer(List.copyOf(arrows), List.copyOf(points));
  }

  /** True if the replay doesn't draw the requests that a candidate sends after its timeout. */
  private boolean isOmittedElection(int timer) {
    for (int index = timer; index < run.size(); index++) {
      if (run.event(index) instanceof TraceEvent.Send send
          && send.from() == run.lane(timer)
          && send.to() != send.from()) {
        return Origins.trigger(run, index) == timer && !arrowsByEvent.containsKey(index);
      }
    }
    return false;
  }

  @Override
  public Content.Replay diagram(int number, int index, Layer wholeStep, int instance) {
    Page planned = pageOf(number);
    int first = planned.first;
    int end = planned.end;
    Layer page = pages.get(first, () -> page(first, end));
    int firstEvent = Math.min(index, part.indexBefore(first) + 1);
    Layer current =
        new Layer(
            wholeStep.arrows().stream().filter(arrow -> !arrow.endsBefore(firstEvent)).toList(),
            wholeStep.points().stream().filter(point -> point >= firstEvent - 1).toList());
    BitSet placed = page.and(current).eventsFrom(firstEvent);
    if (run.size() > 0) {
      placed.set(index);
    }
    List<Gap> gaps = Gap.of(during(part.omitted(), first, end), placed);
    Layer earlier =
        new Layer(
            page.arrows().stream()
                .filter(arrow -> arrow.start() <= index && !isStray(arrow, index))
                .toList(),
            page.points().stream().filter(point -> point <= index).toList());
    Map<Integer, Integer> numbers = new LinkedHashMap<>();
    for (ActionGroup step : steps.subList(first, end)) {
      step.evidence().stream()
          .filter(point -> point.index() <= index)
          .forEach(point -> numbers.put(point.index(), point.number()));
    }
    int last = Math.max(index, part.indexBefore(end));
    return new Content.Replay(
        axes.get(
            List.of(placed, gaps, last),
            () -> PageAxis.layOut(placed, last, Evidence.of(run).events(), gaps, run)),
        planned.layout.rows(planned.subjects, page.and(current)),
        planned.layout.logColumns(planned.subjects),
        firstEvent,
        gaps.stream().filter(gap -> gap.after() <= index).toList(),
        earlier,
        current,
        numbers,
        instance);
  }

  /**
   * True for a message that is drawn only in its own step: a duplicate in flight, and one that
   * outlives its operation and would seem to belong to the client's next.
   */
  private boolean isStray(Arrow message, int index) {
    int last = message.isUnderWay(index) ? index : message.end();
    return (message.copy() && message.isUnderWay(index))
        || (message.isOfClient(run)
            && Operations.of(run)
                .at(message.start())
                .filter(operation ->
                    !operation.isPending() && operation.result() < run.firstOfStep(last))
                .isPresent());
  }
}
