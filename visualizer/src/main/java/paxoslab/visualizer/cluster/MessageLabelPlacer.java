package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;

/**
 * Finds places for the labels of the messages on the ring. A moving message's label lies beside its
 * arrow and touches it, so that it covers no arrow and can't be taken for another's. If there is no
 * such place, it is shortened, and at last it goes where it covers least. Sizes are in pixels.
 */
record MessageLabelPlacer(Ring ring, Pen pen, List<PlacedArrow> arrows) {
  /**
   * The offsets from its place on the arrow that a label tries, in order. An offset's x runs along
   * the arrow, and its y across it.
   */
  private static final List<Point> SHIFTS = shifts();

  /** The distance between the places that a label tries along its arrow. */
  private static final double STRIDE = 12;

  /** The distance from the middle of an arrow to a label beside it. */
  private static final double GAP = 3;

  /** Covering an arrow counts as much as cutting this deep into a node or a text. */
  private static final double ARROW_COST = 2;

  /** A placed label. Its box includes the discs with the message's numbers. */
  record Label(String text, Box box) {}

  /** A grid, nearest first. Moving off the arrow costs four times as much as moving along it. */
  private static List<Point> shifts() {
    List<Point> shifts = new ArrayList<>();
    for (int along = -14; along <= 6; along++) {
      for (int across = -7; across <= 7; across++) {
        shifts.add(new Point(STRIDE * along, -10.0 * across));
      }
    }
    shifts.sort(Comparator.comparingDouble(shift -> Math.abs(shift.x()) + 4 * Math.abs(shift.y())));
    return List.copyOf(shifts);
  }

  /**
   * Places the first text for which there is a free place. If there is none, returns null for an
   * optional label, and otherwise the placement that covers least.
   *
   * @param numbers how many numbered discs precede the text
   */
  @Nullable Label place(PlacedArrow message, List<String> texts, Font font, int numbers) {
    boolean isRequired = !message.hasOptionalLabel() || numbers > 0;
    boolean isMoving = !message.flight().isPast() && !message.flight().arrow().loopback();
    double height = font.size() + 9;
    List<Label> beside = new ArrayList<>();
    List<Label> around = new ArrayList<>();
    for (String text : texts) {
      double width = pen.width(text, font) + 16 + 2 * Pen.NUMBER_RADIUS * numbers;
      // A caption refers to the whole text of a numbered label.
      if (isMoving && (numbers == 0 || text.equals(texts.getFirst()))) {
        beside.addAll(labels(text, centresBeside(message, width, height), width, height));
      }
      if (isRequired) {
        around.addAll(labels(text, centresAround(message, width, height), width, height));
      }
    }
    for (Label label : beside) {
      if (cost(label, message) == 0 && !message.crosses(withoutCorners(label.box()))) {
        return label;
      }
    }
    Label best = null;
    double leastCost = Double.POSITIVE_INFINITY;
    for (int i = 0; i < around.size() && leastCost > 0; i++) {
      double cost = cost(around.get(i), message);
      if (cost < leastCost) {
        best = around.get(i);
        leastCost = cost;
      }
    }
    return best;
  }

  private List<Label> labels(String text, List<Point> centres, double width, double height) {
    return centres.stream()
        .map(centre -> new Label(text, ring.moveInside(Box.around(centre, width, height))))
        .toList();
  }

  /** The labels of past messages lie across their link, and so across each other's trails. */
  private double cost(Label label, PlacedArrow message) {
    double cost = ring.overlap(label.box());
    for (PlacedArrow other : arrows) {
      boolean isOwn =
          other.equals(message) || (other.flight().isPast() && other.link().equals(message.link()));
      cost += !isOwn && other.crosses(label.box()) ? ARROW_COST : 0;
    }
    return cost;
  }

  /** The largest box inside a label whose ends are round. */
  private static Box withoutCorners(Box label) {
    return label.grown(-label.height() / 2 * (1 - Math.sqrt(0.5)));
  }

  /**
   * The centres at which a label touches its arrow, from the head back. The right side comes first,
   * because the messages that come the other way are on the left.
   */
  private static List<Point> centresBeside(PlacedArrow message, double width, double height) {
    double angle = message.angle();
    double length = message.lastLegStart().distance(message.tip());
    List<Point> centres = new ArrayList<>();
    for (int side : List.of(1, -1)) {
      // A label is a line with round ends, and the end that faces the arrow touches it.
      double away = -side * Math.sin(angle);
      boolean isLevel = Math.abs(away) < 0.05;
      double toCentre = isLevel ? 0 : Math.signum(away) * (width - height) / 2;
      double first = PlacedArrow.headSize(message.flight()) + (isLevel ? width : height) / 2;
      for (double behindTip = Math.min(first, length); behindTip <= length; behindTip += STRIDE) {
        Point contact = Pen.ahead(message.tip(), angle, -behindTip);
        centres.add(Pen.beside(contact, angle, side * (height / 2 + GAP)).plus(toCentre, 0));
      }
    }
    return centres;
  }

  private List<Point> centresAround(PlacedArrow message, double width, double height) {
    double angle = message.angle();
    Point preferred =
        message.flight().isPast() && !message.flight().arrow().loopback()
            ? stackedCentre(message, height)
            : centreBehindHead(message, width, height);
    return SHIFTS.stream()
        .map(shift -> Pen.beside(Pen.ahead(preferred, angle, shift.x()), angle, shift.y()))
        .toList();
  }

  /** Behind the arrowhead, or just outside the sender while the arrow is shorter than the label. */
  private static Point centreBehindHead(PlacedArrow message, double width, double height) {
    Point bend = message.lastLegStart();
    double angle = message.angle();
    // The distance from the label's centre to its edge, in the direction of the arrow.
    double halfExtent =
        Math.min(width / Math.abs(Math.cos(angle)), (height + 10) / Math.abs(Math.sin(angle))) / 2;
    double arrowLength = message.start().distance(bend) + bend.distance(message.tip());
    double behindHead = PlacedArrow.headSize(message.flight()) + 4 + halfExtent;
    return Pen.ahead(message.tip(), angle, -Math.min(arrowLength - halfExtent - 2, behindHead));
  }

  /** Stacks the labels of a link's past messages in the middle of that link. */
  private Point stackedCentre(PlacedArrow message, double height) {
    List<PlacedArrow> stack =
        arrows.stream()
            .filter(other -> other.flight().isPast() && other.link().equals(message.link()))
            // The label of the upper arrow goes on top.
            .sorted(Comparator.comparingDouble(other -> other.start().y() + other.tip().y()))
            .toList();
    double row = stack.indexOf(message) - (stack.size() - 1) / 2.0;
    Point middle = message.lastLegStart().toward(message.tip(), 0.5);
    return Pen.beside(middle, message.angle(), -MessageMarks.LINK_OFFSET)
        .plus(0, row * (height + 4));
  }
}
