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

/** Continues a lecture's slide in the cluster view. */
final class SlideClusters {

  private final LabPane window;
  private final ClusterScreen screen;
  private final Path root = ProjectRoot.ofProcess();

  /** The lecture from whose slide the last cluster was started, if it was; K returns there. */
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

  /** Turns the slide into a live cluster, with a node's card open. */
  void showCard(int lane) {
    continueSlide(() -> screen.view().openCard(lane));
  }

  private void continueSlide(Runnable then) {
    RunScreen lecture = window.run();
    window.screens.slide.finish();
    int index = window.screens.slide.shown();
    screen.work.submit(
        "Starting the servers …",
        () -> reenact(lecture, index),
        show -> {
          if (window.run() == lecture && window.screen() == window.screens.slide) {
            origin = lecture;
            show.run();
            then.run();
            if (window.player.cursor().current().asks()) {
              screen.view().keepQuestionOpen();
            }
          }
        });
  }

  /** Runs in the background, and returns what shows the live cluster, or else the recording. */
  private Runnable reenact(RunScreen lecture, int index) {
    Trace trace = lecture.timeline().trace();
    try {
      LectureCode code = GalleryRuns.code(trace.header(), root).orElse(null);
      Reenactment again = Reenactment.of(lecture.timeline(), index, code, screen.solution, root);
      return () -> {
        screen
            .runs
            .showLive(new LiveRuns.Started(again.session(), again.run()))
            .goToEvent(again.index());
        screen.view().caveat(again.caveat());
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
