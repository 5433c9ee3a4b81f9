package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Memo;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.layout.Axis;
import paxoslab.visualizer.drawing.layout.Columns;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.MissedDeadline;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.selection.Selection;
import paxoslab.visualizer.playback.state.ShardHistory;

/** Chooses the part of a run that a diagram shows, and positions its events. */
final class Framing {

  /** Steps may shrink to this factor if that makes all kept events visible. */
  private static final double NARROWER = 0.75;

  /** The minimum factor when a what-if choice and its outcome must be visible together. */
  private static final double NARROWEST = 0.55;

  /** The minimum factor for a proof, which should be visible as a whole. */
  private static final double PROOF = Viewport.DENSE / Viewport.NARROWEST;

  /** In pixels: the least distance of two steps on an upright page. */
  private static final double PHONE_STEP = 16;

  /** The columns that a phone needs before and after a slide's events, together. */
  private static final double AROUND = 3;

  private final Timeline timeline;
  private final LabelSpacing room;

  private @Nullable Axis wholeAxis;

  // Most of a layout stays the same from one event to the next.
  private final Memo<List<Object>, Axis> partialAxes = new Memo<>();
  private final Memo<List<Object>, Viewport> widened = new Memo<>();
  private final Memo<List<Object>, Viewport> lectures = new Memo<>();
  private final Memo<List<Object>, GroupRows> rows = new Memo<>();

  Framing(Timeline timeline, TextMeasure measure) {
    this.timeline = timeline;
    this.room = new LabelSpacing(timeline, measure);
  }

  /**
   * The viewport at an event. At a violation it includes the proof, as long as the steps stay
   * legible.
   */
  Viewport view(DrawingOptions frame, Box lanes, int present, Content content) {
    if (content instanceof Content.Replay step) {
      List<Integer> others =
          IntStream.range(0, timeline.laneNames().size())
              .filter(lane -> !step.lanes().contains(lane))
              .boxed()
              .toList();
      return Viewport.of(step.axis(), lanes, frame.scale(), 0, 0).without(others);
    }
    Viewport view = viewOfLanes(frame, lanes, present, content);
    ShardHistory parts =
        content instanceof Content.WhatIf ? null : ShardHistory.of(timeline).orElse(null);
    if (parts == null) {
      return view;
    }
    double scale = frame.scale();
    return view.grouped(rows.get(List.of(lanes, scale), () -> new GroupRows(parts, lanes, scale)));
  }

  private Viewport viewOfLanes(DrawingOptions frame, Box lanes, int present, Content content) {
    if (content instanceof Content.WhatIf whatIf) {
      return strip(frame, lanes, whatIf.layout(), whatIf.events());
    }
    BitSet few = content.events();
    Axis axis;
    if (few == null) {
      if (wholeAxis == null) {
        wholeAxis = Axis.of(timeline, Selection.of(timeline).all(), numbered(0));
      }
      axis = wholeAxis;
    } else {
      axis =
          axis(
              few,
              content instanceof Content.Lecture lecture ? lecture.cited() : numbered(present));
    }
    Viewport view = Viewport.of(axis, lanes, frame.scale(), axis.at(present), frame.zoom());
    if (content instanceof Content.Lecture && few != null) {
      Viewport whole = view.whole();
      if (frame.width() < frame.height() && whole.columnWidth() < PHONE_STEP * frame.scale()) {
        // A phone follows the present event, because the whole lecture would be too dense.
        // Its steps shrink if that keeps the slide's first numbered event in sight.
        List<Integer> marks = content.marks();
        int first = (marks == null ? numbered(present) : marks).stream().reduce(present, Math::min);
        double fitting =
            lanes.width() / (axis.at(present) - axis.at(first) + AROUND) / frame.scale();
        double step = fitting > Viewport.DENSE ? Math.min(fitting, PHONE_STEP) : PHONE_STEP;
        double zoom = step * frame.scale() / view.readable();
        return Viewport.of(axis, lanes, frame.scale(), 0, zoom).endingAt(present);
      }
      return lectures.get(List.of(whole, few), () -> withoutIdleClients(room.in(whole, few), few));
    }
    BitSet placed = few == null ? withCurrent(Selection.of(timeline).all(), present) : few;
    boolean proves = !content.equals(Content.Run.WHOLE) && !timeline.trace().findings().isEmpty();
    view = widened(whole(view, frame, proves ? PROOF : NARROWER), placed);
    boolean ends = few != null && view.leastZoom() < 1;
    if (timeline.size() > 0 && (ends || !view.shows(present))) {
      view = view.endingAt(present);
    }
    view = withoutIdleClients(view.panned(frame.pan()), placed);
    if (few != null) {
      view = view.without(Selection.of(timeline).idle(few));
    }
    // Any partition of three servers isolates one, which is fenced off wherever its lane is.
    boolean uncut =
        few != null && view.cuts().stream().allMatch(c -> few.get(c.start(), c.end()).isEmpty());
    boolean three = view.lanes().size() == 3 && view.lanes().containsAll(timeline.peerLanes());
    return view.ribbon() > 0 && (three || uncut) ? view.inPlainOrder() : view;
  }

  /** The viewport of a what-if, whose lanes keep their order from run to run. */
  private Viewport strip(DrawingOptions frame, Box lanes, WhatIfLayout strip, BitSet kept) {
    Viewport view = Viewport.of(strip.axis(), lanes, frame.scale(), strip.middle(), frame.zoom());
    view = whole(view, frame, strip.divergence() < 0 ? NARROWEST : 0);
    BitSet few = strip.message() < 0 ? null : kept;
    view = withoutIdleClients(view.inPlainOrder(), few);
    return few != null ? view.without(idle(strip.message(), few)) : view;
  }

  /** The servers that a what-if omits: dead ones, and bystanders in a crowded diagram. */
  private List<Integer> idle(int message, BitSet kept) {
    List<Integer> idle = new ArrayList<>(Protocol.of(timeline).relevance().optionalServers());
    boolean many = idle.size() > 3 || Selection.of(timeline).steps().isPresent();
    var spare = many ? Selection.of(timeline).bystanders(kept) : List.of();
    idle.removeIf(lane -> !spare.contains(lane) && timeline.killedAt(lane) > message);
    idle.removeAll(kept.stream().map(timeline::lane).boxed().toList());
    idle.removeAll(timeline.arrows().leaving(message).map(Arrow::to).toList());
    return idle;
  }

  /** Hides the lanes of clients that have no visible events. */
  private Viewport withoutIdleClients(Viewport view, @Nullable BitSet shown) {
    // Bars count all events, and have no messages.
    IntPredicate drawn = i -> shown == null || view.dense() || shown.get(i);
    BitSet busy = new BitSet();
    IntStream lanes = IntStream.range(view.first(), view.end()).filter(drawn).map(timeline::lane);
    lanes.filter(timeline::isClient).forEach(busy::set);
    Stream<Arrow> arrows = view.dense() ? Stream.empty() : view.arrows().stream();
    arrows
        .filter(a -> drawn.test(a.start()))
        .forEach(a -> List.of(a.from(), a.to()).forEach(busy::set));
    IntStream all = IntStream.range(0, timeline.laneNames().size());
    return view.without(all.filter(i -> timeline.isClient(i) && !busy.get(i)).boxed().toList());
  }

  private Viewport widened(Viewport view, @Nullable BitSet shown) {
    return widened.get(Arrays.asList(view, shown), () -> room.in(view, shown));
  }

  private Axis axis(BitSet kept, Set<Integer> marked) {
    return partialAxes.get(List.of(kept, marked), () -> Axis.of(timeline, kept, marked));
  }

  /**
   * The indexes of the drawn events. A run shows the current event even if it had no effect.
   *
   * @param near the result of {@link #near} for the wanted content
   */
  BitSet shown(int present, Content wanted, Content near) {
    BitSet events =
        Objects.requireNonNullElseGet(near.events(), () -> Selection.of(timeline).all());
    return wanted instanceof Content.Run ? withCurrent(events, present) : events;
  }

  private BitSet withCurrent(BitSet events, int present) {
    BitSet shown = (BitSet) events.clone();
    if (timeline.size() > 0 && !MissedDeadline.endsAt(present, timeline)) {
      shown.or(Selection.of(timeline).at(present));
    }
    return shown;
  }

  /** Zooms out to the whole run, if the steps need to shrink only to the factor {@code least}. */
  private static Viewport whole(Viewport view, DrawingOptions frame, double least) {
    return frame.zoom() == 1 && view.leastZoom() >= least ? view.whole() : view;
  }

  /** Replaces a proof by its events, unless the user zooms or the run has only one layout. */
  Content near(DrawingOptions frame, int present, Content content) {
    if (!content.equals(Content.Run.PROOF)
        || frame.zoom() != 1
        || ShardHistory.of(timeline).isPresent()) {
      return content;
    }
    return Evidence.about(timeline, present)
        .<Content>map(violation -> new Content.Excerpt(Selection.of(timeline).proof(violation)))
        .orElse(content);
  }

  /** The numbered events, which need room for a label. */
  private Set<Integer> numbered(int present) {
    return Set.copyOf(evidence(present).steps().values());
  }

  private Evidence evidence(int present) {
    return Evidence.about(timeline, present)
        .map(found -> Evidence.of(found, timeline))
        .orElse(Evidence.NONE);
  }

  /** A run's proof, or its lecture in the textbook layout unless bars need labels. */
  Content thumbnail(boolean labelled) {
    LectureStops stops = LectureStops.of(timeline);
    if (stops.notes().isEmpty()) {
      Set<Integer> proof = Evidence.of(timeline).numbers().keySet();
      Selection selection = Selection.of(timeline);
      return new Content.Lecture(
          proof.isEmpty() ? selection.all() : selection.alone(proof), proof, null, true, false);
    }
    Content.Lecture whole = Content.Lecture.at(null, false, stops, timeline).unmarked();
    whole.events().andNot(timeline.arrows().events(Arrow::loopback));
    if (ShardHistory.of(timeline).isPresent() || (labelled && timeline.hasClients())) {
      return whole;
    }
    Axis axis = new Columns(timeline, whole.events(), Set.of(), null).axis();
    WhatIfLayout layout =
        new WhatIfLayout(axis, 0, -1, new WhatIfLayout.Choice(false, false, List.of()));
    return new Content.WhatIf(whole.events(), labelled ? List.of() : null, layout);
  }
}
