package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CodePaneTest {
  @Test
  void aLongLineGoesOnBelowItselfWithMoreIndentation() {
    assertThat(CodePane.wrapped("  int sum = first + second;", 20).lines())
        .containsExactly("  int sum = first +", "      second;");
  }

  @Test
  void noLetterIsLostHoweverLittleRoomThereIs() {
    String line = "            return aVeryLongNameWithoutAnySpace(x, y);";
    for (int room = -1; room < line.length() + 2; room++) {
      assertThat(CodePane.wrapped(line, room)).isEqualToIgnoringWhitespace(line);
    }
  }
}
