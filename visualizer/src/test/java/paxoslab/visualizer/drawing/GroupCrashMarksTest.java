package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;

class GroupCrashMarksTest {
  /** Turns the first timer from a line on into another event, which keeps its id and time. */
  private static void replaceTimer(List<String> lines, int from, String event) {
    int at = from;
    while (!lines.get(at).contains("\"kind\":\"timer\"")) {
      at++;
    }
    lines.set(at, lines.get(at).replaceFirst("\"kind\".*", event + "}"));
  }

  @Test
  void crashedServersAreNamedInTheirGroupsBoxOrElseInTheLegend(@TempDir Path folder)
      throws IOException {
    Path root = ProjectRoot.ofProcess();
    Labs.tryLoad("shards", root);
    Path recorded = root.resolve("labs/shards/gallery/append-twice.jsonl");
    List<String> lines = new ArrayList<>(Files.readAllLines(recorded));
    replaceTimer(lines, 100, "\"kind\":\"kill\",\"peer\":0");
    replaceTimer(lines, 200, "\"kind\":\"kill\",\"peer\":8");
    replaceTimer(lines, 400, "\"kind\":\"restart\",\"peer\":8,\"memory\":false");
    Path file = Files.write(folder.resolve("run.jsonl"), lines);

    Timeline run = new Timeline(TraceFile.open(file).trace());
    Drawing drawing =
        new Diagram(run, (text, font) -> text.length() * font.size() * 0.5)
            .draw(DrawingOptions.of(1920, 1080, Theme.DARK), run.size() - 1);

    assertThat(LabPictureTest.texts(drawing)).contains("g2c crashed", "crashes not shown: m0");
  }
}
