package paxoslab.visualizer.sample;

import java.io.IOException;
import java.nio.file.Path;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;

/** Opens the traces that are stored with the tests, with their labs. */
public final class RecordedRuns {
  private RecordedRuns() {}

  public static Timeline open(String name) throws IOException {
    return openFile("visualizer/src/test/resources/steps/" + name + ".jsonl.gz");
  }

  /** Opens a file by its path from the project's root. */
  public static Timeline openFile(String path) throws IOException {
    Path root = ProjectRoot.ofProcess();
    TraceFile file = TraceFile.open(root.resolve(path));
    Labs.tryLoadForDisplay(file.trace().header(), root);
    return new Timeline(file.trace(), Notes.of(root.resolve(path)));
  }
}
