package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.logs.NamedPositions;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * Draws a slide of a lecture as servers on a ring, with their logs, the latest majorities, and the
 * messages that the slide refers to. The visualizer and exported pages both use it.
 *
 * <p>A lecture is a recorded run with notes attached to some of its events, and each note is a
 * slide. A note may ask the audience a question. While that question is open, the slide hides
 * everything that would answer it.
 *
 * <p>{@link #draw} returns the slide's still frame, and {@link #drawAnimationFrame} the frames of
 * the animation that leads to it. Events are identified by their index in the run.
 */
public final class RingSlide {
  /** The size, in pixels, that the wide layout is designed for. It is scaled to the real frame. */
  private static final Box WIDE_SIZE = new Box(0, 0, 1200, 470);

  private static final Box SPARSE_WIDE_SIZE = new Box(0, 0, 980, 380);

  /**
   * The size of the tall layout. Scaled to a phone's 358 by 400 pixels, its smallest font is 11
   * pixels high.
   */
  private static final Box TALL_SIZE = new Box(0, 0, 468, 522);

  /** A frame with a smaller ratio of width to height gets the tall layout. */
  private static final double MIN_WIDE_ASPECT_RATIO = 1.25;

  private static final double MARGIN = 24;

  private static final double MAX_ROW_HEIGHT = 56;
  private static final double COMPACT_ROW_HEIGHT = 22;

  /** A longer animation is sped up, so that the audience doesn't have to wait. */
  private static final double MAX_ANIMATION_SECONDS = 4;

  private final Timeline run;
  private final int slideEvent;

  /**
   * The slide shows the state after this event. It may be later than {@link #slideEvent}, to
   * include an answer.
   */
  private final int lastShownEvent;

  /** Majorities after this event are hidden, because they might answer the slide's question. */
  private final int lastRevealedEvent;

  /** The events that the note points to; none while its question is open. */
  private final List<Integer> citedEvents;

  /** How many of the cited events, from the first, have a numbered caption. */
  private final int numberedCount;

  /** True for a lecture's last slide, unless it has a question or a violation. */
  private final boolean sumsUp;

  /** Caches the still frame for each size and theme. */
  private final Map<DrawingOptions, Rendering> stillFrames = new HashMap<>();

  /**
   * Creates the slide at an event, which needn't have a note.
   *
   * @param questionIsOpen true until the question at that event is answered
   */
  public RingSlide(Timeline run, LectureStops stops, int slideEvent, boolean questionIsOpen) {
    Note note = stops.notes().get(slideEvent);
    this.run = run;
    this.slideEvent = slideEvent;
    this.lastShownEvent = LectureStops.lastShownIndex(note, slideEvent, questionIsOpen, run);
    this.lastRevealedEvent = questionIsOpen ? lastEventOfPreviousSlide(stops) : lastShownEvent;
    this.citedEvents = note == null || questionIsOpen ? List.of() : eventsCitedBy(note);
    this.sumsUp =
        note != null
            && note.ask().isEmpty()
            && slideEvent == stops.notes().lastKey()
            && !stops.hasViolation(note, run);
    // A note without a question may use its list of choices as captions for the cited events.
    this.numberedCount =
        note != null && note.labelsMarks()
            ? Math.min(citedEvents.size(), note.choices().size())
            : 0;
  }

  private int lastEventOfPreviousSlide(LectureStops stops) {
    Map.Entry<Integer, Note> previous = stops.notes().lowerEntry(slideEvent);
    return previous == null
        ? MajorityMarks.BEFORE_FIRST_EVENT
        : LectureStops.lastShownIndex(
            previous.getValue(), previous.getKey(), /* awaitsAnswer= */ false, run);
  }

  private List<Integer> eventsCitedBy(Note note) {
    return LectureStops.markedEvents(note, run).stream()
        .filter(event -> event <= lastShownEvent)
        .toList();
  }

  /** Draws the still frame, which is shown once the animation has ended. */
  public Drawing draw(DrawingOptions frame, TextMeasure measure) {
    return stillFrame(frame, measure).drawing();
  }

  /** The clickable messages in the still frame. */
  public List<ClickableMessage> messages(DrawingOptions frame, TextMeasure measure) {
    return stillFrame(frame, measure).messages().targets();
  }

  /** The index of the node at a pixel of the still frame. */
  public Optional<Integer> nodeAt(Point pixel, DrawingOptions frame, TextMeasure measure) {
    Rendering still = stillFrame(frame, measure);
    return still.ring().nodeAt(pixel.scaled(1 / still.scale()));
  }

  /** Describes the still frame for screen readers, without revealing more than it shows. */
  public String description() {
    PlaybackMoment now = RunAnimation.of(run).stillFrameAt(lastShownEvent);
    List<NodeState> nodes = nodeStatesAfter(now.index());
    MajorityMarks majorities = new MajorityMarks(run, now.index(), lastRevealedEvent, nodes);
    return new RingDescription(run, now.index(), nodes).describe(majorities.sentences());
  }

  /** A drawn frame, with the layout that is needed to resolve clicks. */
  private record Rendering(Drawing drawing, MessageMarks messages, Ring ring, double scale) {}

  private Rendering stillFrame(DrawingOptions frame, TextMeasure measure) {
    return stillFrames.computeIfAbsent(frame, _ -> renderStillFrame(frame, measure));
  }

  private Rendering renderStillFrame(DrawingOptions frame, TextMeasure measure) {
    PlaybackMoment now = RunAnimation.of(run).stillFrameAt(lastShownEvent);
    List<Integer> cited = new ArrayList<>(citedEvents);
    // If the note cites nothing, show the request that arrives at the slide's event.
    if (cited.isEmpty() && run.size() > 0 && run.event(slideEvent) instanceof TraceEvent.Deliver) {
      cited.add(slideEvent);
    }
    CitedMessages messages = new CitedMessages(run, now, cited, numberedCount);
    // A summary needs an event too, but isn't about the messages that happen to be there.
    return render(
        frame, measure, messages, sumsUp && cited.isEmpty() ? List.of() : messages.flights());
  }

  /** The duration of the animation from the slide that showed an earlier event. */
  public double secondsFrom(int fromEvent) {
    return Math.clamp(secondsAt(lastShownEvent) - secondsAt(fromEvent), 0, MAX_ANIMATION_SECONDS);
  }

  /** When an event's still frame would appear if the whole run were played. */
  private double secondsAt(int event) {
    return RunAnimation.of(run).secondsAt(RunAnimation.of(run).stillFrameAt(event));
  }

  /** Draws the frame at a given second of the animation from an earlier event. */
  public Drawing drawAnimationFrame(
      DrawingOptions frame, TextMeasure measure, int fromEvent, double second) {
    RunAnimation animation = RunAnimation.of(run);
    double start = secondsAt(fromEvent);
    double elapsed = (secondsAt(lastShownEvent) - start) * second / secondsFrom(fromEvent);
    PlaybackMoment at = animation.atSecond(start + elapsed);
    // Later events at the same virtual time would reveal an answer.
    PlaybackMoment now =
        new PlaybackMoment(at.micros(), Math.max(fromEvent, Math.min(at.index(), lastShownEvent)));
    List<Flight> flights = CitedMessages.deemphasizeDelayed(animation.flights(now), now);
    CitedMessages noneCited = new CitedMessages(run, now, List.of(), 0);
    return render(frame, measure, noneCited, flights).drawing();
  }

  private Rendering render(
      DrawingOptions frame, TextMeasure measure, CitedMessages cited, List<Flight> flights) {
    PlaybackMoment now = cited.now();
    boolean tall = frame.width() < MIN_WIDE_ASPECT_RATIO * frame.height();
    // Three nodes leave room for larger labels.
    Box wideSize = run.laneNames().size() <= 3 ? SPARSE_WIDE_SIZE : WIDE_SIZE;
    Box baseSize = tall ? TALL_SIZE : wideSize;
    double scale = Math.min(frame.width() / baseSize.width(), frame.height() / baseSize.height());
    double width = frame.width() / scale;
    double height = frame.height() / scale;
    Pen pen = new Pen(frame.theme(), measure, scale);
    List<NodeState> nodes = nodeStatesAfter(now.index());
    MajorityMarks majorities = new MajorityMarks(run, now.index(), lastRevealedEvent, nodes);

    Box ringArea =
        tall ? new Box(0, 0, width, height) : new Box(0.15 * width, 0, 0.7 * width, height);
    if (longestLog() > 0) {
      List<Integer> events = Stream.concat(citedEvents.stream(), Stream.of(slideEvent)).toList();
      List<Integer> named =
          Stream.concat(
                  NamedPositions.ofEvents(run, now.index(), events).stream(),
                  majorities.positions())
              .distinct()
              .toList();
      RingLogs table = new RingLogs(run, now.index(), nodes, named, pen, majorities);
      Box fullArea = new Box(0, 0, width, height);
      ringArea =
          tall
              ? drawLogsBelow(fullArea, table, majorities, pen)
              : drawLogsBeside(fullArea, table, majorities, pen);
    }

    Ring ring = new Ring(run, ringArea);
    NodeMarks servers =
        new NodeMarks(run, now, Protocol.of(run).currentInstance(now.index()), nodes, ring, pen);
    MessageMarks messages = new MessageMarks(run, now, ring, pen);
    servers.drawLinks();
    majorities.drawBands(ring, pen);
    messages.drawArrows(flights, MessageMarks.NO_SELECTION);
    servers.drawNodes(NodeMarks.NO_NODE, NodeMarks.NO_NODE, RunAnimation.of(run).waits(now));
    cited.addNumbers(ring, messages, pen);
    messages.drawLabels(MessageMarks.NO_SELECTION);
    return new Rendering(
        new Drawing(frame.width(), frame.height(), frame.theme().ground(), pen.marks),
        messages,
        ring,
        scale);
  }

  private List<NodeState> nodeStatesAfter(int event) {
    return Protocol.of(run).nodes(event, Protocol.of(run).currentInstance(event));
  }

  /**
   * The length of the longest log at the end of the run, so that all slides have the same columns.
   */
  private int longestLog() {
    return Protocol.of(run).longestLog();
  }

  /**
   * Draws the majorities' captions and the logs in the right 40% of a wide frame, and returns the
   * area that is left for the ring.
   */
  private Box drawLogsBeside(Box frame, RingLogs table, MajorityMarks majorities, Pen pen) {
    double captionsHeight = Majority.findAll(run).isEmpty() ? 0 : 4.6 * MajorityMarks.LINE_HEIGHT;
    double spareHeight =
        frame.height() - captionsHeight - RingLogs.height(run.peerLanes().size(), MAX_ROW_HEIGHT);
    Box captionsArea =
        new Box(
            0.6 * frame.width() + 16,
            Math.max(4, spareHeight / 2),
            0.4 * frame.width() - 40,
            captionsHeight);
    majorities.drawCaptions(captionsArea, pen);
    table.draw(
        new Box(
            captionsArea.x(),
            captionsArea.bottom(),
            captionsArea.width(),
            frame.height() - captionsArea.bottom()),
        MAX_ROW_HEIGHT,
        longestLog());
    return new Box(MARGIN, 4, 0.6 * frame.width() - MARGIN, frame.height() - 8);
  }

  /**
   * Draws the captions and the logs at the bottom of a tall frame, and returns the area that is
   * left for the ring.
   */
  private Box drawLogsBelow(Box frame, RingLogs table, MajorityMarks majorities, Pen pen) {
    boolean fitsOneRow = table.hasOnePosition();
    double preferredHeight =
        fitsOneRow
            ? RingLogs.height(/* rows= */ 1, /* rowHeight= */ 32)
            : RingLogs.height(run.peerLanes().size(), COMPACT_ROW_HEIGHT);
    double height = Math.min(preferredHeight, frame.height() / 2);
    Box logs = new Box(4, frame.height() - height, frame.width() - 8, height);
    if (fitsOneRow) {
      table.drawAcross(logs);
    } else {
      table.draw(logs, MAX_ROW_HEIGHT, longestLog());
    }
    double captionsHeight = Majority.findAll(run).isEmpty() ? 10 : 2 * MajorityMarks.LINE_HEIGHT;
    majorities.drawCaptions(
        new Box(logs.x(), logs.y() - captionsHeight, logs.width(), captionsHeight), pen);
    Point edge = new Point(0, logs.y() - captionsHeight - 2);
    pen.line(edge, edge.plus(frame.width(), 0), /* width= */ 1, /* dash= */ 0, pen.theme.border());
    return new Box(0, 0, frame.width(), edge.y());
  }
}
