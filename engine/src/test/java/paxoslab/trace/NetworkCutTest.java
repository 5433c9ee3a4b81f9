package paxoslab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkCutTest {
  @ParameterizedTest
  @ValueSource(strings = {"0 12 | 1", "0 12|1", " | 0   12 || 1 | "})
  void spacesAndEmptyGroupsDoNotMatter(String text) {
    NetworkCut cut = NetworkCut.parse(text);

    assertThat(cut.groups()).containsExactly(List.of(0, 12), List.of(1));
    assertThat(List.of(12, 1, 2)).map(cut::groupOf).containsExactly(0, 1, -1);
  }

  @Test
  void oneWayCutKeepsItsDirection() {
    assertThat(NetworkCut.parse("2 > 0")).isEqualTo(new NetworkCut.OneWay(2, 0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"left | right", "0 > 1 > 2", "0 | -1", "0 | 99999999999"})
  void unrecognizedTextIsKeptUnchanged(String text) {
    assertThat(NetworkCut.parse(text)).isEqualTo(new NetworkCut.Unknown(text));
  }
}
