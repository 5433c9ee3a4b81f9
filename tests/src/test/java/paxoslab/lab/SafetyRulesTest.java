package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.config.ProjectRoot;
import paxoslab.store.Assignment;

/** Each lab knows which of its rules, and of its base's, protect safety. */
class SafetyRulesTest {
  @ParameterizedTest
  @CsvSource({
    "A, promise-kept value-adopted choose-earned stable min-bound, max-law rpc-budget values-released lesson exception-escaped",
    "B, kv-linearizable kv-once agreement, kv-progress task-leak",
    "counter, once linearizable, progress undecided message-budget",
    "raft, one-vote log-matching linearizable, heartbeats election-timeout next-index random-timeout",
    "kv, same-answer one-vote, retries-end heartbeats",
    "multipaxos, promise-kept phase-1-first, promise-rises holes-filled"
  })
  void invariantsDoAndOtherRulesDoNot(String lab, String safetyRules, String otherRules) {
    Set<String> rules =
        Assignment.of(lab, ProjectRoot.ofProcess()).lessons().getFirst().safetyRules();

    assertThat(rules).contains(safetyRules.split(" ")).doesNotContain(otherRules.split(" "));
  }
}
