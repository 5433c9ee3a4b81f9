package paxoslab.visualizer.branch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.explore.LiveRun;
import paxoslab.host.CarrierPool;
import paxoslab.host.local.LocalHosts;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceDiff;
import paxoslab.trace.TraceReader;
import paxoslab.trace.TraceWriter;

@Tag("slow")
class TwoClustersTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  @TempDir Path directory;

  static List<DisabledRule> rules() {
    return DisabledRule.all(ROOT);
  }

  @Test
  void atLeastSixRulesCanBeSwitchedOff() {
    assertThat(rules())
        .extracting(DisabledRule::rule)
        .doesNotHaveDuplicates()
        .hasSizeGreaterThanOrEqualTo(6);
  }

  @ParameterizedTest
  @MethodSource("rules")
  void thePreparedScheduleLeadsToTwoValuesWithoutTheRuleOnly(DisabledRule rule) throws Exception {
    TwoClusters two = new TwoClusters(rule, ROOT);
    Branch run = two.buggyCluster().original();

    Set<String> descriptions = new LinkedHashSet<>();
    for (Optional<Branch> next = two.takeScheduledStep(run);
        next.isPresent();
        next = two.takeScheduledStep(run)) {
      assertThat(run.trace().failure()).as("only the last step breaks it").isEmpty();
      run = next.get();
      descriptions.add(
          two.haveDiverged(run) && run.trace().failure().isEmpty()
              ? two.summaryWithoutRule(run).verdict()
              : "");
    }
    assertThat(run.depth()).isEqualTo(rule.steps().size()).isLessThan(10);
    assertThat(run.trace().failure().map(Finding::ruleId))
        .as(descriptions.toString())
        .hasValueSatisfying(broken -> assertThat(broken).isIn("one-choice", "agreement"));
    assertThat(two.referenceRun(run).trace().findings()).isEmpty();
    // The summaries first show the shared steps, and then why the clusters diverge.
    assertThat(descriptions).hasSize(2);
    assertThat(two.summaryWithRule(run).verdict())
        .matches("Only \"[ab]\" is chosen|Nothing is chosen");
    // Without that rule no majority accepts either value.
    String fate = rule.rule().equals("choose-earned") ? "learned" : "chosen";
    assertThat(two.summaryWithoutRule(run).verdict()).isEqualTo("Two values were " + fate);
  }

  @Test
  void aRunThatLeftTheScheduleGoesBackToIt() throws Exception {
    TwoClusters two = new TwoClusters(DisabledRule.find("promise-kept", ROOT), ROOT);
    Branch first = two.takeScheduledStep(two.buggyCluster().original()).orElseThrow();
    Branch elsewhere =
        two.buggyCluster().branchFrom(first, Runs.changes(first, first.lastStep()).get(1));
    Branch second = two.takeScheduledStep(elsewhere).orElseThrow();
    assertThat(second.parent()).contains(first);
    assertThat(two.takeScheduledStep(first))
        .as("what was played is not run again")
        .contains(second);
  }

  @Test
  void savedRunWithADisabledRuleCanBeReplayed() throws Exception {
    DisabledRule rule = DisabledRule.find("promise-honest", ROOT);
    TwoClusters two = new TwoClusters(rule, ROOT);
    Branch run = two.buggyCluster().original();
    for (int step = 0; step < 7; step++) {
      run = two.takeScheduledStep(run).orElseThrow();
    }
    Path file = directory.resolve("run.jsonl");
    TraceWriter.write(file, run.trace());
    try (CarrierPool pool = new CarrierPool()) {
      var read = TraceReader.read(file).trace();
      assertThat(read.findings()).extracting(Finding::ruleId).containsOnly(rule.rule());
      assertThat(
              TraceDiff.first(
                  read,
                  LiveRun.replay(
                      rule.solution(ROOT),
                      pool,
                      new LocalHosts(rule.solution(ROOT)),
                      read,
                      (_, _) -> {})))
          .isEmpty();
    }
  }

  @Test
  void aStudentsTreeHasNoRulesToSwitchOff() {
    assertThat(DisabledRule.all(directory)).isEmpty();
    assertThatThrownBy(() -> DisabledRule.find("promise-kept", directory))
        .hasMessage(
            "a rule can be switched off only where the reference solution is, and this tree has"
                + " none");
    assertThatThrownBy(() -> DisabledRule.find("promise", ROOT))
        .hasMessageStartingWith("no rule \"promise\" can be switched off; use promise-kept, ");
  }
}
