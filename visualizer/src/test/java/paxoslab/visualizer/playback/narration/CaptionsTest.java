package paxoslab.visualizer.playback.narration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.trace.Trace;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.TraceBuilder;

class CaptionsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "0 | two proposers compete",
        "1 | The application calls start(0, \"a\") at p0.",
        "2 | p0 returns status(0) = PENDING.",
        "3 | p0 sends prepare 3 to p1.",
        "5 | Prepare 3 from p0 to p2 is lost.",
        "6 | p1 gets prepare 3 from p0.",
        "7 | p1 promises ballot 3 to p0 and reports nothing accepted.",
        "8 | p0 gets p1's reply to prepare 3: promised 3.",
        "9 | p0 sends accept 3 \"a\" to p1.",
        "20 | p1 accepts ballot 3 with \"a\" from p0.",
        "21 | p1's reply to accept 3 \"a\" from p0 to p1 arrives after the call ended.",
        "23 | p0 crashes."
      })
  void everyEventHasASentence(int index, String sentence) {
    assertThat(new Captions(new Timeline(Samples.brokenPromise())).at(index)).isEqualTo(sentence);
  }

  @Test
  void noCaptionIsEmpty() {
    for (Trace trace : new Trace[] {Samples.healthy(), Samples.brokenPromise(), Samples.busy()}) {
      Timeline timeline = new Timeline(trace);
      Captions captions = new Captions(timeline);
      assertThat(IntStream.range(0, timeline.size()).mapToObj(captions::at))
          .allMatch(c -> !c.isBlank());
    }
  }

  @Test
  void anEmptyRunSaysSo() {
    Timeline empty = new Timeline(new TraceBuilder("T", "test", 3).build());
    assertThat(new Captions(empty).at(0)).isEqualTo("This trace holds no events.");
  }
}
