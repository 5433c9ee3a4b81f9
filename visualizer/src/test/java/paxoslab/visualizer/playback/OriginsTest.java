package paxoslab.visualizer.playback;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.sample.Samples;

class OriginsTest {
  private final Timeline run = new Timeline(Samples.brokenPromise());

  @Test
  void causesOfAPromiseIncludeItsRequestAndTheCall() {
    int promise = run.trace().findings().getFirst().evidence().getFirst();
    BitSet led = Origins.withCauses(run, List.of(promise));
    assertThat(led.get(promise)).isTrue();
    assertThat(led.length()).as("nothing later").isEqualTo(promise + 1);
    assertThat(led.cardinality()).isLessThan(promise);
    assertThat(run.event(led.nextSetBit(0))).isInstanceOf(TraceEvent.Call.class);
    assertThat(led.stream().mapToObj(run::event)).noneMatch(e -> e instanceof TraceEvent.Drop);
  }

  private static BitSet ledTo(String exhibit, Integer... events) throws IOException {
    Path file = ProjectRoot.ofProcess().resolve("docs/gallery").resolve(exhibit);
    return Origins.withCauses(new Timeline(TraceFile.open(file).trace()), List.of(events));
  }

  @Test
  void causesOfADecisionIncludeTheProposersOwnVote() throws IOException {
    BitSet led = ledTo("10-why-a-majority.jsonl", 63);
    assertThat(led.stream()).as("p0 accepts, and hears that").contains(47, 48, 51);
    assertThat(led.get(52)).as("p1's vote is for another ballot").isFalse();
  }

  @Test
  void causesIncludeCrashesAndRestartsInBetween() throws IOException {
    assertThat(ledTo("18-early-reply.jsonl", 42, 78).stream()).contains(44, 57);
    assertThat(ledTo("18-early-reply.jsonl", 42).get(44)).as("later").isFalse();
  }
}
