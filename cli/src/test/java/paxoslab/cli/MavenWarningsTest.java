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
}
