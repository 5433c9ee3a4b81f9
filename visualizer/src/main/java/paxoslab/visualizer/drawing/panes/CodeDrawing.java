package paxoslab.visualizer.drawing.panes;

import java.util.List;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.source.Snippet;

/** Draws the student's lines that a violation points to, or the diff of a seeded bug. */
public record CodeDrawing(Snippet code, Sketch sketch, Mark.Font font) {
  private static final double MARGIN = 24;
  private static final double MAX_FONT_SIZE = 17;
  private static final double PROSE_FONT_SIZE = 32;
  private static final double MIN_PROSE_WIDTH_EM = 20;
  private static final double LINE_SPACING = 1.45;
  private static final double MIN_FONT_SIZE = 4;
  private static final double SHRINK_FACTOR = 0.95;
  private static final double CHAR_WIDTH_EM = 0.6;
  private static final int MIN_LABEL_CHARS = 3;
  private static final int CONTINUATION_INDENT = 4;

  /** A line of ordinary length reads better in smaller type than wrapped. */
  private static final int MAX_UNWRAPPED_CHARS = 100;

  public static Drawing render(Snippet code, DrawingOptions frame, TextMeasure measure) {
    Sketch sketch = new Sketch(frame, measure);
    draw(code, sketch, 0);
    return sketch.finish();
  }

  /**
   * Draws the lines below the y coordinate {@code top}, in the largest font that fits. A long line
   * wraps.
   */
  public static void draw(Snippet code, Sketch sketch, double top) {
    if (code.prose().isPresent()) {
      drawProse(code.prose().orElseThrow(), sketch, top);
      return;
    }
    CodeDrawing drawing = new CodeDrawing(code, sketch, Mark.Font.code(sketch.px(MAX_FONT_SIZE)));
    while (!drawing.fitsBelow(top) && drawing.font.size() > MIN_FONT_SIZE) {
      drawing = new CodeDrawing(code, sketch, Mark.Font.code(drawing.font.size() * SHRINK_FACTOR));
    }
    drawing.drawRows(top);
  }

  private static void drawProse(String sentence, Sketch sketch, double top) {
    double width = sketch.frame().width();
    Mark.Font font =
        new Mark.Font(
            Math.min(sketch.px(PROSE_FONT_SIZE), width / MIN_PROSE_WIDTH_EM), /* bold= */ true);
    List<String> lines = sketch.lines(sentence, font, width - sketch.px(4 * MARGIN));
    double lineHeight = font.size() * LINE_SPACING;
    double y = (top + sketch.frame().height() - lines.size() * lineHeight) / 2;
    for (String line : lines) {
      sketch.centred(new Point(width / 2, y), line, font, sketch.theme().text());
      y += lineHeight;
    }
  }

  private boolean fitsBelow(double top) {
    int lines = 1;
    for (Snippet.Row row : code.rows()) {
      int parts = wrap(row).size();
      if (parts > 1 && row.indent() + row.text().length() <= MAX_UNWRAPPED_CHARS) {
        return false;
      }
      lines += parts + (row.gap() ? 1 : 0);
    }
    return top + lines * lineHeight() <= sketch.frame().height();
  }

  private void drawRows(double top) {
    Theme theme = sketch.theme();
    double left = sketch.px(MARGIN);
    double baseline = top + font.size() / 2 + lineHeight();
    for (Snippet.Row row : code.rows()) {
      if (row.gap()) {
        sketch.words(left, baseline, "…", font, theme.muted());
        baseline += lineHeight();
      }
      List<String> lines = wrap(row);
      boolean isHighlighted = row.marked() || !row.tag().isEmpty();
      if (isHighlighted) {
        double y = baseline - 1.08 * font.size();
        Box band = new Box(left / 2, y, sketch.frame().width() - left, lines.size() * lineHeight());
        int ink = row.kind() == Snippet.Kind.FIX ? theme.decided() : theme.violation();
        sketch.box(band, 0, theme.faint(ink, 0.22));
      }
      sketch.words(left, baseline, row.label(), font, theme.muted());
      sketch.words(columnLeft(1), baseline, row.tag(), font, theme.text());
      double x = textLeft(row);
      int ink = row.kind() == Snippet.Kind.PLAIN ? theme.second() : theme.text();
      for (String line : lines) {
        sketch.words(x, baseline, line, font, ink);
        x = continuationLeft(row);
        baseline += lineHeight();
      }
    }
  }

  private List<String> wrap(Snippet.Row row) {
    double right = sketch.frame().width() - sketch.px(MARGIN);
    return sketch.width(row.text(), font) <= right - textLeft(row)
        ? List.of(row.text())
        : sketch.lines(row.text(), font, right - continuationLeft(row));
  }

  private double textLeft(Snippet.Row row) {
    return row.kind() == Snippet.Kind.FILE_NAME
        ? sketch.px(MARGIN)
        : columnLeft(2 + code.tagLength() + row.indent());
  }

  /** The x coordinate of a character column, counted from the end of the line numbers. */
  private double columnLeft(int column) {
    int labelLength =
        code.rows().stream()
            .mapToInt(any -> any.label().length())
            .reduce(MIN_LABEL_CHARS, Math::max);
    return sketch.px(MARGIN) + (labelLength + column) * CHAR_WIDTH_EM * font.size();
  }

  private double continuationLeft(Snippet.Row row) {
    return textLeft(row) + CONTINUATION_INDENT * CHAR_WIDTH_EM * font.size();
  }

  private double lineHeight() {
    return font.size() * LINE_SPACING;
  }
}
