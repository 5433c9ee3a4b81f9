package paxoslab.visualizer.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.visualizer.gallery.Script.Stop;
import paxoslab.visualizer.playback.file.Note;

class ScriptTest {
  @TempDir private Path directory;

  @Test
  void aStopWithSeveralSelectorsSurvivesWritingAndReading() throws IOException {
    Path file = directory.resolve("script.json");
    Stop stop = new Stop(List.of("s0 is killed", "s1's timer"), new Note("Now."), List.of());
    Script written = new Script("T03", "", "", List.of(stop));
    written.write(file);
    assertThat(Script.read(file)).isEqualTo(written);
  }
}
