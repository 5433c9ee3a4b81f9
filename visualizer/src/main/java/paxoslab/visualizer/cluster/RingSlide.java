package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.protocol.LogTerms;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * The picture of a lecture's slide on the ring, and the animation that leads to it: the servers,
 * their logs, the latest majorities, and the messages that the slide is about. The visualizer and
 * exported pages both use it.
 */
public final class RingSlide {
  /** The sizes, in pixels, of a wide and of a tall frame that need no scaling. */
  private static final Box WIDE = new Box(0, 0, 1200, 470);

  /** On a phone of 358 by 400 pixels, the smallest type has 11. */
  private static final Box TALL = new Box(0, 0, 468, 522);

  private static final double MARGIN = 24;

  private static final double ROW = 56;
  private static final double LOW_ROW = 22;

  /** In seconds. A longer animation is sped up, so that the class doesn't wait. */
  private static final double LONGEST = 4;

  private final Timeline run;
  private final int index;
  private final int shown;

  /** Majorities after this event are hidden, because they might answer the slide's question. */
  private final int revealed;

  /** The events that the note points to, once it may. */
  private final List<Integer> marks;

  /** The number of marks that have a caption. */
  private final int numbered;

  private final Map<DrawingOptions, Picture> resting = new HashMap<>();

  /**
   * The slide at an event, which needn't be a stop.
   *
   * @param waits true until the question at that event is answered
   */
  public RingSlide(Timeline run, LectureStops stops, int index, boolean waits) {
    Note note = stops.notes().get(index);
    this.run = run;
    this.index = index;
    this.shown = LectureStops.shown(note, index, waits, run);
    this.revealed = waits ? shownBefore(stops) : shown;
    this.marks = marks(waits ? null : note);
    this.numbered =
        note != null && note.labelsMarks() ? Math.min(marks.size(), note.choices().size()) : 0;
  }

  private int shownBefore(LectureStops stops) {
    Map.Entry<Integer, Note> before = stops.notes().lowerEntry(index);
    return before == null ? -1 : LectureStops.shown(before.getValue(), before.getKey(), false, run);
  }

  private List<Integer> marks(@Nullable Note note) {
    return note == null
        ? List.of()
        : LectureStops.marks(note, run).stream().filter(mark -> mark <= shown).toList();
  }

  /** The slide once its animation has ended. */
  public Drawing draw(DrawingOptions frame, TextMeasure measure) {
    return atRest(frame, measure).drawing();
  }

  /** The messages in that drawing. */
  public List<MessageTarget> messages(DrawingOptions frame, TextMeasure measure) {
    return atRest(frame, measure).messages().targets();
  }

  /** The lane of the node at a pixel of that drawing. */
  public Optional<Integer> nodeAt(Point pixel, DrawingOptions frame, TextMeasure measure) {
    Picture picture = atRest(frame, measure);
    return picture
        .ring()
        .nodeAt(new Point(pixel.x() / picture.scale(), pixel.y() / picture.scale()));
  }

  /** The text alternative of that drawing. It reveals no more than the drawing does. */
  public String description() {
    Moment now = Motion.of(run).restAt(shown);
    List<NodeState> nodes = nodes(now.index());
    MajorityMarks majorities = new MajorityMarks(run, now.index(), revealed, nodes);
    return new RingDescription(run, now.index(), nodes).with(majorities.sentences());
  }

  private record Picture(Drawing drawing, MessageMarks messages, Ring ring, double scale) {}

  private Picture atRest(DrawingOptions frame, TextMeasure measure) {
    return resting.computeIfAbsent(frame, any -> drawAtRest(frame, measure));
  }

  private Picture drawAtRest(DrawingOptions frame, TextMeasure measure) {
    Moment now = Motion.of(run).restAt(shown);
    List<Integer> cited = new ArrayList<>(marks);
    if (cited.isEmpty() && run.size() > 0 && run.event(index) instanceof TraceEvent.Deliver) {
      cited.add(index);
    }
    CitedMessages messages = new CitedMessages(run, now, cited, numbered);
    return draw(frame, measure, messages, messages.flights());
  }

  /** The duration of the animation from the slide that showed an earlier event. */
  public double secondsFrom(int from) {
    return Math.max(0, Math.min(LONGEST, length(from)));
  }

  private double length(int from) {
    return Motion.of(run).secondsAt(Motion.of(run).restAt(shown))
        - Motion.of(run).secondsAt(Motion.of(run).restAt(from));
  }

  /** A frame of that animation. */
  public Drawing drawOnTheWay(DrawingOptions frame, TextMeasure measure, int from, double second) {
    Motion motion = Motion.of(run);
    double played = length(from) * second / secondsFrom(from);
    Moment at = motion.atSecond(motion.secondsAt(Motion.of(run).restAt(from)) + played);
    // Later events at the same virtual time would reveal an answer.
    Moment now = new Moment(at.micros(), Math.max(from, Math.min(at.index(), shown)));
    List<Flight> flights = CitedMessages.quietIfDelayed(motion.flights(now), now);
    return draw(frame, measure, new CitedMessages(run, now, List.of(), 0), flights).drawing();
  }

  private Picture draw(
      DrawingOptions frame, TextMeasure measure, CitedMessages cited, List<Flight> flights) {
    Moment now = cited.now();
    boolean tall = frame.width() < 1.25 * frame.height();
    Box usual = tall ? TALL : WIDE;
    double scale = Math.min(frame.width() / usual.width(), frame.height() / usual.height());
    double width = frame.width() / scale;
    double height = frame.height() / scale;
    Pen pen = new Pen(frame.theme(), measure, scale);
    List<NodeState> nodes = nodes(now.index());
    MajorityMarks majorities = new MajorityMarks(run, now.index(), revealed, nodes);

    LogTerms log = Protocol.of(run).log().filter(any -> longestLog() > 0).orElse(null);
    Box area = tall ? new Box(0, 0, width, height) : new Box(0.15 * width, 0, 0.7 * width, height);
    if (log != null) {
      LogTable table = new LogTable(run, nodes, log, pen, majorities);
      Box whole = new Box(0, 0, width, height);
      area =
          tall
              ? logsBelow(whole, table, majorities, pen)
              : logsBeside(whole, table, majorities, pen);
    }

    Ring ring = new Ring(run, area);
    NodeMarks servers = new NodeMarks(run, now, nodes, ring, pen);
    MessageMarks messages = new MessageMarks(run, now, ring, pen);
    servers.drawLinks();
    majorities.drawBands(ring, pen);
    messages.drawArrows(flights, -1);
    servers.drawNodes(-1, -1);
    cited.number(ring, messages, pen);
    messages.drawLabels(-1);
    return new Picture(
        new Drawing(frame.width(), frame.height(), frame.theme().ground(), pen.marks),
        messages,
        ring,
        scale);
  }

  private List<NodeState> nodes(int event) {
    return IntStream.range(0, run.laneNames().size())
        .mapToObj(lane -> Protocol.of(run).node(event, lane))
        .toList();
  }

  private int longestLog() {
    return run.cached(
        RingSlide.class,
        () -> nodes(run.size() - 1).stream().mapToInt(it -> it.log().size()).max().orElse(0));
  }

  /**
   * Draws the majorities' captions and the logs at the right, and returns the rest of the frame.
   */
  private Box logsBeside(Box frame, LogTable table, MajorityMarks majorities, Pen pen) {
    double captions = Majority.of(run).isEmpty() ? 0 : 4.6 * MajorityMarks.LINE;
    double spare = frame.height() - captions - LogTable.height(run.peerLanes().size(), ROW);
    Box above =
        new Box(
            0.6 * frame.width() + 16, Math.max(4, spare / 2), 0.4 * frame.width() - 40, captions);
    majorities.drawCaptions(above, pen);
    table.draw(
        new Box(above.x(), above.bottom(), above.width(), frame.height() - above.bottom()),
        ROW,
        longestLog());
    return new Box(MARGIN, 4, 0.6 * frame.width() - MARGIN, frame.height() - 8);
  }

  /** The same at the bottom. */
  private Box logsBelow(Box frame, LogTable table, MajorityMarks majorities, Pen pen) {
    boolean across = table.hasOnePosition();
    double needed =
        across ? LogTable.height(1, 32) : LogTable.height(run.peerLanes().size(), LOW_ROW);
    double height = Math.min(needed, frame.height() / 2);
    Box logs = new Box(4, frame.height() - height, frame.width() - 8, height);
    if (across) {
      table.drawAcross(logs);
    } else {
      table.draw(logs, ROW, longestLog());
    }
    double captions = Majority.of(run).isEmpty() ? 10 : 2 * MajorityMarks.LINE;
    majorities.drawCaptions(new Box(logs.x(), logs.y() - captions, logs.width(), captions), pen);
    Point edge = new Point(0, logs.y() - captions - 2);
    pen.line(edge, edge.plus(frame.width(), 0), 1, 0, pen.theme.border());
    return new Box(0, 0, frame.width(), edge.y());
  }
}
