package paxoslab.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.check.RuleCase.Kind;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;

/**
 * Checks each rule with a run that violates it, one that nearly does, and an unusual but legal one.
 */
class EveryRuleTest {
  static Stream<RuleCase> cases() {
    return Stream.concat(VoteCases.all(), AnswerCases.all());
  }

  static Stream<RuleCase> broken() {
    return cases().filter(c -> c.kind() == Kind.BROKEN);
  }

  static Stream<RuleCase> legal() {
    return cases().filter(c -> c.kind() != Kind.BROKEN);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("broken")
  void runThatViolatesTheRuleIsReportedOnce(RuleCase c) {
    assertThat(c.run().broken()).containsOnlyOnce(c.rule().id());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("legal")
  void legalRunGivesAtMostWarningsOfOtherRules(RuleCase c) {
    List<Finding> findings = c.run().findings();
    assertThat(findings)
        .noneMatch(f -> f.ruleId().equals(c.rule().id()))
        .allMatch(f -> f.severity() == Severity.ADVICE);
  }

  @Test
  void everyRuleHasACaseOfEachKind() {
    for (RuleEntry rule : new Checks(TraceBuilder.peers(3).trace().header(), _ -> {}).rules()) {
      assertThat(cases().filter(c -> c.rule().equals(rule)).map(RuleCase::kind))
          .as(rule.id())
          .contains(Kind.values());
    }
  }
}
