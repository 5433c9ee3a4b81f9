package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;

class ProgressTest {
  @Test
  void verdictNamesARuleButNoneForTheTestsOwnAssertion() {
    assertThat(Progress.verdict("F01", Finding.of(Rules.MIN_PROGRESS, "")))
        .contains(Rules.MIN_PROGRESS.id());
    assertThat(Progress.verdict("MyTest.reads", Finding.of(Rules.LESSON, "")))
        .doesNotContain(Rules.LESSON.id());
  }

  @Test
  void verdictOnALongNameFitsTheScreen() {
    String name = "MyFirstTest.lateProposerAdoptsTheChosenValue";

    assertThat(Progress.verdict(name, Finding.of(Rules.MIN_PROGRESS, "")).lines())
        .allMatch(line -> line.length() <= 80);
  }
}
