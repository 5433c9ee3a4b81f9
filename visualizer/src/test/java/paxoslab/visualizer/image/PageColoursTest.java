package paxoslab.visualizer.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;

class PageColoursTest {
  @Test
  void textAndShapesWithTheSameDarkColourKeepSeparateLightColours() {
    PageColours inks = new PageColours();

    List<String> white = inks.elements(box(0xff000000), () -> box(0xffffffff));
    List<String> grey = inks.elements(words(0xff000000), () -> words(0xff222222));

    assertThat(white).isNotEqualTo(grey);
    assertThat(inks.style("%2$s")).contains("#ffffffff", "#222222ff");
  }

  private static Drawing box(int ink) {
    return new Drawing(1, 1, 0, List.of(new Mark.Box(0, 0, 1, 1, 0, ink)));
  }

  private static Drawing words(int ink) {
    return new Drawing(
        1, 1, 0, List.of(new Mark.Words(new Point(0, 0), "a", new Mark.Font(1, false), ink)));
  }
}
