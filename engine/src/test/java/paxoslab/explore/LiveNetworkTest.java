package paxoslab.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Five servers, and the clients 5 and 6. */
class LiveNetworkTest {
  private static final LiveNetwork WHOLE = LiveNetwork.connected(5);

  private static List<String> keys(LiveNetwork from, LiveNetwork to) {
    return from.stepsTo(to).stream().map(LiveStep::key).toList();
  }

  @Test
  void movingTheLastNodeOffASideHealsThePartition() {
    LiveNetwork split = WHOLE.split(List.of(0, 5), 7);
    assertThat(keys(split, split.withSideSwitched(3))).containsExactly("partition/0,3,5|1,2,4,6");
    assertThat(keys(split, split.withSideSwitched(0).withSideSwitched(5))).containsExactly("heal");
  }

  @Test
  void aCutLinkOutlastsAChangeOfThePartition() {
    LiveNetwork cut = WHOLE.withLinkToggled(0, 1);
    assertThat(keys(WHOLE, cut)).containsExactly("cut/0/1", "cut/1/0");
    assertThat(keys(cut, cut.withIsolated(4)))
        .containsExactly("partition/0,1,2,3|4", "cut/0/1", "cut/1/0");
    assertThat(keys(cut, cut.withLinkToggled(1, 0))).containsExactly("heal");
  }

  @Test
  void serversThatASavedRunHasCutOffAreReconnectedOneByOne() {
    LiveNetwork saved = LiveScript.fromChoices(Map.of("live/0/cutoff/1,3", 1L), 7).network(5);
    assertThat(saved.isolates(1)).isTrue();
    assertThat(saved.separates(5, 1)).isFalse();
    assertThat(keys(saved, saved.withSideSwitched(1))).containsExactly("partition/0,1,2,4|3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"partition/0,1|", "partition/0|7", "redirect/5/7", "timeout/x"})
  void aStepThatNamesNoNodeIsRejected(String step) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> LiveScript.fromChoices(Map.of("live/0/" + step, 1L), 7))
        .withMessageContaining(step);
  }
}
