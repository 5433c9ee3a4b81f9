package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.Mark.Font;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Arrow.Kind;
import paxoslab.visualizer.playback.Milestone;
import paxoslab.visualizer.playback.Phase;

/**
 * The messages where somebody chooses how a run goes on. That of their choice is heavy, and has the
 * colour of words. One that others have overtaken waits beside its sender's lane: a straight way
 * would cross them all.
 */
final class ChoiceArrows extends Marks {
  /** The first message waits so far from its lane, and each further one half as much farther. */
  private static final double TRACK = 14;

  /** The share of the last gap between lanes that lies ahead of what hasn't arrived. */
  private static final double AHEAD = 0.4;

  private static final double CROSS = 7;
  private static final double HEAVY = 3.5;
  private static final double TELLS = 2 * Labels.PROOF;

  private final Strip strip;
  private final Font font;
  private final Font strong;
  private final List<Wait> waits = new ArrayList<>();

  /** Messages of one ballot that say the same have one word. */
  private final Map<Word, List<Line>> words = new LinkedHashMap<>();

  /** The dotted line of what leaves a place, at a height and up to a place. */
  private record Wait(Point start, double y, double until, Line line) {}

  private record Word(String text, int ballot, double rank) {}

  ChoiceArrows(Plan plan, Strip strip) {
    super(plan);
    this.strip = strip;
    this.font = sketch.font(look.parts() ? 14 : 15, false);
    this.strong = sketch.font(16, true);
  }

  void draw() {
    int earlier = 0;
    for (Arrow arrow :
        timeline.arrows().stream().filter(a -> isSeen(a.start()) && !a.loopback()).toList()) {
      if (arrow.start() == strip.asked()) {
        asked(arrow);
      } else if (!isSeen(arrow.end())) {
        underWay(arrow);
      } else if (!view.shows(arrow.end())) {
        earlier++;
      } else if (arrow.isHeard() || (isChosen(arrow) && !arrow.isLost())) {
        arrives(arrow);
      } else {
        lost(arrow);
      }
    }
    int ink = look.isByHand() ? theme.text() : theme.second();
    words.forEach((word, lines) -> labels.on(lines, word.text(), font, ink, word.rank()));
    earlier(earlier);
  }

  private boolean isSeen(int index) {
    return index >= 0 && plan.isKept(index) && !plan.isHidden(index);
  }

  /** By hand every message is somebody's choice, so none stands out. */
  private boolean isChosen(Arrow arrow) {
    return plan.isChosen(arrow) && !look.isByHand();
  }

  private boolean isLate(Arrow arrow) {
    Strip.Choice choice = strip.choice();
    return choice != null && choice.late().contains(arrow.start());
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

  private void asked(Arrow arrow) {
    double ahead = strip.middle() - view.axis().at(plan.present());
    Point to = view.at(plan.present(), arrow.to()).plus(ahead * view.columnWidth(), 0);
    Point from = waits(arrow, to.x(), theme.text());
    Point tip = tip(arrow, from, to, 0);
    sketch.dashed(
        from, Sketch.back(tip, angle(from, to), sketch.px(2 * CROSS)), 3, 6, theme.text());
    sketch.head(tip, angle(from, to), sketch.px(20), Kind.REQUEST, theme.text());
    labels.line(List.of(from, tip));

    // Requests part towards their receivers, and replies meet there.
    double share = Math.min(0.5, view.laneHeight() / 2 / Math.abs(to.y() - from.y()));
    Point sign = to.toward(from, arrow.kind() == Kind.REPLY ? 1 - share : share);
    double disc = sketch.px(FindingMarks.DISC);
    FindingMarks.disc(sketch, sign, "?", FindingMarks.DISC, theme.text());
    labels.reserve(Box.around(sign, 2 * disc, 2 * disc));
    labels.at(sign, disc, Side.AFTER, name(arrow), sketch.font(18, true), theme.text(), 2 * TELLS);
  }

  /** By hand it points to its receiver, unless it only confirms a decision. */
  private void underWay(Arrow arrow) {
    boolean polite = arrow.kind() == Kind.REPLY && arrow.phase() == Phase.DECIDE && !isLate(arrow);
    Point from = view.at(arrow.start(), arrow.from());
    Point to = shortOf(from, new Point(from.x() + view.columnWidth(), view.y(arrow.to())));
    if (isChosen(arrow) && !arrow.copy()) {
      Point end =
          waits(arrow, view.area().right() + view.columnWidth() * Columns.PROMPT, theme.text());
      sketch.head(end, 0, sketch.px(13), Kind.REQUEST, theme.text());
      labels.on(List.of(lastWait()), "still under way", strong, theme.text(), 2 * TELLS);
      nameChosen(arrow);
    } else if (look.isByHand() && !look.parts() && view.shows(arrow.start()) && !polite) {
      sketch.dashed(from, to, 2, 4, ink(arrow));
      sketch.head(to, angle(from, to), sketch.px(12), arrow.kind(), ink(arrow));
      if (isLate(arrow)) {
        labels.at(to, sketch.px(CROSS), Side.AFTER, "late", strong, theme.text(), TELLS + 1);
      }
      name(arrow, labels.line(List.of(from, to)), "");
    }
  }

  private void lost(Arrow arrow) {
    // Unless it is played by hand, its way parts from those of the messages that arrive.
    double own = arrow.kind() == Kind.REQUEST ? 1.3 : 0.8;
    double wide = view.columnWidth() * (look.isByHand() ? 1 : isChosen(arrow) ? own : 0.5);
    double column = Math.max(view.x(arrow.end()), view.x(arrow.start()) + wide);
    boolean cut = Route.isCut(arrow, timeline);
    Point from = cut ? view.at(arrow.start(), arrow.from()) : waits(arrow, column, ink(arrow));
    Point to =
        cut ? Route.of(arrow, view).end() : shortOf(from, new Point(column, view.y(arrow.to())));
    boolean told = look.isByHand() || isChosen(arrow);
    Line line = line(arrow, from, to);
    double size = sketch.px(isChosen(arrow) ? 1.3 * CROSS : CROSS);
    sketch.add(
        new Mark.Cross(
            to, size, sketch.px(isChosen(arrow) ? 4 : 2.5), told ? theme.text() : ink(arrow)));
    labels.reserve(Box.around(to, 2 * size, 2 * size));
    if (told) {
      labels.at(
          to,
          size,
          Side.AFTER,
          arrow.isLost() ? "lost" : "unheard",
          strong,
          theme.text(),
          2 * TELLS);
      name(arrow, line, "");
    }
  }

  private void arrives(Arrow arrow) {
    Point lane = view.at(arrow.end(), arrow.to());
    Point from = waits(arrow, lane.x(), ink(arrow));
    Point tip =
        tip(arrow, from, lane, plan.isNumbered(arrow.end()) ? FindingMarks.DISC : ChoiceMarks.VOTE);
    Line line = line(arrow, from, tip);
    sketch.head(
        tip, angle(from, lane), sketch.px(isChosen(arrow) ? 16 : 13), arrow.kind(), ink(arrow));
    if (!arrow.isHeard() && !plan.isNumbered(arrow.end()) && !timeline.isClient(arrow.to())) {
      labels.at(lane, sketch.px(CROSS), Side.MIDDLE, "too late", strong, theme.text(), TELLS);
    }
    // The word of one that has waited stands at its wait, near its sender.
    name(
        arrow, from.y() == view.y(arrow.from()) ? line : lastWait(), isLate(arrow) ? ", late" : "");
  }

  private Line line(Arrow arrow, Point from, Point to) {
    double usual = arrow.kind() == Kind.REQUEST ? 2.5 : 2;
    sketch.line(from, to, isChosen(arrow) ? HEAVY : usual, ink(arrow));
    for (double far = 0; isChosen(arrow) && far < from.distance(to); far += font.size()) {
      labels.reserve(Box.around(from.toward(to, far / from.distance(to)), 1, 1)); // Never hidden.
    }
    return labels.line(List.of(from, to));
  }

  /** The head of a message stays outside of a sign of some radius, and of a client's bar. */
  private Point tip(Arrow arrow, Point from, Point lane, double radius) {
    boolean barred = plan.hasBars() && timeline.isClient(arrow.to());
    double bar =
        barred
            ? OperationMarks.height(sketch, view) / 2 / Math.abs(Math.sin(angle(from, lane)))
            : 0;
    return Sketch.back(lane, angle(from, lane), Math.max(bar, sketch.px(radius)));
  }

  private Point shortOf(Point from, Point lane) {
    return lane.toward(from, AHEAD * view.laneHeight() / Math.abs(lane.y() - from.y()));
  }

  private static double angle(Point from, Point to) {
    return Math.atan2(to.y() - from.y(), to.x() - from.x());
  }

  private int ink(Arrow arrow) {
    return isChosen(arrow) ? theme.text() : theme.message(arrow, timeline);
  }

  /** Draws the wait of a message that ends in a column, and returns where it sets out. */
  private Point waits(Arrow arrow, double column, int ink) {
    Point start = new Point(view.clamp(view.x(arrow.start())), view.y(arrow.from()));
    // Between the low lanes of a what-if there is room for the wait of a late message alone.
    boolean straight = look.parts() && !look.isByHand() && !arrow.isDelayed(timeline);
    if (straight || column - view.x(arrow.start()) <= Columns.PROMPT * view.columnWidth()) {
      return view.at(arrow.start(), arrow.from());
    }
    double until = view.clamp(column - view.columnWidth() / 2);
    Predicate<Wait> meets =
        o -> o.until() > start.x() && o.start().x() < until && !o.start().equals(start);
    List<Double> taken = waits.stream().filter(meets).map(Wait::y).toList();
    double apart = Math.signum(view.y(arrow.to()) - start.y()) * sketch.px(TRACK);
    // Where lanes have the colours of terms, a wait keeps off them and their words.
    double y = start.y() + apart * (timeline.isPaxosAlone() ? 1 : 2);
    while (taken.contains(y)) {
      y += apart / 2;
    }
    Point bend = new Point(Math.min(until, start.x() + sketch.px(TRACK)), y);
    List<Point> way = List.of(view.shows(arrow.start()) ? start : bend, bend, new Point(until, y));
    sketch.add(new Mark.Path(way, sketch.px(2), sketch.px(4), ink));
    waits.add(new Wait(start, y, until, labels.line(way)));
    return way.get(2);
  }

  private Line lastWait() {
    return waits.get(waits.size() - 1).line();
  }

  private void name(Arrow arrow, Line line, String fate) {
    String text = name(arrow);
    // The question or the choice names what its step sends to others; a number, what leaves there.
    boolean said =
        (plan.isWith(strip.asked(), arrow.start()) && fate.isEmpty())
            || (isBesideChosen(arrow) && !arrow.copy())
            || (look.parts()
                && plan.isNumbered(arrow.start())
                && plan.inShort(arrow.start()).contains(text));
    boolean polite = !look.isByHand() && (text.equals("ok") || text.endsWith(" ok"));
    boolean tells = !fate.isEmpty() || timeline.bringsValue(arrow.start()) || arrow.copy();
    if (isChosen(arrow) && !waits.isEmpty() && line == lastWait()) {
      labels.on(List.of(line), text, strong, theme.text(), TELLS);
    } else if (isChosen(arrow)) {
      nameChosen(arrow);
    } else if (!said && !polite && !plan.isInBar(arrow) && !arrow.rejected()) {
      // Between low lanes the words on terms and steps come before those on replies.
      double rank =
          tells
              ? TELLS
              : look.isByHand()
                  ? Labels.PROOF
                  : arrow.kind() == Kind.REQUEST ? Labels.PROOF - 2 : 0;
      Word word = new Word(text + fate, timeline.matter().ballot(arrow.start()), rank);
      words.computeIfAbsent(word, any -> new ArrayList<>()).add(line);
    }
  }

  private boolean isBesideChosen(Arrow arrow) {
    return !look.isByHand()
        && plan.isWith(strip.message(), arrow.start())
        && Objects.equals(timeline.carries(strip.message()), timeline.carries(arrow.start()));
  }

  /**
   * Its word stands where it leaves, the same in both runs; a client's bar has that word already.
   */
  private void nameChosen(Arrow arrow) {
    if (!arrow.copy() && (!plan.isOfBar(arrow) || arrow.kind() == Kind.REPLY)) {
      Side side = view.y(arrow.to()) < view.y(arrow.from()) ? Side.BELOW : Side.MIDDLE;
      String text = name(arrow);
      labels.at(
          view.at(arrow.start(), arrow.from()),
          sketch.px(plan.isNumbered(arrow.start()) ? FindingMarks.DISC : ChoiceMarks.VOTE),
          side,
          text,
          strong,
          theme.text(),
          2 * TELLS + 1);
    }
  }

  /** The request says already what is promised; the value that comes with it is news. */
  private String name(Arrow arrow) {
    String label = plan.label(arrow).replaceFirst("^refused,.*", "refused");
    // An answer that is only a value doesn't say what it is.
    label = label.replaceFirst("^(?=[\"\\d])", "the reply ");
    return arrow.copy()
        ? "a copy"
        : look.parts() ? label.replaceFirst("promise \\d+, ", "") : label;
  }
}
