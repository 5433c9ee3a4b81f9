package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.debug.NodeFields.Field;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;

/**
 * Draws the open {@link NodeCard}s below each other. A card shows one node: a title line, a line of
 * command buttons, and a scrollable list of the node's fields, in which the latest changes are
 * highlighted.
 *
 * <p>While drawing, this class records where it put the buttons and lists, so that {@link
 * #buttonAt} and {@link #scrollerAt} can resolve mouse input. Sizes are in pixels, and a lane is a
 * node's index.
 */
final class CardMarks {
  private static final double CARD_GAP = 6;
  private static final double PADDING = 10;
  private static final double TITLE_HEIGHT = 32;
  private static final double ACTIONS_HEIGHT = 30;
  private static final double ROW_HEIGHT = 20;
  private static final double INDENT = 12;
  private static final double BUTTON_GAP = 5;

  /** The field names take at most this fraction of a card's width. */
  private static final double MAX_NAME_FRACTION = 0.6;

  private static final Font NAME_FONT = new Font(20, /* bold= */ true);
  private static final Font VALUE_FONT = new Font(15, /* bold= */ false);
  private static final Font CHANGED_FONT = new Font(15, /* bold= */ true);

  private final Timeline run;
  private final RunFields fields;
  private final Pen pen;

  /** The cards show the state right after this event. */
  private final int eventIndex;

  private final List<HitArea<Runnable>> buttons = new ArrayList<>();
  private final List<HitArea<DoubleConsumer>> scrollers = new ArrayList<>();

  private record HitArea<T>(Box box, T action) {}

  CardMarks(Timeline run, RunFields fields, int eventIndex, Pen pen) {
    this.run = run;
    this.fields = fields;
    this.eventIndex = eventIndex;

    this.pen = pen;
  }

  /**
   * Divides an area equally among the cards, with extra height for those that have command buttons.
   */
  void draw(List<NodeCard> cards, List<NodeState> nodes, Box area) {
    long cardsWithActions = cards.stream().filter(card -> !card.actions().isEmpty()).count();
    double baseHeight =
        (area.height() + CARD_GAP - cardsWithActions * ACTIONS_HEIGHT) / cards.size();
    double y = area.y();
    for (NodeCard card : cards) {
      double height = baseHeight + (card.actions().isEmpty() ? 0 : ACTIONS_HEIGHT);
      drawCard(card, nodes.get(card.lane()), new Box(area.x(), y, area.width(), height - CARD_GAP));
      y += height;
    }
  }

  private void drawCard(NodeCard card, NodeState node, Box box) {
    pen.outline(box, /* cornerRadius= */ 8, /* border= */ 1.5, pen.theme.lane());
    drawTitle(
        card,
        node,
        new Box(box.x() + PADDING, box.y() + 2, box.width() - 2 * PADDING, TITLE_HEIGHT));
    double x = box.x() + PADDING;
    for (NodeCard.Button action : card.actions()) {
      x += drawButton(action, x, box.y() + TITLE_HEIGHT + ACTIONS_HEIGHT / 2) + BUTTON_GAP;
    }
    double top = box.y() + TITLE_HEIGHT + 2 + (card.actions().isEmpty() ? 0 : ACTIONS_HEIGHT);
    Box body = new Box(box.x() + PADDING, top, box.width() - 2 * PADDING, box.bottom() - top - 3);
    List<Field> rows = fields.fieldsAt(card.lane(), eventIndex, card.expandedPaths());
    if (node.down()) {
      drawNotice("The crash has erased its fields.", body);
    } else if (rows.isEmpty()) {
      drawNotice(fields.whyNoFields(card.lane(), eventIndex), body);
    } else {
      drawRows(card, rows, body);
    }
  }

  /** Draws the controls from the right, and the node's name and status from the left. */
  private void drawTitle(NodeCard card, NodeState node, Box line) {
    double y = line.y() + line.height() / 2;
    double right = line.right();
    for (NodeCard.Button control : card.controls().reversed()) {
      right -= buttonWidth(control);
      drawButton(control, right, y);
      right -= BUTTON_GAP;
    }
    String name = run.laneName(card.lane());
    double x = line.x() + PADDING;
    x += pen.text(name, new Point(line.x(), y), NAME_FONT, pen.theme.text(), Pen.LEFT);
    String status =
        Stream.of(node.state(), node.role())
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(", "));
    String shown = pen.fit(node.down() ? "crashed" : status, VALUE_FONT, right - x);
    pen.text(shown, new Point(x, y), VALUE_FONT, pen.theme.second(), Pen.LEFT);
  }

  private double buttonWidth(NodeCard.Button button) {
    return pen.width(button.label(), Pen.SMALL) + 16;
  }

  /** Draws a button, and returns its width. */
  private double drawButton(NodeCard.Button button, double left, double middle) {
    Point centre = new Point(left + buttonWidth(button) / 2, middle);
    Box box = Box.around(centre, buttonWidth(button), 24);
    pen.fill(box, /* cornerRadius= */ 5, pen.theme.now());
    pen.text(button.label(), centre, Pen.SMALL, pen.theme.text(), Pen.CENTRE);
    buttons.add(new HitArea<>(box, button.action()));
    return box.width();
  }

  private void drawNotice(String text, Box body) {
    Point at = new Point(body.x(), body.y() + ROW_HEIGHT / 2 + 2);
    for (String line :
        pen.wrap(text, VALUE_FONT, body.width(), (int) (body.height() / ROW_HEIGHT))) {
      pen.text(line, at, VALUE_FONT, pen.theme.muted(), Pen.LEFT);
      at = at.plus(0, ROW_HEIGHT);
    }
  }

  /** Draws the visible rows. If not all fit, the last line is a link to the next page. */
  private void drawRows(NodeCard card, List<Field> rows, Box body) {
    int lineCount = Math.max(2, (int) (body.height() / ROW_HEIGHT));
    int pageSize = rows.size() <= lineCount ? rows.size() : lineCount - 1;
    int maxFirstRow = rows.size() - pageSize;
    int firstRow = Math.min(card.firstRow(), maxFirstRow);
    List<Field> visible = rows.subList(firstRow, firstRow + pageSize);

    double nameWidth = Math.min(widestName(visible), MAX_NAME_FRACTION * body.width());
    Box line = new Box(body.x(), body.y(), body.width(), ROW_HEIGHT);
    for (Field row : visible) {
      drawRow(card, row, nameWidth, line);
      line = new Box(line.x(), line.bottom(), line.width(), ROW_HEIGHT);
    }
    if (maxFirstRow > 0) {
      int nextFirstRow = firstRow == maxFirstRow ? 0 : Math.min(maxFirstRow, firstRow + pageSize);
      String link =
          nextFirstRow == 0 ? "↑ back to the top" : "↓ " + (maxFirstRow - firstRow) + " more";
      Point at = new Point(line.x() + INDENT, line.y() + ROW_HEIGHT / 2);
      pen.text(link, at, Pen.SMALL, pen.theme.muted(), Pen.LEFT);
      buttons.add(new HitArea<>(line, () -> card.scroll().accept(_ -> nextFirstRow)));
    }
    DoubleConsumer scroller =
        pixels -> card.scroll().accept(position -> scrolledPosition(position, pixels, maxFirstRow));
    scrollers.add(new HitArea<>(body, scroller));
  }

  private double widestName(List<Field> rows) {
    double widest = 0;
    for (Field row : rows) {
      widest = Math.max(widest, INDENT * (row.level() + 2) + pen.width(row.name(), Pen.SMALL));
    }
    return widest;
  }

  /** A scroll position is the index of the first visible row, and may be fractional. */
  private static double scrolledPosition(double position, double pixels, int maxFirstRow) {
    // The card may have lost rows since it was last scrolled.
    double moved = Math.min(position, maxFirstRow) + pixels / ROW_HEIGHT;
    return Math.clamp(moved, 0, maxFirstRow);
  }

  private void drawRow(NodeCard card, Field row, double nameWidth, Box line) {
    boolean hasChanged = row.before() != null;
    if (hasChanged) {
      Box highlight = new Box(line.x() - 4, line.y() + 1, line.width() + 8, ROW_HEIGHT - 1);
      pen.fill(highlight, /* cornerRadius= */ 3, pen.theme.now());
    }
    Point left = new Point(line.x() + INDENT * row.level(), line.y() + ROW_HEIGHT / 2);
    if (row.hasParts()) {
      drawExpander(left, card.expandedPaths().contains(row.path()));
      buttons.add(new HitArea<>(line, () -> card.toggle().accept(row.path())));
    }
    String name = fitName(row.name(), line.x() + nameWidth - left.x() - 1.5 * INDENT);
    pen.text(name, left.plus(INDENT, 0), Pen.SMALL, pen.theme.second(), Pen.LEFT);
    double valueWidth = line.width() - nameWidth;
    Font font = hasChanged ? CHANGED_FONT : VALUE_FONT;
    String value = pen.fit(valueText(row, valueWidth), font, valueWidth);
    pen.text(value, new Point(line.x() + nameWidth, left.y()), font, pen.theme.text(), Pen.LEFT);
  }

  /** Draws a triangle that points down for an expanded field, and right for a collapsed one. */
  private void drawExpander(Point left, boolean isExpanded) {
    if (isExpanded) {
      pen.triangle(left.plus(0, -3), left.plus(8, -3), left.plus(4, 4), pen.theme.muted());
    } else {
      pen.triangle(left.plus(0, -4), left.plus(0, 4), left.plus(7, 0), pen.theme.muted());
    }
  }

  /** The field's value, as "old → new" if it has changed and both fit. */
  private String valueText(Field row, double maxWidth) {
    String oldValue = row.before();
    if (oldValue == null || oldValue.isEmpty() || oldValue.equals(row.text())) {
      return row.text();
    }
    String change = oldValue + " → " + row.text();
    return pen.width(change, CHANGED_FONT) <= maxWidth ? change : row.text();
  }

  /** Shortens a dotted path from its start, because its last part is the most informative. */
  private String fitName(String path, double room) {
    String name = path;
    int dot = path.indexOf('.');
    while (dot >= 0 && pen.width(name, Pen.SMALL) > room) {
      name = "…" + path.substring(dot + 1);
      dot = path.indexOf('.', dot + 1);
    }
    return pen.fit(name, Pen.SMALL, room);
  }

  Optional<Runnable> buttonAt(Point point) {
    return actionAt(point, buttons);
  }

  /** A function that scrolls the card at a point by a distance in pixels. */
  Optional<DoubleConsumer> scrollerAt(Point point) {
    return actionAt(point, scrollers);
  }

  private static <T> Optional<T> actionAt(Point point, List<HitArea<T>> areas) {
    Box spot = Box.around(point, 0.1, 0.1);
    return areas.stream()
        .filter(area -> area.box().overlaps(spot))
        .findFirst()
        .map(HitArea::action);
  }
}
