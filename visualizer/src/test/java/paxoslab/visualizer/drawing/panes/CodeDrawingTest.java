package paxoslab.visualizer.drawing.panes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.source.Snippet;

class CodeDrawingTest {
  private static final DrawingOptions FRAME = new DrawingOptions(1280, 520, Theme.DARK, 1.3);
  private static final TextMeasure MEASURE = (text, font) -> text.length() * font.size() * 0.6;

  private static List<Mark.Words> draw(String statement) {
    Snippet.Row row = new Snippet.Row(7, 0, statement, /* marked= */ true, /* gap= */ false);
    return CodeDrawing.render(new Snippet(List.of(row)), FRAME, MEASURE).marks(Mark.Words.class);
  }

  @Test
  void aLongStatementWrapsInTheTypeOfAShortOne() {
    String statement = "votes.add(peer, reply); ".repeat(10).strip();
    Mark.Font usualFont = draw("return;").getFirst().font();

    List<Mark.Words> texts = draw(statement);

    assertThat(texts)
        .allMatch(words -> words.font().equals(usualFont))
        .allMatch(
            words -> words.left().x() + MEASURE.width(words.text(), usualFont) <= FRAME.width());
    assertThat(texts.stream().map(Mark.Words::text).collect(Collectors.joining(" ")))
        .isEqualTo("7 " + statement);
  }

  @Test
  void aStatementOfOrdinaryLengthStaysOnOneLine() {
    String statement = "votes.add(peer, reply); ".repeat(4).strip();

    assertThat(draw(statement)).map(Mark.Words::text).containsExactly("7", statement);
  }
}
