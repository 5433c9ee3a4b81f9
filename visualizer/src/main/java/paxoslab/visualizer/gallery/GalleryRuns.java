package paxoslab.visualizer.gallery;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import paxoslab.junit.LessonMethod;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.solution.Solution;
import paxoslab.store.Assignment;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.visualizer.branch.NoWhatIfException;
import paxoslab.visualizer.branch.Scenario;
import paxoslab.visualizer.branch.WhatIf;

/** The runs of the gallery, which don't say who played them. */
public final class GalleryRuns {
  private GalleryRuns() {}

  /**
   * Gets a run ready to be branched: one of a gallery with the scene and the peers that it was
   * recorded with, any other as {@link WhatIf#of(Trace, String, Path)} does.
   */
  public static WhatIf whatIf(Trace trace, @Nullable String solution, Path root)
      throws NoWhatIfException {
    Exhibit exhibit =
        Exhibit.ALL.stream()
            .filter(one -> Recorder.isPossible(root))
            .filter(one -> one.name().startsWith(trace.header().scenario() + "-"))
            .filter(one -> one.title().equals(trace.header().title()))
            .findFirst()
            .orElse(null);
    if (exhibit == null || solution != null) {
      LessonMethod scene = scene(trace.header(), root);
      if (scene == null || solution != null) {
        return WhatIf.of(trace, solution, root);
      }
      Solution servers = new Assignment(null, scene.lab()).solution(InstalledLab.REFERENCE, root);
      return WhatIf.of(trace, servers, Scenario.of(scene, servers));
    }
    try {
      Solution peers = new Recorder(root).solution(exhibit);
      Exhibit.Duel duel = exhibit.duel();
      return WhatIf.of(
          trace,
          peers,
          duel == null
              ? Scenario.of(Scenes.of(exhibit), peers)
              : recorded -> Recorder.again(peers, duel, recorded));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The scene of a lab that a run was recorded from; null if a lesson was, or it isn't here. */
  private static @Nullable LessonMethod scene(Header header, Path root) {
    return !Labs.names(root).contains(header.lab())
        ? null
        : LessonMethod.withScenes(Labs.find(header, root)).stream()
            .filter(lesson -> lesson.isScene() && lesson.id().equals(header.scenario()))
            .findFirst()
            .orElse(null);
  }
}
