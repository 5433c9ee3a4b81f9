package paxoslab.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.check.TraceBuilder;
import paxoslab.rules.Cause;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.rules.ViolationCause;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/** Tests the guiding question that a report asks about a violation. */
class GuidingQuestionTest {
  /** Any bug can violate these rules, so no question would lead to one. */
  private static final List<String> WITHOUT_QUESTION =
      List.of(
          "decides-after-heal", "kv-linearizable", "kv-progress", "exception-escaped", "lesson");

  private final TraceBuilder run = TraceBuilder.peers(3).start(0, "a").prepare(0, 1, 3);

  static List<RuleEntry> rules() {
    return Rules.ALL;
  }

  @ParameterizedTest
  @MethodSource("rules")
  void rulesQuestionUsesTheRunsNames(RuleEntry rule) {
    for (int event : List.of(run.last(), -1)) {
      String question = question(rule, event, null);
      assertThat(question).doesNotContain("{", "}");
      assertThat(question.contains("?")).isEqualTo(!WITHOUT_QUESTION.contains(rule.id()));
    }
  }

  @ParameterizedTest
  @EnumSource
  void everyCauseLeadsToAQuestionIfTheRuleHasOne(Cause cause) {
    assertThat(question(Rules.AGREEMENT, run.last(), cause.id()))
        .contains("?")
        .doesNotContain("{", "}");
  }

  @ParameterizedTest
  @EnumSource(names = {"EQUAL_BALLOT", "MISCOUNTED", "STATE_LOST"})
  void causeThatOnlySuspectsABugUsesTheRulesQuestion(Cause cause) {
    assertThat(question(Rules.PROMISE_RISES, run.last(), cause.id()))
        .isEqualTo(question(Rules.PROMISE_RISES, run.last(), null));
  }

  @Test
  void causeThatIsAnotherRuleUsesThatRulesQuestion() {
    assertThat(question(Rules.DECIDES_AFTER_HEAL, run.last(), Rules.REFUSES_FRESH_BALLOT.id()))
        .isEqualTo(question(Rules.REFUSES_FRESH_BALLOT, run.last(), null));
  }

  @Test
  void unknownInstanceOrBallotGetsNoPlaceholderAsItsNumber() {
    assertThat(question(Rules.VALUE_PROPOSED, -1, null)).doesNotContain("instance it");
    assertThat(question(Rules.BALLOT_UNIQUE, -1, null)).doesNotContain("ballot n");
  }

  @Test
  void crashThatExplainsALabsInvariantDecidesTheQuestion() {
    RuleEntry law = RuleEntry.ofLab(Severity.HARD, "one-vote", "One vote.", "Raft", "Who votes?");
    Finding violation = Finding.of(law, "Broken.").by(law).at(run.last(), 1);
    TraceIndex index = new TraceIndex(run.trace());
    Cause cause = Cause.WRITTEN_WRONG;

    assertThat(GuidingQuestion.compose(violation, index)).isEqualTo(law.question());
    assertThat(GuidingQuestion.compose(violation.because(cause), index))
        .isEqualTo(question(Rules.PROMISE_KEPT, run.last(), cause.id()));
  }

  @Test
  void unknownCauseUsesTheRulesQuestion() {
    assertThat(question(Rules.AGREEMENT, run.last(), "not-known-yet"))
        .isEqualTo(question(Rules.AGREEMENT, run.last(), null));
  }

  @Test
  void retainedValueInAStoreGetsTheStoresWordingNotThePeers() {
    List<Header.Node> nodes =
        List.of(
            new Header.Node("s0", Header.Node.SERVER), new Header.Node("c0", Header.Node.CLIENT));
    Header header = new Header("O02", "", 1, Map.of(), nodes, null, null, 500_000);
    Trace store = new Trace(header, List.of(), List.of(), List.of());
    Finding retainedValue =
        Finding.of(Rules.VALUES_RELEASED, "x".repeat(100)).at(TraceEvent.NONE, 0);

    assertThat(GuidingQuestion.compose(retainedValue, new TraceIndex(store))).contains("put");
    assertThat(ViolationHeadline.shortText(retainedValue, store)).contains("put");
    assertThat(ViolationHeadline.shortText(retainedValue, run.trace())).doesNotContain("put");
  }

  private String question(RuleEntry rule, int at, @Nullable String cause) {
    Finding finding =
        new Finding(
                ViolatedRule.withId(rule.id()), rule.severity(), at, 1, "Broken.", List.of(), null)
            .because(cause == null ? null : ViolationCause.withId(cause));
    return GuidingQuestion.compose(finding, new TraceIndex(run.trace()));
  }
}
