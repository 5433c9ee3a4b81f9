package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import paxoslab.visualizer.cluster.ClickableMessage.Field;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;

/** Draws the fields of the message that the user has clicked. */
public final class MessageCard {
  /** The width of a frame that needs no scaling. */
  private static final double BASE_WIDTH = 1200;

  private static final double PADDING = 12;
  private static final double ROW_HEIGHT = 22;
  private static final double MAX_VALUE_WIDTH = 340;
  private static final int MAX_LINES_PER_VALUE = 4;

  private MessageCard() {}

  /** Adds the card at the right edge of a drawing, where it hides the least of the ring. */
  public static Drawing drawOver(
      Drawing drawing, ClickableMessage message, double top, Theme theme, TextMeasure measure) {
    double scale = drawing.width() / BASE_WIDTH;
    Pen pen = new Pen(theme, measure, scale);
    pen.marks.addAll(drawing.marks());
    List<Field> rows = wrapValues(message.fields(), pen);
    double nameWidth = PADDING + widest(rows.stream().map(Field::name), pen);
    String title = pen.fit(message.title(), Pen.LABEL, nameWidth + MAX_VALUE_WIDTH);
    double contentWidth =
        Math.max(
            pen.width(title, Pen.LABEL), nameWidth + widest(rows.stream().map(Field::value), pen));
    double width = contentWidth + 2 * PADDING;
    double height = ROW_HEIGHT * (rows.size() + 1) + 2 * PADDING;

    Box card = new Box(BASE_WIDTH - width - PADDING, top / scale, width, height);
    Point at = new Point(card.x() + PADDING, card.y() + PADDING + ROW_HEIGHT / 2);
    pen.outline(card, 8, 2, theme.text());
    pen.text(title, at, Pen.LABEL, theme.text(), Pen.LEFT);
    for (Field row : rows) {
      at = at.plus(0, ROW_HEIGHT);
      pen.text(row.name(), at, Pen.TEXT, theme.second(), Pen.LEFT);
      pen.text(row.value(), at.plus(nameWidth, 0), Pen.TEXT, theme.text(), Pen.LEFT);
    }
    return new Drawing(drawing.width(), drawing.height(), drawing.ground(), pen.marks);
  }

  /** A long value continues in rows without a name. */
  private static List<Field> wrapValues(List<Field> fields, Pen pen) {
    List<Field> rows = new ArrayList<>();
    for (Field field : fields) {
      String name = field.name();
      for (String line : pen.wrap(field.value(), Pen.TEXT, MAX_VALUE_WIDTH, MAX_LINES_PER_VALUE)) {
        rows.add(new Field(name, line));
        name = "";
      }
    }
    return rows;
  }

  private static double widest(Stream<String> texts, Pen pen) {
    return texts.mapToDouble(text -> pen.width(text, Pen.TEXT)).max().orElse(0);
  }
}
