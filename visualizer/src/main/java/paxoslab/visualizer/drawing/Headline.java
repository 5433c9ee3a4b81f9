package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.playback.MissedDeadline;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.narration.Slide;

/**
 * Draws the header of a full diagram: the run's title, and a sentence on the violation or else the
 * current event. Below it is a box for each proof step (a numbered event that demonstrates the
 * violation), or for each answer to a question. While a violation is revealed step by step, the
 * curtain hides later events, and no number is red until it is open. Constants are in pixels at
 * scale 1.
 */
final class Headline extends DiagramPainter {
  private static final double TITLE_BASELINE = 30;
  private static final double SENTENCE_BASELINE = 72;
  private static final double MAX_FONT_SIZE = 28;
  private static final double MIN_FONT_SIZE = 16;

  /** Maximum number of boxes in a row; more would be too narrow for their text. */
  private static final int MAX_BOXES_PER_ROW = 4;

  private static final double GAP = 12;
  private static final double PADDING = 14;
  private static final double DISC_RADIUS = 12.5;
  private static final double BOX_FONT_SIZE = 15;
  private static final double LINE_HEIGHT = 21;

  Headline(Plan plan) {
    super(plan.atStep());
  }

  /**
   * The height that the header needs at any event of a run, so that the lanes don't move.
   *
   * @param slides the slides, of which one is shown at a time
   */
  static double height(Sketch sketch, List<Slide> slides) {
    double bottom =
        slides.stream()
            .flatMap(slide -> layOutBoxes(sketch, slide.boxes()).stream())
            .mapToDouble(Box::bottom)
            .max()
            .orElse(0);
    return Math.max(bottom / sketch.px(1) + GAP, SENTENCE_BASELINE + LINE_HEIGHT + MIN_FONT_SIZE);
  }

  void draw(Slide slide) {
    drawTitleLine();

    double left = sketch.px(DiagramSizes.LEFT_MARGIN);
    boolean isViolation = slide.violation() != null;
    double indent = isViolation ? sketch.px(38) : 0;
    if (isViolation) {
      sketch.triangle(new Point(left + sketch.px(13), sketch.px(SENTENCE_BASELINE - 9)), 14);
    }
    int ink = isViolation ? theme.violation() : theme.text();
    drawSentence(slide.sentence(), left + indent, sketch.frame().width() - 2 * left - indent, ink);

    // While a proof is revealed step by step, lay out all of its boxes so that none moves later.
    List<Box> bounds =
        layOutBoxes(
            sketch,
            curtain.isOpen()
                ? slide.boxes()
                : ProofPoint.listFor(shownViolation().orElseThrow(), timeline));
    for (int i = 0; i < slide.boxes().size(); i++) {
      drawBox(slide, i, bounds.get(i));
    }
  }

  /** Writes the run's title on the left, and the current event's id and time on the right. */
  private void drawTitleLine() {
    List<String> remarks = new ArrayList<>();
    if (!plan.isSlide() && omitsMessagesOrTimers()) {
      remarks.add("selected events only");
    }
    // A missed deadline is the absence of an event, so it has no id or time.
    if (timeline.size() > 0 && !MissedDeadline.endsAt(plan.present(), timeline)) {
      remarks.add(describeCurrentEvent());
    }
    String status = String.join(" · ", remarks);
    Font font = plainFont(14);
    double margin = sketch.px(DiagramSizes.LEFT_MARGIN);
    double baseline = sketch.px(TITLE_BASELINE);
    double statusLeft = sketch.frame().width() - margin - sketch.width(status, font);
    sketch.words(statusLeft, baseline, status, font, theme.muted());

    Header header = timeline.trace().header();
    // For example, " · The test acts as s1, s2".
    String scriptedServers = timeline.trace().played().map(" · "::concat).orElse("");
    String title = (header.scenario() + "  " + header.title()).strip() + scriptedServers;
    sketch.fitted(margin, baseline, statusLeft - margin - font.size(), title, font, theme.second());
  }

  private boolean omitsMessagesOrTimers() {
    int drawnMessageCount = plan.routes().size();
    return drawnMessageCount < timeline.arrows().size()
        || IntStream.range(0, timeline.size())
            .filter(i -> timeline.event(i) instanceof TraceEvent.Timer)
            .anyMatch(i -> !plan.isInKeptStep(i) || !view.shows(i));
  }

  private String describeCurrentEvent() {
    int id = timeline.event(plan.present()).id();
    String time = VirtualTime.formatPrecise(timeline.time(plan.present()));
    return "event %d of %d, %s".formatted(id, timeline.event(timeline.size() - 1).id(), time);
  }

  /** Writes the sentence on one line, shrinking the font as needed, or else on two. */
  private void drawSentence(String text, double left, double room, int ink) {
    Font font = boldFont(MAX_FONT_SIZE);
    List<String> lines = sketch.lines(text, font, room);
    for (double size = MAX_FONT_SIZE - 2; lines.size() > 1 && size >= MIN_FONT_SIZE; size -= 2) {
      font = boldFont(size);
      lines = sketch.lines(text, font, room);
    }
    // Two lines of the smallest letters just fit between the title and the boxes.
    double baseline = sketch.px(SENTENCE_BASELINE) - (lines.size() > 1 ? font.size() * 1.05 : 0);
    for (String line : lines.subList(0, Math.min(2, lines.size()))) {
      sketch.words(left, baseline, line, font, ink);
      baseline += font.size() * 1.25;
    }
  }

  // ---- boxes ----

  private static List<String> wrapCaption(Sketch sketch, String text, double boxWidth) {
    return sketch.lines(
        text,
        sketch.font(BOX_FONT_SIZE, /* bold= */ false),
        boxWidth - sketch.px(3 * PADDING + 2 * DISC_RADIUS));
  }

  /**
   * Distributes the numbered boxes evenly over rows. A box with number 0 holds a long explanation,
   * and gets its own row.
   */
  private static List<List<ProofPoint>> rows(List<ProofPoint> boxes) {
    List<ProofPoint> numbered = boxes.stream().filter(box -> box.number() > 0).toList();
    double count = numbered.size();
    int perRow = (int) Math.ceil(count / Math.ceil(count / MAX_BOXES_PER_ROW));
    List<List<ProofPoint>> rows = new ArrayList<>();
    for (int first = 0; first < numbered.size(); first += perRow) {
      rows.add(numbered.subList(first, Math.min(first + perRow, numbered.size())));
    }
    boxes.stream().filter(box -> box.number() == 0).forEach(reason -> rows.add(List.of(reason)));
    return rows;
  }

  /** Returns the bounds of each box. All boxes in a row have the height of the tallest. */
  private static List<Box> layOutBoxes(Sketch sketch, List<ProofPoint> boxes) {
    List<Box> bounds = new ArrayList<>();
    double top = sketch.px(SENTENCE_BASELINE + GAP + 4);
    for (List<ProofPoint> row : rows(boxes)) {
      double width =
          (sketch.frame().width()
                  - sketch.px(2 * DiagramSizes.LEFT_MARGIN + GAP * (row.size() - 1)))
              / row.size();
      int lines =
          row.stream()
              .mapToInt(box -> wrapCaption(sketch, box.caption(), width).size())
              .max()
              .orElse(1);
      double height = sketch.px(lines * LINE_HEIGHT + PADDING * 1.4);
      for (int i = 0; i < row.size(); i++) {
        bounds.add(
            new Box(
                sketch.px(DiagramSizes.LEFT_MARGIN) + i * (width + sketch.px(GAP)),
                top,
                width,
                height));
      }
      top += height + sketch.px(GAP);
    }
    return bounds;
  }

  private void drawBox(Slide slide, int position, Box box) {
    ProofPoint point = slide.boxes().get(position);
    double middle = box.y() + box.height() / 2;
    boolean isCorrectAnswer = slide.correctChoice() == position + 1;
    sketch.frame(
        box, isCorrectAnswer ? 3 : 1.5, SOLID, isCorrectAnswer ? theme.text() : theme.border());

    Font font = plainFont(BOX_FONT_SIZE);
    Point numberCentre = new Point(box.x() + sketch.px(PADDING + DISC_RADIUS), middle);
    if (slide.kind() != Slide.Kind.STATEMENT) {
      sketch.centred(numberCentre, point.number() + ".", font, theme.second());
    } else if (point.number() > 0) {
      boolean isPartOfBug =
          curtain.isOpen()
              && shownViolation()
                  .filter(
                      violation ->
                          ProofPoint.wrongStepFilter(violation, timeline).test(point.index()))
                  .isPresent();
      int discInk = isPartOfBug ? theme.violation() : theme.text();
      sketch.disc(numberCentre, String.valueOf(point.number()), DISC_RADIUS, discInk);
    }
    double left = box.x() + sketch.px(point.number() > 0 ? 2 * (DISC_RADIUS + PADDING) : PADDING);
    List<String> lines = wrapCaption(sketch, point.caption(), box.width());
    double baseline = middle - sketch.px(LINE_HEIGHT) * (lines.size() / 2.0 - 0.75);
    for (String line : lines) {
      sketch.words(left, baseline, line, font, theme.text());
      baseline += sketch.px(LINE_HEIGHT);
    }
  }
}
