package paxoslab.visualizer.view.debugger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.debug.ExecutedLine;
import paxoslab.wire.Place;

class ShownExecutionsTest {
  /** Lines from 10 on are a callee's. A plus marks what must be shown, and a star the focus. */
  @ParameterizedTest
  @CsvSource({
    "the last call of an expression, 1+ 10 11 12 13 11 2+ 10+ 11 12+ 11+*",
    "the call with the focus, 1+ 10+ 11 12+ 13+* 11+ 2+ 10 11 12 11",
    "a call that takes the other branch, 1+ 10 11 2+ 10+ 12+*",
    "the last pass of a loop, 1+ 2 3 4 5 2 3+ 5+ 2+ 6+*",
    "the pass of a loop with the focus, 2+ 3+ 4+* 5+ 2 3 5 2",
    "two loops, 1 2 1 2+ 1+ 3 4 3 4+ 3+ 5+*"
  })
  void aMethodShowsTheValuesOfOnePass(String name, String step) {
    List<ExecutedLine> lines = new ArrayList<>();
    List<ExecutedLine> expected = new ArrayList<>();
    int focus = 0;
    for (String word : step.split(" ", -1)) {
      int number = Integer.parseInt(word.replaceAll("\\D", ""));
      int depth = number / 10;
      focus = word.contains("*") ? lines.size() : focus;
      Place place = new Place("A.java", number);
      ExecutedLine line =
          new ExecutedLine(place, "m" + depth, 0, depth, lines.size(), false, List.of(), List.of());
      lines.add(line);
      if (word.contains("+")) {
        expected.add(line);
      }
    }

    assertThat(ShownExecutions.around(focus, lines).values())
        .containsExactlyInAnyOrderElementsOf(expected);
  }
}
