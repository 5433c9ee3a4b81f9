package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.Mark.Font;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Arrow.Kind;
import paxoslab.visualizer.playback.Milestone;
import paxoslab.visualizer.playback.Phase;

/**
 * The messages of a run by hand. A message that others have overtaken waits beside its sender's
 * lane: a straight way would cross them all.
 */
final class HandMarks extends Marks {
  /** The first message waits so far from its lane, and each further one as much farther. */
  private static final double TRACK = 12;

  /** The share of the last gap between lanes that lies ahead of what hasn't arrived. */
  private static final double AHEAD = 0.4;

  private static final double CROSS = 7;
  private static final double TELLS = 2 * Labels.PROOF;

  private final Strip strip;
  private final Strip.Choice choice;
  private final Font font;
  private final List<Wait> waits = new ArrayList<>();

  /** Messages of one ballot that say the same have one word. */
  private final Map<Word, List<Line>> words = new LinkedHashMap<>();

  /** The dotted line of what leaves a place, at a height and up to a place. */
  private record Wait(Point start, double y, double until) {}

  private record Word(String text, int ballot, boolean tells) {}

  HandMarks(Plan plan, Strip strip, Strip.Choice choice) {
    super(plan);
    this.strip = strip;
    this.choice = choice;
    this.font = sketch.font(look.parts() ? 14 : 15, false);
  }

  void draw() {
    List<Arrow> sent = timeline.arrows().stream().filter(a -> !plan.isHidden(a.start())).toList();
    int earlier = 0;
    for (Arrow arrow : sent.stream().filter(a -> !a.loopback()).toList()) {
      if (arrow.end() < 0 || plan.isHidden(arrow.end())) {
        underWay(arrow);
      } else if (!view.shows(arrow.end())) {
        earlier++;
      } else if (!arrow.isHeard()) {
        lost(arrow);
      } else {
        arrives(arrow);
      }
    }
    words.forEach(this::write);
    earlier(earlier);
    choice.turns().forEach(this::turn);
  }

  /** Says how many messages have moved out of sight, and what they have decided. */
  private void earlier(int messages) {
    if (messages > 0) {
      Stream<Milestone> decisions = Milestone.decisions(timeline, 0).stream();
      Stream<Milestone> outOfSight = decisions.filter(one -> view.x(one.index()) < view.area().x());
      String chosen = outOfSight.findFirst().map(one -> "; " + one.step()).orElse("");
      String text = "◂ " + messages + " earlier message" + (messages == 1 ? "" : "s") + chosen;
      Point corner = new Point(view.area().x(), view.area().bottom() + sketch.px(10));
      sketch.words(corner.x(), corner.y(), text, font, theme.second());
      labels.reserve(new Box(0, corner.y() - font.size(), sketch.frame().width(), font.size()));
    }
  }

  private void turn(int index, String text) {
    if (view.shows(index) && !plan.isHidden(index)) {
      Point at = view.at(index, timeline.lane(index));
      Point middle = new Point(at.x(), view.area().y() + view.area().height() / 2);
      EndMarks.say(plan, at, middle, text, TELLS);
    }
  }

  /** Points to its receiver, unless it only confirms a decision; or it is asked about. */
  private void underWay(Arrow arrow) {
    boolean late = choice.late().contains(arrow.start());
    boolean polite = arrow.kind() == Kind.REPLY && arrow.phase() == Phase.DECIDE;
    if (arrow.start() == strip.asked()) {
      Columns columns = new Columns(timeline, Objects.requireNonNull(look.kept()), Set.of());
      double now = view.axis().at(plan.present());
      double ahead = columns.arrival(view.axis(), arrow, plan.present(), now) - now;
      Point to = view.at(plan.present(), arrow.to()).plus(ahead * view.columnWidth(), 0);
      Point from = waits(arrow, to.x(), theme.text());
      new EndMarks(plan, strip).question(name(arrow), from, to, arrow.kind() == Kind.REPLY);
    } else if (view.shows(arrow.start()) && !look.parts() && (late || !polite)) {
      Point from = view.at(arrow.start(), arrow.from());
      Point to = shortOf(from, new Point(from.x() + view.columnWidth(), view.y(arrow.to())));
      sketch.dashed(from, to, 2, 4, ink(arrow));
      sketch.head(to, angle(from, to), sketch.px(12), arrow.kind(), ink(arrow));
      Line line = labels.line(List.of(from, to));
      if (late) {
        Font strong = sketch.font(15, true);
        labels.at(to, sketch.px(CROSS), Side.AFTER, "late", strong, theme.text(), TELLS + 1);
      }
      name(arrow, line, name(arrow), false);
    }
  }

  private void lost(Arrow arrow) {
    Point lane = view.at(arrow.end(), arrow.to());
    Point from = waits(arrow, lane.x(), ink(arrow));
    Point to = shortOf(from, lane);
    sketch.line(from, to, 2, ink(arrow));
    sketch.add(new Mark.Cross(to, sketch.px(CROSS), sketch.px(3), theme.text()));
    labels.reserve(Box.around(to, sketch.px(2 * CROSS), sketch.px(2 * CROSS)));
    String fate = arrow.isLost() ? "lost" : "unheard";
    labels.at(to, sketch.px(CROSS), Side.AFTER, fate, sketch.font(15, true), theme.text(), TELLS);
    name(arrow, labels.line(List.of(from, to)), name(arrow), false);
  }

  private void arrives(Arrow arrow) {
    Point lane = view.at(arrow.end(), arrow.to());
    Point from = waits(arrow, lane.x(), ink(arrow));
    double sign = sketch.px(plan.isNumbered(arrow.end()) ? FindingMarks.DISC : EndMarks.VOTE);
    Point to = Sketch.back(lane, angle(from, lane), sign);
    sketch.line(from, to, arrow.kind() == Kind.REQUEST ? 2.5 : 1.75, ink(arrow));
    sketch.head(to, angle(from, lane), sketch.px(13), arrow.kind(), ink(arrow));
    Line line = labels.line(List.of(from, to));
    boolean late = choice.late().contains(arrow.start());
    boolean tells = late || timeline.bringsValue(arrow.start());
    if (arrow.refusal(timeline).isPresent() && !look.parts()) {
      EndMarks.say(plan, lane, from, "refuses", TELLS);
    }
    // In two pictures, its word may stand at its number.
    if (!look.parts() || !plan.isNumbered(arrow.start()) || plan.inShort(arrow.start()).isEmpty()) {
      name(arrow, line, name(arrow) + (late ? ", late" : ""), tells || arrow.copy());
    }
  }

  private Point shortOf(Point from, Point lane) {
    return lane.toward(from, AHEAD * view.laneHeight() / Math.abs(lane.y() - from.y()));
  }

  private static double angle(Point from, Point to) {
    return Math.atan2(to.y() - from.y(), to.x() - from.x());
  }

  private int ink(Arrow arrow) {
    return theme.message(arrow, timeline);
  }

  /** Draws the wait of a message that ends in a column, and returns where it sets out. */
  private Point waits(Arrow arrow, double column, int ink) {
    Point start = new Point(view.clamp(view.x(arrow.start())), view.y(arrow.from()));
    if (column - view.x(arrow.start()) <= Columns.PROMPT * view.columnWidth()) {
      return view.at(arrow.start(), arrow.from());
    }
    double until = Math.max(start.x(), column - view.columnWidth() / 2);
    Predicate<Wait> meets =
        o -> o.until() > start.x() && o.start().x() < until && !o.start().equals(start);
    List<Double> taken = waits.stream().filter(meets).map(Wait::y).toList();
    double apart = Math.signum(view.y(arrow.to()) - start.y()) * sketch.px(TRACK);
    double y = start.y() + apart;
    while (taken.contains(y)) {
      y += apart / 2;
    }
    waits.add(new Wait(start, y, until));
    Point bend = new Point(Math.min(until, start.x() + sketch.px(TRACK)), y);
    List<Point> way = List.of(view.shows(arrow.start()) ? start : bend, bend, new Point(until, y));
    sketch.add(new Mark.Path(way, sketch.px(2), sketch.px(4), ink));
    labels.line(way);
    return way.get(2);
  }

  private void name(Arrow arrow, Line line, String text, boolean tells) {
    Word word = new Word(text, timeline.matter().ballot(arrow.start()), tells);
    // The question names what the same step sends to others, and a refusal has its word at its
    // sign.
    boolean asked = plan.isWith(strip.asked(), arrow.start());
    if (tells || !(asked || arrow.rejected())) {
      words.computeIfAbsent(word, any -> new ArrayList<>()).add(line);
    }
  }

  private void write(Word word, List<Line> lines) {
    labels.on(lines, word.text(), font, theme.text(), word.tells() ? TELLS : Labels.PROOF);
  }

  /** The table has the ballot that a refusal reports. */
  private String name(Arrow arrow) {
    return arrow.copy() ? "a copy" : plan.label(arrow).replaceFirst("^refused,.*", "refused");
  }
}
