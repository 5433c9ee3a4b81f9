package paxoslab.visualizer.gallery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import paxoslab.child.SandboxPolicy;
import paxoslab.cli.common.LabContents;
import paxoslab.lab.Labs;
import paxoslab.visualizer.branch.NamedMessage;
import paxoslab.visualizer.branch.NoWhatIfException;
import paxoslab.visualizer.branch.RecordedWhatIfs;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;

/**
 * Records what-ifs, so that students can explore them without the code. A lecture's note may name a
 * message, and its what-ifs are the runs in which that message is lost, late or duplicated.
 *
 * @param onError receives the reason whenever a what-if can't be recorded
 */
record WhatIfRecorder(SandboxPolicy sandbox, Consumer<String> onError) {
  /** Returns the number of lectures whose what-ifs were recorded. */
  int recordAll() throws IOException {
    Path root = sandbox.root();
    List<Path> lectures = new ArrayList<>(GalleryFolders.of(null, root).runFiles());
    LabContents.all(root).forEach(lab -> lectures.addAll(lab.galleryTraces(root)));
    int count = 0;
    for (Path lecture : lectures) {
      if (record(lecture, lecture)) {
        count++;
      }
    }
    return count;
  }

  /**
   * Records the what-ifs of one lecture. Returns false if it has none, or if they can't be
   * reproduced.
   *
   * @param source the trace that the lecture was made from, which may still name its test and
   *     solution
   */
  boolean record(Path file, Path source) throws IOException {
    Timeline lecture = open(file);
    if (NamedMessage.mentionsIn(lecture).isEmpty()) {
      return false;
    }
    Labs.tryLoadForDisplay(lecture.trace().header(), sandbox.root());
    Timeline original = open(source);
    WhatIf tree;
    try {
      tree = GalleryRuns.whatIf(original.trace(), null, sandbox);
    } catch (NoWhatIfException e) {
      // An added run has no code any more, so it keeps its recordings.
      RecordedWhatIfs earlier = RecordedWhatIfs.of(original);
      if (!earlier.problems().isEmpty()) {
        onError.accept(
            "%s: its what-ifs can't be recorded, because no code here reproduces the run; run the test again, name the message in the new trace's notes, and add that with --add. %s"
                .formatted(source, e.getMessage()));
        return false;
      }
      tree = earlier.tree().orElseThrow();
    }
    RecordedWhatIfs.write(lecture, tree, ExhibitRecorder::anonymized);
    RecordedWhatIfs.of(lecture).problems().forEach(onError);
    return true;
  }

  private static Timeline open(Path file) throws IOException {
    TraceFile recorded = TraceFile.open(file);
    return new Timeline(recorded.trace(), Notes.of(file, recorded));
  }
}
