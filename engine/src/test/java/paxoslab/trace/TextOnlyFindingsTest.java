package paxoslab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.wire.Location;

class TextOnlyFindingsTest {
  private static Finding adapted(RuleEntry rule, String text) {
    Header header = Samples.everything().header();
    return TextOnlyFindings.inferFactsAndSummary(
        Finding.of(rule, text), header, new RunIndex(List.of()));
  }

  private static String key(String expectation) {
    return adapted(Rules.LESSON, expectation).facts().key();
  }

  @Test
  void expectationsThatDifferOnlyInNumbersAndValuesHaveOneKey() {
    assertThat(key("s0 lacks \"a\", although 12 entries are committed"))
        .isEqualTo(key("s2 lacks \"b\", although 1,200 entries are committed"))
        .isNotEqualTo(key("s0 has \"a\", although 12 entries are committed"));
  }

  @Test
  void deadlineAndExpectedResultsAreInferredFromOlderWording() {
    String late = "c0's operation 2, get(k), is still not complete after 1.5 s of virtual time";
    String wrong = "get(k) returned \"\" at 1 s, but on one machine it would be \"a or b\" or 7.";

    assertThat(adapted(LabRules.PROGRESS, late).facts().waited()).isEqualTo(1_500_000);
    assertThat(adapted(LabRules.LINEARIZABLE, wrong).facts().expected())
        .containsExactly("\"a or b\"", "7");
  }

  @Test
  void changingTheBlamedLineClearsTheProvedFlag() {
    Finding proved =
        adapted(Rules.LESSON, "x")
            .shownBy(List.of(), Location.parse("A.java:1"))
            .withSource(" n++; ")
            .proved();

    assertThat(proved.origin().proved()).isTrue();
    assertThat(proved.origin().source()).isEqualTo("n++;");
    assertThat(proved.shownBy(List.of(), Location.parse("A.java:2")).origin().proved()).isFalse();
  }
}
