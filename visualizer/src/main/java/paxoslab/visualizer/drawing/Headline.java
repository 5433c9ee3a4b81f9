package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Sketch;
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
  private static final double SENTENCE_MARGIN = 21;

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
    double bottom = header.px(TitleLines.SENTENCE_BASELINE + SENTENCE_MARGIN);
    for (Slide slide : slides) {
      double baseline = new TitleLines(image).lastBaseline(slide);
      bottom =
          Math.max(
              bottom,
              Math.max(
                  baseline + header.px(SENTENCE_MARGIN),
                  CaptionBoxes.of(header, slide, baseline).bottom() + header.px(CaptionBoxes.GAP)));
    }
    return bottom / image.px(1);
  }

  void draw(Slide slide) {
    new TitleLines(sketch).draw(timeline, timeline.scenarioAt(plan.present()), slide, status());
    CaptionBoxes boxes = CaptionBoxes.of(header, slide, new TitleLines(sketch).lastBaseline(slide));
    for (int i = 0; i < slide.boxes().size(); i++) {
      drawBox(slide, i, boxes);
    }
  }

  /** The current event's id and time, and whether others are left out. */
  private String status() {
    List<String> remarks = new ArrayList<>();
    // A proof's legend says what it omits.
    if (!plan.isSlide() && !plan.isProof() && omitsMessagesOrTimers()) {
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

  private int discInk(ProofPoint step) {
    boolean isPartOfBug =
        curtain.isOpen()
            && shownViolation()
                .filter(
                    violation -> ProofPoint.wrongStepFilter(violation, timeline).test(step.index()))
                .isPresent();
    return isPartOfBug ? theme.violation() : theme.text();
  }

  private void drawBox(Slide slide, int position, CaptionBoxes boxes) {
    Box box = boxes.bounds().get(position);
    ProofPoint point = slide.boxes().get(position);
    double middle = box.y() + box.height() / 2;
    boolean isCorrectAnswer = slide.correctChoice() == position + 1;
    header.frame(
        box, isCorrectAnswer ? 3 : 1.5, SOLID, isCorrectAnswer ? theme.text() : theme.border());

    Font font = boxes.font();
    Point numberCentre =
        new Point(box.x() + header.px(CaptionBoxes.PADDING + CaptionBoxes.DISC_RADIUS), middle);

    if (point instanceof ProofPoint.Numbered numbered) {

      if (slide.kind() == Slide.Kind.STATEMENT) {
        header.disc(
            numberCentre,
            String.valueOf(numbered.number()),
            CaptionBoxes.DISC_RADIUS,
            discInk(numbered));
      } else {
        header.centred(numberCentre, numbered.number() + ".", font, theme.second());
      }
    }
    double left = box.x() + header.px(CaptionBoxes.indent(point));
    List<String> lines = boxes.lines().get(position);
    double baseline = middle - boxes.lineHeight() * (lines.size() / 2.0 - 0.75);
    for (String line : lines) {
      header.words(left, baseline, line, font, theme.text());
      baseline += boxes.lineHeight();
    }
  }
}
