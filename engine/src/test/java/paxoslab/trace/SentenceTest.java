package paxoslab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.rules.Rules;

class SentenceTest {
  @ParameterizedTest
  @CsvSource({"a, a, a. B.", "a., a, a. B.", "a..., a..., a... B."})
  void joinedSentencesGetOneFullStopEachAndStepsGetNone(String text, String step, String joined) {
    Finding violation =
        Finding.of(Rules.LESSON, text).at(3, 0).headed("head").withSteps().followedBy("B");

    assertThat(violation.text()).isEqualTo(joined);
    assertThat(violation.steps()).containsExactly(new Finding.Step(3, step));
    assertThat(violation.symptom()).isEqualTo(text);
    assertThat(violation.summary().headline()).isEqualTo("head");
  }

  @Test
  void removingAnAsideKeepsTheFinalFullStop() {
    Finding violation = Finding.of(Rules.LESSON, "a").followedByAside("B").followedBy("");

    assertThat(violation.summary().withoutAsides(violation.text())).isEqualTo("a.");
  }
}
