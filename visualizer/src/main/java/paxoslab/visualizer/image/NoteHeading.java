package paxoslab.visualizer.image;

import java.util.List;
import java.util.stream.Gatherers;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.narration.Slide;

/**
 * Draws the texts above a lecturer's slide as the visualizer presents them: the question that it
 * answers, its sentence, and its choices or numbered points, in type for a classroom. Sizes are
 * those of a slide of 1280 by 720 pixels.
 */
final class NoteHeading {
  private static final double BASE_WIDTH = 1280;
  private static final double BASE_HEIGHT = 720;
  private static final double MARGIN = 32;
  private static final double PADDING = 10;
  private static final double LINE_SPACING = 1.3;
  private static final double NUMBER_WIDTH = 40;
  private static final int MAX_CHOICES_IN_ROW = 3;

  /** A sentence shrinks until its lines are at most this high. */
  private static final double MAX_SENTENCE_HEIGHT = 100;

  private static final double MAX_SENTENCE_SIZE = 30;
  private static final double MIN_SENTENCE_SIZE = 12;

  private final Sketch sketch;
  private final Theme theme;
  private final Slide slide;
  private final double left;
  private final double width;

  /** The bottom of what is drawn so far. */
  private double y;

  private NoteHeading(Slide slide, DrawingOptions frame, TextMeasure measure) {
    double scale = Math.min(frame.width() / BASE_WIDTH, frame.height() / BASE_HEIGHT);
    this.sketch =
        new Sketch(
            new DrawingOptions(frame.width(), frame.height(), frame.theme(), scale), measure);
    this.theme = frame.theme();
    this.slide = slide;
    this.left = sketch.px(MARGIN);
    this.width = frame.width() - 2 * left;
  }

  /** The heading, which is as high as the highest one among it and {@code others}. */
  static Drawing draw(
      String title, Slide slide, List<Slide> others, DrawingOptions frame, TextMeasure measure) {
    NoteHeading heading = new NoteHeading(slide, frame, measure);
    heading.drawTexts(title);
    double height = heading.y;
    for (Slide other : others) {
      NoteHeading measured = new NoteHeading(other, frame, measure);
      measured.drawTexts(title);
      height = Math.max(height, measured.y);
    }
    return new Drawing(frame.width(), height, frame.theme().ground(), heading.sketch.marks());
  }

  private void drawTexts(String title) {
    Font quiet = sketch.font(17, /* bold= */ false);
    y =
        write(
            sketch.fit(title, quiet, width), quiet, theme.muted(), left, sketch.px(PADDING), width);
    y = write(slide.question(), quiet, theme.second(), left, y, width);
    drawSentence();
    String link =
        slide.link().map(page -> "Read on: " + page.title() + ", " + page.url()).orElse("");
    y = write(link, quiet, theme.second(), left, y, width) + sketch.px(PADDING);
    if (slide.kind() == Slide.Kind.STATEMENT) {
      slide.boxes().forEach(this::drawPoint);
    } else {
      List<ProofPoint.Numbered> choices = slide.numberedBoxes();
      int rows = Math.ceilDiv(choices.size(), MAX_CHOICES_IN_ROW);
      int perRow = Math.max(1, Math.ceilDiv(choices.size(), Math.max(1, rows)));
      choices.stream()
          .gather(Gatherers.windowFixed(perRow))
          .forEach(row -> drawChoices(row, perRow));
    }
  }

  private void drawSentence() {
    double indent = slide.violation() == null ? 0 : sketch.px(NUMBER_WIDTH);
    double size = MAX_SENTENCE_SIZE;
    while (size > MIN_SENTENCE_SIZE
        && height(slide.sentence(), sketch.font(size, /* bold= */ true), width - indent)
            > sketch.px(MAX_SENTENCE_HEIGHT)) {
      size -= 2;
    }
    Font font = sketch.font(size, /* bold= */ true);
    if (slide.violation() != null) {
      sketch.triangle(new Point(left + sketch.px(15), y + 0.65 * font.size()), /* size= */ 14);
    }
    int ink = slide.violation() == null ? theme.text() : theme.violation();
    y = write(slide.sentence(), font, ink, left + indent, y, width - indent);
  }

  private void drawPoint(ProofPoint point) {
    Font font = sketch.font(20, /* bold= */ false);
    double indent = sketch.px(NUMBER_WIDTH);
    if (point instanceof ProofPoint.Numbered numbered) {
      int ink = slide.violation() == null ? theme.text() : theme.violation();
      sketch.disc(
          new Point(left + sketch.px(13), y + 0.65 * font.size()),
          "" + numbered.number(),
          /* radius= */ 13,
          ink);
    }
    y = write(point.caption(), font, theme.text(), left + indent, y, width - indent) + sketch.px(4);
  }

  private void drawChoices(List<ProofPoint.Numbered> row, int perRow) {
    double padding = sketch.px(PADDING);
    double boxWidth = (width + padding) / perRow - padding;
    double indent = padding + sketch.px(NUMBER_WIDTH);
    double room = boxWidth - indent - padding;
    Font font = sketch.font(22, /* bold= */ false);
    Font small = sketch.font(17, /* bold= */ false);
    double textHeight =
        row.stream()
            .mapToDouble(choice ->
                height(choice.caption(), font, room) + height(slide.whyWrong(choice), small, room))
            .max()
            .orElseThrow();
    double x = left;
    for (ProofPoint.Numbered choice : row) {
      Box box = new Box(x, y, boxWidth, textHeight + 2 * padding);
      boolean isRight = choice.number() == slide.correctChoice();
      sketch.box(box, /* arc= */ 4, isRight ? theme.text() : theme.panel());
      int ink = slide.correctChoice() == 0 ? theme.text() : theme.muted();
      ink = isRight ? theme.ground() : ink;
      sketch.centred(
          new Point(x + indent / 2, box.centre().y()),
          isRight ? "✓" : "" + choice.number(),
          sketch.font(26, /* bold= */ true),
          ink);
      double ownHeight =
          height(choice.caption(), font, room) + height(slide.whyWrong(choice), small, room);
      double bottom =
          write(choice.caption(), font, ink, x + indent, box.centre().y() - ownHeight / 2, room);
      write(slide.whyWrong(choice), small, theme.text(), x + indent, bottom, room);
      x += boxWidth + padding;
    }
    y += textHeight + 3 * padding;
  }

  private double height(String text, Font font, double room) {
    return sketch.lines(text, font, room).size() * LINE_SPACING * font.size();
  }

  /** Writes a wrapped text below {@code top}, and returns its bottom. */
  private double write(String text, Font font, int ink, double x, double top, double room) {
    double lineTop = top;
    for (String line : sketch.lines(text, font, room)) {
      sketch.words(x, lineTop + font.size(), line, font, ink);
      lineTop += LINE_SPACING * font.size();
    }
    return lineTop;
  }
}
