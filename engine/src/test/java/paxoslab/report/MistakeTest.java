package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import paxoslab.host.CarrierPool;
import paxoslab.host.PeerSource;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.OneStart;
import paxoslab.runner.RunOptions;

class MistakeTest {
  @Test
  void failureBeforeTheFirstEventCountsAsATestThatRan() {
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(PeerSource.peer("peers.get(99);", ""), pool);
      LessonResult result = runner.run(OneStart.LESSON, RunOptions.defaults());

      assertThat(result.runs().getFirst().events()).isZero();
      assertThat(Mistake.of(result).cost()).doesNotContain("not run");
    }
  }
}
