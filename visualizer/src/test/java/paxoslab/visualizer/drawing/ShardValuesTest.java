package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.faults.FaultFile;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.ShardHistory;

class ShardValuesTest {
  private static final String FAULT =
      """
      title: A swap commits although the other group has rejected it
      rule: linearizable
      severity: hard
      lesson: W16
      file: ShardServer.java
      --- find
      reply.ok() && openSwaps().contains(swap)
      --- replace
      reply.ok() || openSwaps().contains(swap)
      --- end
      """;

  /** The test swaps three keys and appends "+" to the third, but a diagram has room for two. */
  @EnabledIfSystemProperty(named = "lab.nightly", matches = "true")
  @Test
  void aSwapBringsTheValueOfAKeyThatIsNotDrawn(@TempDir Path folder) throws IOException {
    FaultFile fault = FaultFile.read(Files.writeString(folder.resolve("own.fault"), FAULT));
    Timeline run = new Timeline(new SeededBug("shards", fault).run());
    ShardHistory history = ShardHistory.of(run).orElseThrow();

    assertThat(history.objects()).containsExactly("a", "b");
    assertThat(history.effects()).extracting(ShardHistory.Effect::object).containsOnly("a", "b");
    assertThat(history.effects()).anyMatch(effect -> effect.value().contains("+"));
  }
}
