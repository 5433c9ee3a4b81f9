package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.layout.DiagramSizes;
import paxoslab.visualizer.drawing.panes.TitleLines;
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
  /** Maximum number of boxes in a row; more would be too narrow for their text. */
  private static final int MAX_BOXES_PER_ROW = 4;

  private static final double GAP = 12;
  private static final double PADDING = 14;
  private static final double DISC_RADIUS = 12.5;
  private static final double BOX_FONT_SIZE = 15;
  private static final double LINE_HEIGHT = 21;

  private final Sketch header = TitleLines.atHeaderScale(sketch);

  Headline(Plan plan) {
    super(plan.atStep());
  }

  /**
   * The height that the header needs at any event of a run, so that the lanes don't move.
   *
   * @param slides the slides, of which one is shown at a time
   */
  static double height(Sketch image, List<Slide> slides) {
    Sketch header = TitleLines.atHeaderScale(image);
    double bottom =
        slides.stream()
            .flatMap(slide -> layOutBoxes(header, slide.boxes()).stream())
            .mapToDouble(Box::bottom)
            .max()
            .orElse(0);
    return Math.max(bottom + header.px(GAP), header.px(TitleLines.SENTENCE_BASELINE + LINE_HEIGHT))
        / image.px(1);
  }

  void draw(Slide slide) {
    new TitleLines(sketch).draw(timeline, timeline.scenarioAt(plan.present()), slide, status());
    List<Box> bounds = layOutBoxes(header, slide.boxes());
    for (int i = 0; i < slide.boxes().size(); i++) {
      drawBox(slide, i, bounds.get(i));
    }
  }

  /** The current event's id and time, and whether others are left out. */
  private String status() {
    List<String> remarks = new ArrayList<>();
    if (!plan.isSlide() && omitsMessagesOrTimers()) {
      remarks.add("selected events only");
    }
    // A missed deadline is the absence of an event, so it has no id or time.
    if (timeline.size() > 0 && !MissedDeadline.endsAt(plan.present(), timeline)) {
      remarks.add(describeCurrentEvent());
    }
    return String.join(" · ", remarks);
  }

  private boolean omitsMessagesOrTimers() {
    int drawnMessageCount = plan.routes().size();
    return drawnMessageCount < timeline.arrows().size()
        || IntStream.range(0, timeline.size())
            .filter(i -> timeline.event(i) instanceof TraceEvent.Timer)
            .anyMatch(i -> !plan.isInKeptStep(i) || !view.shows(i));
  }

  private String describeCurrentEvent() {
    // The last step may reveal more of the violation's broadcast, and the count must not go back.
    int index =
        Math.min(plan.present(), plan.reveal() == null ? timeline.size() : plan.reveal().verdict());
    String time = VirtualTime.formatPrecise(timeline.time(index));
    return "event %d of %d, %s".formatted(index, timeline.size() - 1, time);
  }

  // ---- boxes ----

  private static List<String> wrapCaption(Sketch header, String text, double boxWidth) {
    return header.lines(
        text,
        header.font(BOX_FONT_SIZE, /* bold= */ false),
        boxWidth - header.px(3 * PADDING + 2 * DISC_RADIUS));
  }

  /**
   * Distributes the numbered boxes evenly over rows. A box with number 0 holds a long explanation,
   * and gets its own row.
   */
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

  /** Returns the bounds of each box. All boxes in a row have the height of the tallest. */
  private static List<Box> layOutBoxes(Sketch header, List<ProofPoint> boxes) {
    List<Box> bounds = new ArrayList<>();
    double top = header.px(TitleLines.SENTENCE_BASELINE + GAP + 4);
    for (List<ProofPoint> row : rows(boxes)) {
      double width =
          (header.frame().width()
                  - header.px(2 * DiagramSizes.LEFT_MARGIN + GAP * (row.size() - 1)))
              / row.size();
      int lines =
          row.stream()
              .mapToInt(box -> wrapCaption(header, box.caption(), width).size())
              .max()
              .orElse(1);
      double height = header.px(lines * LINE_HEIGHT + PADDING * 1.4);
      for (int i = 0; i < row.size(); i++) {
        double left = header.px(DiagramSizes.LEFT_MARGIN) + i * (width + header.px(GAP));
        bounds.add(new Box(left, top, width, height));
      }
      top += height + header.px(GAP);
    }
    return bounds;
  }

  private int discInk(ProofPoint step) {
    boolean isPartOfBug =
        curtain.isOpen()
            && shownViolation()
                .filter(
                    violation -> ProofPoint.wrongStepFilter(violation, timeline).test(step.index()))
                .isPresent();
    return isPartOfBug ? theme.violation() : theme.text();
  }

  private void drawBox(Slide slide, int position, Box box) {
    ProofPoint point = slide.boxes().get(position);
    double middle = box.y() + box.height() / 2;
    boolean isCorrectAnswer = slide.correctChoice() == position + 1;
    header.frame(
        box, isCorrectAnswer ? 3 : 1.5, SOLID, isCorrectAnswer ? theme.text() : theme.border());

    Font font = header.font(BOX_FONT_SIZE, /* bold= */ false);
    Point numberCentre = new Point(box.x() + header.px(PADDING + DISC_RADIUS), middle);
    double indent = PADDING;
    if (point instanceof ProofPoint.Numbered numbered) {
      indent = 2 * (DISC_RADIUS + PADDING);
      if (slide.kind() == Slide.Kind.STATEMENT) {
        header.disc(
            numberCentre, String.valueOf(numbered.number()), DISC_RADIUS, discInk(numbered));
      } else {
        header.centred(numberCentre, numbered.number() + ".", font, theme.second());
      }
    }
    double left = box.x() + header.px(indent);
    List<String> lines = wrapCaption(header, point.caption(), box.width());
    double baseline = middle - header.px(LINE_HEIGHT) * (lines.size() / 2.0 - 0.75);
    for (String line : lines) {
      header.words(left, baseline, line, font, theme.text());
      baseline += header.px(LINE_HEIGHT);
    }
  }
}
