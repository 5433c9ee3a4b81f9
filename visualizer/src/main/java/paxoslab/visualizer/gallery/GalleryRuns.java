package paxoslab.visualizer.gallery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.explore.Scope;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.Solution;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.visualizer.branch.NoWhatIfException;
import paxoslab.visualizer.branch.Scenario;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.playback.file.TraceFile;

/** Finds the solution and scenario behind a gallery run, whose trace doesn't name its solution. */
public final class GalleryRuns {
  private GalleryRuns() {}

  /**
   * Prepares a run for branching. A gallery run gets the scene and the peers that recorded it, and
   * any other run goes to {@link WhatIf#of(Trace, String, Path)}.
   */
  public static WhatIf whatIf(Trace trace, @Nullable String solution, Path root)
      throws NoWhatIfException, IOException {
    Header header = trace.header();
    if (solution == null && header.solution() == null && Labs.names(root).contains(header.lab())) {
      return scripted(trace, Labs.find(header, root), root);
    }
    Stream<Exhibit> titled = Exhibit.ALL.stream().filter(one -> one.title().equals(header.title()));
    String prefix = header.scenario() + "-";
    Exhibit exhibit = titled.filter(one -> one.name().startsWith(prefix)).findFirst().orElse(null);
    if (exhibit == null || solution != null || !Recorder.isPossible(root)) {
      return WhatIf.of(trace, solution, root);
    }
    Solution peers = new Recorder(root).solution(exhibit);
    Scope duel = exhibit.duel();
    return duel == null
        ? WhatIf.of(trace, peers, Scenario.of(Scenes.of(exhibit), peers))
        : WhatIf.of(trace, peers, recorded -> Recorder.replayDuel(peers, duel, recorded));
  }

  /** Prepares a run of a lab's gallery, with the test and the seeded bug of its script. */
  private static WhatIf scripted(Trace trace, InstalledLab lab, Path root)
      throws NoWhatIfException, IOException {
    GalleryFolders folders = GalleryFolders.of(lab, root);
    ScriptedRuns scripted = new ScriptedRuns(root, any -> {});
    for (Path file : folders.scriptFiles()) {
      Path run = folders.run(GalleryFolders.name(file));
      if (Files.isRegularFile(run) && TraceFile.header(run).equals(trace.header())) {
        Script script = Script.read(file);
        LessonMethod lesson = scripted.lesson(script.lesson(), lab);
        Solution servers = scripted.solution(script.fault(), lesson);
        return WhatIf.of(trace, servers, Scenario.of(lesson, servers));
      }
    }
    throw new NoWhatIfException(
        "This lecture is only a recording, so it can't be changed. \"What if\" works in the runs of your own tests.");
  }
}
