package paxoslab.visualizer.steps;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.sample.RecordedRuns;

@Tag("slow")
class ElectionTallyTest {
  /** In H05, the candidate votes for itself without a message. */
  @ParameterizedTest
  @CsvSource({
    "T26-911, 2893, '2 of 4, needs 3'",
    "T22, 74, '2 of 3, a majority'",
    "H05, 57, '2 of 3, a majority'"
  })
  void aCandidatesOwnVoteCountsOnce(String name, int event, String tally) throws IOException {
    Steps steps = Steps.all(RecordedRuns.open(name), RunSources.NONE);

    assertThat(steps.get(steps.firstStepFrom(event)).text().sentence()).contains(tally);
  }
}
