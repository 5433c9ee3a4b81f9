package paxoslab.util;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LineWrapTest {
  @Test
  void eachLineKeepsItsIndentAndBlankLinesStay() {
    assertThat(LineWrap.wrap("one two three\n\n  four five six", 11))
        .containsExactly("one two", "three", "", "  four five", "  six");
  }

  @Test
  void longWordIsBrokenOnlyInAColumn() {
    assertThat(LineWrap.wrap("in a/long/path now", 6)).containsExactly("in", "a/long/path", "now");
    assertThat(LineWrap.wrapColumn("in a/long/path", 6)).containsExactly("in", "a/long", "/path");
  }

  @Test
  void eachPrefixLeavesItsOwnRoom() {
    String words = "aaaa bbbb cccc dddd eeee ffff gggg hhhh iiii jjjj";

    assertThat(LineWrap.behind("A prefix: ", " ", words, 30))
        .isEqualTo("A prefix: aaaa bbbb cccc dddd\n eeee ffff gggg hhhh iiii jjjj");
  }
}
