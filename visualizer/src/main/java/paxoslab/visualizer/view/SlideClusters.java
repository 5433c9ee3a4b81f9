package paxoslab.visualizer.view;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import paxoslab.config.ProjectRoot;
import paxoslab.solution.SolutionException;
import paxoslab.trace.Trace;
import paxoslab.visualizer.cluster.live.LectureCode;
import paxoslab.visualizer.cluster.live.PreparedRun;
import paxoslab.visualizer.cluster.live.Reenactment;
import paxoslab.visualizer.gallery.GalleryRuns;
import paxoslab.visualizer.view.run.RunScreen;

/**
 * Turns a lecture's slide into a live cluster: it simulates the lecture's run up to that slide, so
 * that the lecturer can give commands from there.
 */
final class SlideClusters {

  private final LabPane window;
  private final ClusterScreen screen;
  private final Path root = ProjectRoot.ofProcess();

  /**
   * The lecture that the last cluster was started from, and that the K key returns to; null if
   * there is none.
   */
  private @Nullable RunScreen origin;

  SlideClusters(LabPane window, ClusterScreen screen) {
    this.window = window;
    this.screen = screen;
  }

  boolean isOriginOpen() {
    return origin == window.run();
  }

  void forget() {
    origin = null;
  }

  /** Turns a lecture's slide into a live cluster, and shows any other run as a cluster. */
  void showCluster() {
    if (window.screen() != window.screens.slide || window.lecture.isEmpty()) {
      screen.showOpenRun();
    } else {
      continueSlide(() -> {});
    }
  }

  /** Turns the slide into a live cluster, and opens the card that lists a node's fields. */
  void showCard(int lane) {
    continueSlide(() -> screen.view().openCard(lane));
  }

  private void continueSlide(Runnable afterShown) {
    RunScreen lecture = window.run();
    window.screens.slide.finish();
    int index = window.screens.slide.shown();
    screen.work.submit(
        "Starting the servers …",
        () -> reenact(lecture, index),
        showCluster -> {
          if (window.run() == lecture && window.screen() == window.screens.slide) {
            origin = lecture;
            showCluster.run();
            afterShown.run();
            if (window.player.cursor().current().asks()) {
              screen.view().keepQuestionOpen();
            }
          }
        });
  }

  /**
   * Simulates the lecture off the UI thread. Returns an action that shows the live cluster, or the
   * recording if the code can't be run.
   */
  private Runnable reenact(RunScreen lecture, int index) {
    Trace trace = lecture.timeline().trace();
    try {
      LectureCode code = GalleryRuns.code(trace.header(), root).orElse(null);
      Reenactment reenactment =
          Reenactment.of(lecture.timeline(), index, code, screen.solution, root);
      return () -> {
        screen
            .runs
            .showLive(new LiveRuns.Started(reenactment.session(), reenactment.run()))
            .goToEvent(reenactment.index());
        screen.view().caveat(reenactment.caveat());
      };
    } catch (SolutionException e) {
      PreparedRun recorded = PreparedRun.of(trace, root);
      return () -> {
        screen.showRecorded(recorded, index);
        screen.view().caveat("This is only the recording: " + e.getMessage());
      };
    }
  }
}
