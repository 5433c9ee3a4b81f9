package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
import paxoslab.visualizer.playback.protocol.Protocol;

/** Draws the open cards below each other, and finds their buttons. */
final class CardMarks {
  private static final double GAP = 6;
  private static final double PADDING = 10;
  private static final double TITLE = 32;
  private static final double ACTIONS = 30;
  private static final double ROW = 20;
  private static final double INDENT = 12;
  private static final Font NAME = new Font(20, true);
  private static final Font VALUE = new Font(15, false);
  private static final Font CHANGED = new Font(15, true);

  private final Timeline run;
  private final RunFields fields;
  private final Pen pen;
  private final int index;

  private final List<Target<Runnable>> buttons = new ArrayList<>();
  private final List<Target<DoubleConsumer>> scrollers = new ArrayList<>();

  private record Target<T>(Box box, T action) {}

  CardMarks(Timeline run, RunFields fields, int index, Pen pen) {
    this.run = run;
    this.fields = fields;
    this.index = index;

    this.pen = pen;
  }

  void draw(List<Card> cards, List<NodeState> nodes, Box area) {
    long withActions = cards.stream().filter(card -> !card.actions().isEmpty()).count();
    double share = (area.height() + GAP - withActions * ACTIONS) / cards.size();
    double y = area.y();
    for (Card card : cards) {
      double height = share + (card.actions().isEmpty() ? 0 : ACTIONS);
      draw(card, nodes.get(card.lane()), new Box(area.x(), y, area.width(), height - GAP));
      y += height;
    }
  }

  private void draw(Card card, NodeState node, Box box) {
    pen.outline(box, 8, 1.5, pen.theme.lane());
    title(card, node, new Box(box.x() + PADDING, box.y() + 2, box.width() - 2 * PADDING, TITLE));
    double x = box.x() + PADDING;
    for (Card.Button action : card.actions()) {
      x += button(action, x, box.y() + TITLE + ACTIONS / 2) + 5;
    }
    double top = box.y() + TITLE + 2 + (card.actions().isEmpty() ? 0 : ACTIONS);
    Box body = new Box(box.x() + PADDING, top, box.width() - 2 * PADDING, box.bottom() - top - 3);
    List<Field> rows = fields.of(card.lane(), index, card.opened());
    if (node.down()) {
      sentence("The crash has erased its fields.", body);
    } else if (rows.isEmpty()) {
      inferred(card, node, body);
    } else {
      rows(card, rows, body);
    }
  }

  /** Without fields, a card shows what the node's messages prove, and why that is all. */
  private void inferred(Card card, NodeState node, Box body) {
    int instance = Math.max(0, node.log().size() - 1);
    List<Field> rows = inferred(card.lane(), instance);
    double height = Math.min(ROW * rows.size(), Math.max(2 * ROW, body.height() - 2 * ROW));
    Box top = new Box(body.x(), body.y(), body.width(), height);
    rows(card, rows, top);
    String source = rows.isEmpty() ? "" : "Inferred from messages. ";
    Box rest = new Box(body.x(), top.bottom(), body.width(), body.height() - height);
    sentence(source + fields.whyNone(card.lane(), index), rest);
  }

  private List<Field> inferred(int lane, int instance) {
    int lastStep =
        run.last(index, lane, any -> true)
            .map(event -> run.firstOfStep(run.indexOf(event.id())))
            .orElse(0);
    Map<String, String> earlier = summary(lane, lastStep - 1, instance);
    List<Field> rows = new ArrayList<>();
    summary(lane, index, instance)
        .forEach(
            (name, text) -> {
              String before = earlier.getOrDefault(name, "");
              rows.add(new Field(name, name, text, 0, false, before.equals(text) ? null : before));
            });
    rows.sort(Comparator.comparing(row -> row.before() == null));
    return rows;
  }

  private Map<String, String> summary(int lane, int event, int instance) {
    return event < 0 || run.isClient(lane)
        ? Map.of()
        : Protocol.of(run).summary(event, lane, instance);
  }

  private void title(Card card, NodeState node, Box line) {
    double y = line.y() + line.height() / 2;
    double right = line.right();
    for (int i = card.controls().size() - 1; i >= 0; i--) {
      right -= width(card.controls().get(i));
      button(card.controls().get(i), right, y);
      right -= 5;
    }
    String name = run.laneName(card.lane());
    double x = line.x() + PADDING;
    x += pen.text(name, new Point(line.x(), y), NAME, pen.theme.text(), Pen.LEFT);
    String about =
        Stream.of(node.state(), node.role())
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(", "));
    String shown = pen.fit(node.down() ? "crashed" : about, VALUE, right - x);
    pen.text(shown, new Point(x, y), VALUE, pen.theme.second(), Pen.LEFT);
  }

  private double width(Card.Button button) {
    return pen.width(button.label(), Pen.SMALL) + 16;
  }

  /** Draws a button, and returns its width. */
  private double button(Card.Button button, double left, double middle) {
    Point centre = new Point(left + width(button) / 2, middle);
    Box box = Box.around(centre, width(button), 24);
    pen.fill(box, 5, pen.theme.now());
    pen.text(button.label(), centre, Pen.SMALL, pen.theme.text(), Pen.CENTRE);
    buttons.add(new Target<>(box, button.action()));
    return box.width();
  }

  private void sentence(String text, Box body) {
    Point at = new Point(body.x(), body.y() + ROW / 2 + 2);
    for (String line : pen.wrap(text, VALUE, body.width(), (int) (body.height() / ROW))) {
      pen.text(line, at, VALUE, pen.theme.muted(), Pen.LEFT);
      at = at.plus(0, ROW);
    }
  }

  /** If the rows don't fit, the last line turns the page. */
  private void rows(Card card, List<Field> rows, Box body) {
    int room = Math.max(2, (int) (body.height() / ROW));
    int page = rows.size() <= room ? rows.size() : room - 1;
    int lastFirst = rows.size() - page;
    int first = Math.min(card.firstRow(), lastFirst);

    double names = 0;
    for (Field row : rows.subList(first, first + page)) {
      names = Math.max(names, INDENT * (row.level() + 2) + pen.width(row.name(), Pen.SMALL));
    }
    names = Math.min(names, 0.6 * body.width());
    Box line = new Box(body.x(), body.y(), body.width(), ROW);
    for (Field row : rows.subList(first, first + page)) {
      row(card, row, names, line);
      line = new Box(line.x(), line.bottom(), line.width(), ROW);
    }
    if (lastFirst > 0) {
      int next = first == lastFirst ? 0 : Math.min(lastFirst, first + page);
      String more = next == 0 ? "↑ back to the top" : "↓ " + (lastFirst - first) + " more";
      Point at = new Point(line.x() + INDENT, line.y() + ROW / 2);
      pen.text(more, at, Pen.SMALL, pen.theme.muted(), Pen.LEFT);
      buttons.add(new Target<>(line, () -> card.scroll().accept(position -> next)));
    }
    DoubleConsumer scroll =
        pixels ->
            card.scroll()
                .accept(
                    position -> {
                      // The card may have lost rows since it was last scrolled.
                      double moved = Math.min(position, lastFirst) + pixels / ROW;
                      return Math.max(0, Math.min(lastFirst, moved));
                    });
    scrollers.add(new Target<>(body, scroll));
  }

  private void row(Card card, Field row, double names, Box line) {
    String before = row.before();
    boolean changed = before != null;
    if (changed) {
      pen.fill(new Box(line.x() - 4, line.y() + 1, line.width() + 8, ROW - 1), 3, pen.theme.now());
    }
    Point left = new Point(line.x() + INDENT * row.level(), line.y() + ROW / 2);
    if (row.hasParts()) {
      boolean open = card.opened().contains(row.path());
      Point tip = open ? left.plus(4, 4) : left.plus(7, 0);
      Point corner = open ? left.plus(8, -3) : left.plus(0, 4);
      pen.triangle(left.plus(0, open ? -3 : -4), corner, tip, pen.theme.muted());
      buttons.add(new Target<>(line, () -> card.toggle().accept(row.path())));
    }
    String name = fitName(row.name(), line.x() + names - left.x() - 1.5 * INDENT);
    pen.text(name, left.plus(INDENT, 0), Pen.SMALL, pen.theme.second(), Pen.LEFT);
    double room = line.width() - names;
    String text = row.text();
    if (before != null
        && !before.isEmpty()
        && !before.equals(text)
        && pen.width(before + " → " + text, CHANGED) <= room) {
      text = before + " → " + text;
    }
    Font font = changed ? CHANGED : VALUE;
    Point value = new Point(line.x() + names, left.y());
    pen.text(pen.fit(text, font, room), value, font, pen.theme.text(), Pen.LEFT);
  }

  /** Shortens a path from its start, because its last name says the most. */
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
    return at(point, buttons);
  }

  /** Scrolls the card at a point by a distance in pixels. */
  Optional<DoubleConsumer> scrollerAt(Point point) {
    return at(point, scrollers);
  }

  private static <T> Optional<T> at(Point point, List<Target<T>> targets) {
    Box spot = Box.around(point, 0.1, 0.1);
    return targets.stream().filter(it -> it.box().overlaps(spot)).findFirst().map(Target::action);
  }
}
