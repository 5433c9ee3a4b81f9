package paxoslab.visualizer.drawing.panes;

import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.source.Snippet;

/** Draws the student's lines that a violation points to. */
public final class CodeDrawing {
  private static final double MARGIN = 24;
  private static final double MAX_FONT_SIZE = 17;
  private static final double LINE_SPACING = 1.6;

  private CodeDrawing() {}

  public static Drawing render(Snippet code, DrawingOptions frame, TextMeasure measure) {
    Sketch sketch = new Sketch(frame, measure);
    draw(code, sketch, 0);
    return sketch.finish();
  }

  /** Draws the lines below the y coordinate {@code top}, in the largest font that fits. */
  public static void draw(Snippet code, Sketch sketch, double top) {
    Theme theme = sketch.theme();
    double left = sketch.px(MARGIN);
    double width = sketch.frame().width() - 2 * left;
    long rows = code.rows().size() + code.rows().stream().filter(Snippet.Row::gap).count();
    double fontSize =
        Math.min(
            sketch.px(MAX_FONT_SIZE), (sketch.frame().height() - top) / (rows + 1) / LINE_SPACING);
    for (Snippet.Row row : code.rows()) {
      double widthInEms =
          indent(row) + sketch.width(row.text(), Mark.Font.code(MAX_FONT_SIZE)) / MAX_FONT_SIZE;
      fontSize = Math.min(fontSize, width / widthInEms);
    }
    double baseline = top + fontSize / 2;
    for (Snippet.Row row : code.rows()) {
      Mark.Font font = Mark.Font.code(fontSize);
      baseline += fontSize * LINE_SPACING;
      if (row.gap()) {
        sketch.words(left, baseline, "…", font, theme.muted());
        baseline += fontSize * LINE_SPACING;
      }

      if (row.marked()) {
        sketch.box(
            new Box(left / 2, baseline - 1.15 * fontSize, width + left, fontSize * LINE_SPACING),
            0,
            theme.faint(theme.violation(), 0.22));
      }
      sketch.words(left, baseline, row.label(), font, theme.muted());
      sketch.words(
          left + indent(row) * fontSize,
          baseline,
          row.text(),
          font,
          row.isRemoved() ? theme.second() : theme.text());
    }
  }

  /** The distance of a row's text from the start of its number, in em. */
  private static double indent(Snippet.Row row) {
    return 3 + 0.6 * row.indent();
  }
}
