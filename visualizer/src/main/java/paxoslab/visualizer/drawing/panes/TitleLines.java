package paxoslab.visualizer.drawing.panes;

import java.util.List;
import java.util.Optional;
import paxoslab.trace.Header;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Slide;

/**
 * Writes the run's title and a slide's sentence above an image. Constants are pixels at scale 1.
 */
public final class TitleLines {
  public static final double SENTENCE_BASELINE = 72;
  private static final double TITLE_BASELINE = 30;
  private static final double MARGIN = 24;
  private static final double MAX_FONT_SIZE = 28;
  private static final double MAX_WRAPPED_FONT_SIZE = 18;
  private static final double MIN_FONT_SIZE = 8;
  private static final double WRAPPED_VERDICT_FONT_SIZE = 24;
  private static final double VERDICT_LEFT = MARGIN + 38;
  private static final double LINE_SPACING = 1.25;

  /** As on a slide, a header grows only this much with the diagram's labels. */
  private static final double HEADER_GROWTH = 0.5;

  private final Sketch sketch;

  public TitleLines(Sketch image) {
    sketch = atHeaderScale(image);
  }

  /** The same image, for drawing its header. */
  public static Sketch atHeaderScale(Sketch image) {
    double scale = 1 + (image.px(1) - 1) * HEADER_GROWTH;
    return new Sketch(
        image.frame().scaled(scale / image.px(1)), image.measure(), image.marks(), image.isDown());
  }

  /**
   * Draws both lines, with {@code status} right of the title.
   *
   * @param scenario the test's named scenario that the image shows, if any
   */
  public void draw(Timeline run, Optional<String> scenario, Slide slide, String status) {
    Theme theme = sketch.theme();
    Mark.Font font = sketch.font(14, /* bold= */ false);
    double margin = sketch.px(MARGIN);
    double baseline = sketch.px(TITLE_BASELINE);
    double statusLeft = sketch.frame().width() - margin - sketch.width(status, font);
    sketch.words(statusLeft, baseline, status, font, theme.muted());
    Header header = run.trace().header();
    // For example, " · The test acts as s1, s2".
    String scriptedServers = run.trace().played().map(" · "::concat).orElse("");
    String title =
        (header.scenario() + "  " + header.title()).strip()
            + scenario.map(" › "::concat).orElse("")
            + scriptedServers;
    sketch.fitted(margin, baseline, statusLeft - margin - font.size(), title, font, theme.second());

    if (slide.violation() == null) {
      drawSentence(slide.sentence());
    } else {
      sketch.triangle(new Point(margin + sketch.px(13), sketch.px(SENTENCE_BASELINE - 9)), 14);
      Mark.Font verdictFont = verdictFont(slide);
      double y = sketch.px(SENTENCE_BASELINE);
      for (String line : verdictLines(slide, verdictFont)) {
        sketch.words(sketch.px(VERDICT_LEFT), y, line, verdictFont, theme.violation());
        y += LINE_SPACING * verdictFont.size();
      }
    }
  }

  /** The y coordinate of a sentence's last baseline. A long verdict continues downwards. */
  public double lastBaseline(Slide slide) {
    double first = sketch.px(SENTENCE_BASELINE);
    if (slide.violation() == null) {
      return first;
    }
    Mark.Font font = verdictFont(slide);
    return first + Math.max(0, verdictLines(slide, font).size() - 1) * LINE_SPACING * font.size();
  }

  /** A verdict prefers one line, but takes a second one rather than become small. */
  private Mark.Font verdictFont(Slide slide) {
    double size = MAX_FONT_SIZE;
    while (size > MIN_FONT_SIZE
        && verdictLines(slide, sketch.font(size, /* bold= */ true)).size()
            > (size > WRAPPED_VERDICT_FONT_SIZE ? 1 : 2)) {
      size -= 2;
    }
    return sketch.font(size, /* bold= */ true);
  }

  private List<String> verdictLines(Slide slide, Mark.Font font) {
    return sketch.lines(
        slide.sentence(), font, sketch.frame().width() - sketch.px(VERDICT_LEFT + MARGIN));
  }

  /** Shrinks the font until the sentence fits between the title and the boxes. */
  private void drawSentence(String text) {
    double left = sketch.px(MARGIN);
    double room = sketch.frame().width() - left - sketch.px(MARGIN);
    double size = MAX_FONT_SIZE;
    while (size > MIN_FONT_SIZE
        && sketch.lines(text, sketch.font(size, /* bold= */ true), room).size() * size
            > 2 * MAX_WRAPPED_FONT_SIZE) {
      size -= 2;
    }
    Mark.Font font = sketch.font(size, /* bold= */ true);
    List<String> lines = sketch.lines(text, font, room);
    double baseline = sketch.px(SENTENCE_BASELINE) - (lines.size() - 1) * font.size();
    for (String line : lines) {
      sketch.words(left, baseline, line, font, sketch.theme().text());
      baseline += font.size() * LINE_SPACING;
    }
  }
}
