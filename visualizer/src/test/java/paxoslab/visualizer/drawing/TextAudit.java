package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.image.ImagePainter;

/** Finds the texts of a drawing that overlap or reach beyond its edges. */
final class TextAudit {
  /** The height of a capital letter, as a fraction of the font size. */
  private static final double CAP_HEIGHT = 0.7;

  private static final TextMeasure MEASURE = ImagePainter.measure();

  private TextAudit() {}

  static Box boxOf(Mark.Words words) {
    double height = CAP_HEIGHT * words.font().size();
    return new Box(
        words.left().x(),
        words.left().y() - height,
        MEASURE.width(words.text(), words.font()),
        height);
  }

  static List<String> problems(Drawing drawing) {
    List<String> problems = new ArrayList<>();

    Map<Box, String> earlierTexts = new LinkedHashMap<>();
    for (Mark.Words words : drawing.marks(Mark.Words.class)) {
      Box box = boxOf(words);
      if (box.x() < -1
          || box.y() < -1
          || box.right() > drawing.width() + 1
          || box.bottom() > drawing.height() + 1) {
        problems.add("text beyond the edge: " + words.text());
      }
      earlierTexts.forEach((earlier, text) -> {
        if (earlier.overlaps(box.grown(-1))) {
          problems.add("texts overlap: " + text + " | " + words.text());
        }
      });
      earlierTexts.put(box, words.text());
    }
    return problems;
  }

  /** True if a text gives a time, as exactly as the headline does. */
  static boolean isTime(String text, long micros) {
    return text.equals(VirtualTime.formatPrecise(micros));
  }
}
