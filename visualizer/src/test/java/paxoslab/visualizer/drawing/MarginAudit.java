package paxoslab.visualizer.drawing;

import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.AcceptReply;
import paxoslab.api.PrepareReply;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.RunPalette;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.drawing.layout.Viewport;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.visualizer.playback.state.StateTable;
import paxoslab.wire.Messages;

/**
 * The part of {@link DiagramAudit} that compares the lanes with what stands around them: the ruler,
 * the table and the legend.
 */
final class MarginAudit {
  private static final Pattern TIME = Pattern.compile("([\\d.]+) (m?s)");
  private static final Pattern SAVED_LIST = Pattern.compile("\\w+ (\\[[-\\d, ]+])");
  private static final Pattern NESTED_CLASS = Pattern.compile("[A-Z]\\w*\\$[A-Z…]");
  private static final Pattern LEADS = Pattern.compile("(?:leads|of) (?:term|view|ballot) (\\d+)");
  private static final Pattern MOMENT =
      Pattern.compile("table (?:after event (\\d+)|at the end.*)");
  private static final Map<String, Phase> LINES =
      Map.of(
          "message", Phase.OTHER,
          "client message", Phase.OTHER,
          "phase 1, prepare", Phase.PREPARE,
          "phase 2, accept", Phase.ACCEPT,
          "done", Phase.FORGET);

  /** In pixels: the height of the legend. */
  private static final double LEGEND = 36;

  private final Timeline run;
  private final DiagramLayout layout;
  private final Viewport view;
  private final Theme theme;
  private final int present;
  private final List<Mark.Words> words;
  private final Set<String> problems = new LinkedHashSet<>();

  MarginAudit(Timeline run, DiagramLayout layout, Theme theme, int present) {
    this.run = run;
    this.layout = layout;
    this.view = layout.view();
    this.theme = theme;
    this.present = present;
    this.words = layout.drawing().marks(Mark.Words.class);
  }

  Set<String> problems() {
    for (Mark.Words word : words) {
      String text = word.text();
      require(!NESTED_CLASS.matcher(text).find(), "value: '%s' has a binary class name", text);
      require(!text.matches("stopped.*|.*\\(stopped.*"), "crash: '%s' isn't a report's word", text);
      if (word.left().y() > layout.drawing().height() - LEGEND) {
        require(view.dense() || isDrawn(text), "legend: '%s' is not drawn", text);
      } else if (word.left().y() > view.area().bottom() && TIME.matcher(text).matches()) {
        checkTick(word);
      } else if (word.left().x() < layout.left()) {
        checkCell(word);
      }
    }
    layout.labels().forEach(this::checkCaption);
    checkExplained();
    return problems;
  }

  private void require(boolean holds, String problem, Object... values) {
    if (!holds) {
      problems.add(problem.formatted(values));
    }
  }

  /** True if the lanes have what an entry of the legend explains, or it names no symbol. */
  private boolean isDrawn(String entry) {
    Stream<Arrow> arrows = layout.routes().stream().map(Route::arrow);
    return switch (entry) {
      case "lost" ->
          layout.drawing().marks(Mark.Cross.class).stream()
              .anyMatch(cross -> cross.centre().y() <= view.area().bottom());
      case "too late" -> arrows.anyMatch(arrow -> Route.isTooLate(arrow, run));
      // The key to the boxes is always whole, so that it gives away no answer.
      case "rejected" -> run.isPaxosAlone() || arrows.anyMatch(Arrow::rejected);
      case "time passes" -> view.axis().pauses().stream().anyMatch(p -> view.shows(p.before()));
      default ->
          !LINES.containsKey(entry)
              || arrows.anyMatch(a -> Protocol.of(run).phase(a) == LINES.get(entry));
    };
  }

  /** The legend explains each sign of the table if, and only if, it is drawn. */
  private void checkExplained() {
    for (String sign : List.of(StateTable.UNKNOWN)) {
      boolean drawn =
          words.stream().anyMatch(w -> w.text().equals(sign) && w.left().x() < layout.left());
      require(drawn == isExplained(sign), "legend: '%s' and its entry don't go together", sign);
    }

    boolean framed =
        layout.drawing().marks(Mark.Path.class).stream()
            .anyMatch(p ->
                p.width() == 2.5 && p.points().stream().allMatch(at -> at.x() < layout.left()));

    require(framed == isExplained("thick frame"), "legend: an entry's frame is not as explained");
  }

  private boolean isExplained(String sign) {
    return words.stream().anyMatch(entry -> entry.text().startsWith(sign + ": "));
  }

  /**
   * No message leaves before the tick of its time, and none is crossed out at or after a time that
   * is later than its loss.
   */
  private void checkTick(Mark.Words tick) {
    // A time is written right after its tick is drawn.
    double x =
        layout.drawing().marks().stream()
            .takeWhile(mark -> !mark.equals(tick))
            .flatMap(mark -> mark instanceof Mark.Line line ? Stream.of(line) : Stream.empty())
            .reduce((_, later) -> later)
            .orElseThrow()
            .from()
            .x();
    for (Route route : layout.routes()) {
      int sent = route.arrow().start();
      require(
          sent < view.first()
              || view.x(sent) >= x - 1
              || !VirtualTime.formatPrecise(run.time(sent)).equals(tick.text()),
          "tick: event %d stands before the tick of its time",
          sent);
      int end = route.arrow().end();
      if (route.dropped() && end >= 0 && route.end().x() >= x) {
        require(
            run.time(end) >= micros(tick.text()) || TextAudit.isTime(tick.text(), run.time(end)),
            "loss: the cross of event %d stands under the later tick %s",
            end,
            tick.text());
      }
    }
  }

  private static long micros(String time) {
    String[] parts = time.split(" ", 2);
    return new BigDecimal(parts[0]).movePointRight(parts[1].equals("s") ? 6 : 3).longValue();
  }

  private void checkCell(Mark.Words cell) {
    double y = cell.left().y();
    // With dozens of peers, rows are as close as their digits allow.
    double apart = view.laneHeight() < 2 * cell.font().size() ? 0.75 : 1;
    words.stream()
        .filter(other -> other.left().x() == cell.left().x() && other.left().y() > y)
        .filter(other -> other.left().y() - y < apart * other.font().size())
        .forEach(other -> require(false, "table: '%s' touches '%s'", cell.text(), other.text()));
    int lane = view.lanes().stream().filter(l -> view.y(l) <= y).reduce((_, b) -> b).orElse(-1);
    if (cell.text().equals("…")) {
      checkEllipsis(cell, lane);
    }
    Matcher saved = SAVED_LIST.matcher(cell.text());
    if (run.isPaxos() && saved.matches()) {
      Predicate<TraceEvent> writes =
          e ->
              e instanceof TraceEvent.Disk disk
                  && saved.group(1).equals(String.valueOf(disk.value()));
      require(last(lane, writes) >= 0, "table: '%s' is not written yet", cell.text());
    }
    boolean promised =
        words.stream()
            .anyMatch(w -> w.text().equals("promised") && w.left().x() == cell.left().x());
    if (promised && cell.text().equals(StateTable.NOTHING)) {
      int wiped = last(lane, event -> event instanceof TraceEvent.Restart && hasEmptyDisk(event));
      require(
          last(lane, this::isClaim) <= wiped,
          "table: %s has a dash, but has promised",
          run.laneName(lane));
    }
  }

  private boolean hasEmptyDisk(TraceEvent event) {
    ReconstructedDisks disks = ReconstructedDisks.of(run);
    return disks.areUsed() && disks.at(event.id(), event.peer()).isEmpty();
  }

  /** An ellipsis in a log stands for entries that are known. */
  private void checkEllipsis(Mark.Words sign, int lane) {
    long known =
        Protocol.of(run).node(ofTable(), lane).log().stream()
            .filter(cell -> !cell.isEmpty())
            .count();

    require(known > 0, "log: the ellipsis of %s stands for nothing", run.laneName(lane));
  }

  /** True for a reply that agrees to a ballot of the table's instance. */
  private boolean isClaim(TraceEvent event) {
    int instance =
        words.stream()
            .filter(
                head -> head.left().x() < layout.left() && head.text().matches("(instance |#)\\d+"))
            .mapToInt(head -> Integer.parseInt(head.text().replaceAll("\\D", "")))
            .findFirst()
            .orElse(0);
    return event instanceof TraceEvent.Reply reply
        && (reply.msg() instanceof PrepareReply || reply.msg() instanceof AcceptReply)
        && Messages.isYes(reply.msg())
        && run.matter().instance(reply.id()) == instance;
  }

  /** The index of the event after which the table is shown, according to the legend. */
  private int ofTable() {
    for (Mark.Words entry : words) {
      Matcher moment = MOMENT.matcher(entry.text());
      if (moment.matches()) {
        String id = moment.group(1);
        return id == null ? run.size() - 1 : Integer.parseInt(id);
      }
    }
    return present;
  }

  /** The index of a node's last such event that the table may show, or -1. */
  private int last(int lane, Predicate<TraceEvent> which) {
    return IntStream.rangeClosed(0, ofTable())
        .filter(i -> run.lane(i) == lane && which.test(run.event(i)))
        .max()
        .orElse(-1);
  }

  /** A leader's caption doesn't reach along its lane's band of another term. */
  private void checkCaption(Labels.Written label) {
    Matcher leads = LEADS.matcher(label.text());
    boolean numbered =
        layout.drawing().marks(Mark.Disc.class).stream()
            .anyMatch(d ->
                d.radius() >= DiagramSizes.DISC_RADIUS && d.centre().distance(label.meant()) < 1);
    if (numbered || !leads.find()) {
      return;
    }
    int term = new RunPalette(run, theme).termInk(Integer.parseInt(leads.group(1)));
    for (Mark.Box band : layout.drawing().marks(Mark.Box.class)) {
      boolean beside =
          band.height() == view.ribbon()
              && Math.abs(band.y() + band.height() / 2 - label.meant().y()) < 1
              && band.width() > 0
              && band.ink() != theme.ground() // The gap before a band is no band.
              && band.x() < label.box().right() - DiagramSizes.DISC_RADIUS
              && band.x() + band.width() > label.box().x() + DiagramSizes.DISC_RADIUS;
      require(
          !beside
              || band.ink() == theme.faint(term, LaneMarks.SHADE)
              || band.ink() == theme.faint(term, LaneMarks.LEADER_SHADE),
          "leader: '%s' stands at the band of another term",
          label.text());
    }
  }
}
