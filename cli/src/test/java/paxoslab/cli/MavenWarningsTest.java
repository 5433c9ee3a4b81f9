package paxoslab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MavenWarningsTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "B05,g", "AcceptorTest,OneProposerLessons#freshPeer"})
  void selectionThatRunsInFullGetsNoWarning(String tests) {
    assertThat(MavenWarnings.ambiguousSelection(tests)).isEmpty();
  }

  @Test
  void idsThatRunNoTestAreNamed() {
    assertThat(MavenWarnings.ambiguousSelection("B05,AcceptorTest")).contains("B05");
  }

  @Test
  void onlyAJUnitBefore6IsRejected() {
    assertThat(MavenWarnings.unusableJUnit("5.14.5")).get().asString().contains("5.14.5");
    assertThat(MavenWarnings.unusableJUnit("6.0.3")).isEmpty();
    assertThat(MavenWarnings.unusableJUnit("7.0.0-M1")).isEmpty();
  }
}
