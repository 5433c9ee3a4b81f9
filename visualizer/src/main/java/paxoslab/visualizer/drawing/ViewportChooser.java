package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Memo;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.layout.Axis;
import paxoslab.visualizer.drawing.layout.BallotAxis;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Gap;
import paxoslab.visualizer.drawing.layout.GroupRows;
import paxoslab.visualizer.drawing.layout.Viewport;
import paxoslab.visualizer.drawing.layout.WhatIfColumns;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.MissedDeadline;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.selection.VerdictEvents;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.ShardHistory;

/**
 * Computes the {@link Viewport} of a space-time diagram: how far it is zoomed and scrolled, and
 * which nodes have a lane. The result depends on the kind of {@link Content}:
 *
 * <ul>
 *   <li>A page of a replay brings its own axis and lanes.
 *   <li>A what-if, in which the user chooses what happens to a message, brings its own axis.
 *   <li>A lecture is shown whole, so that nothing moves between slides, unless the screen is too
 *       small.
 *   <li>A recorded run, or the events that prove its violation, is shown whole if it stays legible,
 *       and otherwise scrolls with the current event.
 * </ul>
 *
 * <p>Events are given by index, and {@code present} is always the current event. An <i>excerpt</i>
 * is a selection of a run's events. A viewport's {@code leastZoom} is the zoom at which all of its
 * axis is visible.
 */
final class ViewportChooser {

  /** A run is zoomed out at most to this factor in order to show all of it. */
  private static final double MIN_ZOOM_TO_FIT_RUN = 0.75;

  /** The corresponding limit for a what-if. */
  private static final double MIN_ZOOM_TO_FIT_WHAT_IF = 0.55;

  /** The limit for a proof, which shrinks until its messages could no longer be told apart. */
  private static final double MIN_ZOOM_TO_FIT_PROOF = Viewport.DENSE / Viewport.NARROWEST;

  /** The preferred width of a column in portrait format, in pixels at scale 1. */
  private static final double PHONE_COLUMN_WIDTH = 16;

  /** The columns that a phone needs before and after a slide's events, together. */
  private static final double PHONE_MARGIN_COLUMNS = 3;

  /** A what-if with more servers than this omits those that are not involved. */
  private static final int MAX_UNCROWDED_SERVERS = 3;

  private final Timeline timeline;
  private final LabelSpacing labelSpacing;

  /** The axis of the whole run, computed on first use. */
  private @Nullable Axis wholeAxis;

  // Most of a layout stays the same from one event to the next. Each key lists a result's inputs.
  private final Memo<List<Object>, Axis> partialAxes = new Memo<>();
  private final Memo<List<Object>, Viewport> widenedViews = new Memo<>();
  private final Memo<List<Object>, Viewport> lectureViews = new Memo<>();
  private final Memo<List<Object>, GroupRows> groupRows = new Memo<>();

  ViewportChooser(Timeline timeline, TextMeasure measure) {
    this.timeline = timeline;
    this.labelSpacing = new LabelSpacing(timeline, measure);
  }

  /** Returns the viewport that shows the content in the area {@code area}. */
  Viewport view(DrawingOptions options, Box area, int present, Content content) {
    Viewport view = viewWithClients(options, area, present, content);
    return Protocol.of(timeline).drawsVoteBoxes()
        ? view.without(lanesWhere(timeline::isClient))
        : view;
  }

  private List<Integer> lanesWhere(IntPredicate test) {
    return IntStream.range(0, timeline.laneNames().size()).filter(test).boxed().toList();
  }

  private Viewport viewWithClients(DrawingOptions options, Box area, int present, Content content) {
    if (content instanceof Content.Replay step) {
      return Viewport.of(step.axis(), area, options.scale(), /* middle= */ 0, /* zoom= */ 0)
          .withRows(step.rows());
    }
    Viewport view = viewOfLanes(options, area, present, content);
    ShardHistory shards =
        content instanceof Content.WhatIf ? null : ShardHistory.of(timeline).orElse(null);
    if (shards == null) {
      return view;
    }
    double scale = options.scale();
    // A proof follows only its keys.
    boolean hasStrands = content != Content.Run.PROOF || shards.objects().isEmpty();
    return view.grouped(
        groupRows.get(
            List.of(area, scale, hasStrands),
            () -> new GroupRows(shards, area, scale, hasStrands)));
  }

  /** Returns a viewport with a lane for each node, before a sharded run merges them into groups. */
  private Viewport viewOfLanes(DrawingOptions options, Box area, int present, Content content) {
    if (content instanceof Content.WhatIf whatIf) {
      return whatIfView(options, area, whatIf.layout(), whatIf.events());
    }
    Axis axis = axisFor(content, present);
    Viewport view = Viewport.of(axis, area, options.scale(), axis.at(present), options.zoom());
    return content instanceof Content.Lecture lecture
        ? fitLecture(view, options, present, lecture)
        : fitRun(view, options, present, content);
  }

  private Axis axisFor(Content content, int present) {
    BitSet events = content.events();
    if (events != null) {
      Set<Integer> marked =
          content instanceof Content.Lecture lecture ? lecture.cited() : numberedEvents(present);
      return partialAxes.get(
          List.of(events, marked, content.isOfResults()), () -> newAxis(content, events, marked));
    }
    if (wholeAxis == null) {
      BitSet all = EventSelection.of(timeline).forWholeRun();
      wholeAxis =
          Protocol.of(timeline).drawsVoteBoxes()
              ? BallotAxis.unlimited(all, numberedEvents(0), timeline)
              : Axis.of(timeline, all, numberedEvents(0));
    }
    return wholeAxis;
  }

  private Viewport fitLecture(
      Viewport view, DrawingOptions options, int present, Content.Lecture lecture) {
    Viewport whole = view.whole();
    boolean isPortrait = options.width() < options.height();
    if (Protocol.of(timeline).drawsVoteBoxes()) {
      return view.leastZoom() >= MIN_ZOOM_TO_FIT_WHAT_IF ? whole : view.endingAt(present);
    } else if (isPortrait && whole.columnWidth() < PHONE_COLUMN_WIDTH * options.scale()) {
      return scrollLectureOnPhone(view, present, lecture);
    }
    BitSet events = lecture.events();
    return lectureViews.get(
        List.of(whole, events),
        () ->
            withoutIdleClients(
                labelSpacing.widen(
                    whole, events, ObjectHistory.of(timeline).values(), timeline.cuts()),
                events));
  }

  /**
   * Scrolls to the current event, and narrows the columns if that keeps the slide's first numbered
   * event visible.
   */
  private Viewport scrollLectureOnPhone(Viewport view, int present, Content.Lecture lecture) {
    Axis axis = view.axis();
    List<Integer> marks = lecture.marks();
    int first =
        (marks == null ? numberedEvents(present) : marks).stream().reduce(present, Math::min);
    double columns = axis.at(present) - axis.at(first) + PHONE_MARGIN_COLUMNS;
    double fittingWidth = view.area().width() / columns / view.scale();
    // In columns of Viewport.DENSE or less, messages can't be told apart.
    double columnWidth =
        fittingWidth > Viewport.DENSE
            ? Math.min(fittingWidth, PHONE_COLUMN_WIDTH)
            : PHONE_COLUMN_WIDTH;
    double widthAtZoomOne = view.readable();
    double zoom = columnWidth * view.scale() / widthAtZoomOne;
    return Viewport.of(axis, view.area(), view.scale(), /* middle= */ 0, zoom).endingAt(present);
  }

  /**
   * Zooms and scrolls a recorded run or an excerpt of it, and removes the lanes that it doesn't
   * need.
   */
  private Viewport fitRun(Viewport initial, DrawingOptions options, int present, Content content) {
    BitSet excerpt = content.events();
    BitSet drawn =
        excerpt == null ? withCurrent(EventSelection.of(timeline).forWholeRun(), present) : excerpt;
    boolean isProof = !content.equals(Content.Run.WHOLE) && !timeline.trace().findings().isEmpty();
    double minZoom = isProof ? MIN_ZOOM_TO_FIT_PROOF : MIN_ZOOM_TO_FIT_RUN;
    Viewport view = widenForLabels(zoomOutIfLegible(initial, options, minZoom), drawn, content);

    boolean isLongExcerpt = excerpt != null && view.leastZoom() < 1;
    if (timeline.size() > 0 && (isLongExcerpt || !view.shows(present))) {
      view = view.endingAt(present);
    }
    view = withoutIdleClients(view.panned(options.pan()), drawn);
    if (content instanceof Content.Excerpt(BitSet _, VerdictEvents verdict) && verdict != null) {
      // The user may have selected an event outside the proof.
      Set<Integer> selected = new HashSet<>(List.of(timeline.lane(present)));
      if (!verdict.isOfResults()) {
        EventSelection.of(timeline).forSelectedEvent(present).stream()
            .map(timeline::lane)
            .forEach(selected::add);
      }
      boolean isAtDeadline = MissedDeadline.endsAt(present, timeline);
      view =
          view.without(
              verdict.omittedServers().stream()
                  .filter(lane -> isAtDeadline || !selected.contains(lane))
                  .toList());
    } else if (excerpt != null) {
      view = view.without(EventSelection.of(timeline).idleServers(excerpt));
    }
    // The arrow from a wrong result to the values below the lanes then crosses no other operation.
    return Evidence.violationToShow(timeline, present)
        .filter(_ -> content.isOfResults())
        .map(timeline::eventOf)
        .map(timeline::lane)
        .map(view::withLast)
        .orElseGet(view::inPlainOrder);
  }

  /**
   * Returns the viewport of a what-if. The order of its lanes doesn't depend on what is drawn, so
   * that runs can be compared.
   */
  private Viewport whatIfView(DrawingOptions options, Box area, WhatIfLayout layout, BitSet drawn) {
    Viewport view =
        Viewport.of(layout.axis(), area, options.scale(), layout.middle(), options.zoom());
    // The outcome of a choice is always shown whole.
    double legibleZoom = layout.isManual() ? MIN_ZOOM_TO_FIT_RUN : MIN_ZOOM_TO_FIT_WHAT_IF;
    double minZoom = layout.isOutcome() ? 0 : legibleZoom;
    view = zoomOutIfLegible(view, options, minZoom);
    view = view.ribbon() > 0 ? view.inPlainOrder() : view;
    if (layout.chosenSend() < 0) {
      return withoutIdleClients(view, /* shown= */ null);
    }
    return withoutIdleClients(view, drawn).without(omittedServers(layout.chosenSend(), drawn));
  }

  /**
   * Returns the servers that a what-if omits: dead ones, and bystanders in a crowded diagram. A
   * server stays if it has a drawn event or is the receiver of the chosen message.
   */
  private List<Integer> omittedServers(int chosenSend, BitSet drawn) {
    List<Integer> omitted = new ArrayList<>(Protocol.of(timeline).relevance().optionalServers());
    boolean crowded =
        omitted.size() > MAX_UNCROWDED_SERVERS
            || EventSelection.of(timeline).proofSteps().isPresent();
    List<Integer> bystanders = crowded ? EventSelection.of(timeline).bystanders(drawn) : List.of();
    omitted.removeIf(lane -> !bystanders.contains(lane) && timeline.killedAt(lane) > chosenSend);
    omitted.removeAll(drawn.stream().map(timeline::lane).boxed().toList());
    omitted.removeAll(timeline.arrows().leaving(chosenSend).map(Arrow::to).toList());
    return omitted;
  }

  /**
   * Hides the lanes of clients that have no visible events or messages.
   *
   * @param shown the events that count; null for all
   */
  private Viewport withoutIdleClients(Viewport view, @Nullable BitSet shown) {
    // A dense view is a histogram of all events, without arrows.
    IntPredicate drawn = i -> shown == null || view.dense() || shown.get(i);
    BitSet activeLanes = new BitSet();
    IntStream lanes = IntStream.range(view.first(), view.end()).filter(drawn).map(timeline::lane);
    lanes.filter(timeline::isClient).forEach(activeLanes::set);
    Stream<Arrow> arrows = view.dense() ? Stream.empty() : view.arrows().stream();
    arrows
        .filter(arrow -> drawn.test(arrow.start()))
        .forEach(arrow -> List.of(arrow.from(), arrow.to()).forEach(activeLanes::set));
    return view.without(lanesWhere(lane -> timeline.isClient(lane) && !activeLanes.get(lane)));
  }

  private Viewport widenForLabels(Viewport view, BitSet shown, Content content) {
    List<ObjectHistory.Version> values =
        ObjectHistory.of(timeline).values().stream()
            .filter(value ->
                !(content instanceof Content.Excerpt)
                    || (content.isOfResults() && value.from() < shown.length()))
            .toList();
    return widenedViews.get(
        List.of(view, shown, values.size()),
        () -> labelSpacing.widen(view, shown, values, /* walls= */ List.of()));
  }

  private Axis newAxis(Content content, BitSet kept, Set<Integer> marked) {
    if (content.isOfResults()) {
      return Axis.of(timeline, kept, marked).withoutPauses();
    } else if (!Protocol.of(timeline).drawsVoteBoxes() || timeline.size() == 0) {
      return Axis.of(timeline, kept, marked);
    }
    boolean isProof =
        content.isVerdict()
            || timeline.trace().findings().stream()
                .map(EventSelection.of(timeline)::forViolation)
                .anyMatch(kept::equals);
    BitSet placed = (BitSet) kept.clone();
    marked.forEach(placed::set);
    return BallotAxis.of(
        placed, marked, isProof ? Gap.inProof(kept, timeline) : List.of(), timeline);
  }

  /**
   * The indexes of the drawn events. A run shows the current event even if it had no effect.
   *
   * @param resolved the result of {@link #resolveProof} for the wanted content
   */
  BitSet drawnEvents(int present, Content wanted, Content resolved) {
    BitSet events =
        Objects.requireNonNullElseGet(
            resolved.events(), () -> EventSelection.of(timeline).forWholeRun());
    if (resolved.isOfResults()) {
      BitSet shown = (BitSet) events.clone();
      shown.set(present);
      return shown;
    }
    return wanted instanceof Content.Reveal || wanted instanceof Content.Run
        ? withCurrent(events, present)
        : events;
  }

  private BitSet withCurrent(BitSet events, int present) {
    BitSet shown = (BitSet) events.clone();
    if (timeline.size() > 0 && !MissedDeadline.endsAt(present, timeline)) {
      shown.or(EventSelection.of(timeline).forSelectedEvent(present));
    }
    return shown;
  }

  /**
   * Zooms out to the whole run, unless the user has zoomed or that needs less than {@code minZoom}.
   */
  private static Viewport zoomOutIfLegible(Viewport view, DrawingOptions options, double minZoom) {
    return options.zoom() == 1 && view.leastZoom() >= minZoom ? view.whole() : view;
  }

  /**
   * Resolves {@code Run.PROOF} to the excerpt that proves the violation, and a step of a failing
   * run to the excerpt that the steps reveal. If the user has zoomed, or if the run has shards,
   * whose diagram always has the same events, both are {@code Run.PROOF}.
   */
  Content resolveProof(DrawingOptions options, int present, Content content) {
    if (!content.equals(Content.Run.PROOF) && !(content instanceof Content.Reveal)) {
      return content;
    }
    Finding violation = Evidence.violationToShow(timeline, present).orElse(null);
    if (violation == null || options.zoom() != 1 || ShardHistory.of(timeline).isPresent()) {
      return Content.Run.PROOF;
    } else if (content instanceof Content.Reveal) {
      return new Content.Excerpt(EventSelection.of(timeline).forViolation(violation));
    }
    VerdictEvents verdict = VerdictEvents.of(violation, timeline);
    return new Content.Excerpt(verdict.events(), verdict);
  }

  /** The numbered events, which need room for a label. */
  private Set<Integer> numberedEvents(int present) {
    return Evidence.violationToShow(timeline, present)
        .map(found -> Set.copyOf(Evidence.of(found, timeline).steps().values()))
        .orElse(Set.of());
  }

  /**
   * Returns the content of a run's thumbnail. Without lecture notes, that is its proof or else the
   * whole run. A lecture borrows the compact layout of a what-if, unless it has shards or needs
   * room to label the clients' operations.
   *
   * @param labelled true if the thumbnail is large enough for text
   */
  Content thumbnail(boolean labelled) {
    LectureStops stops = LectureStops.of(timeline);
    if (stops.notes().isEmpty()) {
      Set<Integer> proof = Evidence.of(timeline).events();
      EventSelection selection = EventSelection.of(timeline);
      return new Content.Lecture(
          proof.isEmpty() ? selection.forWholeRun() : selection.minimalFor(proof),
          proof,
          /* marks= */ null,
          /* numbered= */ true,
          /* asks= */ false);
    }
    Content.Lecture whole = Content.Lecture.withoutNote(stops, timeline).unmarked();
    if (Protocol.of(timeline).drawsVoteBoxes()) {
      return whole;
    }
    whole.events().andNot(timeline.arrows().events(Arrow::loopback));
    if (ShardHistory.of(timeline).isPresent() || (labelled && timeline.hasClients())) {
      return whole;
    }
    Axis axis = new WhatIfColumns(timeline, whole.events(), Set.of(), /* choice= */ null).axis();
    var noChoice = new WhatIfLayout.Choice(/* asks= */ false, /* manual= */ false, List.of());
    WhatIfLayout layout = new WhatIfLayout(axis, /* middle= */ 0, /* message= */ -1, noChoice);
    return new Content.WhatIf(whole.events(), /* marks= */ labelled ? List.of() : null, layout);
  }
}
