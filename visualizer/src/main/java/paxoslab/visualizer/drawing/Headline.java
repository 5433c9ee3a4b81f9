package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
 * current event. Below it is a box for each proof step, or for each answer to a question.
 */
final class Headline extends Marks {
  private static final double TITLE = 30;
  private static final double SENTENCE = 72;
  private static final double LARGE = 28;
  private static final double SMALL = 16;

  /** Maximum number of boxes in a row; more would be too narrow for their text. */
  private static final int MAX_BOXES_PER_ROW = 4;

  private static final double GAP = 12;
  private static final double PAD = 14;
  private static final double DISC = 12.5;
  private static final double TEXT = 15;
  private static final double LINE = 21;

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
            .flatMap(slide -> places(sketch, slide.boxes()).stream())
            .mapToDouble(Box::bottom)
            .max()
            .orElse(0);
    return Math.max(bottom / sketch.px(1) + GAP, SENTENCE + LINE + SMALL);
  }

  void draw(Slide slide) {
    double width = sketch.frame().width();
    double left = sketch.px(Sizes.INSET);
    Font small = sketch.font(14, false);
    // A reader must not conclude that what isn't drawn didn't happen.
    boolean omits = !plan.isSlide() && omitsMessagesOrTimers();
    String place =
        Stream.of(omits ? "selected events only" : "", place())
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" · "));
    double right = width - left - sketch.width(place, small);
    sketch.words(right, sketch.px(TITLE), place, small, theme.muted());
    Header header = timeline.trace().header();
    String ranWith = timeline.trace().played().map(" · "::concat).orElse("");
    String title = (header.scenario() + "  " + header.title()).strip() + ranWith;
    sketch.fitted(
        left, sketch.px(TITLE), right - left - small.size(), title, small, theme.second());

    boolean wrong = slide.violation() != null;
    double indent = wrong ? sketch.px(38) : 0;
    if (wrong) {
      sketch.triangle(new Point(left + sketch.px(13), sketch.px(SENTENCE - 9)), 14);
    }
    int ink = wrong ? theme.violation() : theme.text();
    sentence(slide.sentence(), left + indent, width - 2 * left - indent, ink);
    // A step's boxes have the places that they will have at the verdict.
    List<Box> places =
        places(
            sketch,
            curtain.isOpen() ? slide.boxes() : ProofPoint.of(plan.focus().orElseThrow(), timeline));
    for (int i = 0; i < slide.boxes().size(); i++) {
      box(slide, i, places.get(i));
    }
  }

  private boolean omitsMessagesOrTimers() {
    return plan.routes().size() < timeline.arrows().size()
        || IntStream.range(0, timeline.size())
            .filter(i -> timeline.event(i) instanceof TraceEvent.Timer)
            .anyMatch(i -> !plan.isInKeptStep(i) || !view.shows(i));
  }

  private String place() {
    if (timeline.size() == 0 || MissedDeadline.endsAt(plan.present(), timeline)) {
      return ""; // A missing event has no time.
    }
    int id = timeline.event(plan.present()).id();
    String time = VirtualTime.precise(timeline.time(plan.present()));
    return "event %d of %d, %s".formatted(id, timeline.event(timeline.size() - 1).id(), time);
  }

  /** Writes the sentence on one line, shrinking the font as needed, or else on two. */
  private void sentence(String text, double left, double room, int ink) {
    Font font = sketch.font(LARGE, true);
    List<String> lines = sketch.lines(text, font, room);
    for (double size = LARGE - 2; lines.size() > 1 && size >= SMALL; size -= 2) {
      font = sketch.font(size, true);
      lines = sketch.lines(text, font, room);
    }
    // Two lines of the smallest letters just fit between the title and the boxes.
    double baseline = sketch.px(SENTENCE) - (lines.size() > 1 ? font.size() * 1.05 : 0);
    for (String line : lines.subList(0, Math.min(2, lines.size()))) {
      sketch.words(left, baseline, line, font, ink);
      baseline += font.size() * 1.25;
    }
  }

  // ---- boxes ----

  private static List<String> wrapped(Sketch sketch, String text, double wide) {
    return sketch.lines(text, sketch.font(TEXT, false), wide - sketch.px(3 * PAD + 2 * DISC));
  }

  /** The boxes row by row. A reason without a number is a long sentence, and has its own row. */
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

  /** The place of each box. Those in a row are as high as the highest. */
  private static List<Box> places(Sketch sketch, List<ProofPoint> boxes) {
    List<Box> places = new ArrayList<>();
    double top = sketch.px(SENTENCE + GAP + 4);
    for (List<ProofPoint> row : rows(boxes)) {
      double width =
          (sketch.frame().width() - sketch.px(2 * Sizes.INSET + GAP * (row.size() - 1)))
              / row.size();
      int lines =
          row.stream()
              .mapToInt(box -> wrapped(sketch, box.caption(), width).size())
              .max()
              .orElse(1);
      double height = sketch.px(lines * LINE + PAD * 1.4);
      for (int i = 0; i < row.size(); i++) {
        places.add(
            new Box(sketch.px(Sizes.INSET) + i * (width + sketch.px(GAP)), top, width, height));
      }
      top += height + sketch.px(GAP);
    }
    return places;
  }

  private void box(Slide slide, int place, Box box) {
    ProofPoint point = slide.boxes().get(place);
    double middle = box.y() + box.height() / 2;
    boolean right = slide.right() == place + 1;
    sketch.frame(box, right ? 3 : 1.5, 0, right ? theme.text() : theme.border());

    Font font = sketch.font(TEXT, false);
    Point sign = new Point(box.x() + sketch.px(PAD + DISC), middle);
    if (slide.kind() != Slide.Kind.STATEMENT) {
      sketch.centred(sign, point.number() + ".", font, theme.second());
    } else if (point.number() > 0) {
      boolean wrong =
          curtain.isOpen()
              && plan.focus()
                  .filter(found -> ProofPoint.wrong(found, timeline).test(point.index()))
                  .isPresent();
      int disc = wrong ? theme.violation() : theme.text();
      sketch.disc(sign, String.valueOf(point.number()), DISC, disc);
    }
    double left = box.x() + sketch.px(point.number() > 0 ? 2 * (DISC + PAD) : PAD);
    List<String> lines = wrapped(sketch, point.caption(), box.width());
    double baseline = middle - sketch.px(LINE) * (lines.size() / 2.0 - 0.75);
    for (String line : lines) {
      sketch.words(left, baseline, line, font, theme.text());
      baseline += sketch.px(LINE);
    }
  }
}
