package paxoslab.visualizer.chapters;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.RecordedRuns;

/** In this run, p1 crashes during a sync in each instance, and p2 then proposes another value. */
class ChapterCausesTest {
  private static final int CRASH_AFTER_REPEATED_WRITE = 52;
  private static final int CRASH_AFTER_UNSYNCED_PROMISE = 196;
  private static final int RIVALS_ACCEPT = 89;

  private final Timeline run;

  ChapterCausesTest() throws IOException {
    run = RecordedRuns.open("P09-919");
  }

  @Test
  void aLostWriteThatRepeatsTheDurableValueIsNoLoss() {
    assertThat(lossesAround(CRASH_AFTER_REPEATED_WRITE)).isEmpty();
  }

  @Test
  void aLostPromiseIsNamedWithItsBallotAndInstance() {
    assertThat(lossesAround(CRASH_AFTER_UNSYNCED_PROMISE).orElseThrow())
        .contains("p1", "promise", "ballot 5", "instance 1");
  }

  @Test
  void anAdoptionNamesBothValuesAndTheAcceptorThatReported() {
    assertThat(new ProposerCauses(run, chapterOf(RIVALS_ACCEPT)).adoption().orElseThrow())
        .containsSubsequence("p2", "\"c\"", "\"a\"", "p1");
  }

  private Optional<String> lossesAround(int event) {
    return new CrashLosses(run, chapterOf(event)).describe();
  }

  private Chapter chapterOf(int event) {
    return RunChapters.of(run).containing(event).orElseThrow();
  }
}
