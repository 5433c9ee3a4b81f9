package paxoslab.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import paxoslab.faults.FaultFile.Edit;
import paxoslab.faults.FaultVerdict.Noticed;
import paxoslab.report.QuietPeer;
import paxoslab.report.Tiny;
import paxoslab.rules.Severity;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.SolutionException;

class FaultTrialTest {
  private final FaultTrial trial =
      new FaultTrial(QuietPeer.sources(), LessonMethod.in(List.of(Tiny.class)));

  private static FaultFile fault(String rule, String find, String replace) {
    return fault(null, rule, find, replace);
  }

  private static FaultFile fault(
      @Nullable String lesson, String rule, String find, String replace) {
    Edit edit = new Edit("PaxosPeer.java", find, replace);
    return new FaultFile("a-fault", "A fault", rule, Severity.HARD, lesson, List.of(edit));
  }

  @Test
  void aFaultIsNoticedByItsRule() {
    FaultVerdict verdict = run(fault("max-law", "Math.max(max, seq)", "seq + 1"), false);

    assertThat(verdict.asDemanded()).isTrue();
    assertThat(verdict.lesson()).isEqualTo("T02");
    assertThat(verdict.finding().ruleId()).isEqualTo("max-law");
    assertThat(verdict.noticedRuns()).isEqualTo(2);
    assertThat(verdict.runs()).as("of the lesson that noticed it").isEqualTo(2);
  }

  @Test
  void allRunsAreMadeWhereAsked() {
    FaultVerdict verdict = run(fault("max-law", "Math.max(max, seq)", "seq + 1"), true);

    assertThat(verdict.noticedRuns()).isEqualTo(2);
    assertThat(verdict.runs()).isEqualTo(4);
  }

  @Test
  void theLessonThatAFaultNamesIsPlayedFirst() {
    assertThat(run(fault(null, "max-law", "max = -1;", "max = 7;"), false).lesson())
        .isEqualTo("T01");
    assertThat(run(fault("T02", "max-law", "max = -1;", "max = 7;"), false).lesson())
        .isEqualTo("T02");
  }

  @Test
  void aFaultThatNobodySeesIsNotNoticed() {
    FaultVerdict verdict = run(fault("min-bound", "max = -1;", "max = 0 - 1;"), false);

    assertThat(verdict.noticed()).isEqualTo(Noticed.NO);
    assertThat(verdict.asDemanded()).isFalse();
  }

  @Test
  void aRoundTellsItsVerdictsInOrderAndRefusesWhatDoesNotFitBeforeAnyIsPlayed() throws Exception {
    FaultFile max = fault("max-law", "Math.max(max, seq)", "seq + 1");
    FaultFile none = fault("min-bound", "max = -1;", "max = 0 - 1;");
    List<FaultVerdict> told = new ArrayList<>();
    FaultRound round = new FaultRound(trial);

    assertThat(round.run(List.of(none, max), false, told::add)).isEqualTo(told);
    assertThat(told)
        .extracting(FaultVerdict::noticed)
        .containsExactly(Noticed.NO, Noticed.BY_ITS_RULE);
    assertThatThrownBy(
            () -> round.run(List.of(max, fault("max-law", "no such text", "")), false, told::add))
        .isInstanceOf(FaultFileException.class);
    assertThat(told).hasSize(2);
  }

  @Test
  void anotherRuleIsNotEnough() {
    FaultVerdict verdict = run(fault("agreement", "Math.max(max, seq)", "seq + 1"), false);

    assertThat(verdict.noticed()).isEqualTo(Noticed.BY_ANOTHER_RULE);
    assertThat(verdict.finding().ruleId()).isEqualTo("max-law");
  }

  @Test
  void aFaultThatDoesNotFitIsSaidSo() {
    assertThatThrownBy(() -> run(fault("max-law", "no such text", ""), false))
        .isInstanceOf(FaultFileException.class)
        .hasMessageContaining("occurs 0 times in PaxosPeer.java");
    assertThatThrownBy(() -> run(fault("max-law", "max = -1;", "max = ;"), false))
        .isInstanceOf(SolutionException.class)
        .hasMessageContaining("PaxosPeer.java:7");
  }

  private FaultVerdict run(FaultFile fault, boolean all) {
    return trial.run(
        fault,
        trial.broken(fault),
        all ? FaultTrial.Extent.ALL_RUNS : FaultTrial.Extent.DETECTING_TEST);
  }
}
