package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Gatherers;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.narration.Slide;

/**
 * Lays out the boxes below a slide's sentence, in the largest type that leaves the diagram its
 * room. A longer caption gets a wider box. Constants are pixels at scale 1.
 *
 * @param lines each box's wrapped caption
 */
record CaptionBoxes(Font font, List<Box> bounds, List<List<String>> lines) {
  static final double GAP = 8;
  static final double PADDING = 10;
  static final double DISC_RADIUS = 13;

  /** More boxes in a row would be too narrow for their text. */
  private static final int MAX_BOXES_PER_ROW = 4;

  private static final int MAX_FONT_SIZE = 21;
  private static final int MIN_FONT_SIZE = 15;
  private static final double LINE_SPACING = 1.25;

  /** The type shrinks if the boxes would take more of the slide's height. */
  private static final double MAX_HEIGHT_FRACTION = 0.2;

  /** A short caption has room for its longest word. */
  private static final double MIN_CAPTION_WIDTH_EM = 14;

  /** Lays out a slide's boxes below the last baseline of its sentence. */
  static CaptionBoxes of(Sketch header, Slide slide, double baseline) {
    List<ProofPoint> points = slide.abridged().boxes();
    double top = baseline + header.px(2 * GAP);
    double limit = top + MAX_HEIGHT_FRACTION * header.frame().height();
    int size = MAX_FONT_SIZE;
    CaptionBoxes boxes = layOut(header, points, top, size);
    while (boxes.bottom() > limit && size > MIN_FONT_SIZE) {
      size--;
      boxes = layOut(header, points, top, size);
    }
    // Slightly smaller type is better than a word alone on a line.
    CaptionBoxes smaller = layOut(header, points, top, Math.max(MIN_FONT_SIZE, size - 2));
    if (smaller.bottom() < boxes.bottom() - smaller.lineHeight()) {
      return smaller;
    }
    return boxes;
  }

  /** The lower edge of the last row; 0 if there are no boxes. */
  double bottom() {
    return bounds.isEmpty() ? 0 : bounds.getLast().bottom();
  }

  double lineHeight() {
    return LINE_SPACING * font.size();
  }

  /** The distance from a box's left edge to its text. */
  static double indent(ProofPoint point) {
    return point instanceof ProofPoint.Numbered ? 2 * (DISC_RADIUS + PADDING) : PADDING;
  }

  /** All boxes in a row have the height of the tallest. */
  private static CaptionBoxes layOut(
      Sketch header, List<ProofPoint> points, double firstTop, int fontSize) {
    Font font = header.font(fontSize, /* bold= */ false);
    ToDoubleFunction<ProofPoint> weight =
        point -> Math.max(header.width(point.caption(), font), MIN_CAPTION_WIDTH_EM * font.size());
    List<Box> bounds = new ArrayList<>();
    List<List<String>> lines = new ArrayList<>();
    double top = firstTop;
    for (List<ProofPoint> row : rows(points)) {
      double margins = header.px(indent(row.getFirst()) + PADDING);
      double room =
          header.frame().width()
              - header.px(2 * DiagramSizes.LEFT_MARGIN + GAP * (row.size() - 1))
              - margins * row.size();
      double totalWeight = row.stream().mapToDouble(weight).sum();
      double[] widths =
          row.stream()
              .mapToDouble(point -> room * weight.applyAsDouble(point) / totalWeight)
              .toArray();
      int lineCount = 1;
      for (int i = 0; i < row.size(); i++) {
        lines.add(header.lines(row.get(i).caption(), font, widths[i]));
        lineCount = Math.max(lineCount, lines.getLast().size());
      }
      double height = lineCount * LINE_SPACING * font.size() + header.px(1.4 * PADDING);
      double left = header.px(DiagramSizes.LEFT_MARGIN);
      for (double width : widths) {
        bounds.add(new Box(left, top, width + margins, height));
        left += width + margins + header.px(GAP);
      }
      top += height + header.px(GAP);
    }
    return new CaptionBoxes(font, bounds, lines);
  }

  /** Distributes the numbered boxes evenly over rows. An explanation gets its own row. */
  private static List<List<ProofPoint>> rows(List<ProofPoint> boxes) {
    List<ProofPoint> numbered =
        boxes.stream().filter(ProofPoint.Numbered.class::isInstance).toList();
    double count = numbered.size();
    int perRow = (int) Math.ceil(count / Math.ceil(count / MAX_BOXES_PER_ROW));
    List<List<ProofPoint>> rows = new ArrayList<>();
    numbered.stream().gather(Gatherers.windowFixed(Math.max(1, perRow))).forEach(rows::add);
    boxes.stream()
        .filter(ProofPoint.Reason.class::isInstance)
        .forEach(reason -> rows.add(List.of(reason)));
    return rows;
  }
}
