package paxoslab.cli.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GradescopeTimeTest {
  @Test
  void timeoutLeavesAMinuteAfterTheLimit() {
    assertThat(GradescopeTime.describeSetting(540)).endsWith(" 10 minutes");
    assertThat(GradescopeTime.describeSetting(541)).endsWith(" 20 minutes");
    assertThat(GradescopeTime.describeSetting(2_340)).endsWith(" 40 minutes");
    assertThat(GradescopeTime.describeSetting(2_341)).contains("--time-limit 2340 or less");
  }

  @Test
  void warningNamesTheShortestTimeoutThatSuffices() {
    assertThat(GradescopeTime.warning(540, GradescopeTime.neededLimit(180, 1))).isEmpty();
    assertThat(GradescopeTime.warning(540, GradescopeTime.neededLimit(180, 2)).orElseThrow())
        .contains("--time-limit 1140", "20 minutes")
        .doesNotContain("container");
    assertThat(GradescopeTime.warning(540, 3_000).orElseThrow())
        .contains("larger container", "--time-limit 2340", "40 minutes");
  }
}
