package paxoslab.visualizer.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.visualizer.gallery.LectureScript.Stop;
import paxoslab.visualizer.playback.file.Note;

class LectureScriptTest {
  @TempDir private Path directory;

  @Test
  void aStopWithSeveralSelectorsSurvivesWritingAndReading() throws IOException {
    Path file = directory.resolve("script.json");
    Stop stop = new Stop(List.of("s0 crashes", "s1's timer"), new Note("Now."), List.of());
    LectureScript written = new LectureScript("T03", "", "", List.of(stop));
    written.write(file);
    assertThat(LectureScript.read(file)).isEqualTo(written);
  }
}
