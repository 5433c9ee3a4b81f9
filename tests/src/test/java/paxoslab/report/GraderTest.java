package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.graded.GradedSuite;
import paxoslab.host.PeerSource;
import paxoslab.runner.LessonResult;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;

/** What a grading keeps in memory. */
class GraderTest {
  @Test
  void onlyTheFirstTestThatABugFailsKeepsItsEvents() {
    String code = "public void start(int seq, Object value) { List.of().get(0); }";
    List<LessonResult> results =
        new Grader(PeerSource.peer(code), RunOptions.defaults())
            .grade(GradedSuite.lessons().subList(0, 4), new GradingListener() {})
            .results();
    assertThat(results).noneMatch(LessonResult::passed);
    assertThat(results.stream().flatMap(r -> r.runs().stream()).filter(GraderTest::hasEvents))
        .containsExactly(results.getFirst().firstFailure().orElseThrow());
  }

  private static boolean hasEvents(SeedRun run) {
    return !run.trace().events().isEmpty();
  }
}
